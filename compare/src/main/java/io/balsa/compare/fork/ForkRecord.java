package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of one fork; a line of {@code forks.ndjson}.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increases if a field changes its meaning or is removed
 * @param block zero-based number of the block. In each block, every arm runs every benchmark once, in random order. Forks of the same
 *     block and benchmark are a pair
 * @param order zero-based position of the fork in the whole comparison
 * @param arm {@code A} or {@code B}; {@code A1} or {@code A2} if a build is compared with itself. {@code --record} adds {@code SLOW}, which
 *     is 10% slower
 * @param benchmark class and method
 * @param parameters parameters of the benchmark, as text
 * @param unit unit of the times, such as {@code ns/op}; a lower time is better
 * @param iterationMs planned length of each iteration in ms; 0 in old records
 * @param startedAt start time in UTC, ISO 8601
 * @param seconds duration of the fork, including the start of its JVM; if forks take turns, its share of their time
 * @param warmup wall time per operation in each unmeasured iteration
 * @param iterations the measured iterations, in order; empty if the fork failed
 * @param percentiles latencies of all measured operations of the fork, by name: {@code p50}, {@code p99}, {@code p99.9}, {@code max}; empty
 *     unless the benchmark samples operations. The methods of a group add names such as {@code read p99}
 * @param histogram the same latencies as a compressed HdrHistogram in Base64, or {@code null}
 * @param failure why the fork has no results, or {@code null}
 * @param details the other results of the benchmark
 */
