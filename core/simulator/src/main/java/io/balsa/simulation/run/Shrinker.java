package io.balsa.simulation.run;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Removes faults from a failing run, as long as it still fails in the same way (delta debugging, Zeller). */
public final class Shrinker {
    private static final int MOST_RUNS = 300;

    private final Predicate<RunSpec> fails;
    private RunSpec smallest;
    private int runs;

    private Shrinker(final RunSpec spec, final Predicate<RunSpec> fails) {
        smallest = spec;
        this.fails = fails;
    }

    /** Returns a run with fewer faults, or none, that violates the same property. */
    public static RunSpec shrink(final RunSpec spec, final String property) {
        return shrink(spec, smaller -> {
            final SimViolation violation = smaller.run(RunTrace.NONE).violation();
            return violation != null && violation.property().equals(property);
        });
    }

    /** Returns a failing run with fewer faults. As far as tried, none of these can be removed. */
    static RunSpec shrink(final RunSpec spec, final Predicate<RunSpec> fails) {
        final Shrinker shrinker = new Shrinker(spec, fails);
        if (!shrinker.keepIfFails(List.of())) {
            shrinker.run();
        }
        return shrinker.smallest;
    }

    private void run() {
        int pieces = 2;
        while (smallest.kept().size() > 1 && runs < MOST_RUNS) {
            final int before = smallest.kept().size();
            leaveOutPieces(Math.min(pieces, before));
            if (smallest.kept().size() < before) {
                pieces = Math.max(2, pieces - 1);
            } else if (pieces >= before) {
                return;
            } else {
                pieces *= 2;
            }
        }
    }

    private void leaveOutPieces(final int pieces) {
        final List<Integer> kept = smallest.kept();
        for (int piece = 0; piece < pieces && runs < MOST_RUNS; piece++) {
            final int from = kept.size() * piece / pieces;
            final int to = kept.size() * (piece + 1) / pieces;
            final List<Integer> rest = new ArrayList<>(smallest.kept());
            rest.removeAll(kept.subList(from, to));
            if (rest.size() < smallest.kept().size()) {
                keepIfFails(rest);
            }
        }
    }

    private boolean keepIfFails(final List<Integer> kept) {
        runs++;
        final RunSpec smaller = smallest.with(kept);
        if (fails.test(smaller)) {
            smallest = smaller;
            return true;
        }
        return false;
    }
}
