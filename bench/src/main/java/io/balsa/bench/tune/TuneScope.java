package io.balsa.bench.tune;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The part of a search space that fits into the time of a search.
 *
 * @param trialsSeconds the time that further warm-ups leave for trials
 * @param remarks names the factors that are left out, if there are any
 */
record TuneScope(SearchSpace space, double trialsSeconds, List<String> remarks) {
    /**
     * The screen has five further combinations of flags, and the confirmation has new JVMs. A winner with other flags needs more. Such a
     * winner is rare, so the plan keeps no time for it.
     */
    private static final int FLAG_WARMUPS = 5 + 1;

    private static final double MOST_WARMUP_SHARE = 0.7;
    /** Each setting adds paths to the warm-up, and noise to the screen. */
    private static final double MINUTES_PER_SETTING = 1.25;

    private static final double LONGEST_BLIND_SECONDS = 120;

    /** Returns the length of a warm-up on a system that does not report the time of the JIT compiler. */
    static double blindWarmupSeconds(final double searchSeconds) {
        return Math.min(searchSeconds / 4, LONGEST_BLIND_SECONDS);
    }

    /** Returns the node settings to try. */
    static SearchSpace settingsOf(final SearchSpace all, final double minutes) {
        return all.first(Math.min(all.settings(), (int) (minutes / MINUTES_PER_SETTING)));
    }

    /** Adds the JVM flags if their warm-ups fit, each as long as the first one. A search of the default length always has them. */
    static TuneScope of(final SearchSpace all, final double minutes, final double warmupSeconds) {
        final double minutesForSettings = Math.ceil(MINUTES_PER_SETTING * all.settings());
        final double minutesForWarmups = Math.ceil((1 + FLAG_WARMUPS) * warmupSeconds / MOST_WARMUP_SHARE / 60);
        final double minutesForAll = Math.min(
                TuneRun.DEFAULT_MINUTES, Math.max(Math.ceil(MINUTES_PER_SETTING * all.size()), minutesForWarmups));
        if (minutes >= minutesForAll) {
            return new TuneScope(all, 60 * minutes - (1 + FLAG_WARMUPS) * warmupSeconds, List.of());
        }
        final SearchSpace space = settingsOf(all, minutes);
        final String others =
                all.factors().stream().skip(space.size()).map(Factor::name).collect(Collectors.joining(", "));
        return new TuneScope(
                space,
                60 * minutes - 2 * warmupSeconds,
                List.of(
                        "not tried for lack of time: %s; all node settings need --minutes %.0f, and JVM flags about %.0f"
                                .formatted(others, minutesForSettings, minutesForAll)));
    }
}
