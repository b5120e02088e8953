package io.balsa.log.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.SnapshotRecord;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.state.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** All that a replica must find again after a restart. */
record GroupImage(
        long term,
        int vote,
        long lost,
        long membership,
        long origin,
        long baseIndex,
        long baseTerm,
        List<Entry> entries,
        long snapshotIndex) {
    record Entry(long term, int type, String payload) {}

    /** Returns the snapshot that a test stores for an index. */
    static SnapshotRecord snapshotAt(final long index) {
        final byte[] bytes = new byte[512 * (int) (1 + index % 3)];
        new Random(index).nextBytes(bytes);
        return new SnapshotRecord(index, 1, bytes);
    }

    /** Reads a replica, and checks that ranges and cursors agree. */
    static GroupImage of(final ReplicaStorage storage) {
        final ReplicaLog log = storage.log();
        final ReplicaState state = storage.state();
        final List<Entry> entries = new ArrayList<>();
        final LogCursor cursor = log.newCursor();
        cursor.seek(log.firstIndex());
        while (cursor.next(log.lastIndex())) {
            entries.add(new Entry(
                    cursor.term(),
                    cursor.type(),
                    cursor.buffer().getStringWithoutLengthAscii(cursor.payloadOffset(), cursor.payloadLength())));
        }
        final LogRange range = new LogRange();
        for (long index = log.firstIndex(); index <= log.lastIndex(); index += range.entryCount()) {
            log.map(index, 20, 6_000, range);
            assertThat(EntryFrame.index(range.buffer(), range.offset())).isEqualTo(index);
            assertThat(range.entryCount() == 1 || range.length() <= 6_000).isTrue();
            assertThat(EntryFrame.areSealed(range.buffer(), range.offset(), range.length(), new FrameChecksum()))
                    .isTrue();
        }
        final SnapshotRecord snapshot =
                storage.snapshotSlot() == null ? null : storage.snapshotSlot().read();
        if (snapshot != null) {
            assertThat(snapshot.bytes()).isEqualTo(snapshotAt(snapshot.index()).bytes());
        }
        return new GroupImage(
                state.term(),
                state.votedFor(),
                state.mustCatchUpTo(),
                state.membershipIndex(),
                state.readOrigin().origin().number(),
                log.baseIndex(),
                log.baseTerm(),
                entries,
                snapshot == null ? 0 : snapshot.index());
    }

    long lastIndex() {
        return baseIndex + entries.size();
    }

    Entry at(final long index) {
        return entries.get((int) (index - baseIndex - 1));
    }

    GroupImage withLog(final long index, final long indexTerm, final List<Entry> kept) {
        final boolean continues = index <= snapshotIndex && snapshotIndex <= index + kept.size();
        return new GroupImage(
                term,
                vote,
                lost,
                membership,
                origin,
                index,
                indexTerm,
                List.copyOf(kept),
                continues ? snapshotIndex : 0);
    }

    GroupImage withSnapshot(final long index) {
        return new GroupImage(term, vote, lost, membership, origin, baseIndex, baseTerm, entries, index);
    }

    @Override
    public String toString() {
        return "term %d, vote %d, marks %d %d %d, log %d..%d #%x, snapshot %d"
                .formatted(
                        term,
                        vote,
                        lost,
                        membership,
                        origin,
                        baseIndex,
                        lastIndex(),
                        entries.hashCode(),
                        snapshotIndex);
    }
}
