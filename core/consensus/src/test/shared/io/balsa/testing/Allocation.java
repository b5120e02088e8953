package io.balsa.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.function.LongSupplier;

/** Measures how much memory the calling thread allocates. */
public final class Allocation {
    /**
     * Maximum number of rounds. In the first rounds, the JVM itself allocates memory while it warms up, which takes longer on a busy
     * machine. The measurement ends after the first round that allocates nothing.
     */
    private static final int MOST_ROUNDS = 24;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Allocation() {}

    /** One round of work, with many operations. */
    @FunctionalInterface
    public interface Round {
        /** Runs the work once. */
        void run() throws Exception;
    }

    /**
     * Runs work in several rounds. Returns the lowest number of bytes that a round allocated.
     *
     * <p>Each round must be long enough to include all operations of the steady state. An allocation that happens only in every second
     * round would not be detected.
     */
    public static long leastBytesPerRound(final Round round) throws Exception {
        return leastBytesPerRound(THREADS::getCurrentThreadAllocatedBytes, round);
    }

    /** Returns a counter for the threads through which commands pass, in all running nodes. The other threads do periodic work on files. */
    public static LongSupplier ofCommitThreads() {
        final long[] ids = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("balsa-(sync-|apply-|loop[0-9]+-)?[0-9]+"))
                .mapToLong(Thread::threadId)
                .toArray();
        if (ids.length == 0) {
            throw new IllegalStateException("no node with threads is running");
        }
        return () -> Arrays.stream(THREADS.getThreadAllocatedBytes(ids)).sum();
    }

    /** Like {@link #leastBytesPerRound(Round)}, with a counter of the bytes that other threads have allocated. */
    public static long leastBytesPerRound(final LongSupplier bytes, final Round round) throws Exception {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < MOST_ROUNDS && least > 0; i++) {
            final long before = bytes.getAsLong();
            round.run();
            least = Math.min(least, bytes.getAsLong() - before);
        }
        return least;
    }
}
