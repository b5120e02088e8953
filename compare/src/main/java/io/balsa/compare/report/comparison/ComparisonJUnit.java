package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.JUnitSuite;
import io.balsa.compare.report.JUnitSuite.Case;
import io.balsa.compare.report.JUnitSuite.Result;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a comparison for a build server, with one test case per verdict.
 *
 * <p>A regression of time or allocation is a failure. An undecided verdict, or a benchmark of only one build, is a skipped test, with the reason. Each problem of the
 * comparison is an error. One more case says what the verdicts cover, so a pass without forks has a test, too.
 */
public final class ComparisonJUnit {
    private ComparisonJUnit() {}

    /**
     * Writes the file.
     *
     * @return the file
     * @throws IOException if the file cannot be written
     */
    public static Path write(final SavedComparison comparison) throws IOException {
        final ComparisonRecord record = comparison.record();
        return JUnitSuite.write(
                comparison.directory().resolve(JUnitSuite.NAME),
                "benchmarks " + record.id(),
                record.startedAt(),
                record.elapsedSeconds(),
                cases(comparison));
    }

    private static List<Case> cases(final SavedComparison comparison) {
        final List<Case> cases = new ArrayList<>();
        for (final Benchmark benchmark : comparison.benchmarks()) {
            final double seconds =
                    benchmark.forks().stream().mapToDouble(ForkRecord::seconds).sum();
            for (final Row row : benchmark.rows()) {
                final boolean own = row.verdict().equals(benchmark.verdict());
                cases.add(caseOf(
                        row,
                        own ? benchmark.allocation() : null,
                        AllocationChange.fails(comparison.record().settings()),
                        own ? seconds : 0));
            }
        }
        final List<String> scope = Summary.of(comparison).scope();
        if (!scope.isEmpty()) {
            cases.add(new Case("comparison", "scope", 0, Result.PASSED, "", String.join("\n", scope)));
        }
        for (final String problem : comparison.record().problems()) {
            cases.add(new Case("comparison", Words.gist(problem), 0, Result.ERROR, problem, ""));
        }
        for (final String remark : comparison.record().notCompared()) {
            cases.add(new Case("comparison", Words.gist(remark), 0, Result.SKIPPED, remark, ""));
        }
        return cases;
    }

    private static Case caseOf(
            final Row row,
            final @Nullable AllocationChange allocation,
            final boolean allocationFails,
            final double seconds) {
        final Verdict verdict = row.verdict();
        final List<String> reasons = new ArrayList<>(verdict.reasons());
        Outcome outcome = verdict.outcome();
        // The figures explain a slowdown. An open verdict begins with its reason.
        reasons.add(outcome.passes() || outcome == Outcome.REGRESSED ? 0 : reasons.size(), row.figures());
        if (allocation != null && allocation.outcome() != Outcome.EQUIVALENT) {
            final String reason = "allocation " + allocation.outcome() + ": " + Words.bytes(allocation);
            final boolean decides =
                    allocationFails && allocation.outcome() == Outcome.REGRESSED && outcome != Outcome.REGRESSED;
            reasons.add(decides ? 0 : reasons.size(), reason);
            outcome = decides ? Outcome.REGRESSED : outcome;
        }
        final Result result = switch (outcome) {
            case REGRESSED -> Result.FAILED;
            case INCONCLUSIVE, UNSTABLE -> Result.SKIPPED;
            case IMPROVED, EQUIVALENT -> Result.PASSED;
        };
        final String decisive = reasons.get(0);
        final int dot = row.name().indexOf('.');
        return new Case(
                dot < 0 ? row.name() : row.name().substring(0, dot),
                row.name().substring(dot + 1),
                seconds,
                result,
                result == Result.SKIPPED ? outcome + ": " + decisive : decisive,
                outcome + "\n" + String.join("\n", reasons));
    }
}
