package io.balsa.simulation.safety;

import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.Operation.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2LongHashMap;

/**
 * Every operation must appear to happen at one moment between its call and its answer.
 *
 * <p>Each register is checked separately, which is sufficient (locality). The search is the algorithm of Wing and Gong, with Lowe's
 * memoization. The next operation in the order must have been called before the first answer that is not explained yet. A combination of
 * explained operations and register value is tried only once. A value never returns, so it is not replaced before all its reads are explained.
 *
 * <p>An operation without an answer may be left out. If its value was read, it must have happened before that answer. If not, it can only
 * explain why a swap failed: it replaced the value that the swap expected. Such operations are not put in an order, because each of them would
 * double the number of orders. The search only counts how many of them it needs, see {@link UnseenOperations}.
 */
public final class LinearizabilityChecker {
    static final String PROPERTY = "linearizability";

    private static final int SHOWN = 12;

    private LinearizabilityChecker() {}

    /**
     * A set of explained operations and the resulting value.
     *
     * @param until all operations before this one are explained, but not this one
     * @param later explained operations after it
     */
    private record Tried(int until, BitSet later, long value) {}

    /**
     * Checks a history.
     *
     * @throws SimViolation with the operations around the point that cannot be explained
     */
    public static void check(final List<Operation> history) {
        final List<List<Operation>> byRegister = new ArrayList<>();
        for (final Operation operation : history) {
            if (!operation.isRefused() && (operation.kind() != Kind.READ || operation.hasResult())) {
                while (byRegister.size() <= operation.register()) {
                    byRegister.add(new ArrayList<>());
                }
                byRegister.get(operation.register()).add(operation);
            }
        }
        for (final List<Operation> operations : byRegister) {
            final Search search = new Search(operations);
            if (!search.explains()) {
                throw search.violation();
            }
        }
    }

    /** Calls and answers for one register in the order of time. Explained ones are removed from the list. */
    private static final class Search {
        private final Operation[] operations;
        /** Entry 2i is the call of operation i, 2i + 1 its answer; the last entry is the list's head. */
        private final int[] next;

        private final int[] previous;
        private final int head;
        private final BitSet done;
        /** For each operation, the latest time at which it can have happened. */
        private final long[] endsNs;
        /** The first operation that is not explained. */
        private int firstLeft;

        private final UnseenOperations unseen;
        /** For each state, the lowest number of unseen writes with which it was reached. */
        private final Map<Tried, Integer> tried = new HashMap<>();

        /** For each value, the number of its reads that are not explained. */
        private final Long2LongCounterMap readsLeft = new Long2LongCounterMap(0);

        private long value;
        /** Number of unseen writes that explain failed swaps. */
        private int usedWrites;

        private int best;
        private int bestBlocked;
        /** The value that could not be replaced there, because it is read later. */
        private OptionalLong bestKept = OptionalLong.empty();

        Search(final List<Operation> history) {
            unseen = new UnseenOperations(history);
            operations = history.stream().filter(unseen::excludes).toArray(Operation[]::new);
            head = 2 * operations.length;
            next = new int[head + 1];
            previous = new int[head + 1];
            done = new BitSet(operations.length);
            endsNs = endsOf(operations);
            Arrays.stream(operations).forEach(operation -> countRead(operation, 1));
            next[head] = head;
            previous[head] = head;
            for (int entry = 0; entry < head; entry++) {
                // Operations are added in the order of their calls, and few are outstanding at a time, so the position
                // is near the end.
                int before = previous[head];
                while (before != head && isBefore(entry, before)) {
                    before = previous[before];
                }
                previous[entry] = before;
                next[entry] = next[before];
                link(entry);
            }
        }

        private static long[] endsOf(final Operation[] operations) {
            final Long2LongHashMap seenNs = new Long2LongHashMap(Operation.NEVER);
            for (final Operation operation : operations) {
                final boolean isSwapped = operation.kind() == Kind.SWAP && operation.hasResult() && operation.allows(1);
                if (operation.kind() == Kind.READ || isSwapped) {
                    final long seen = isSwapped ? operation.expected() : operation.result();
                    seenNs.put(seen, Math.min(seenNs.get(seen), operation.answeredNs()));
                }
            }
            return Arrays.stream(operations)
                    .mapToLong(
                            operation -> operation.isAnswered() ? operation.answeredNs() : seenNs.get(operation.id()))
                    .toArray();
        }

        /** Compares by time; for equal times, calls come before answers. */
        private boolean isBefore(final int entry, final int other) {
            final long time = timeOf(entry);
            final long otherTime = timeOf(other);
            return time < otherTime || (time == otherTime && (entry & 1) < (other & 1));
        }

        private long timeOf(final int entry) {
            final int operation = entry >>> 1;
            return (entry & 1) == 0 ? operations[operation].invokedNs() : endsNs[operation];
        }

