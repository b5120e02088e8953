package io.balsa.node.snapshot;

import io.balsa.consensus.Raft;
import io.balsa.log.ReplicaLog;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Keeps log entries for members that were offered a snapshot with files, until they have caught up.
 *
 * <p>Such a transfer takes minutes, and the leader takes many snapshots meanwhile. If it deleted the entries during a break or right after
 * the transfer, the member would need the next snapshot, and might never catch up. The kept entries are limited, so a lost member cannot fill
 * the disk.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class CatchUps {
    private final Raft raft;
    private final ReplicaLog log;
    private final SnapshotStore store;
    private final LongSupplier mostBytes;
    /** Index of the snapshot that each such member was last offered. */
    private final Map<Integer, Long> offeredIndexes = new TreeMap<>();

    /** @param mostBytes returns the maximum length of the kept entries */
    CatchUps(final LocalReplica replica, final LongSupplier mostBytes) {
        raft = replica.raft();
        log = replica.log();
        store = replica.store();
        this.mostBytes = mostBytes;
    }

    /** Notes an offer of the newest snapshot. Returns the lowest index of a snapshot that the member may receive instead. */
    long onOffer(final int peerId) {
        final SnapshotFile newest = store.latest();
        if (newest == null || !newest.head().hasFiles()) {
            return store.oldestIndex();
        }
        offeredIndexes.put(peerId, newest.head().index());
        return Math.min(store.oldestIndex(), Math.max(1, firstAffordable() - 1));
    }

    /** Returns the index of the first entry to keep, or {@link Long#MAX_VALUE}. Only a leader may call this. */
    long firstNeeded() {
        long first = Long.MAX_VALUE;
        for (final Map.Entry<Integer, Long> offer : Map.copyOf(offeredIndexes).entrySet()) {
            final int slot = raft.membership().slotOf(offer.getKey());
            final long matchIndex =
                    slot < 0 ? Long.MAX_VALUE : raft.status().progressAt(slot).matchIndex();
            if (matchIndex > store.newestIndex() || Math.max(matchIndex, offer.getValue()) + 1 < firstAffordable()) {
                offeredIndexes.remove(offer.getKey());
            } else {
                first = Math.min(first, Math.max(matchIndex + 1, firstAffordable()));
            }
        }
        return first;
    }

    private long firstAffordable() {
        return log.firstIndexWithin(mostBytes.getAsLong(), log.lastIndex() + 1);
    }
}
