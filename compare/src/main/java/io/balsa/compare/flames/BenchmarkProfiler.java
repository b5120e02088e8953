package io.balsa.compare.flames;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.StackProfiler;
import io.balsa.compare.platform.ForeignText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Runs benchmarks under the profiler, each in a separate JVM.
 *
 * <p>Threading: one owner.
 */
public final class BenchmarkProfiler {
    private static final int WARMUP_ITERATIONS = 4;
    private static final int ITERATION_MS = 500;
    private static final int LONGEST_NAME = 150;
    private static final Pattern UNSAFE = Pattern.compile("[^A-Za-z0-9._]+");
    private static final double MS_PER_SECOND = 1e3;

    /**
     * Part of the name of the class that JMH generates to call a benchmark. The stack frames that call the generated class
     * are the same for all benchmarks, so they are removed from the stacks.
     */
    private static final String HARNESS = "_jmhTest.";

    /** Matches a Java frame that belongs neither to the JDK nor to the programs that run the benchmark. */
    private static final Pattern PROJECT = Pattern.compile(
            "(?:^|;)(?!javax?/|jdk/|sun/|one/profiler/|org/openjdk/jmh/(?!samples)|io/balsa/compare/)\\w+/");

    private final ForkRunner runner;
    private final Path directory;

    /**
     * Creates a profiler.
     *
     * @param ownJar jar or class path that contains this class
     * @param directory directory for temporary files; created if missing
     */
    public BenchmarkProfiler(final Path ownJar, final Path directory) {
        this.directory = directory;
        runner = new ForkRunner(ownJar, directory);
    }

    /**
     * Returns the plan for running the named benchmark for the given time.
     *
     * @param text name in the format of {@link ForkPlan#parse}
     * @param seconds length of the measured part, above 0
     * @throws IllegalArgumentException if the text is not a benchmark
     */
    public static ForkPlan plan(final String text, final double seconds) {
        return plan(ForkPlan.parse(text, 0, 1, ITERATION_MS), seconds);
    }

    /** Returns the plan for profiling a compared benchmark for the given time. */
    public static ForkPlan plan(final ForkPlan compared, final double seconds) {
        if (compared.mode() == ForkPlan.Mode.SINGLE_SHOT) {
            return compared;
        }
        final int iterations = (int) Math.max(1, Math.ceil(seconds * MS_PER_SECOND / ITERATION_MS));
        return new ForkPlan(
                compared.benchmark(),
                compared.parameters(),
                ForkPlan.Mode.AVERAGE,
                WARMUP_ITERATIONS,
                iterations,
                ITERATION_MS);
    }

    /** Returns the file name for the pages of a benchmark, without an extension. A name that lacks characters ends with a checksum. */
    public static String fileName(final ForkPlan plan) {
        final StringBuilder name = new StringBuilder(plan.benchmark());
        plan.parameters()
                .forEach((key, value) -> name.append('-')
                        .append(key)
                        .append('-')
                        .append(UNSAFE.matcher(value).replaceAll("_")));
        if (name.length() <= LONGEST_NAME && plan.parameters().values().stream().noneMatch(UNSAFE.asPredicate())) {
            return name.toString();
        }
        final CRC32 checksum = new CRC32();
        checksum.update(plan.key().getBytes(StandardCharsets.UTF_8));
        return name.substring(0, Math.min(name.length(), LONGEST_NAME)) + "-" + Long.toHexString(checksum.getValue());
    }

    /**
     * Runs a fork and returns the samples of its measured iterations. Frames that only start the benchmark are left out. For wall-clock
     * time, threads that never run the project's code are left out too.
     *
     * @throws IOException if no profiler exists for this system, if the fork fails, or if a file cannot be written
     */
    public Stacks profile(final Arm arm, final ForkPlan plan, final ProfileEvent event)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        final Path recording = Profiler.newRecording();
        try {
            final ForkRecord fork = runner.runProfiled(
                    arm.as(arm.name(), arm.label(), Profiler.ofFork(event, recording)),
                    plan,
                    StackProfiler.class.getName());
            if (fork.failure() != null) {
                throw new IOException(ProfileFailure.explain(
                        "a benchmark cannot be profiled: benchmark=" + plan.key() + ", build=" + arm.label(),
                        event,
                        fork.failure(),
                        ForeignText.read(runner.log())));
            }
            if (Files.size(recording) == 0) {
                throw new IOException("the profiler recorded nothing: benchmark=" + plan.key());
            }
            final Stacks stacks = Recording.read(recording, event);
            return (event == ProfileEvent.WALL ? stacks.having(PROJECT.asPredicate()) : stacks)
                    .renamed(BenchmarkProfiler::withoutHarness);
        } finally {
            Files.deleteIfExists(recording);
            runner.deleteScratch();
        }
    }

    private static String withoutHarness(final String stack) {
        final int harness = stack.indexOf(HARNESS);
        return harness < 0 ? stack : stack.substring(stack.lastIndexOf(';', harness) + 1);
    }
}
