package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommandRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What a command asks of the disk and the heap, before it enters the log.
 *
 * @param addsData whether it needs room for new values, or for the copy of a split
 * @param lockHeapBytes the heap of its lock, or 0 if it is no prepare
 * @param copies returns how many bytes it may write for the values that it replaces or moves
 */
record Demand(boolean addsData, long lockHeapBytes, ToLongFunction<StateReader> copies) {
    private static final Demand NONE = new Demand(false, 0, state -> 0);

    static Demand of(final Range range, final In command) {
        try {
            return switch (RangeOperation.read(command)) {
                case PREPARE, PREPARE_MORE -> ofPrepare(command);
                case SPLIT ->
                    new Demand(Change.read(command).id() > range.head().lastChangeId(), 0, NONE.copies);
                case CLEAR_STEP -> {
                    final long horizon = command.numberOr(0);
                    yield new Demand(false, 0, state -> range.bytesOfClearStep(state, horizon));
                }
                case SWEEP -> {
                    command.number();
                    yield command.hasMore() && command.flag()
                            ? new Demand(true, 0, state -> Rows.bytesToSeparate(state, range.head()))
                            : NONE;
                }
                default -> NONE;
            };
        } catch (final CommandRejectedException malformed) {
            // Its sender learns the reason when it is applied.
            return NONE;
        }
    }

    /** Reads the fields of a {@link Lock} without sorting them. Sorting a long one would stall the consensus thread. */
    private static Demand ofPrepare(final In command) {
        command.id();
        command.id();
        command.integer();
        int spanCount = command.list(In::span).size();
        final List<Key> changed = new ArrayList<>();
        boolean addsData = false;
        for (int left = command.integer(); left > 0; left--) {
            changed.add(command.key());
            addsData |= command.bytesOrNull() != null;
        }
        if (command.hasMore()) {
            spanCount += command.list(In::span).size();
            for (int left = command.integer(); left > 0; left--) {
                changed.add(command.key());
                command.signed();
                addsData = true;
            }
        }
        return new Demand(
                addsData,
                Held.heapBytes(command.length(), changed.size(), spanCount),
                state -> bytesOf(changed, state));
    }

    private static long bytesOf(final List<Key> keys, final StateReader state) {
        return keys.stream()
                .map(key -> Rows.get(state, Layout.LIVE, key))
                .mapToLong(top -> top == null || top.isDeleted() ? 0 : top.bytes())
                .sum();
    }

    long copiedBytes(final StateReader state) {
        return copies.applyAsLong(state);
    }
}
