package io.balsa.bench.profiling;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.ForwardingPort;
import java.io.IOException;
import java.util.Arrays;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Records when each command is sent and answered. This class forwards the commands to another {@code CommandPort}.
 *
 * <p>Threading: see {@link CommandPort}. Other threads may read the times after the load has ended.
 */
public final class CommitTimes extends ForwardingPort {
    private static final int FIRST_CAPACITY = 1 << 16;
    private static final long NONE = Long.MIN_VALUE;
    private static final double HUNDRED = 100;

    private final NanoClock clock;
    /** Send and answer times, indexed by the command's tag. The tags are 0, 1, 2, and so on. */
    private long[] sentNs = new long[FIRST_CAPACITY];

    private long[] answeredNs = new long[FIRST_CAPACITY];
    private int count;

    /**
     * Creates a port.
     *
     * @param port port that sends the commands
     * @param clock clock of the load
     */
    public CommitTimes(final CommandPort port, final NanoClock clock) {
        super(port);
        this.clock = clock;
    }

    /**
     * The slowest commits of a run.
     *
     * @param percentile percentile that the slowest commits exceed, above 0 and below 100
     * @param thresholdNs value of this percentile
     * @param commits number of all answered commits
     * @param slow number of slow commits
     * @param intervals times at which at least one slow commit was in progress
     */
    public record Tail(double percentile, long thresholdNs, int commits, int slow, Intervals intervals) {}

    @Override
    public boolean offer(final long tag) {
        final long nowNs = clock.nanoTime();
        if (!port.offer(tag)) {
            return false;
        }
        final int index = Math.toIntExact(tag);
        if (index == sentNs.length) {
            sentNs = Arrays.copyOf(sentNs, 2 * index);
            answeredNs = Arrays.copyOf(answeredNs, 2 * index);
        }
        sentNs[index] = nowNs;
        answeredNs[index] = NONE;
        count = index + 1;
        return true;
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (failure == null) {
            answeredNs[Math.toIntExact(tag)] = clock.nanoTime();
        }
        handler.onAnswer(tag, failure);
    }

    /**
     * Finds the slowest commits.
     *
     * @param percentile the percentile, above 0 and below 100; 99 selects the slowest 1%
     * @throws IOException if no commit is slower than this percentile
     */
    public Tail tail(final double percentile) throws IOException {
        final long[] latenciesNs = new long[count];
        int answered = 0;
        for (int i = 0; i < count; i++) {
            if (answeredNs[i] != NONE) {
                latenciesNs[answered++] = answeredNs[i] - sentNs[i];
            }
        }
        if (answered == 0) {
            throw new IOException("no command was answered: sent=" + count);
        }
        Arrays.sort(latenciesNs, 0, answered);
        final int rank = (int) Math.ceil(percentile / HUNDRED * answered);
        final long thresholdNs = latenciesNs[Math.max(1, rank) - 1];
        final long[] fromNs = new long[answered];
        final long[] toNs = new long[answered];
        int slow = 0;
        for (int i = 0; i < count; i++) {
            if (answeredNs[i] != NONE && answeredNs[i] - sentNs[i] > thresholdNs) {
                fromNs[slow] = sentNs[i];
                toNs[slow++] = answeredNs[i];
            }
        }
        if (slow == 0) {
            throw new IOException("no commit is slower than the percentile: percentile=" + percentile + ", commits="
                    + answered + ", thresholdNs=" + thresholdNs + "; use a lower percentile, or more --seconds");
        }
        final Intervals intervals = Intervals.union(Arrays.copyOf(fromNs, slow), Arrays.copyOf(toNs, slow));
        return new Tail(percentile, thresholdNs, answered, slow, intervals);
    }
}
