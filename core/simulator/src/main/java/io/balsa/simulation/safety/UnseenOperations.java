package io.balsa.simulation.safety;

import io.balsa.simulation.safety.Operation.Kind;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;

/**
 * The operations on a register that were never answered and whose value was never read. They may have happened or not. No answer shows
 * which of them happened, or in which order: an answer can only show that one of them has replaced an expected value.
 *
 * <p>A write can do this for any value, but only once. A swap can do it only for the value that it expects. A value never returns after it was
 * replaced, so swaps need not be counted.
 */
final class UnseenOperations {
    /** Stands for the value of any of these operations. No client expects or reads it. */
    static final long VALUE = -1;

    private final LongHashSet seenIds = new LongHashSet();
    /** Times of the calls of all writes, in ascending order. */
    private final long[] writesNs;
    /** For each expected value, the time of the first call of a swap. */
    private final Long2LongHashMap swapsNs = new Long2LongHashMap(Operation.NEVER);

    /** Finds these operations among all operations on a register. */
    UnseenOperations(final List<Operation> history) {
        for (final Operation operation : history) {
            // A client expects only values that it knows.
            seenIds.add(operation.kind() == Kind.READ ? operation.result() : operation.expected());
        }
        for (final Operation operation : history) {
            if (operation.kind() == Kind.SWAP && !excludes(operation)) {
                swapsNs.put(operation.expected(), Math.min(swapsNs.get(operation.expected()), operation.invokedNs()));
            }
        }
        writesNs = history.stream()
                .filter(operation -> operation.kind() == Kind.WRITE && !excludes(operation))
                .mapToLong(Operation::invokedNs)
                .sorted()
                .toArray();
    }

    /** Returns whether an operation is not one of these. */
    boolean excludes(final Operation operation) {
        return operation.isAnswered() || seenIds.contains(operation.id());
    }

    /**
     * Returns whether one of these operations may replace a value.
     *
     * @param usedWrites number of writes that have replaced other values
     * @param untilNs latest time at which this can happen
     */
    boolean mayReplace(final long value, final int usedWrites, final long untilNs) {
        return maySwap(value, untilNs) || (usedWrites < writesNs.length && writesNs[usedWrites] <= untilNs);
    }

    /** Returns whether a swap may replace a value. */
    boolean maySwap(final long value, final long untilNs) {
        return swapsNs.get(value) <= untilNs;
    }
}
