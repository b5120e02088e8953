package io.balsa.faults.ranges;

import io.balsa.simulation.SimViolation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * Checks that transactions on lists are strictly serializable. Each element is appended once, so the longest read of a list shows the order
 * of its appends, and each other read shows its place among them. The method is that of Kingsbury and Alvaro, "Elle: Inferring Isolation
 * Anomalies from Experimental Observations", 2020.
 */
final class ListChecker {
    private final List<ListCall> calls;

    /** The position of the call of each append. */
    private final Map<ListStep, Integer> writers = new LinkedHashMap<>();

    private final Map<Integer, List<Long>> longest = new HashMap<>();
    private final Map<Integer, ListCall> lastReaders = new HashMap<>();
    private final Set<ListStep> seen = new HashSet<>();
    private final BitSet seenWriters = new BitSet();

    /** The calls that have taken effect, by each list in which no read shows their append. */
    private final Map<Integer, List<Integer>> unseenWriters = new HashMap<>();

    private ListChecker(final List<ListCall> calls) {
        this.calls = calls;
    }

    /**
     * Returns the number of calls with an unknown outcome that a read has shown to be committed.
     *
     * @throws SimViolation for the first anomaly, whose name is the property
     */
    static long check(final List<ListCall> calls) {
        final ListChecker checker = new ListChecker(calls);
        IntStream.range(0, calls.size()).forEach(checker::collect);
        checker.longest.forEach(checker::checkElements);
        checker.writers.forEach(checker::checkKept);
        calls.forEach(ListChecker::checkOwnSteps);
        final String cycle = checker.graph().cycle();
        SimViolation.require(cycle.isEmpty(), "cycle", "no serial order exists:%s", cycle);
        return checker.seenWriters.stream()
                .filter(writer -> calls.get(writer).ending() == ListCall.Ending.INFO)
                .count();
    }

    private void collect(final int position) {
        final ListCall call = calls.get(position);
        for (final ListStep step : call.steps()) {
            if (!step.isAppend()) {
                longest.merge(step.key(), step.elements(), (known, read) -> longer(known, read, call));
                lastReaders.merge(step.key(), call, BinaryOperator.maxBy(Comparator.comparingLong(ListCall::beginNs)));
            } else if (writers.put(step, position) != null) {
                throw new IllegalArgumentException("two calls make the same append: " + step);
            }
        }
    }

    private static List<Long> longer(final List<Long> known, final List<Long> read, final ListCall reader) {
        final int shared = Math.min(known.size(), read.size());
        SimViolation.require(
                known.subList(0, shared).equals(read.subList(0, shared)),
                "diverging reads",
                "another call has read %s; %s",
                known,
                reader);
        return read.size() > shared ? read : known;
    }

    private void checkElements(final int key, final List<Long> elements) {
        final Map<Integer, Integer> lastSteps = new HashMap<>();
        for (final long element : elements) {
            final ListStep append = ListStep.append(key, element);
            final int writer = writers.getOrDefault(append, -1);
            SimViolation.require(writer >= 0, "garbage read", "no call has made the append %s: %s", append, elements);
            final ListCall call = calls.get(writer);
            SimViolation.require(
                    call.ending() != ListCall.Ending.FAIL, "aborted read", "%s was read; %s", append, call);
            SimViolation.require(seen.add(append), "duplicate", "%s was applied twice: %s; %s", append, elements, call);
            final int step = call.steps().indexOf(append);
            final int from = lastSteps.getOrDefault(writer, -1) + 1;
            SimViolation.require(
                    from <= step
                            && call.steps().subList(from, step).stream()
                                    .noneMatch(skipped -> skipped.isAppend() && skipped.key() == key),
                    "torn appends",
                    "the list is %s; %s",
                    elements,
                    call);
            lastSteps.put(writer, step);
            seenWriters.set(writer);
        }
    }

    private void checkKept(final ListStep append, final int writer) {
        final ListCall call = calls.get(writer);
        final boolean isAcknowledged = call.ending() == ListCall.Ending.OK;
        if (!seen.contains(append) && (isAcknowledged || seenWriters.get(writer))) {
            final ListCall reader = lastReaders.get(append.key());
            SimViolation.require(
                    !isAcknowledged || reader == null || reader.beginNs() <= call.endNs(),
                    "lost append",
                    "%s of %s\n  is missing in %s",
                    append,
                    call,
                    String.valueOf(reader));
            unseenWriters
                    .computeIfAbsent(append.key(), key -> new ArrayList<>())
                    .add(writer);
        }
    }

    /** A read has the earlier appends of its own call, and none of the later ones. The graph shows if others come between them. */
    private static void checkOwnSteps(final ListCall call) {
        final List<ListStep> steps = call.steps();
        for (int i = 0; i < steps.size(); i++) {
            for (int j = 0; steps.get(i).isAppend() && j < steps.size(); j++) {
                final ListStep read = steps.get(j);
                SimViolation.require(
                        read.isAppend()
                                || read.key() != steps.get(i).key()
                                || read.elements().contains(steps.get(i).element()) == (i < j),
                        "own appends",
                        "the read %s does not fit the append %s; %s",
                        read,
                        steps.get(i),
                        call);
            }
        }
    }

    private OrderGraph graph() {
        final OrderGraph graph = new OrderGraph(calls);
        longest.forEach((key, elements) -> {
            for (int length = 1; length <= elements.size(); length++) {
                addToNextWriters(graph, writerAt(key, length - 1), key, length, "write-write");
            }
        });
        for (int reader = 0; reader < calls.size(); reader++) {
            for (final ListStep step : calls.get(reader).steps()) {
                if (!step.isAppend()) {
                    final int length = step.elements().size();
                    addToNextWriters(graph, reader, step.key(), length, "read-write");
                    if (length > 0) {
                        graph.add(writerAt(step.key(), length - 1), reader, "write-read on list " + step.key());
                    }
                }
            }
        }
        return graph;
    }

    /** Orders a call before the append that follows a length of a list. All appends that no read shows follow the longest read. */
    private void addToNextWriters(
            final OrderGraph graph, final int from, final int key, final int length, final String kind) {
        final List<Integer> next = length < longest.getOrDefault(key, List.of()).size()
                ? List.of(writerAt(key, length))
                : unseenWriters.getOrDefault(key, List.of());
        next.forEach(writer -> graph.add(from, writer, kind + " on list " + key));
    }

    private int writerAt(final int key, final int index) {
        return Objects.requireNonNull(writers.get(
                ListStep.append(key, longest.getOrDefault(key, List.of()).get(index))));
    }
}