        /** Returns whether there is an order that explains all answers. */
        boolean explains() {
            final int[] chosen = new int[operations.length];
            final long[] valuesBefore = new long[operations.length];
            final int[] usedBefore = new int[operations.length];
            int depth = 0;
            int entry = next[head];
            while (!isExplained()) {
                if (entry != head && (entry & 1) == 0) {
                    final int operation = entry >>> 1;
                    if (mayComeNext(operation)) {
                        chosen[depth] = operation;
                        valuesBefore[depth] = value;
                        usedBefore[depth] = usedWrites;
                        depth++;
                        take(operation);
                        entry = next[head];
                        continue;
                    }
                    entry = next[entry];
                    continue;
                }
                noteBlocked(depth, entry);
                if (depth == 0) {
                    return false;
                }
                depth--;
                putBack(chosen[depth], valuesBefore[depth]);
                usedWrites = usedBefore[depth];
                entry = next[2 * chosen[depth]];
            }
            return true;
        }

        /** The remaining operations have no answers, so they need not have happened. */
        private boolean isExplained() {
            for (int entry = next[head]; entry != head; entry = next[entry]) {
                if ((entry & 1) == 1) {
                    return endsNs[entry >>> 1] == Operation.NEVER;
                }
            }
            return true;
        }

        private boolean mayComeNext(final int index) {
            final Operation operation = operations[index];
            final boolean fits = switch (operation.kind()) {
                case READ -> operation.result() == value;
                case WRITE -> true;
                case SWAP ->
                    operation.allows(value == operation.expected() ? 1 : 0)
                            || (isOverwrittenBefore(operation)
                                    && unseen.mayReplace(value, usedWrites, firstAnswerNs()));
            };
            if (!fits || (valueAfter(operation) != value && readsLeft.get(value) > 0)) {
                return false;
            }
            done.set(index);
            final int until = done.nextClearBit(firstLeft);
            final Tried state =
                    new Tried(until, done.get(until, Math.max(until, done.length())), valueAfter(operation));
            done.clear(index);
            final int used = usedAfter(operation);
            final Integer least = tried.get(state);
            if (least != null && least <= used) {
                return false;
            }
            tried.put(state, used);
            return true;
        }

        /** Returns whether a swap failed although the register has the expected value. */
        private boolean isOverwrittenBefore(final Operation operation) {
            return operation.kind() == Kind.SWAP && value == operation.expected() && !operation.allows(1);
        }

        private long firstAnswerNs() {
            int entry = next[head];
            while ((entry & 1) == 0) {
                entry = next[entry];
            }
            return timeOf(entry);
        }

        private long valueAfter(final Operation operation) {
            return switch (operation.kind()) {
                case READ -> value;
                case WRITE -> operation.id();
                case SWAP -> {
                    if (isOverwrittenBefore(operation)) {
                        yield UnseenOperations.VALUE;
                    }
                    yield value == operation.expected() ? operation.id() : value;
                }
            };
        }

        private int usedAfter(final Operation operation) {
            final boolean usesWrite = isOverwrittenBefore(operation) && !unseen.maySwap(value, firstAnswerNs());
            return usedWrites + (usesWrite ? 1 : 0);
        }

        private void take(final int index) {
            final Operation operation = operations[index];
            usedWrites = usedAfter(operation);
            value = valueAfter(operation);
            countRead(operation, -1);
            done.set(index);
            firstLeft = done.nextClearBit(firstLeft);
            unlink(2 * index);
            unlink(2 * index + 1);
        }

        private void putBack(final int index, final long valueBefore) {
            value = valueBefore;
            countRead(operations[index], 1);
            done.clear(index);
            firstLeft = Math.min(firstLeft, index);
            link(2 * index + 1);
            link(2 * index);
        }

        private void countRead(final Operation operation, final int change) {
            if (operation.kind() == Kind.READ) {
                readsLeft.addAndGet(operation.result(), change);
            }
        }

        private void unlink(final int entry) {
            next[previous[entry]] = next[entry];
            previous[next[entry]] = previous[entry];
        }

        private void link(final int entry) {
            next[previous[entry]] = entry;
            previous[next[entry]] = entry;
        }

        private void noteBlocked(final int depth, final int entry) {
            if (depth >= best && entry != head) {
                best = depth;
                bestBlocked = entry >>> 1;
                bestKept = readsLeft.get(value) > 0 ? OptionalLong.of(value) : OptionalLong.empty();
            }
        }

        private SimViolation violation() {
            final Operation blocked = Arrays.stream(operations)
                    .filter(other -> other.kind() == Kind.READ && bestKept.equals(OptionalLong.of(other.result())))
                    .reduce((earlier, later) -> later)
                    .orElse(operations[bestBlocked]);
            final StringBuilder text = new StringBuilder("no order of the operations explains: " + blocked);
            final List<Operation> near = new ArrayList<>(List.of(operations));
            near.removeIf(other -> other == blocked
                    || other.invokedNs() > blocked.answeredNs()
                    || other.answeredNs() < blocked.invokedNs() - 50_000_000L);
            near.sort(Comparator.comparingLong(Operation::invokedNs));
            for (final Operation other : near.subList(Math.max(0, near.size() - SHOWN), near.size())) {
                text.append("; ").append(other);
            }
            return new SimViolation(PROPERTY, text.toString());
        }
    }
}
