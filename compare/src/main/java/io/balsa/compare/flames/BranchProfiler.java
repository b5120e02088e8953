package io.balsa.compare.flames;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Profiles forks of two branches in turns, and draws the difference.
 *
 * <p>The JIT compiler produces different code in each JVM, so the profile of a single fork is partly random. The profiles of several short
 * forks are added up. Threading: one owner.
 */
public final class BranchProfiler {
    private final BenchmarkProfiler profiler;
    private final Environment environment;
    private final Path directory;
    private final Consumer<String> progress;

    /**
     * Creates a profiler.
     *
     * @param ownJar jar that contains this class
     * @param environment environment of this machine
     * @param directory directory for the pages; created if missing
     * @param progress receives progress messages
     */
    public BranchProfiler(
            final Path ownJar, final Environment environment, final Path directory, final Consumer<String> progress) {
        profiler = new BenchmarkProfiler(ownJar, directory);
        this.environment = environment;
        this.directory = directory;
        this.progress = progress;
    }

    /**
     * Runs the forks and draws the pages.
     *
     * @param forks number of forks of each arm (build), at least 1
     * @return the differential flame graph, then the flame graph of each arm
     * @throws NoSamplesException if there are no samples
     * @throws IOException if a fork cannot be profiled or a page cannot be written
     */
    public List<Path> draw(
            final Arm armA, final Arm armB, final ForkPlan plan, final ProfileEvent event, final int forks)
            throws IOException, InterruptedException {
        return draw(armA, armB, plan, event, forks, (stacksA, stacksB) -> List.of());
    }

    /**
     * Like {@link #draw(Arm, Arm, ForkPlan, ProfileEvent, int)}, but the caller examines the samples first.
     *
     * @param warnings gets the samples of A and of B, and returns lines for the head of each page
     */
    public List<Path> draw(
            final Arm armA,
            final Arm armB,
            final ForkPlan plan,
            final ProfileEvent event,
            final int forks,
            final BiFunction<Stacks, Stacks, List<String>> warnings)
            throws IOException, InterruptedException {
        final String count = forks + (forks == 1 ? " fork" : " forks");
        progress.accept(String.format(
                Locale.ROOT,
                "profiling %s, %s, %s of each build; this takes up to %.0f s",
                plan.key(),
                event.word(),
                count,
                2 * forks * plan.longestSeconds()));
        final Stacks stacksA = new Stacks();
        final Stacks stacksB = new Stacks();
        for (int fork = 0; fork < forks; fork++) {
            // The arms take turns, and the arm that runs first alternates. So a change in the machine's speed affects
            // both arms equally.
            final boolean isFirstA = fork % 2 == 0;
            (isFirstA ? stacksA : stacksB).addAll(profiler.profile(isFirstA ? armA : armB, plan, event));
            (isFirstA ? stacksB : stacksA).addAll(profiler.profile(isFirstA ? armB : armA, plan, event));
        }
        final List<String> made = new ArrayList<>(warnings.apply(stacksA, stacksB));
        made.add(String.format(Locale.ROOT, "%s of %.1f s each", count, plan.iterations() * plan.iterationMs() / 1e3));
        return new BranchPages(environment, directory, armA, armB)
                .write(BenchmarkProfiler.fileName(plan), plan.key(), event, stacksA, stacksB, made);
    }
}
