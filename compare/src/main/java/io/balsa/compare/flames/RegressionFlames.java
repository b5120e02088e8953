package io.balsa.compare.flames;

import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.report.FlameLinks;
import io.balsa.compare.report.comparison.ComparisonPage;
import io.balsa.compare.report.comparison.SavedComparison;
import io.balsa.compare.verdict.Outcome;
import java.io.IOException;
import java.util.List;

/**
 * Draws differential flame graphs of the benchmarks that became worse in a comparison. The drawing starts after all forks of the comparison
 * have finished.
 */
public final class RegressionFlames {
    private static final int FORKS = 3;
    private static final double SECONDS = 2;

    private RegressionFlames() {}

    /**
     * Writes the graphs into the comparison's directory, and adds links to the comparison's page. If that fails, the method prints a
     * message. Such a failure does not affect the verdicts.
     *
     * @param plans the benchmarks that were compared
     */
    public static void draw(
            final ComparisonDirectory directory,
            final ComparisonRecord found,
            final Suite suite,
            final Arm armA,
            final Arm armB,
            final List<ForkPlan> plans)
            throws InterruptedException {
        final BranchProfiler profiler = new BranchProfiler(
                suite.jar(), suite.environment(), directory.path().resolve(FlameLinks.FOLDER), System.out::println);
        for (final ForkPlan compared : plans) {
            for (final ProfileEvent event : worse(found, compared.key())) {
                try {
                    profiler.draw(armA, armB, BenchmarkProfiler.plan(compared, SECONDS), event, FORKS);
                } catch (final IOException e) {
                    System.out.println("no flame graph: " + e.getMessage());
                }
            }
        }
        try {
            ComparisonPage.write(SavedComparison.read(directory.path()));
        } catch (final IOException e) {
            System.out.println("cannot add the flame graph links to the report: " + e.getMessage());
        }
    }

    /**
     * Returns what to profile for a benchmark that became worse: processor time, allocation or both. The list is empty if the benchmark
     * is not worse.
     */
    public static List<ProfileEvent> worse(final ComparisonRecord found, final String key) {
        final boolean isSlower = found.verdicts().stream()
                .anyMatch(verdict -> verdict.outcome() == Outcome.REGRESSED && isOf(verdict.key(), key));
        final boolean allocatesMore = found.allocations().stream()
                .anyMatch(change ->
                        change.outcome() == Outcome.REGRESSED && change.key().equals(key));
        if (isSlower) {
            return allocatesMore ? List.of(ProfileEvent.CPU, ProfileEvent.ALLOC) : List.of(ProfileEvent.CPU);
        }
        return allocatesMore ? List.of(ProfileEvent.ALLOC) : List.of();
    }

    /**
     * Returns whether a verdict belongs to a benchmark. If the verdict is about a percentile, its key ends with a space and the
     * percentile's name.
     */
    private static boolean isOf(final String verdictKey, final String key) {
        return verdictKey.equals(key) || verdictKey.startsWith(key + " ");
    }
}
