package io.balsa.faults.hard;

import io.balsa.simulation.SimViolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Judges the calls that end in a calm, and the terms of the groups at both ends of it. A fault explains everything else.
 *
 * <p>Threading: any.
 */
public final class Judge {
    /** A call may wait for room for longer than a calm. After this much of a calm, which exceeds its timeout, no fault excuses it. */
    private static final long EXCUSED_NS = TimeUnit.SECONDS.toNanos(11);

    /** What was judged in one calm, or in all. */
    private static final class Tally {
        private final long[] calls = new long[Outcome.values().length];
        private long longestCallNs;
        private long elections;
        private long handOvers;
        private long calmNs;

        long of(final Outcome outcome) {
            return calls[outcome.ordinal()];
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%.0f s; calls: %d answered, %d refused, %d failed, the longest %.1f s; %d elections, %d hand-overs",
                    calmNs / 1e9,
                    of(Outcome.ANSWERED),
                    of(Outcome.REFUSED),
                    of(Outcome.FAILED),
                    longestCallNs / 1e9,
                    elections,
                    handOvers);
        }
    }

    private final Tally total = new Tally();
    /** How often each thing has happened that no fault explains. */
    private final Map<String, Long> findings = new TreeMap<>();

    private final List<Integer> silentCalms = new ArrayList<>();
    private Map<Integer, Term> firstTerms = Map.of();
    private Tally current = new Tally();
    private int calms;
    private boolean isCalm;
    private long beginNs;

    /** @param terms by group */
    public synchronized void beginCalm(final long nowNs, final Map<Integer, Term> terms) {
        calms++;
        isCalm = true;
        beginNs = nowNs;
        firstTerms = terms;
        current = new Tally();
    }

    /**
     * Takes a call that has just ended.
     *
     * @param error what the client has reported, in the form of Balsa's messages; empty for an answer
     */
    public synchronized void onCall(
            final long callBeginNs, final long callEndNs, final Outcome outcome, final String error) {
        if (!isCalm || (callBeginNs - beginNs < 0 && callEndNs - beginNs < EXCUSED_NS)) {
            return;
        }
        for (final Tally tally : List.of(current, total)) {
            tally.calls[outcome.ordinal()]++;
            tally.longestCallNs = Math.max(tally.longestCallNs, callEndNs - callBeginNs);
        }
        if (outcome == Outcome.FAILED) {
            final String kind = error.split("[;\\d]", 2)[0].replaceFirst("^(\\w+\\.)+", "");
            findings.merge("calm " + calms + ", " + kind, 1L, Long::sum);
        }
    }

    /**
     * Ends a calm, and returns what was judged in it. A group that had no leader at its begin, or does not exist now, is left out.
     *
     * @param handOvers the group of each leader that has given way on purpose, as placement and drains demand. Each explains one term
     */
    public synchronized String endCalm(
            final long nowNs, final Map<Integer, Term> terms, final List<Integer> handOvers) {
        stopJudging(nowNs);
        firstTerms.forEach((groupId, first) -> {
            final long last = terms.getOrDefault(groupId, first).number();
            final long rise = first.hasLeader() ? Math.max(0, last - first.number()) : 0;
            final long explained = Math.min(rise, Collections.frequency(handOvers, groupId));
            current.handOvers += explained;
            current.elections += rise - explained;
            if (rise > explained) {
                findings.put(
                        "calm " + calms + ", election in group " + groupId + ", from term " + first.number() + " to "
                                + last,
                        rise - explained);
            }
        });
        if (current.of(Outcome.ANSWERED) == 0 || firstTerms.values().stream().noneMatch(Term::hasLeader)) {
            silentCalms.add(calms);
        }
        total.elections += current.elections;
        total.handOvers += current.handOvers;
        return "calm " + calms + ": " + current;
    }

    /** Ends the calm, if there is one, without a look at its terms. */
    public synchronized void stopJudging(final long nowNs) {
        if (isCalm) {
            isCalm = false;
            current.calmNs = nowNs - beginNs;
            total.calmNs += current.calmNs;
        }
    }

    /** Returns the sums, and a line for each finding. */
    public synchronized String summary() {
        final StringBuilder text = new StringBuilder("judged            " + calms + " calms, " + total);
        findings.forEach((what, count) -> text.append("\nunexplained       " + count + " x " + what));
        return text.toString();
    }

    /** @throws SimViolation if something has failed without a fault, or nothing was judged */
    public synchronized void check() {
        SimViolation.require(
                findings.isEmpty(),
                "overload",
                "no fault explains %d failed calls and %d elections",
                total.of(Outcome.FAILED),
                total.elections);
        SimViolation.require(
                total.calmNs > 0 && silentCalms.isEmpty(),
                "coverage",
                "each calm needs a leader and an answered call: calms=%d, without them=%s",
                calms,
                silentCalms);
    }
}
