package io.balsa.bench.log;

import io.balsa.log.SyncPolicy;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.SegmentAgent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Simulates writers that each wait until their entry is durable, and then append the next one. The threads are the same as in a node. One
 * thread appends for all writers. A second thread syncs the log, and a third one creates the next segment.
 *
 * <p>Threading: one owner, the appender.
 */
final class WaitingWriters implements AutoCloseable {
    private final BenchLog bench;
    private final LogSyncAgent agent;
    private final SegmentAgent segments;
    private final List<AgentRunner> runners = new ArrayList<>();
    private final Thread appender = Thread.currentThread();

    /**
     * For each sync during a call of {@link #write}: its end time, and the index of the last entry that it made durable. The sync thread
     * writes these arrays.
     */
    private final long[] endsNs;

    private final long[] lastIndexes;
    private int syncsBefore;
    private volatile int syncs;
    private volatile long durableIndex;

    /**
     * Starts the sync agent of an empty log. The calling thread is the appender.
     *
     * @param mostSyncs highest number of syncs in one call of {@link #write}
     */
    WaitingWriters(final BenchLog bench, final int mostSyncs) {
        this.bench = bench;
        endsNs = new long[mostSyncs];
        lastIndexes = new long[mostSyncs];
        agent = new LogSyncAgent(
                bench.log(), bench.state(), SyncPolicy.EVERY_BATCH, SystemNanoClock.INSTANCE, this::onSynced);
        segments = new SegmentAgent(bench.log(), SystemNanoClock.INSTANCE);
        start(agent, agent.idleStrategy());
        start(segments, segments.idleStrategy());
    }

    /**
     * Starts the thread of an agent. The thread needs no error handling. The sync agent stores errors and never throws them. An error of
     * the segment agent makes the log fail, so the next sync reports it.
     */
    private void start(final Agent work, final IdleStrategy idleStrategy) {
        final AgentRunner runner = new AgentRunner(idleStrategy, error -> {}, null, work);
        runners.add(runner);
        AgentRunner.startOnThread(runner);
    }

    private void onSynced() {
        final int sync = syncs - syncsBefore;
        if (sync < endsNs.length) {
            endsNs[sync] = System.nanoTime();
            lastIndexes[sync] = agent.completedSequence();
        }
        // Update syncs before durableIndex. A writer that sees its entry as durable must also see the new sync count.
        syncs = syncsBefore + sync + 1;
        durableIndex = agent.completedSequence();
        LockSupport.unpark(appender);
        segments.wake();
    }

    /**
     * Runs the writers until {@code syncCount} syncs have ended. Then waits until all appended entries are durable.
     *
     * @param first number of writers in the first group. This is also the highest number of writers that append at once. The first sync
     *     covers the first group's entries. The other writers append during that sync, and the second sync covers their entries. The groups
     *     then take turns. If there is only one group, all writers append after each sync, and the disk is idle meanwhile
     */
    void write(final int writers, final int first, final int syncCount) throws IOException {
        syncsBefore = syncs;
        append(first);
        while (syncs - syncsBefore < syncCount) {
            final long missing = durableIndex + writers - bench.log().lastIndex();
            if (missing > 0) {
                letNextSyncBegin();
                append((int) Math.min(missing, first));
            } else {
                await();
            }
        }
        while (durableIndex < bench.log().lastIndex()) {
            await();
        }
    }

    /**
     * Waits until the sync thread has started to sync the entries of the waiting writers. The entries of the other writers have just become
     * durable. Those writers append again only after this sync has started. In a node, these steps happen in the same order.
     */
    private void letNextSyncBegin() {
        while (agent.isDue()) {
            Thread.yield();
        }
    }

    /** Works like a duty cycle: appends all available entries, and then requests a sync. */
    private void append(final int count) {
        for (int i = 0; i < count; i++) {
            bench.append();
        }
        // Use the index of the last entry as the sequence number of the sync request.
        agent.request(bench.log().lastIndex());
        agent.wake();
    }

    private void await() throws IOException {
        final Throwable failure = agent.failure();
        if (failure != null) {
            throw new IOException("sync failed: cause=" + failure, failure);
        }
        LockSupport.park(this);
    }

    /**
     * Returns the number of entries that a given sync of the last {@link #write} made durable. Syncs are numbered starting at 0. The
     * argument must be at least 1, because the method also needs the last index of the previous sync.
     */
    int entriesOf(final int sync) {
        return (int) (lastIndexes[sync] - lastIndexes[sync - 1]);
    }

    /** Returns how much later the given sync ended than sync 0. Both syncs belong to the last call of {@link #write}. */
    long nsUntil(final int sync) {
        return endsNs[sync] - endsNs[0];
    }

    @Override
    public void close() {
        runners.forEach(AgentRunner::close);
    }
}
