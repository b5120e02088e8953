package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.range.Head.Sizes;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.Cursor;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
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

    /** Returns the top row of a key in an area, or null. */
    static @Nullable Top get(final StateReader state, final byte area, final Key key) {
        final byte[] row = Layout.row(area, key);
        final byte[] stamped = state.get(row);
        return stamped == null ? null : new Top(key, row, stamped);
    }

    /** Returns the top row of a key, or null. */
    static @Nullable Top top(final StateReader state, final Head head, final Key key) {
        final Top live = get(state, Layout.LIVE, key);
        return live != null || head.sizes().apart() == 0 ? live : get(state, Layout.DELETED, key);
    }

    /**
     * Passes each key with its top row, or with null, in the given order. It reads many rows ahead, so the action may change only the rows of
     * the key that it gets.
     */
    static void forEachTop(
            final StateReader state,
            final Head head,
            final DeletedRows filter,
            final Collection<Key> keys,
            final BiConsumer<Key, @Nullable Top> action) {
        final List<Key> all = new ArrayList<>(keys);
        final List<byte[]> rows = new ArrayList<>(all.size());
        all.forEach(key -> rows.add(Layout.row(Layout.LIVE, key)));
        final boolean hasApart = head.sizes().apart() != 0;
        for (int at = 0; at < rows.size(); ) {
            final List<byte @Nullable []> live = state.getAll(rows.subList(at, rows.size()), STEP_BYTES);
            final List<byte[]> otherRows = new ArrayList<>();
            for (int i = 0; hasApart && i < live.size(); i++) {
                final byte[] other = live.get(i) == null ? Layout.inArea(Layout.DELETED, rows.get(at + i)) : null;
                if (other != null && filter.mayHave(other)) {
                    rows.set(at + i, other);
                    otherRows.add(other);
                }
            }
            final Iterator<byte @Nullable []> deleted =
                    state.getAll(otherRows, Long.MAX_VALUE).iterator();
            for (final byte[] found : live) {
                final byte[] row = rows.get(at);
                final byte[] stamped = row[0] == Layout.DELETED ? deleted.next() : found;
                final Key key = all.get(at++);
                action.accept(key, stamped == null ? null : new Top(key, row, stamped));
            }
        }
    }

    private static <T> T withCursor(
            final StateReader state, final byte area, final Span span, final Function<Cursor, T> reader) {
        return state.withCursor(Layout.row(area, span.from()), Layout.row(area, span.until()), reader);
    }

    private static boolean begin(final Cursor rows, final boolean isBackward) {
        return isBackward ? rows.seekBefore(null) : rows.seek(new byte[0]);
    }

    private static boolean step(final Cursor rows, final boolean isBackward) {
        return isBackward ? rows.previous() : rows.next();
    }

    /** Passes the top rows that an area has in a span to a visitor. Returns whether it has seen all. */
    static boolean visitTops(
            final StateReader state,
            final byte area,
            final Span span,
            final boolean isBackward,
            final Top.Visitor visitor) {
        return withCursor(state, area, span, rows -> {
            for (boolean isOnRow = begin(rows, isBackward); isOnRow; ) {
                final byte[] row = rows.key();
                if (!Layout.isTop(row)) {
                    isOnRow = isBackward ? rows.seekBefore(Layout.afterTopOf(row)) : rows.seek(Layout.afterKeyOf(row));
                } else if (visitor.visit(new Top(Layout.keyOf(row), row, rows.value()))) {
                    isOnRow = step(rows, isBackward);
                } else {
                    return false;
                }
            }
            return true;
        });
    }

    /** Lends one row of each key that an area has in a span, and then null. It may be a former top row. */
    static <T> T withRowOfEachKey(
            final StateReader state,
            final byte area,
            final Span span,
            final boolean isBackward,
            final Function<Supplier<@Nullable Top>, T> reader) {
        return withCursor(state, area, span, rows -> reader.apply(new DistinctKeys(rows, isBackward)));
    }

    private static final class DistinctKeys implements Supplier<@Nullable Top> {
        private final Cursor rows;
        private final boolean isBackward;
        private @Nullable Key last;

        DistinctKeys(final Cursor rows, final boolean isBackward) {
            this.rows = rows;
            this.isBackward = isBackward;
        }

        @Override
        public @Nullable Top get() {
            boolean isOnRow = last == null ? begin(rows, isBackward) : step(rows, isBackward);
            while (isOnRow) {
                final byte[] row = rows.key();
                final Key key = Layout.keyOf(row);
                if (!key.equals(last)) {
                    last = key;
                    return new Top(key, row, rows.value());
                }
                isOnRow = isBackward ? rows.seekBefore(Layout.row(row[0], key)) : rows.seek(Layout.afterKeyOf(row));
            }
            return null;
        }
    }

    /** Returns the old row that has the value of a key at a version, or null. */
    static byte @Nullable [] oldValue(final StateReader state, final Head head, final Key key, final long version) {
        final byte[] mixed = head.isMixed() ? oldValueIn(state, Layout.LIVE, key, version) : null;
        return mixed != null || head.sizes().apart() == 0 ? mixed : oldValueIn(state, Layout.OLD, key, version);
    }

    /** Only the first value that was replaced after the version can be the one. A deletion has no old row. */
    private static byte @Nullable [] oldValueIn(
            final StateReader state, final byte area, final Key key, final long version) {
        final byte[] row = Layout.row(area, key);
        final List<Map.Entry<byte[], byte[]>> old =
                state.scan(Layout.oldRow(row, version + 1), Layout.afterKeyOf(row), 1);
        return old.isEmpty() || Layout.versionOf(old.get(0).getValue()) > version
                ? null
                : old.get(0).getValue();
    }

    /** Returns the top row that a key gets with a value, or with its deletion for null. */
    static Top topOf(final Head head, final Key key, final byte @Nullable [] value, final long version) {
        final byte area = value == null && head.hasFormatThree() ? Layout.DELETED : Layout.LIVE;
        return new Top(key, Layout.row(area, key), Layout.stamped(version, value));
    }

    /** Stores a top row, in place of the one before it. */
    static Head replace(
            final Batch batch, final Head head, final @Nullable Top before, final Top top, final Decision decision) {
        batch.put(top.row(), top.stamped());
        final Sizes written = head.sizes().plus(Sizes.of(top.row(), top.stamped()));
        if (before == null) {
            return head.grown(decision.version(), written);
        }
        if (before.row()[0] != top.row()[0]) {
            batch.delete(before.row());
        }
        final Sizes replaced = written.minus(Sizes.of(before.row(), before.stamped()));
        if (!isKept(before, decision)) {
            return head.grown(decision.version(), replaced).dropped(before.isDeleted() ? 0 : decision.version());
        }
        final byte[] oldRow = Layout.oldRow(
                Layout.row(head.hasFormatThree() ? Layout.OLD : Layout.LIVE, top.key()), decision.version());
        batch.put(oldRow, before.stamped());
        return head.grown(decision.version(), replaced.plus(Sizes.of(oldRow, before.stamped())));
    }

    /** Returns whether a commit copies the value that it replaces into an old row. */
    static boolean isKept(final Top top, final Decision decision) {
        return !top.isDeleted() && top.version() < decision.keepBelow();
    }

    /** Deletes a row without a trace, because no read needs it. */
    static Head remove(final Batch batch, final Head head, final byte[] row, final byte[] stamped) {
        batch.delete(row);
        return head.grown(0, head.sizes().minus(Sizes.of(row, stamped)));
    }

    /**
     * Deletes the next rows that no read at or above the horizon can see. After the last row, the sweep begins at the first one again.
     *
     * @param separates whether the other old rows and deleted keys of an earlier format move to their own areas
     * @param filter gets the deleted keys that stay
     * @param onMovedDeletion gets the version of each deleted key that moves
     */
    static Head sweep(
            final Batch batch,
            final Head head,
            final long newHorizon,
            final boolean separates,
            final DeletedRows filter,
            final LongConsumer onMovedDeletion) {
        if (head.sweepFrom().equals(Key.FIRST)) {
            filter.onSweepBegun();
        }
        final List<Map.Entry<byte[], byte[]>> seen = new ArrayList<>();
        Head swept = head.swept(newHorizon, readSweepStep(batch, head, seen));
        for (final Map.Entry<byte[], byte[]> row : seen) {
            if (row.getKey()[0] == Layout.DELETED && Layout.versionOf(row.getValue()) > swept.horizon()) {
                filter.add(row.getKey());
            }
            swept = sweepRow(batch, swept, row.getKey(), row.getValue(), separates, onMovedDeletion);
        }
        if (swept.sweepFrom().equals(Key.FIRST)) {
            filter.onSweepEnded();
        }
        return separates && !swept.isMixed() ? swept.swept(0, Key.FIRST) : swept;
    }

    /** Returns how many bytes the next step of a sweep may move. */
    static long bytesToSeparate(final StateReader state, final Head head) {
        final List<Map.Entry<byte[], byte[]>> seen = new ArrayList<>();
        readSweepStep(state, head, seen);
        return seen.stream()
                .map(row -> Sizes.of(row.getKey(), row.getValue()))
                .mapToLong(sizes -> sizes.old() - sizes.apart())
                .sum();
    }

    /** Adds the rows of the next step to a list, and returns where the step after it begins. */
    private static Key readSweepStep(
            final StateReader state, final Head head, final List<Map.Entry<byte[], byte[]>> seen) {
        final byte[] first = {head.hasFormatThree() && !head.isMixed() ? Layout.DELETED : Layout.LIVE};
        return state.withCursor(first, Layout.row(Layout.OLD, Key.END), rows -> {
            boolean isOnRow = rows.seek(head.sweepFrom().bytes());
            for (long seenBytes = 0; isOnRow && seen.size() < STEP_ROWS && seenBytes < STEP_BYTES; ) {
                final Map.Entry<byte[], byte[]> row = Map.entry(rows.key(), rows.value());
                seen.add(row);
                seenBytes += (long) row.getKey().length + row.getValue().length;
                isOnRow = rows.next();
            }
            return isOnRow ? Key.of(rows.key()) : Key.FIRST;
        });
    }

    private static Head sweepRow(
            final Batch batch,
            final Head head,
            final byte[] row,
            final byte[] stamped,
            final boolean separates,
            final LongConsumer onMovedDeletion) {
        final boolean isTop = Layout.isTop(row);
        if (isTop && !Layout.isDeleted(stamped)) {
            return head;
        }
        final long untilVersion = isTop ? Layout.versionOf(stamped) : Layout.untilVersionOf(row);
        if (untilVersion <= head.horizon()) {
            return remove(batch, head, row, stamped);
        }
        if (!separates || row[0] != Layout.LIVE) {
            return head;
        }
        final byte[] moved = Layout.inArea(isTop ? Layout.DELETED : Layout.OLD, row);
        batch.put(moved, stamped);
        if (isTop) {
            onMovedDeletion.accept(untilVersion);
        }
        final Head copied = head.grown(0, head.sizes().plus(Sizes.of(moved, stamped)));
        return remove(batch, isTop ? copied.deleted(untilVersion) : copied, row, stamped);
    }

    /** Passes each row that an area has in a span, with its value, until the visitor returns false. */
    static void visitRows(
            final StateReader state, final byte area, final Span span, final BiPredicate<byte[], byte[]> visitor) {
        withCursor(state, area, span, rows -> {
            boolean isOnRow = begin(rows, false);
            while (isOnRow && visitor.test(rows.key(), rows.value())) {
                isOnRow = rows.next();
            }
            return isOnRow;
        });
    }

    /**
     * Returns the first key after half of the bytes, or else the last key. Returns null if the range has fewer than two keys.
     *
     * <p>A range that is too large because of its old rows may have few keys with a value. So all areas count, in the order of the keys.
     */
    static @Nullable Key middle(final StateReader state, final Head head) {
        return withRows(
                state,
                Layout.LIVE,
                live -> withRows(
                        state,
                        Layout.DELETED,
                        deleted -> withRows(state, Layout.OLD, old -> middle(List.of(live, deleted, old), head))));
    }

    private static @Nullable Key withRows(
            final StateReader state, final byte area, final Function<Cursor, @Nullable Key> reader) {
        return state.withCursor(new byte[] {area}, Layout.row(area, Key.END), reader);
    }

    private static @Nullable Key middle(final List<Cursor> areas, final Head head) {
        final PriorityQueue<Map.Entry<Key, Cursor>> next = new PriorityQueue<>(Map.Entry.comparingByKey());
        areas.stream()
                .filter(rows -> rows.seek(new byte[0]))
                .forEach(rows -> next.add(Map.entry(Layout.keyOf(rows.key()), rows)));
        Key last = null;
        Key found = null;
        for (long seenBytes = 0; !next.isEmpty(); ) {
            final Map.Entry<Key, Cursor> first = next.remove();
            if (last != null && !last.equals(first.getKey())) {
                found = first.getKey();
                if (2 * seenBytes >= head.bytes()) {
                    break;
                }
            }
            last = first.getKey();
            final Cursor rows = first.getValue();
            seenBytes += (long) rows.key().length + rows.value().length;
            if (rows.next()) {
                next.add(Map.entry(Layout.keyOf(rows.key()), rows));
            }
        }
        return found;
    }
}
