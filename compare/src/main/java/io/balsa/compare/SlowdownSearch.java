package io.balsa.compare;

import io.balsa.compare.build.Commits;
import io.balsa.compare.comparison.Bisection;
import io.balsa.compare.comparison.Bisection.Side;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Slowdown;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Percent;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds the commit that made a benchmark or a cluster slower, and prints each step. An object runs once. */
public final class SlowdownSearch {
    private final Commits repository;
    private final Builder builder;
    private final Step step;

    /** The builds that are known to be fast or slow. */
    private final Map<Commits.Content, Side> known = new LinkedHashMap<>();

    private final Map<String, Side> answers = new HashMap<>();

    /** Builds a revision. */
    @FunctionalInterface
    public interface Builder {
        /** Returns the kept build of a revision. */
        Arm build(String revision) throws IOException, InterruptedException;
    }

    /** Compares the builds of two revisions. */
    @FunctionalInterface
    public interface Step {
        /** Returns how a commit compares with the revision at which the search starts. */
        ComparisonRecord compare(String start, String commit, double marginPercent)
                throws IOException, InterruptedException;

        /** Returns whether a commit has a slowdown that is already known. Only the verdict with its key is read. */
        default ComparisonRecord compare(final String start, final String commit, final Slowdown seen)
                throws IOException, InterruptedException {
            return compare(start, commit, seen.marginPercent());
        }
    }

    /** Creates a search. */
    public SlowdownSearch(final Commits repository, final Builder builder, final Step step) {
        this.repository = repository;
        this.builder = builder;
        this.step = step;
    }

    /**
     * Searches between two revisions.
     *
     * @param marginPercent the slowdown that {@code bad} must exceed
     * @return {@code REGRESSED} if the commit was found, otherwise {@code CANNOT_TELL}
     * @throws IOException if one of these two revisions does not build, or if their comparison is invalid
     */
    public Standing run(final String good, final String bad, final double marginPercent)
            throws IOException, InterruptedException {
        final String start = repository.start(good, bad);
        if (!start.equals(good)) {
            System.out.println(bad + " does not contain " + good + ", so the search starts at their common ancestor: "
                    + repository.describe(start));
        }
        final List<String> commits = repository.between(start, bad);
        final String last = commits.get(commits.size() - 1);
        announce(last, commits.size());
        final ComparisonRecord whole;
        try {
            whole = tell(step.compare(start, last, marginPercent));
        } catch (final IOException e) {
            throw new IOException(
                    "the search needs two commits that build and run: good=" + good + ", bad=" + bad + "; "
                            + e.getMessage(),
                    e);
        }
        final Optional<Slowdown> seen = Slowdown.clearest(whole.verdicts(), whole.question());
        if (seen.isEmpty()) {
            System.out.println(withoutSlowdown(whole, start, bad));
            return Standing.CANNOT_TELL;
        }
        System.out.println("    the search follows " + seen.get().key());
        known.put(repository.content(builder.build(start)), Side.FAST);
        known.put(repository.content(builder.build(last)), Side.SLOW);
        final List<String> left = Bisection.run(commits, (commit, count) -> {
            announce(commit, count);
            final Side side = sideOf(commit, start, seen.get());
            answers.put(commit, side);
            System.out.println("    " + words(side));
            return side;
        });
        if (left.size() == 1) {
            System.out.println("made it slower: " + repository.describe(left.get(0)));
            return Standing.REGRESSED;
        }
        tellRange(left);
        return Standing.CANNOT_TELL;
    }

    private void announce(final String commit, final int left) {
        System.out.printf(Locale.ROOT, "%d commits left; %s%n", left, repository.describe(commit));
    }

    private static String withoutSlowdown(final ComparisonRecord whole, final String start, final String bad) {
        if (whole.verdicts().isEmpty()) {
            return "nothing to search: the benchmark does not run in " + start + "; start at a commit in which it does";
        }
        return whole.verdicts().stream().allMatch(verdict -> verdict.outcome().passes())
                ? "nothing to search: " + bad + " is not slower than " + start + " by more than the margin"
                : "cannot tell whether " + bad + " is slower than " + start + "; search again with more minutes";
    }

    private Side sideOf(final String commit, final String start, final Slowdown seen) throws InterruptedException {
        try {
            final Commits.Content content = repository.content(builder.build(commit));
            final List<Map.Entry<Commits.Content, Side>> twins = known.entrySet().stream()
                    .filter(other -> repository.runsSame(other.getKey(), content))
                    .toList();
            // Equal bytes on both sides prove that something else has changed.
            if (twins.stream().map(Map.Entry::getValue).distinct().count() == 1) {
                System.out.println("    not measured, because it has the same bytes as "
                        + repository.describe(twins.get(0).getKey().arm().commit()));
                return twins.get(0).getValue();
            }
            final List<Verdict> verdicts =
                    tell(step.compare(start, commit, seen)).verdicts();
            final Side side = seen.sideOf(verdicts);
            if (side == Side.FAST || side == Side.SLOW) {
                known.put(content, side);
            }
            return side;
        } catch (final IOException | IllegalArgumentException e) {
            // The options were right for the last commit. So this one lacks the benchmark if they are refused.
            System.out.println("    " + e.getMessage());
            return Side.BROKEN;
        }
    }

    private void tellRange(final List<String> left) {
        final String last = left.get(left.size() - 1);
        System.out.println("one of these " + left.size() + " commits made it slower:");
        for (final String commit : left) {
            final Side side = commit.equals(last) ? Side.SLOW : answers.get(commit);
            if (side != null || commit.equals(left.get(0))) {
                System.out.println(
                        "    " + repository.describe(commit) + (side == null ? "" : " (" + words(side) + ")"));
            }
        }
        final String first = left.get(0).substring(0, 12) + "^";
        System.out.println("git log --first-parent " + first + ".." + last.substring(0, 12) + " lists them all");
        if (left.stream().anyMatch(commit -> answers.get(commit) == Side.UNCLEAR)) {
            System.out.println(
                    "to go on, search from " + first + " to " + last.substring(0, 12) + " with more minutes");
        }
    }

    private static ComparisonRecord tell(final ComparisonRecord record) throws IOException {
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
        return record;
    }

    private static String words(final Side side) {
        return switch (side) {
            case SLOW -> "it has the slowdown";
            case FAST -> "it does not have the slowdown";
            case UNCLEAR -> "skipped: the result is not clear";
            case BROKEN -> "skipped: it does not build or run";
        };
    }
}
