package io.balsa.log.directory;

import io.balsa.disk.StorageIdentity;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.SegmentedLog;

/**
 * The storage of all groups of one loop, with one sync for all of them. Only {@link #close} waits for the disk.
 *
 * <p>Threading: the thread that starts the host, then the duty cycle.
 */
public interface LoopStorage extends AutoCloseable {
    /** Receives the groups for which the storage has news. */
    @FunctionalInterface
    interface Listener {
        /** Reports the highest durable sequence number of a group. The number repeats if the group only needs a turn. */
        void onPersisted(int groupId, long sequence);
    }

    StorageIdentity identity();

    /** Returns the segments. In a shared log, their entries are records of many groups. */
    SegmentedLog files();

    /** Returns the agent for the sync thread. */
    LogSyncAgent sync();

    /** Returns whether {@link #poll} or {@link #flush} has work to do. */
    boolean isPending();

    /** Reports the results of completed syncs. Returns the amount of work. */
    int poll(Listener listener);

    /** Passes the changes of this cycle to {@link #sync}, which the caller then wakes. Returns the amount of work. */
    int flush();

    /** Returns whether no sync can complete until the disk has room. */
    boolean isOutOfRoom();

    /** Does the work that depends on the time. */
    default void tick(final long nowNs) {}

    /** Syncs, unless a sync has failed, and closes the files. The sync thread must have ended. */
    @Override
    void close();
}
