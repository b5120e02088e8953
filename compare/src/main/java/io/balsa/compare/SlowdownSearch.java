package io.balsa.compare;

import io.balsa.compare.build.Commits;
import io.balsa.compare.comparison.Bisection;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Slowdown;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the commit that made a benchmark slower, and prints each step. */
public final class SlowdownSearch {
    private SlowdownSearch() {}

    /** Builds two revisions and compares them. */
    @FunctionalInterface
    public interface Step {
        /** Returns how a commit compares with the revision at which the search starts. */
        ComparisonRecord compare(String start, String commit) throws IOException, InterruptedException;
    }

    /**
     * Searches between two revisions.
     *
     * @return {@code REGRESSED} if the commit was found, otherwise {@code CANNOT_TELL}
     * @throws IOException if a commit does not build, or if a comparison is invalid
     */
    public static Standing run(final Commits repository, final String good, final String bad, final Step step)
            throws IOException, InterruptedException {
        final String start = repository.start(good, bad);
        if (!start.equals(good)) {
            System.out.println(bad + " does not contain " + good + ", so the search starts at their common ancestor: "
                    + repository.describe(start));
        }
        final List<String> commits = repository.between(start, bad);
        final Judge judge = (commit, left) -> {
            System.out.printf(Locale.ROOT, "%d commits left; %s%n", left, repository.describe(commit));
            return tell(step.compare(start, commit));
        };
        final Optional<Slowdown> seen =
                Slowdown.clearest(judge.verdicts(commits.get(commits.size() - 1), commits.size()));
        if (seen.isEmpty()) {
            System.out.println("nothing to search: " + bad + " is not clearly slower than " + start);
            return Standing.CANNOT_TELL;
        }
        final Bisection.Range found = new Bisection(commits, (commit, left) -> {
                    final Outcome outcome = seen.get().in(judge.verdicts(commit, left));
                    System.out.println("    " + words(outcome));
                    return outcome;
                })
                .run();
        if (found.isFound()) {
            System.out.println("made it slower: " + repository.describe(found.first()));
            return Standing.REGRESSED;
        }
        System.out.println("between " + repository.describe(found.first()) + " and " + repository.describe(found.last())
                + ": inconclusive at " + repository.describe(String.valueOf(found.undecided()))
                + "; raise --minutes");
        return Standing.CANNOT_TELL;
    }

    /** Compares a commit with the commit at which the search starts. */
    @FunctionalInterface
    private interface Judge {
        List<Verdict> verdicts(String commit, int left) throws IOException, InterruptedException;
    }

    private static List<Verdict> tell(final ComparisonRecord record) throws IOException {
        if (Standing.of(record) == Standing.INVALID) {
            throw new IOException(String.join("; ", record.problems()));
        }
        for (final Verdict verdict : record.verdicts()) {
            final Estimate estimate = verdict.estimate();
            System.out.printf(
                    Locale.ROOT,
                    "    %s: %s%n",
                    verdict.key(),
                    estimate == null ? verdict.outcome() : Percent.signed(estimate.effect()));
        }
        record.verdicts().stream()
                .filter(verdict -> verdict.outcome() == Outcome.UNSTABLE)
                .forEach(verdict -> System.out.println("    unstable: " + String.join("; ", verdict.reasons())));
        record.remarks().forEach(remark -> System.out.println("    " + remark));
        return record.verdicts();
    }

    private static String words(final Outcome outcome) {
        return switch (outcome) {
            case REGRESSED -> "it has the slowdown";
            case EQUIVALENT, IMPROVED -> "it does not have the slowdown";
            case INCONCLUSIVE, UNSTABLE -> "inconclusive: it may have the slowdown";
        };
    }
}