public record ForkRecord(
        int schemaVersion,
        int block,
        int order,
        String arm,
        String benchmark,
        Map<String, String> parameters,
        String unit,
        int iterationMs,
        String startedAt,
        double seconds,
        List<Double> warmup,
        List<Iteration> iterations,
        Map<String, Double> percentiles,
        @Nullable String histogram,
        @Nullable String failure,
        ForkDetails details) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;

    /** Creates a record without details. */
    public ForkRecord(
            final int schemaVersion,
            final int block,
            final int order,
            final String arm,
            final String benchmark,
            final Map<String, String> parameters,
            final String unit,
            final int iterationMs,
            final String startedAt,
            final double seconds,
            final List<Double> warmup,
            final List<Iteration> iterations,
            final Map<String, Double> percentiles,
            final @Nullable String histogram,
            final @Nullable String failure) {
        this(
                schemaVersion,
                block,
                order,
                arm,
                benchmark,
                parameters,
                unit,
                iterationMs,
                startedAt,
                seconds,
                warmup,
                iterations,
                percentiles,
                histogram,
                failure,
                ForkDetails.NONE);
    }

    /**
     * A measured iteration.
     *
     * @param time wall time per operation; for a rate, its inverse
     * @param cpu processor time per operation, in the same unit; counts all threads of the fork except the compilers
     * @param allocatedBytes heap bytes allocated per operation
     * @param collections number of garbage collections
     * @param cpuPressure share of the iteration in which some thread of the machine waited for a processor, 0 to 1. It is {@code null} if the
     *     kernel does not report it
     * @param ioPressure the same for disk access
     * @param steal share of the processor time that the host of this virtual machine used for other work, 0 to 1; {@code null} if it
     *     is unknown
     * @param sleeps how often the benchmark's threads slept, parked or waited, per operation; {@code null} in old records. In each
     *     iteration, one wait of each thread is subtracted, because a thread may wait for JMH to start the next iteration
     * @param queued how long the benchmark's threads waited for a processor, per operation. It is {@code null} in old records, or if the
     *     kernel does not report it
     */
    public record Iteration(
            double time,
            double cpu,
            double allocatedBytes,
            int collections,
            @Nullable Double cpuPressure,
            @Nullable Double ioPressure,
            @Nullable Double steal,
            @Nullable Double sleeps,
            @Nullable Double queued) {
        /** Creates an iteration whose {@code queued} time is unknown. */
        public Iteration(
                final double time,
                final double cpu,
                final double allocatedBytes,
                final int collections,
                final @Nullable Double cpuPressure,
                final @Nullable Double ioPressure,
                final double steal,
                final @Nullable Double sleeps) {
            this(time, cpu, allocatedBytes, collections, cpuPressure, ioPressure, steal, sleeps, null);
        }
    }

    /** Returns a copy with another {@code arm} and {@code order}. */
    public ForkRecord as(final String otherArm, final int otherOrder) {
        return copy(otherArm, otherOrder, details);
    }

    /** Returns a copy that holds one more stretch of its build. */
    public ForkRecord with(final Stretch stretch) {
        return copy(arm, order, details.with(stretch));
    }

    private ForkRecord copy(final String otherArm, final int otherOrder, final ForkDetails otherDetails) {
        return new ForkRecord(
                schemaVersion,
                block,
                otherOrder,
                otherArm,
                benchmark,
                parameters,
                unit,
                iterationMs,
                startedAt,
                seconds,
                warmup,
                iterations,
                percentiles,
                histogram,
                failure,
                otherDetails);
    }

    /** Returns the wall times of one method of a {@code @Group}, as if the method had a fork of its own. */
    public ForkRecord method(final String name) {
        final List<Iteration> times = new ArrayList<>();
        for (final double time : details.methods().getOrDefault(name, List.of())) {
            final Iteration whole = iterations.get(times.size());
            times.add(new Iteration(time, 0, 0, 0, whole.cpuPressure(), whole.ioPressure(), whole.steal(), null, null));
        }
        final Map<String, Double> latencies = new TreeMap<>();
        percentiles.forEach((label, ns) -> {
            if (label.startsWith(name + " ")) {
                latencies.put(label.substring(name.length() + 1), ns);
            }
        });
        // JMH does not count the operations of a method. All iterations get the same weight, as in JMH's score.
        final ForkDetails own = new ForkDetails(
                Collections.nCopies(times.size(), 1.0),
                Map.of(),
                Map.of(),
                details.fixtures(),
                details.singleShot(),
                List.of(),
                details.settings());
        return new ForkRecord(
                schemaVersion,
                block,
                order,
                arm,
                key() + " " + name,
                Map.of(),
                unit,
                iterationMs,
                startedAt,
                seconds,
                List.of(),
                times,
                latencies,
                null,
                failure,
                own);
    }

    /** Returns the number of operations in a measured iteration. For old records, it is estimated from the planned length. */
    public double operations(final int iteration) {
        return details.operations().isEmpty()
                ? Math.max(1, iterationMs) * 1e6 / iterations.get(iteration).time()
                : details.operations().get(iteration);
    }

    /** Returns the index of the first iteration that shows the lasting costs. Without a warm-up, iteration 0 also loads the classes. */
    public int firstWarmIteration() {
        return warmup.isEmpty() && iterations.size() > 2 ? 1 : 0;
    }

    /** Returns the unit of JMH's score. */
    public ScoreUnit scoreUnit() {
        return new ScoreUnit(details.settings().getOrDefault(ForkNotes.UNIT, unit));
    }

    /** Returns the number of JMH's threads; 1 for old records. */
    public int threads() {
        return Integer.parseInt(details.settings().getOrDefault(ForkNotes.THREADS, "1"));
    }

    /** Returns the part of a declared warm-up that this fork has followed, in ms. */
    public long warmupMs() {
        return Long.parseLong(details.settings().getOrDefault(ForkNotes.WARMUP_MS, "0"));
    }

    /** Returns whether the forks of this pair ran one after the other. */
    public boolean ranApart() {
        return details.settings().containsKey(ForkNotes.APART);
    }

    /** Returns whether the forks of this pair ran one after the other, because turns change their result. */
    public boolean avoidsBias() {
        return ForkNotes.BY_BIAS.equals(details.settings().get(ForkNotes.APART));
    }

    /** Returns the number of iterations after the warm-up, with those that this fork has run alone. */
    public int livedIterations() {
        return iterations.size()
                + details.alone().stream()
                        .filter(Stretch::isSameFork)
                        .mapToInt(stretch -> stretch.times().size())
                        .sum();
    }

    /** Returns about how many turns a measured iteration had. */
    public int turnsPerIteration() {
        final String turnMs = details.settings().get(ForkNotes.TURN_MS);
        return turnMs == null ? 1 : iterationMs / Integer.parseInt(turnMs);
    }

    /** Returns the key of the benchmark: its class, method and parameters. Only forks with the same key are compared. */
    public String key() {
        return parameters.isEmpty() ? benchmark : benchmark + parameters;
    }
}
