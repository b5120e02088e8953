package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the snapshot for a follower. The other libraries ignore a snapshot that does not list its receiver, and do not say so. So if a
 * snapshot has not helped, the leader pauses, and then asks the storage for a newer one. The pause doubles, up to an election timeout.
 */
final class SnapshotOffers {
    private record Offer(long index, long pauseTicks, long dueTick) {}

    private final RaftStatus status;
    private final EntryLog log;
    private final Aliases ids;
    private final Map<Integer, Offer> lastOffers = new HashMap<>();
    private long nowTick;

    SnapshotOffers(final RaftStatus status, final EntryLog log, final Aliases ids) {
        this.status = status;
        this.log = log;
        this.ids = ids;
    }

    void tick() {
        nowTick++;
    }

    void clear() {
        lastOffers.clear();
    }

    /** Returns whether {@link #next} has a result. */
    boolean hasNext(final int peerId, final long minIndex) {
        final Offer last = lastOffers.get(peerId);
        return (last == null || nowTick >= last.dueTick) && log.snapshot(minIndex, ids.fromCore(peerId)) != null;
    }

    /** Returns the snapshot to send to a member now, or null. */
    @Nullable
    Snapshot next(final int peerId, final long minIndex) {
        final long matchIndex =
                status.progressAt(status.membership().slotOf(peerId)).matchIndex();
        final Offer last = lastOffers.get(peerId);
        final Offer failed = last != null && (matchIndex < last.index || minIndex <= last.index) ? last : null;
        if (failed != null && nowTick < failed.dueTick) {
            return null;
        }
        final Snapshot snapshot = choose(ids.fromCore(peerId), minIndex, failed == null ? 0 : failed.index);
        if (snapshot != null) {
            final long pauseTicks = failed == null
                    ? 1
                    : Math.min(2 * failed.pauseTicks, status.config().electionTicks());
            lastOffers.keySet().removeIf(id -> !status.membership().contains(id));
            lastOffers.put(peerId, new Offer(snapshot.index(), pauseTicks, nowTick + pauseTicks));
        }
        return snapshot;
    }

    private @Nullable Snapshot choose(final long receiverId, final long minIndex, final long failedIndex) {
        final Snapshot stored = log.snapshot(minIndex, receiverId);
        if (stored == null
                || (stored.index() > failedIndex && stored.membership().contains(receiverId))) {
            return stored;
        }
        final Snapshot newer = log.snapshot(stored.index() + 1, receiverId);
        return newer == null ? stored : newer;
    }
}
