package io.balsa.apply;

import io.balsa.statemachine.StateMachine;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Decides at which indexes a node calls {@link StateMachine#stateHash}, which may take long and stops all other work.
 *
 * <p>The possible indexes are numbered from 1. A node uses all of them, or every second one, or every fourth one, and so on. So nodes with
 * different speeds still have indexes in common. It chooses the shortest distance that lasts {@link #REST_FACTOR} times as long as the hash.
 *
 * <p>Each distance is also used once when it first occurs. So the node measures a growing state long before its hash would stop the node
 * for an election timeout. If two calls in a row take longer than a limit, the node does not call it again.
 *
 * <p>Threading: the apply thread.
 */
final class HashPace {
    /** The hashes take at most one part in this number of the time. So they do not show in the 99.9th percentile of the latency. */
    private static final long REST_FACTOR = 10_000;
    /** A single call that takes this many times the limit is the last one. A second one could cost the cluster its leader. */
    private static final long FAR_FACTOR = 4;
    /** Assumed time per byte of a loaded snapshot, before the hash of that state was measured. */
    private static final long NS_PER_BYTE = 10;

    private static final System.Logger LOG = System.getLogger("io.balsa.statemachine");

    /** At position n, the time of the last number that is a multiple of 2 to the power of n. */
    private final long[] passedNs = new long[Long.SIZE];
    /** Number of positions that have a time. */
    private int passedCount;

    private NanoClock clock = () -> 0;
    private long limitNs;
    private long startNs;
    private long lastNs;
    /** The shorter of the last two durations. One call may be slow because of class loading or a garbage collection. */
    private long expectedNs;

    private boolean isReported;

    /** Sets the longest time for a hash. With 0, which is the default, there are no hashes. */
    void limitTime(final NanoClock newClock, final long newLimitNs) {
        clock = newClock;
        limitNs = newLimitNs;
    }

    /** Forgets the measurements, because the state was replaced by a snapshot of this length. */
    void onLoaded(final long lengthBytes) {
        lastNs = lengthBytes * NS_PER_BYTE;
        expectedNs = lastNs;
        passedCount = 0;
    }

    /** Returns whether to take the hash at the index with this number. If so, the caller calls {@link #end} afterwards. */
    boolean tryBegin(final long number) {
        if (limitNs == 0) {
            return false;
        }
        if (expectedNs > limitNs) {
            reportTooSlow();
            return false;
        }
        startNs = clock.nanoTime();
        final int level = Long.numberOfTrailingZeros(number);
        final boolean isDue = level >= passedCount || startNs - passedNs[level] >= REST_FACTOR * expectedNs;
        for (int lower = 0; lower <= level; lower++) {
            passedNs[lower] = startNs;
        }
        passedCount = Math.max(passedCount, level + 1);
        return isDue;
    }

    /** Measures the hash that was just taken. */
    void end() {
        final long tookNs = clock.nanoTime() - startNs;
        expectedNs = tookNs > FAR_FACTOR * limitNs ? tookNs : Math.min(lastNs, tookNs);
        lastNs = tookNs;
    }

    private void reportTooSlow() {
        if (!isReported) {
            isReported = true;
            LOG.log(
                    Level.INFO,
                    "this node does not compare its state with the other nodes, because stateHash would stop it for too"
                            + " long: expectedMs=" + TimeUnit.NANOSECONDS.toMillis(expectedNs)
                            + ", state.compare.pause.ms=" + TimeUnit.NANOSECONDS.toMillis(limitNs)
                            + "; implement quickHash, or raise the setting");
        }
    }
}
