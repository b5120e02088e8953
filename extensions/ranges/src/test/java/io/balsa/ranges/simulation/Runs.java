package io.balsa.ranges.simulation;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Repeats a simulation with seeds. */
final class Runs {
    private Runs() {}

    /** Returns how often each event has happened in all runs. */
    static Map<String, Integer> each(
            final Class<?> test, final int quickRuns, final int thoroughRuns, final LongFunction<Overseer> run) {
        final long first = Long.getLong("balsa.seed", 1);
        final int usual = Long.getLong("balsa.seed") != null
                ? 1
                : Boolean.getBoolean("balsa.thorough") ? thoroughRuns : quickRuns;
        final Map<String, Integer> counts = new TreeMap<>();
        for (long seed = first; seed < first + Integer.getInteger("balsa.runs", usual); seed++) {
            try {
                run.apply(seed).counts().forEach((event, count) -> counts.merge(event, count, Integer::sum));
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError(
                        e.getMessage()
                                + "\nto repeat: mvn -pl :balsa-ranges -am test -Dtest="
                                + test.getSimpleName() + " -Dbalsa.seed=" + seed,
                        e);
            }
        }
        System.out.println(test.getSimpleName() + ": " + counts);
        return counts;
    }
}
