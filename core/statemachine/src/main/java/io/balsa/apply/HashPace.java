package io.balsa.apply;

import io.balsa.monitoring.Logs;
import io.balsa.statemachine.StateMachine;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Decides at which log indexes a node calls {@link StateMachine#stateHash}. That call may take a long time, and it
 * blocks all other work.
 *
 * <p>The log indexes at which a hash may be taken are evenly spaced. They are called checkpoints here, and are numbered from 1. A node uses
 * all of them, or every second one, or every fourth one, and so on. So nodes with different speeds still have checkpoints in common. The
 * time between two hashes must be at least {@link #REST_FACTOR} times the duration of one hash. A node uses as many checkpoints as this
 * rule allows.
 *
 * <p>A node also takes a hash if the checkpoint's number has more trailing zero bits than all numbers that the node has seen before. For
 * example, a new node takes hashes at the checkpoints 1, 2, 4 and 8. These extra hashes show that the state is growing, long before one
 * hash takes as long as an election timeout. If two hashes in a row take longer than a limit, the node takes no more hashes.
 *
 * <p>Threading: the apply thread.
 */
final class HashPace {
    /**
     * The time between two hashes is at least this multiple of the duration of one hash. Hashes then take at most 0.01% of the time, and do
     * not affect the 99.9th percentile of the latency.
     */
    private static final long REST_FACTOR = 10_000;
    /**
     * If one hash takes longer than this multiple of the time limit, the node takes no more hashes: another such pause could cause an
     * election.
     */
    private static final long FAR_FACTOR = 4;
    /** Assumed hash time per byte of a loaded snapshot. It is used until the node has measured a hash of that state. */
    private static final long NS_PER_BYTE = 10;

    private static final System.Logger LOG = Logs.named("io.balsa.statemachine");

    /** Element n is the time when the node last reached a checkpoint whose number is a multiple of 2^n. */
    private long[] passedNs = {};
    /** Number of elements of {@code passedNs} that are set. */
    private int passedCount;

    private NanoClock clock = () -> 0;
    private long limitNs;
    private long startNs;
    private long lastNs;
    /**
     * Expected duration of the next hash: the shorter of the last two durations. So one hash that was slowed by class loading or a garbage
     * collection is ignored, unless it exceeds {@code FAR_FACTOR} times the time limit.
     */
    private long expectedNs;

    private boolean isReported;

    /** Sets how long one hash may take. With 0, which is the default, the node takes no hashes. */
    void limitTime(final NanoClock newClock, final long newLimitNs) {
        clock = newClock;
        limitNs = newLimitNs;
    }

    /** Called after a snapshot was loaded. Replaces the measured hash durations with an estimate based on the snapshot's length. */
    void onLoaded(final long lengthBytes) {
        lastNs = lengthBytes * NS_PER_BYTE;
        expectedNs = lastNs;
        passedCount = 0;
    }

    /**
     * Returns whether to take the hash at the checkpoint with this number. If so, the caller takes the hash and then
     * calls {@link #end}.
     */
    boolean tryBegin(final long number) {
        if (limitNs == 0) {
            return false;
        }
        if (expectedNs > limitNs) {
            reportTooSlow();
            return false;
        }
        reserve();
        startNs = clock.nanoTime();
        final int level = Long.numberOfTrailingZeros(number);
        final boolean isDue = level >= passedCount || startNs - passedNs[level] >= REST_FACTOR * expectedNs;
        for (int lower = 0; lower <= level; lower++) {
            passedNs[lower] = startNs;
        }
        passedCount = Math.max(passedCount, level + 1);
        return isDue;
    }

    /** Records the duration of the hash that was just taken. */
    void end() {
        final long tookNs = clock.nanoTime() - startNs;
        expectedNs = tookNs > FAR_FACTOR * limitNs ? tookNs : Math.min(lastNs, tookNs);
        lastNs = tookNs;
    }

    /** See {@link StateHashes#reserve}. */
    void reserve() {
        if (passedNs.length == 0) {
            passedNs = new long[Long.SIZE];
        }
    }

    private void reportTooSlow() {
        if (!isReported) {
            isReported = true;
            LOG.log(
                    Level.INFO,
                    "this node does not compare its state with the other nodes,"
                            + " because stateHash would block the node for too long: expectedMs="
                            + TimeUnit.NANOSECONDS.toMillis(expectedNs)
                            + ", state.compare.pause.ms=" + TimeUnit.NANOSECONDS.toMillis(limitNs)
                            + "; implement quickHash, or raise state.compare.pause.ms");
        }
    }
}
