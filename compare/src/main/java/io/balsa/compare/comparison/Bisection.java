package io.balsa.compare.comparison;

import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Finds the first slow commit in a series, by bisection.
 *
 * <p>Each step compares one commit with the good commit, which precedes the series. The search steps around a commit without an answer. It
 * returns the commits that may still be the cause.
 */
public final class Bisection {
    /** An unclear step takes the whole time limit, and its cause is seldom that one commit. So the search ends with this many. */
    private static final int MOST_UNCLEAR = 3;

    private Bisection() {}

    /** What a step has shown about a commit. */
    public enum Side {
        /** It does not have the slowdown. */
        FAST,
        /** It has the slowdown. */
        SLOW,
        /** It was measured, without a clear result. */
        UNCLEAR,
        /** It does not build, or its benchmark does not run. */
        BROKEN
    }

    /** Compares a commit with the commit that is known to be good. */
    @FunctionalInterface
    public interface Question {
        /**
         * Returns the side of a commit.
         *
         * @param left number of commits that may still be the cause
         */
        Side ask(String commit, int left) throws IOException, InterruptedException;
    }

    /**
     * Runs the search, and returns the commits that may have caused the slowdown, oldest first. The last of them has the slowdown.
     *
     * @param commits oldest first; the list starts after the good commit, and ends with one that is known to be slow
     */
    public static List<String> run(final List<String> commits, final Question question)
            throws IOException, InterruptedException {
        // The first position is the latest fast commit, and the last one is the earliest slow commit. Those between
        // gave no answer.
        final NavigableSet<Integer> asked = new TreeSet<>(List.of(-1, commits.size() - 1));
        int unclear = 0;
        while (asked.size() <= asked.last() - asked.first() && unclear < MOST_UNCLEAR) {
            final int next = middleOfWidestGap(asked);
            final Side side = question.ask(commits.get(next), asked.last() - asked.first());
            asked.add(next);
            asked.removeIf(other -> (side == Side.FAST && other < next) || (side == Side.SLOW && other > next));
            unclear += side == Side.UNCLEAR ? 1 : 0;
        }
        return List.copyOf(commits.subList(asked.first() + 1, asked.last() + 1));
    }

    /** The neighbours of a broken commit are often broken, too. So the next step keeps its distance. */
    private static int middleOfWidestGap(final NavigableSet<Integer> positions) {
        int from = positions.first();
        int width = 0;
        int previous = from;
        for (final int position : positions) {
            if (position - previous > width) {
                from = previous;
                width = position - previous;
            }
            previous = position;
        }
        return from + width / 2;
    }
}
