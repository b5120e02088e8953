package io.balsa.compare.comparison;

import io.balsa.compare.verdict.Outcome;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first slow commit in a series, by bisection.
 *
 * <p>Each step compares one commit with the good commit, which precedes the series. If a comparison has no clear result, the search stops
 * and returns the commits that may still be the cause.
 */
public final class Bisection {
    private final List<String> commits;
    private final Question question;

    /**
     * Creates a search.
     *
     * @param commits at least one commit, oldest first; the list starts after the good commit, and ends with the bad one
     * @param question decides whether a commit is slow
     */
    public Bisection(final List<String> commits, final Question question) {
        if (commits.isEmpty()) {
            throw new IllegalArgumentException("no commits to search: commits=0");
        }
        this.commits = List.copyOf(commits);
        this.question = question;
    }

    /** Compares a commit with the commit that is known to be good. */
    @FunctionalInterface
    public interface Question {
        /**
         * Returns the verdict on a commit.
         *
         * @param left number of commits that may still be the cause
         */
        Outcome ask(String commit, int left) throws IOException, InterruptedException;
    }

    /**
     * The commits that may have caused the slowdown.
     *
     * @param first the earliest of them
     * @param last the latest; equal to {@code first} if the search has narrowed the cause to one commit
     * @param undecided the commit whose comparison had no clear result, or {@code null}
     */
    public record Range(String first, String last, @Nullable String undecided) {
        /** Returns whether the search has narrowed the cause to one commit. */
        public boolean isFound() {
            return first.equals(last);
        }
    }

    /** Runs the search. The caller must know that the last commit is slower than the good commit. */
    public Range run() throws IOException, InterruptedException {
        int low = 0;
        int high = commits.size() - 1;
        while (low < high) {
            final int middle = low + (high - low) / 2;
            final Outcome outcome = question.ask(commits.get(middle), high - low + 1);
            switch (outcome) {
                case REGRESSED -> high = middle;
                case EQUIVALENT, IMPROVED -> low = middle + 1;
                case INCONCLUSIVE, UNSTABLE -> {
                    return new Range(commits.get(low), commits.get(high), commits.get(middle));
                }
                default -> throw new IllegalStateException("no such outcome: outcome=" + outcome);
            }
        }
        return new Range(commits.get(low), commits.get(high), null);
    }
}
