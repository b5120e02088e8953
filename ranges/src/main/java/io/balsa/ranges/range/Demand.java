package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommandRejectedException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a command asks of the disk and the heap, before it enters the log.
 *
 * @param lock the lock of a prepare, or null
 * @param isSplit whether it splits the range, which copies a half
 * @param stepHorizon the horizon of a step of a clear, or null
 */
record Demand(
        Range range,
        @Nullable Lock lock,
        boolean isSplit,
        @Nullable Long stepHorizon) {
    static Demand of(final Range range, final In command) {
        try {
            return switch (RangeOperation.read(command)) {
                case PREPARE, PREPARE_MORE -> new Demand(range, lockOf(command), false, null);
                case SPLIT ->
                    new Demand(
                            range,
                            null,
                            Change.read(command).id() > range.head().lastChangeId(),
                            null);
                case CLEAR_STEP -> new Demand(range, null, false, command.numberOr(0));
                default -> new Demand(range, null, false, null);
            };
        } catch (final CommandRejectedException malformed) {
            // Its sender learns the reason when it is applied.
            return new Demand(range, null, false, null);
        }
    }

    private static Lock lockOf(final In command) {
        final Lock lock = Lock.read(command);
        if (command.hasMore()) {
            lock.footprint().readMore(command);
        }
        return lock;
    }

    /** Returns whether it needs room for new values, or for the copy of a split. */
    boolean addsData() {
        return isSplit
                || (lock != null
                        && (!lock.footprint().adds().isEmpty()
                                || lock.footprint().writes().values().stream().anyMatch(Objects::nonNull)));
    }

    /** Returns how many bytes it may write for the values that it replaces. */
    long copiedBytes(final StateReader state) {
        if (lock == null) {
            return stepHorizon == null ? 0 : range.bytesOfClearStep(state, stepHorizon);
        }
        final Footprint footprint = lock.footprint();
        return Stream.concat(footprint.writes().keySet().stream(), footprint.adds().keySet().stream())
                .map(key -> Rows.get(state, Layout.LIVE, key))
                .mapToLong(top -> top == null || top.isDeleted() ? 0 : top.bytes())
                .sum();
    }
}
