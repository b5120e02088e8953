package io.balsa.log.shared;

import io.balsa.log.UnwantedEntries;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.state.CommitMark;
import io.balsa.log.state.OriginMark;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the shared log knows of one group or tombstone. Threading: the duty cycle; other threads read the volatile fields. */
final class StoredGroup {
    static final long[] NO_PEERS = {};

    final int id;
    final EntryAddresses addresses;

    // The content of the state record.
    int[] firstMembers = {};
    long term;
    int votedFor;
    volatile long baseIndex;
    long baseTerm;
    long lastIndex;
    long lostIndex;
    long membershipIndex;
    long membershipTerm;
    long commitIndex;
    long commitTerm;
    byte[] termStarts = CommitMark.NONE.termStarts();
    OriginMark origin = OriginMark.NONE;
    /** Pairs of node id and log index. */
    long[] peers = NO_PEERS;

    boolean isRemoved;
    volatile @Nullable StoredSnapshot snapshot;

    /** Position of the newest state record, 0 for none. */
    long statePosition;

    /** Null for a group that was created after the start. */
    @Nullable
    RecoveredEntries recovered;

    /** Length of the entries. It is an estimate, because a removed entry counts with the average length. */
    long bytes;
    /** Length of all entries that the log had at the start or has got since, including compacted ones. */
    long totalBytes;
    /** The last request to {@link #listener}. */
    long unwantedIndex;

    UnwantedEntries listener = index -> {};

    // The progress of writes, see RecordWriter and SyncQueue.
    boolean isChanged;
    boolean hasNewPeerIndex;
    long requestedSequence;
    long ticket;
    long changeTicket;

    StoredGroup(final int id, final PagePool pool) {
        this.id = id;
        addresses = new EntryAddresses(pool);
    }

    /** Stops a late write of a removed replica. It would replace the state of the group's next replica. */
    void requirePresent() {
        if (isRemoved) {
            throw new IllegalStateException("the group was removed: group=" + id);
        }
    }

    long bytesPerEntry() {
        return Math.max(1, bytes / Math.max(1, lastIndex - baseIndex));
    }

    /** Sets both ends of the log, and forgets the entries and the snapshot outside them. */
    void keep(final long newBaseIndex, final long newBaseTerm, final long newLastIndex) {
        if (newLastIndex - newBaseIndex != lastIndex - baseIndex) {
            bytes = bytesPerEntry() * (newLastIndex - newBaseIndex);
        }
        addresses.keep(newBaseIndex + 1, newLastIndex);
        baseIndex = newBaseIndex;
        baseTerm = newBaseTerm;
        lastIndex = newLastIndex;
        if (!continuesFrom(snapshotIndex())) {
            snapshot = null;
        }
    }

    boolean continuesFrom(final long index) {
        return baseIndex <= index && index <= lastIndex;
    }

    /** Returns the index of the snapshot record, 0 for none. */
    long snapshotIndex() {
        final StoredSnapshot stored = snapshot;
        return stored == null ? 0 : stored.index();
    }

    int snapshotBytes() {
        final StoredSnapshot stored = snapshot;
        return stored == null ? 0 : stored.lengthBytes();
    }

    boolean hasSnapshotBefore(final long position) {
        final StoredSnapshot stored = snapshot;
        return stored != null && stored.position() < position;
    }

    void setPeer(final int peerId, final long index) {
        int at = 0;
        while (at < peers.length && peers[at] != peerId) {
            at += 2;
        }
        if (at == peers.length) {
            peers = Arrays.copyOf(peers, at + 2);
            peers[at] = peerId;
        }
        peers[at + 1] = index;
    }

    Map<Integer, Long> peerIndexes() {
        final Map<Integer, Long> indexes = new TreeMap<>();
        for (int i = 0; i < peers.length; i += 2) {
            indexes.put((int) peers[i], peers[i + 1]);
        }
        return indexes;
    }

    /** Returns whether the state, the snapshot record and all entries were found. */
    boolean isWhole() {
        final StoredSnapshot stored = snapshot;
        return statePosition != 0 && lastFoundIndex() == lastIndex && (stored == null || stored.isFound());
    }

    /** Returns the index before the first entry whose address is unknown. */
    long lastFoundIndex() {
        long index = baseIndex;
        while (index < lastIndex && addresses.get(index + 1) != EntryAddresses.NONE) {
            index++;
        }
        return index;
    }
}
