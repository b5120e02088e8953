package io.balsa.compare.fork;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A benchmark, and the length of its forks.
 *
 * @param benchmark class and method
 * @param parameters one value for each parameter
 * @param mode what is measured
 * @param warmupIterations minimum number of unmeasured iterations
 * @param iterations number of measured iterations
 * @param iterationMs length of each iteration in ms
 * @param addedWarmups further unmeasured iterations of this fork
 * @param warmupMs minimum length of the warm-up, because the project declares one; otherwise 0
 * @param warmupIterationMs length of an iteration of the declared warm-up; otherwise 0
 */
public record ForkPlan(
        String benchmark,
        Map<String, String> parameters,
        Mode mode,
        int warmupIterations,
        int iterations,
        int iterationMs,
        int addedWarmups,
        long warmupMs,
        long warmupIterationMs) {
    /** Creates the plan that the options request. */
    public ForkPlan(
            final String benchmark,
            final Map<String, String> parameters,
            final Mode mode,
            final int warmupIterations,
            final int iterations,
            final int iterationMs) {
        this(benchmark, parameters, mode, warmupIterations, iterations, iterationMs, 0, 0, 0);
    }

    /** What is measured. */
    public enum Mode {
        /** Measures the operations of all threads per time. */
        RATE("thrpt", ""),
        /** Measures the mean time per operation in each iteration. The runner replaces it with {@link #RATE} if the project requests that. */
        AVERAGE("avgt", ""),
        /** Measures the mean time, and also the times of single operations, for percentiles. */
        SAMPLE("sample", "@sample"),
        /** Measures one call, or one batch of calls, in each iteration. The benchmark's annotations give the numbers of iterations. */
        SINGLE_SHOT("ss", "@shot");

        private final String jmhName;
        private final String suffix;

        Mode(final String jmhName, final String suffix) {
            this.jmhName = jmhName;
            this.suffix = suffix;
        }

        /** Returns the mode that a suffix of a benchmark's name requests. */
        static Mode of(final String suffix) {
            return Arrays.stream(values())
                    .filter(mode -> mode != RATE && mode.suffix.equals(suffix))
                    .findFirst()
                    .orElseThrow();
        }

        /** Returns the mode that stands for one of JMH's, by its short or long name.  */
        static Mode named(final String name) {
            return switch (name.toLowerCase(Locale.ROOT)) {
                case "sample", "sampletime" -> SAMPLE;
                case "ss", "singleshottime" -> SINGLE_SHOT;
                case "avgt", "averagetime" -> AVERAGE;
                default -> RATE;
            };
        }

        /** Returns the mode that is compared if a project requests several. */
        static Mode first(final List<String> names) {
            return names.stream()
                    .map(Mode::named)
                    .min(Comparator.naturalOrder())
                    .orElse(AVERAGE);
        }

        String suffix() {
            return suffix;
        }

        String jmhName() {
            return jmhName;
        }
    }

    /** A warm-up that does not settle ends after this multiple of its minimum length. On few cores, a large program compiles for over ten seconds. */
    public static final int LONGEST_WARMUP = 24;

    private static final Pattern TEXT = Pattern.compile("(\\w+\\.\\w+)(?:\\{([^{}]+)})?(@sample|@shot|)");

    /** Estimated time until a new fork (benchmark JVM) has started and has set up its benchmark. */
    private static final double START_SECONDS = 0.9;

    private static final double MS_PER_SECOND = 1e3;

    /**
     * Reads {@code Class.method}. Parameters follow as {@code {key=value, ...}}, in the format of {@link ForkRecord#key}. A final
     * {@code @sample} requests percentiles.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    public static ForkPlan parse(
            final String text, final int warmupIterations, final int iterations, final int iterationMs) {
        final Matcher matcher = TEXT.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "not a benchmark: found=" + text + ", expected=Class.method{key=value, key=value}@sample");
        }
        final Map<String, String> parameters = matcher.group(2) == null ? Map.of() : parameters(matcher.group(2));
        final Mode mode = Mode.of(matcher.group(3));
        return new ForkPlan(matcher.group(1), parameters, mode, warmupIterations, iterations, iterationMs);
    }

    /** Reads {@code key=value, key=value}. */
    static Map<String, String> parameters(final String text) {
        final Map<String, String> parameters = new TreeMap<>();
        for (final String pair : text.split(",", -1)) {
            final int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw new IllegalArgumentException(
                        "a benchmark parameter has the wrong form: found=" + pair + ", expected=key=value, in=" + text);
            }
            parameters.put(
                    pair.substring(0, equals).strip(),
                    pair.substring(equals + 1).strip());
        }
        return parameters;
    }

    /**
     * Returns one plan per {@link #key}, because a build must not run the same benchmark twice in one block of forks. If two plans have
     * the same key, the plan that also times single operations is kept.
     */
    public static List<ForkPlan> distinct(final List<ForkPlan> plans) {
        final Map<String, ForkPlan> byKey = new LinkedHashMap<>();
        plans.forEach(plan -> byKey.merge(plan.key(), plan, (one, other) -> one.mode != Mode.AVERAGE ? one : other));
        return List.copyOf(byKey.values());
    }

    /** Returns class, method and parameters, as {@link ForkRecord#key} does. */
    public String key() {
        return parameters.isEmpty() ? benchmark : benchmark + parameters;
    }

    /** Returns the forks of this benchmark. */
    public List<ForkRecord> among(final List<ForkRecord> forks) {
        return forks.stream()
                .filter(fork ->
                        fork.benchmark().equals(benchmark) && fork.parameters().equals(parameters))
                .toList();
    }

    /** Returns this plan in the format of {@link #parse}. */
    public String text() {
        return key() + mode.suffix;
    }

    /** Returns the plan with the longest warm-up that these builds declare for the benchmark. JMH itself follows that of single shots. */
    public ForkPlan declaredIn(final List<JmhBenchmark> listed) {
        return listed.stream()
                .filter(one -> one.isCalled(benchmark) && mode != Mode.SINGLE_SHOT && one.warmupMs() > warmupMs)
                .max(Comparator.comparingLong(JmhBenchmark::warmupMs))
                .map(one -> new ForkPlan(
                        benchmark,
                        parameters,
                        mode,
                        warmupIterations,
                        iterations,
                        iterationMs,
                        addedWarmups,
                        one.warmupMs(),
                        one.eachWarmupMs()))
                .orElse(this);
    }

    /** Returns a copy whose warm-up lasts at least this long. The minimum of the options still holds. */
    public ForkPlan warming(final int count, final long lengthMs) {
        return new ForkPlan(
                benchmark,
                parameters,
                mode,
                warmupIterations,
                iterations,
                iterationMs,
                Math.max(0, count - warmupIterations),
                lengthMs,
                warmupIterationMs);
    }

    /** Returns a copy with another number of measured iterations. */
    public ForkPlan measuring(final int count) {
        return new ForkPlan(
                benchmark,
                parameters,
                mode,
                warmupIterations,
                count,
                iterationMs,
                addedWarmups,
                warmupMs,
                warmupIterationMs);
    }

    /** Returns the minimum number of unmeasured iterations of this fork. */
    public int leastWarmups() {
        return warmupIterations + addedWarmups;
    }

    /** Returns whether the comparison finds out when this benchmark is warm. With a warm-up below the default, the user has asked for speed. */
    public boolean seeksSteadyState() {
        return mode != Mode.SINGLE_SHOT && warmupIterations >= ForkEffort.USUAL_WARMUP;
    }

    ForkPlan in(final Mode other) {
        return new ForkPlan(
                benchmark,
                parameters,
                other,
                warmupIterations,
                iterations,
                iterationMs,
                addedWarmups,
                warmupMs,
                warmupIterationMs);
    }

    /** Returns the number of iterations to which the warm-up may be extended; 0 if it is never extended. */
    int mostWarmups() {
        return mode == Mode.SINGLE_SHOT ? 0 : LONGEST_WARMUP * warmupIterations;
    }

    /** Returns the duration of a fork whose warm-up reaches its limit. */
    public double longestSeconds() {
        return START_SECONDS
                + (Math.max(warmupMs, (long) mostWarmups() * iterationMs) + (long) iterations * iterationMs)
                        / MS_PER_SECOND;
    }

    /** Returns the approximate duration of a fork in seconds, without a declared warm-up. */
    public double seconds() {
        return START_SECONDS + (warmupIterations + addedWarmups + iterations) * iterationMs / MS_PER_SECOND;
    }
}
