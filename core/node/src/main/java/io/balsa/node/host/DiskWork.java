package io.balsa.node.host;

import io.balsa.consensus.Raft;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.LoopStorage;
import io.balsa.log.segment.ColdReads;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.node.events.FlightEvents;
import io.balsa.node.events.NodeEvents;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Connects the duty cycle with the disk work of a node. Other threads do this work, except with {@link ThreadingMode#SHARED_INLINE_SYNC}.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class DiskWork {
    private static final int STALL_VISITS_PER_TICK = 128;

    private final int nodeId;
    private final NanoClock clock;
    private final Replicas replicas;
    private final LoopStorage storage;
    private final LoopStorage.Listener listener;
    private final LogSyncAgent sync;
    private final ColdReads coldReads;
    private final DiskStall stall;
    private final Agent otherWork;
    private final long syncStallNs;
    private final boolean worksInline;
    private long slowSyncNs;
    private int stalledTicks;
    private boolean isOutOfRoom;
    private long outOfRoomSinceNs;

    /** @param otherWork all disk work except syncs */
    DiskWork(
            final NodeConfig config,
            final NanoClock clock,
            final Replicas replicas,
            final LoopStorage storage,
            final DiskStall stall,
            final Agent otherWork) {
        this.stall = stall;
        nodeId = config.nodeId();
        this.clock = clock;
        this.replicas = replicas;
        this.storage = storage;
        listener = replicas::onPersisted;
        sync = storage.sync();
        coldReads = storage.files().coldReads();
        this.otherWork = otherWork;
        syncStallNs = TimeUnit.MILLISECONDS.toNanos(config.get(NodeSetting.SYNC_STALL_MS));
        worksInline = config.threadingMode() == ThreadingMode.SHARED_INLINE_SYNC;
    }

    /** Returns whether there is a completed sync that the core does not know of yet, or a reader that can continue. */
    boolean isPending() {
        return storage.isPending() || coldReads.isPending();
    }

    /** Reports completed syncs to the core, and completed loads to their readers. */
    int takeInSyncs() {
        final Throwable failure = sync.failure();
        if (failure != null) {
            throw new SyncFailedException(failure);
        }
        noteSlowSyncs();
        return storage.poll(listener) + coldReads.beginCycle();
    }

    private void noteSlowSyncs() {
        final long newestSlowSyncNs = sync.slowSyncNs();
        if (newestSlowSyncNs - slowSyncNs >= FlightEvents.STALL_NS) {
            FlightEvents.stalled(nodeId, "sync", newestSlowSyncNs - slowSyncNs);
        }
        slowSyncNs = newestSlowSyncNs;
    }

    /** Starts the requested sync. The sync runs on this thread if waking the sync thread would take longer than the sync itself. */
    int startSync() {
        final int work = storage.flush();
        if (sync.isShort()) {
            sync.doWork();
        } else {
            sync.wake();
        }
        return work;
    }

    void tick(final long nowNs) {
        storage.tick(nowNs);
        coldReads.tick();
        final boolean hadRoom = !isOutOfRoom;
        isOutOfRoom = storage.isOutOfRoom();
        final long waitedNs = stall.tick(nowNs, isOutOfRoom);
        if (isOutOfRoom && hadRoom) {
            outOfRoomSinceNs = nowNs;
            NodeEvents.noRoomForVotes(nodeId, storage.files().whyNoRoom());
        } else {
            checkSyncTime(isOutOfRoom ? nowNs - outOfRoomSinceNs : waitedNs);
        }
    }

    private void checkSyncTime(final long forNs) {
        if (syncStallNs > 0 && forNs > syncStallNs) {
            // A visit to all replicas is too slow for every tick.
            if (++stalledTicks * STALL_VISITS_PER_TICK >= replicas.size()) {
                stalledTicks = 0;
                replicas.forEach(replica -> {
                    // On a full disk, a leader whose entries are durable can still answer queries.
                    final Raft raft = replica.raft();
                    if (!isOutOfRoom || raft.status().persistedIndex() < raft.lastIndex()) {
                        replica.onSyncStalled(forNs);
                    }
                });
            }
        }
    }

    /**
     * Does the disk work on this thread, if the node has no disk threads. A slow sync blocks this cycle, so the node can check only
     * afterwards whether the sync took too long.
     */
    int doWorkInline() {
        if (!worksInline) {
            return 0;
        }
        final long startNs = clock.nanoTime();
        final int work = doWork();
        checkSyncTime(clock.nanoTime() - startNs);
        return work;
    }

    private int doWork() {
        try {
            return sync.doWork() + otherWork.doWork();
        } catch (final Exception e) {
            throw new IllegalStateException("disk work failed: " + e.getMessage(), e);
        }
    }

    /**
     * Stops the disk work if it runs on this thread. This closes its files, and releases any view of the state that is open for a snapshot.
     * Call this method before the state machine is closed.
     */
    void close() {
        if (worksInline) {
            CloseHelper.quietClose(otherWork::onClose);
        }
    }

    /** The log could not be synced. This stops the node. */
    private static final class SyncFailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SyncFailedException(final Throwable cause) {
            super(
                    "the log could not be synced, so the node cannot acknowledge anything any more: "
                            + (cause instanceof StorageException ? cause.getMessage() : cause),
                    cause);
        }
    }
}
