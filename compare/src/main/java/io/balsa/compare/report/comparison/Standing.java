package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.util.List;
import java.util.stream.Stream;

/** The overall result of a comparison, from worst to best. */
public enum Standing {
    /** A benchmark became slower, or allocates more. */
    REGRESSED("REGRESSED", 1),
    /** No regression is proven, but forks failed or are missing. */
    INVALID("INVALID", 3),
    /** No regression is proven, but at least one benchmark has no clear result. */
    CANNOT_TELL("CANNOT TELL", 2),
    /** No benchmark became worse. */
    PASS("PASS", 0);

    private final String text;
    private final int exitCode;

    Standing(final String text, final int exitCode) {
        this.text = text;
        this.exitCode = exitCode;
    }

    /** Returns the exit code for this result. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns the overall result of a comparison. */
    public static Standing of(final ComparisonRecord record) {
        final List<Outcome> outcomes = Stream.concat(
                        record.verdicts().stream().map(Verdict::outcome),
                        record.allocations().stream()
                                .map(AllocationChange::outcome)
                                .filter(outcome -> outcome.isChange() && AllocationChange.fails(record.settings())))
                .toList();
        if (outcomes.contains(Outcome.REGRESSED)) {
            return REGRESSED;
        }
        if (record.lacksCommonBenchmarks()) {
            return CANNOT_TELL;
        }
        if ((record.verdicts().isEmpty() && !record.needsNoFork())
                || !record.problems().isEmpty()) {
            return INVALID;
        }
        return outcomes.contains(Outcome.INCONCLUSIVE) || outcomes.contains(Outcome.UNSTABLE) ? CANNOT_TELL : PASS;
    }

    @Override
    public String toString() {
        return text;
    }
}
