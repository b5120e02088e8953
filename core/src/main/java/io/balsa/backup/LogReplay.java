package io.balsa.backup;

import io.balsa.apply.AppliedSnapshot;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.apply.disk.DiskState;
import io.balsa.client.EgressRing;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.EntryConsumer;
import io.balsa.log.LogCursor;
import io.balsa.node.NodeSetting;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries to a state machine without a running node. The resulting state is the same as on the nodes.
 *
 * <p>Threading: one owner, which must close this object. Closing it also closes the state machine. Errors: an
 * {@link io.balsa.statemachine.ApplyException} if an entry cannot be applied.
 */
final class LogReplay implements EntryConsumer, AutoCloseable {
    private final NextEntry entry = new NextEntry();
    private final SessionTable sessions = new SessionTable(0);
    private final ApplyAgent apply;
    private final Disk disk;
    private @Nullable Path workFolder;
    private long timeIndex;

    LogReplay(final Disk disk, final StateMachine stateMachine) {
        this.disk = disk;
        apply = new ApplyAgent(
                entry,
                stateMachine,
                sessions,
                // Ignore membership changes: the members of the old cluster are not part of a backup.
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(0), 0),
                new EgressRing((int) NodeSetting.EGRESS_RING_BYTES.defaultValue()),
                0,
                1,
                (int) NodeSetting.MAX_RESPONSE_BYTES.defaultValue());
        if (stateMachine instanceof DiskStateMachine machine) {
            workFolder = Path.of(System.getProperty("java.io.tmpdir"), "balsa-replay-" + UUID.randomUUID());
            try {
                // A restored node replays none of these records, so they need not name a real node.
                apply.snapshots()
                        .keepOnDisk(new DiskState(
                                machine, disk, workFolder, new StorageIdentity(1, 1, 1), apply::appliedIndex));
            } catch (final Throwable e) {
                close();
                throw e;
            }
        }
    }

    /** Returns the temporary data directory of a state machine on disk, or null for one in memory. */
    @Nullable
    Path workFolder() {
        return workFolder;
    }

    /** Creates a replay that begins with the state in a snapshot. Closes the state machine if the snapshot cannot be loaded. */
    static LogReplay of(final Disk disk, final Path snapshot, final StateMachine stateMachine) {
        final LogReplay replay = new LogReplay(disk, stateMachine);
        try (SnapshotReader reader = SnapshotReader.open(disk, snapshot)) {
            replay.restore(reader);
            return replay;
        } catch (final Throwable e) {
            replay.close();
            throw e;
        }
    }

    /** Loads a snapshot. The next entry must directly follow the snapshot. */
    void restore(final SnapshotReader snapshot) {
        apply.snapshots().restore(snapshot);
    }

    @Override
    public void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        entry.set(index, term, type, buffer, frameOffset + EntryFrame.HEADER_LENGTH, payloadLength);
        timeIndex = type == EntryType.TIME ? index : timeIndex;
        apply.onCommit(index);
        while (apply.appliedIndex() < index) {
            apply.doWork();
        }
    }

    /** Returns the index of the last applied entry, or 0 if none is applied yet. */
    long appliedIndex() {
        return apply.appliedIndex();
    }

    /** Returns the term of the last applied entry, or 0 if none is applied yet. */
    long appliedTerm() {
        return apply.appliedTerm();
    }

    /** Returns the index of the last entry that has set the clock, 0 if none was replayed. */
    long timeIndex() {
        return timeIndex;
    }

    SessionTable sessions() {
        return sessions;
    }

    /** Returns the time of the cluster in milliseconds since 1970, 0 if the state machine has not used the clock. */
    long timeMs() {
        return apply.state().timeMs();
    }

    /**
     * Returns a view of the state, which can be written to a snapshot. Returns null if the state machine does not support
     * snapshots.
     */
    @Nullable
    AppliedSnapshot beginSnapshot(final SnapshotHead head) {
        return apply.snapshots().beginSnapshot(head);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(apply::onClose, () -> {
            if (workFolder != null) {
                Folders.delete(disk, workFolder);
            }
        });
    }

    /** A cursor that passes one entry at a time to the {@code ApplyAgent}. */
    private static final class NextEntry implements LogCursor {
        private boolean isNew;
        private long index;
        private long term;
        private int type;
        private DirectBuffer buffer = new UnsafeBuffer(0, 0);
        private int payloadOffset;
        private int payloadLength;

        void set(
                final long newIndex,
                final long newTerm,
                final int newType,
                final DirectBuffer newBuffer,
                final int newPayloadOffset,
                final int newPayloadLength) {
            index = newIndex;
            term = newTerm;
            type = newType;
            buffer = newBuffer;
            payloadOffset = newPayloadOffset;
            payloadLength = newPayloadLength;
            isNew = true;
        }

        @Override
        public void seek(final long next) {
            // Nothing to do: the caller supplies the entries in order, and the apply agent checks each index.
        }

        @Override
        public boolean next(final long lastIndex) {
            final boolean isNext = isNew;
            isNew = false;
            return isNext;
        }

        @Override
        public long index() {
            return index;
        }

        @Override
        public long term() {
            return term;
        }

        @Override
        public int type() {
            return type;
        }

        @Override
        public DirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int payloadOffset() {
            return payloadOffset;
        }

        @Override
        public int payloadLength() {
            return payloadLength;
        }
    }
}
