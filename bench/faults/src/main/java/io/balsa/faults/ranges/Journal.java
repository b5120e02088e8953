package io.balsa.faults.ranges;

import io.balsa.faults.hard.Judge;
import io.balsa.faults.hard.Outcome;
import io.balsa.simulation.SimViolation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects the lines of all {@link Caller}s. Threading: any thread. */
final class Journal {
    private record OpenCall(long beginNs, List<ListStep> appends, boolean isCommitting) {}

    private final Judge judge;
    private final Map<Integer, OpenCall> open = new HashMap<>();
    private final Map<Integer, Integer> processes = new HashMap<>();
    private final List<ListCall> listCalls = new ArrayList<>();
    private final List<VersionChecker.Commit> commits = new ArrayList<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private int processCount;
    private int succeeded;
    private int unknown;
    private int killed;
    private int killedInCommit;
    private long lastCommitNs = System.nanoTime();
    private long lastCommitBeginNs = lastCommitNs;
    private long longestGapNs;
    private long longestCommitCallNs;
    private boolean isOutage;
    private long outageEndNs = lastCommitNs;

    Journal(final Judge judge) {
        this.judge = judge;
    }

    synchronized void accept(final String line) {
        final String[] fields = line.split("\t", 4);
        final int caller = Integer.parseInt(fields[1]);
        final long timeNs = Long.parseLong(fields[2]);
        switch (fields[0]) {
            case Caller.BEGIN -> open.put(caller, new OpenCall(timeNs, ListStep.parse(fields[3]), false));
            case Caller.COMMITTING ->
                open.computeIfPresent(caller, (same, call) -> new OpenCall(call.beginNs, call.appends, true));
            case Caller.VERSIONS -> {
                final OpenCall call = Objects.requireNonNull(open.get(caller));
                final String[] versions = fields[3].split(" ", 2);
                commits.add(new VersionChecker.Commit(
                        call.beginNs, timeNs, Long.parseLong(versions[0]), Long.parseLong(versions[1]), call.appends));
            }
            case Caller.WRONG -> problems.add("caller " + caller + ": " + fields[3]);
            default -> onEnd(caller, ListCall.Ending.valueOf(fields[0]), timeNs, fields[3]);
        }
    }

    private void onEnd(final int caller, final ListCall.Ending ending, final long timeNs, final String text) {
        final OpenCall call = Objects.requireNonNull(open.remove(caller));
        record(caller, call, ending, timeNs, ending == ListCall.Ending.OK ? ListStep.parse(text) : call.appends);
        final Outcome failure = text.startsWith(Caller.REFUSED) ? Outcome.REFUSED : Outcome.FAILED;
        judge.onCall(call.beginNs, timeNs, ending == ListCall.Ending.OK ? Outcome.ANSWERED : failure, text);
        final boolean hasMetOutage = isOutage || call.beginNs <= outageEndNs;
        switch (ending) {
            case OK -> succeeded++;
            case FAIL ->
                failures.merge(
                        text.split("[:;]", 2)[0] + (hasMetOutage ? " (several hosts out)" : ""), 1, Integer::sum);
            case INFO -> unknown++;
        }
        if (ending == ListCall.Ending.INFO && !hasMetOutage && failure != Outcome.REFUSED) {
            problems.add("caller " + caller + " has an unknown outcome after a single fault: " + text);
        }
        if (ending == ListCall.Ending.OK && call.isCommitting) {
            if (!isOutage && lastCommitNs > outageEndNs) {
                longestGapNs = Math.max(longestGapNs, timeNs - lastCommitNs);
            }
            lastCommitNs = Math.max(lastCommitNs, timeNs);
            lastCommitBeginNs = Math.max(lastCommitBeginNs, call.beginNs);
            longestCommitCallNs = Math.max(longestCommitCallNs, timeNs - call.beginNs);
        }
    }

    private void record(
            final int caller,
            final OpenCall call,
            final ListCall.Ending ending,
            final long endNs,
            final List<ListStep> steps) {
        final int process = processes.computeIfAbsent(caller, any -> processCount++);
        if (!steps.isEmpty()) {
            listCalls.add(new ListCall(process, ending, call.beginNs, endNs, steps));
        }
        if (ending == ListCall.Ending.INFO) {
            processes.remove(caller);
        }
    }

    /** Ends the call of a caller whose process is dead, and whose lines have all arrived. */
    synchronized void onKilled(final int caller) {
        final OpenCall call = open.remove(caller);
        if (call != null) {
            record(caller, call, ListCall.Ending.INFO, System.nanoTime(), call.appends);
            killed++;
            killedInCommit += call.isCommitting ? 1 : 0;
        }
    }

    /** Marks the begin or the end of a fault that can leave a group without a majority. Only that excuses an unknown outcome. */
    synchronized void setOutage(final boolean isOn) {
        isOutage = isOn;
        outageEndNs = System.nanoTime();
    }

    /** Returns whether a transaction that writes has begun after a time, and has committed. */
    synchronized boolean hasCommitSince(final long timeNs) {
        return lastCommitBeginNs > timeNs;
    }

    synchronized void requireNoProblem() {
        SimViolation.require(
                problems.isEmpty(),
                "wrong answer",
                "%s",
                problems.stream().limit(10).collect(Collectors.joining("\n")));
    }

    synchronized List<ListCall> listCalls() {
        return List.copyOf(listCalls);
    }

    synchronized List<VersionChecker.Commit> commits() {
        return List.copyOf(commits);
    }

    synchronized int succeeded() {
        return succeeded;
    }

    synchronized int killedInCommit() {
        return killedInCommit;
    }

    synchronized String summary() {
        return String.format(
                Locale.ROOT,
                """
                succeeded calls   %d; the longest that wrote took %.1f s
                failed calls      %s
                unknown outcomes  %d in clients that lived; only their own timeout or a fault of several hosts may cause one
                killed calls      %d, of which %d had begun to commit
                longest stall     %.1f s without a commit, through a single fault""",
                succeeded,
                longestCommitCallNs / 1e9,
                failures,
                unknown,
                killed,
                killedInCommit,
                longestGapNs / 1e9);
    }
}
