package io.balsa.counters;

import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Replays scenarios and counts copies and allocated memory.
 *
 * <p>The JVM itself allocates memory while it warms up, and the amount differs between machines. So the result is the lowest amount of
 * several replays. All other counters must be the same in each replay.
 *
 * <p>Threading: one thread.
 */
final class CounterRun {
    private static final int MOST_REPLAYS = 8;

    private final Function<String, Map<String, Long>> replay;

    CounterRun() {
        final CountingLoader loader = new CountingLoader(CounterRun.class.getClassLoader());
        try {
            replay = replayOf(loader.loadClass(Replay.class.getName()));
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("the replay cannot be loaded", e);
        }
    }

    @SuppressWarnings("unchecked")
    private static Function<String, Map<String, Long>> replayOf(final Class<?> type)
            throws ReflectiveOperationException {
        return (Function<String, Map<String, Long>>) type.getConstructor().newInstance();
    }

    /** Returns the counts of a scenario by the names of the counters. */
    Map<String, Long> count(final Scenario scenario) {
        final String allocated = Counter.ALLOCATED_BYTES.key();
        final Map<String, Long> counts = replay.apply(scenario.name());
        long least = Objects.requireNonNull(counts.remove(allocated));
        if (scenario.beginsSegments()) {
            // This is not a steady state, because each new segment allocates a few objects.
            return counts;
        }
        for (int i = 1; i < MOST_REPLAYS && least > 0; i++) {
            final Map<String, Long> again = replay.apply(scenario.name());
            least = Math.min(least, Objects.requireNonNull(again.remove(allocated)));
            if (!again.equals(counts)) {
                throw new IllegalStateException("two replays have different counts: scenario=" + scenario.name()
                        + ", first=" + counts + ", then=" + again);
            }
        }
        counts.put(allocated, least);
        return counts;
    }
}
