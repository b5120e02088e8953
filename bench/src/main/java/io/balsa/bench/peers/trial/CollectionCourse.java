package io.balsa.bench.peers.trial;

import java.util.List;
import java.util.function.Predicate;

/**
 * The rate of a cluster over time, until its hosts have collected their logs.
 *
 * @param intervals the intervals of about a second, in order and without gaps; the first begins at 0
 */
public record CollectionCourse(List<Interval> intervals) {
    /** The rate before the collection is taken from this many intervals. Earlier ones are slower, because the code is still cold. */
    static final int INTERVALS_BEFORE = 10;

    /**
     * One interval.
     *
     * @param untilSeconds its end, counted from the start of the load
     * @param commands the commands that were answered in it
     * @param isCollecting whether a round of any host ran at any time in it
     * @param rounds the rounds that every host had ended at its end
     */
    public record Interval(double untilSeconds, long commands, boolean isCollecting, long rounds) {}

    /** Returns the start of an interval. */
    public double fromSeconds(final int index) {
        return index == 0 ? 0 : intervals.get(index - 1).untilSeconds;
    }

    /** Returns the commands per second of an interval. */
    public double rate(final int index) {
        return rate(index, index + 1, any -> true);
    }

    /** Returns the commands per second directly before the first round; NaN if the load began with a round. */
    public double rateBefore() {
        return rate(Math.max(0, firstCollecting() - INTERVALS_BEFORE), firstCollecting(), any -> true);
    }

    /** Returns the commands per second of all intervals with a round; NaN if there are none. */
    public double rateDuring() {
        return rate(0, intervals.size(), Interval::isCollecting);
    }

    /** Returns the commands per second since the first round began. It also shows work that a round leaves behind. */
    public double rateSince() {
        return rate(firstCollecting(), intervals.size(), any -> true);
    }

    /** Returns the index of the first interval with a round, or the number of intervals. */
    int firstCollecting() {
        return (int) intervals.stream().takeWhile(each -> !each.isCollecting).count();
    }

    private double rate(final int from, final int untilExclusive, final Predicate<Interval> counts) {
        double seconds = 0;
        long commands = 0;
        for (int i = from; i < untilExclusive; i++) {
            final Interval interval = intervals.get(i);
            if (counts.test(interval)) {
                seconds += interval.untilSeconds - fromSeconds(i);
                commands += interval.commands;
            }
        }
        return commands / seconds;
    }
}
