package io.balsa.node.host;

import io.balsa.log.segment.ParkUntil;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import java.util.concurrent.TimeUnit;

/**
 * Lets the threads of an idle host <em>rest</em>. The duty cycle then sleeps through ticks at which nothing is due, and the other threads
 * rarely look for work. Any work ends the rest; heartbeats and pings do not.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class HostRest {
    /** Longest sleep beyond the next tick. The timeouts of connections are checked with this precision. */
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Time without work until the other threads rest. It covers what they do after the last write, such as the checkpoint of the log. */
    private static final long THREADS_AFTER_NS = TimeUnit.SECONDS.toNanos(2);

    private final Replicas replicas;
    private final ParkUntil[] threads;
    private final long mostTicks;
    /** Time without work until the duty cycle rests. It covers the reports that follow the last commit. */
    private final long cycleAfterNs;

    private long workedAtNs;
    private boolean areThreadsResting;

    HostRest(final NodeConfig config, final long nowNs, final Replicas replicas, final ParkUntil... threads) {
        this.replicas = replicas;
        this.threads = threads;
        mostTicks = Math.min(
                LONGEST_SLEEP_NS / PartSettings.timing(config).tickNs(), config.get(NodeSetting.ELECTION_TICKS) / 4);
        cycleAfterNs = PartSettings.timing(config).electionTimeoutNs();
        workedAtNs = nowNs;
    }

    /** Begins or ends the rest. Called before the cycle calls the service, so that the watch thread sees a call that blocks. */
    void update(final long nowNs) {
        if (!replicas.isSettled()) {
            workedAtNs = nowNs;
        }
        restThreads(nowNs - workedAtNs >= THREADS_AFTER_NS);
    }

    /** Ends the rest if a step had work. Returns the amount of work. */
    int endOn(final int workCount, final long nowNs) {
        if (workCount > 0) {
            workedAtNs = nowNs;
            restThreads(false);
        }
        return workCount;
    }

    /** Returns through how many of the next ticks the duty cycle can sleep. */
    long quietTicks(final long nowNs) {
        return nowNs - workedAtNs >= cycleAfterNs && replicas.isSettled()
                ? Math.min(mostTicks, replicas.quietTicks())
                : 0;
    }

    /** Ends the rest, so that the other threads soon notice that the node is closed. */
    void close() {
        restThreads(false);
    }

    private void restThreads(final boolean isResting) {
        if (isResting != areThreadsResting) {
            areThreadsResting = isResting;
            for (final ParkUntil thread : threads) {
                thread.rest(isResting);
            }
        }
    }
}
