package io.balsa.bench.election;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Computes every curve of figure 16 of the Raft paper. Each curve is computed with the paper's rules and with Balsa's rules, on a
 * slow disk and on a fast disk.
 *
 * <p>The paper reports a "broadcast time" of about 15 ms on gigabit Ethernet (dissertation, 9.4). That time is a network round trip plus a
 * disk write. The paper does not give the two parts separately. In this simulation, the round trip takes 2 ms, and a slow disk takes the
 * other 13 ms. A fast disk takes 0.2 ms.
 *
 * <p>Threading: trials run on all processors. Each trial has its own seed, so the results do not depend on the number of processors.
 */
public final class ElectionSweep {
    private static final double PATIENCE_MS = 20_000;

    /**
     * Timeouts without randomness cause very long elections. For such timeouts, the number of trials is divided by this value. The Raft
     * paper reduced its trials by the same factor.
     */
    private static final int FEWER = 10;

    private static final Span ONE_WAY = new Span(0.5, 1.5);
    private static final Span SLOW_DISK = new Span(11, 15);
    private static final Span FAST_DISK = new Span(0.1, 0.3);

    private final int trials;
    private final long seed;

    /**
     * Creates a sweep.
     *
     * @param trials number of trials for each curve, at least 10
     * @param seed seed of all trials
     */
    public ElectionSweep(final int trials, final long seed) {
        if (trials < FEWER) {
            throw new IllegalArgumentException("too few trials: trials=" + trials + ", least=" + FEWER);
        }
        this.trials = trials;
        this.seed = seed;
    }

    /**
     * Runs the trials for all curves of figure 16 of the Raft paper.
     *
     * @param progress receives the name of each combination of rules and disk before its trials start
     * @throws IOException if the published curves cannot be read
     */
    public ElectionRecord run(final String commit, final boolean dirty, final Consumer<String> progress)
            throws IOException {
        final List<ElectionCurves> curves = new ArrayList<>(PublishedTimes.read());
        for (final boolean fast : List.of(false, true)) {
            for (final boolean own : List.of(false, true)) {
                final String name = (own ? "Balsa" : "paper's rules") + (fast ? ", fast disk" : ", slow disk");
                progress.accept(name);
                final ElectionSetup setup = new ElectionSetup(own, own, ONE_WAY, fast ? FAST_DISK : SLOW_DISK);
                curves.add(new ElectionCurves(name, "simulated", setup, lines(setup)));
            }
        }
        return new ElectionRecord(
                ElectionRecord.SCHEMA_VERSION,
                commit,
                dirty,
                seed,
                VirtualTime.TICK_MS,
                PATIENCE_MS,
                List.copyOf(curves));
    }

    private List<ElectionTimes> lines(final ElectionSetup setup) {
        return Stream.concat(Timeouts.RANDOMNESS.stream(), Timeouts.SCALE.stream())
                .distinct()
                .map(timeouts -> line(setup, timeouts))
                .toList();
    }

    /** Runs the trials for one curve of figure 16 of the Raft paper. */
    ElectionTimes line(final ElectionSetup setup, final Timeouts timeouts) {
        final boolean random = timeouts.mostMs() > timeouts.leastMs();
        final long[] ticks = LongStream.range(0, random ? trials : trials / FEWER)
                .parallel()
                .map(trial -> new ElectionTrial(setup, timeouts, seed * 1_000_003 + trial)
                        .run(VirtualTime.ticks(PATIENCE_MS)))
                .toArray();
        return ElectionTimes.of(timeouts, ticks);
    }
}
