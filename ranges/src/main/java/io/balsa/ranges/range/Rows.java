package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Reads and writes the rows that {@link Layout} shows, and counts their bytes in the head. */
final class Rows {
    /** A step of a sweep, and a page of a scan, end after this many rows, so that other requests get their turn. */
    static final int STEP_ROWS = 4096;

    private static final int STEP_BYTES = 2 << 20;

    private Rows() {}

    /** Returns how many rows of a step a value counts for. */
    static int weightOf(final byte[] stamped) {
        return 1 + stamped.length / (STEP_BYTES / STEP_ROWS);
    }

    /** Passes the top row of each key in a span, with its stamped value, until the visitor returns false. Returns whether it has seen all. */
    static boolean visitTops(
            final StateReader state,
            final Span span,
            final boolean isBackward,
            final BiPredicate<byte[], byte[]> visitor) {
        final byte[] first = Layout.topRow(span.from());
        if (span.isPoint()) {
            final byte[] stamped = state.get(first);
            return stamped == null || visitor.test(first, stamped);
        }
        return state.withCursor(first, Layout.topRow(span.until()), rows -> {
            boolean isOnRow = isBackward ? rows.seekBefore(null) : rows.seek(first);
            while (isOnRow) {
                final byte[] row = rows.key();
                if (!Layout.isTop(row)) {
                    isOnRow = isBackward ? rows.seekBefore(Layout.afterTopOf(row)) : rows.seek(Layout.afterKeyOf(row));
                } else if (visitor.test(row, rows.value())) {
                    isOnRow = isBackward ? rows.previous() : rows.next();
                } else {
                    return false;
                }
            }
            return true;
        });
    }

    /** Returns the old row that has the value of a key at a version, or null. */
    static byte @Nullable [] oldValue(final StateReader state, final Key key, final long version) {
        final byte[] topRow = Layout.topRow(key);
        // Only the first value that was replaced after the version can be the one. A deletion has no old row.
        final List<Map.Entry<byte[], byte[]>> old =
                state.scan(Layout.oldRow(topRow, version + 1), Layout.afterKeyOf(topRow), 1);
        return old.isEmpty() || Layout.versionOf(old.get(0).getValue()) > version
                ? null
                : old.get(0).getValue();
    }

    /**
     * Stores the newest version of a key.
     *
     * @param before its top row, or null
     */
    static Head replace(
            final Batch batch,
            final Head head,
            final Key key,
            final byte @Nullable [] before,
            final byte @Nullable [] value,
            final Decision decision) {
        final byte[] row = Layout.topRow(key);
        final byte[] stamped = Layout.stamped(decision.version(), value);
        batch.put(row, stamped);
        final Head written = count(head.grown(decision.version(), 0, 0), row, stamped, 1);
        if (before == null) {
            return written;
        }
        final Head replaced = count(written, row, before, -1);
        if (Layout.isDeleted(before)) {
            return replaced;
        }
        if (Layout.versionOf(before) >= decision.keepBelow()) {
            return replaced.dropped(decision.version());
        }
        final byte[] oldRow = Layout.oldRow(row, decision.version());
        batch.put(oldRow, before);
        return count(replaced, oldRow, before, 1);
    }

    /** Adds a row to the sizes in the head, or subtracts it for a sign of -1. */
    static Head count(final Head head, final byte[] row, final byte[] stamped, final int sign) {
        final long bytes = sign * ((long) row.length + stamped.length);
        return Layout.isTop(row) && !Layout.isDeleted(stamped) ? head.grown(0, bytes, 0) : head.grown(0, 0, bytes);
    }

    /** Deletes the next rows that no read at or above the horizon can see. After the last row, the sweep begins at the first one again. */
    static Head sweep(final Batch batch, final Head head, final long newHorizon) {
        final long horizon = Math.max(head.horizon(), newHorizon);
        final List<byte[]> hidden = new ArrayList<>();
        final byte[] first = Layout.topRow(head.span().from());
        final Head swept = batch.withCursor(first, Layout.topRow(head.span().until()), rows -> {
            long seenBytes = 0;
            long hiddenBytes = 0;
            boolean isOnRow = rows.seek(head.sweepFrom().bytes());
            for (int seen = 0; isOnRow && seen < STEP_ROWS && seenBytes < STEP_BYTES; seen++) {
                final byte[] row = rows.key();
                final byte[] stamped = rows.value();
                final int bytes = row.length + stamped.length;
                seenBytes += bytes;
                if (Layout.isTop(row)
                        ? Layout.isDeleted(stamped) && Layout.versionOf(stamped) <= horizon
                        : Layout.untilVersionOf(row) <= horizon) {
                    hidden.add(row);
                    hiddenBytes += bytes;
                }
                isOnRow = rows.next();
            }
            return head.grown(0, 0, -hiddenBytes).swept(horizon, isOnRow ? Key.of(rows.key()) : Key.FIRST);
        });
        hidden.forEach(batch::delete);
        return swept;
    }

    /** Passes each row of a span with its value, until the visitor returns false. */
    static void visitRows(final StateReader state, final Span span, final BiPredicate<byte[], byte[]> visitor) {
        final byte[] first = Layout.topRow(span.from());
        state.withCursor(first, Layout.topRow(span.until()), rows -> {
            boolean isOnRow = rows.seek(first);
            while (isOnRow && visitor.test(rows.key(), rows.value())) {
                isOnRow = rows.next();
            }
            return isOnRow;
        });
    }

    /** Returns the first key after half of the bytes, or else the last key. Returns null if the range has fewer than two keys. */
    static @Nullable Key middle(final StateReader state, final Head head) {
        final long[] seenBytes = {0};
        final byte[][] found = {new byte[0]};
        visitRows(state, head.span(), (row, stamped) -> {
            final boolean isCandidate = seenBytes[0] > 0 && Layout.isTop(row);
            if (isCandidate) {
                found[0] = row;
            }
            final boolean isDone = isCandidate && 2 * seenBytes[0] >= head.bytes();
            seenBytes[0] += (long) row.length + stamped.length;
            return !isDone;
        });
        return found[0].length == 0 ? null : Layout.keyOf(found[0]);
    }
}
