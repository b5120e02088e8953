package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.range.Clears.Clear;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the versions of keys. It joins the {@link Rows}, the {@link Clears} and the {@link RecentValues}, and knows nothing of
 * locks and bounds. The commits that change a key must arrive in the order of their versions.
 *
 * <p>Threading: the state machine. A keeper's thread may call {@link #clears}.
 */
final class Versions {
    /** A commit deletes this share of a step of its cleared rows at once. So a small clear needs no keeper. */
    private static final int FIRST_CLEAR_SHARE = 16;

    private static final int GAP_SHARE = 128;

    /** Opening a cursor costs about as much as deleting this many rows. */
    private static final int CURSOR_ROWS = 4;

    /** The number of rows in a cleared span is unknown. Its gap should outlast many cuts. */
    private static final long CLEARED_ROWS = 1 << 20;

    /** Gets a key with its top row, and returns whether the scan continues. */
    @FunctionalInterface
    interface Visitor {
        /** @param changedVersion the version of the last change of the key, which may be a clear */
        boolean visit(Key key, byte[] stamped, long changedVersion);
    }

    private final RecentValues recent;
    private final long owner;
    private final int stepRows;
    private final Gaps gaps;
    private volatile Clears clears;

    /** @param newestVersion no stored row has a higher version */
    Versions(final RecentValues recent, final int stepRows, final Clears clears, final long newestVersion) {
        this.stepRows = stepRows;
        gaps = new Gaps(Math.max(2, stepRows / GAP_SHARE));
        clears.emptied().forEach(span -> gaps.onCleared(new Gaps.Gap(span, newestVersion, CLEARED_ROWS)));
        this.clears = clears;
        this.recent = recent;
        owner = recent.newOwner();
    }

    Clears clears() {
        return clears;
    }

    /** Keeps only what concerns the keys that the range has after a split. */
    void onSplit(final Batch batch, final Span left) {
        gaps.keepWithin(left);
        store(batch, clears.within(left));
    }

    private void store(final Batch batch, final Clears changed) {
        if (!changed.equals(clears)) {
            changed.store(batch);
            clears = changed;
        }
    }

    /**
     * Visits the keys of a span, but may skip those that were deleted at or below a version. Only a query may call this, because replicas
     * skip different keys.
     */
    void scan(
            final StateReader state,
            final Span span,
            final boolean isBackward,
            final long version,
            final Visitor visitor) {
        final Scan scan = new Scan(isBackward, visitor);
        Span rest = span;
        for (final Gaps.Gap gap : gaps.in(span, isBackward)) {
            if (gap.version() <= version) {
                final Span skipped = gap.span().within(rest);
                scan.pass(state, rest.after(skipped, !isBackward));
                rest = rest.after(skipped, isBackward);
            }
            if (scan.hasEnded) {
                break;
            }
        }
        scan.pass(state, rest);
        scan.found.forEach(gap -> gaps.onFound(gap, isBackward));
    }

    /** Returns a key of a span that has changed after a version, or null. It visits all rows, so all replicas return the same key. */
    @Nullable
    Key firstChange(final StateReader state, final Span span, final long version) {
        final List<Key> changed = new ArrayList<>(1);
        Rows.visitTops(state, span, false, (row, stamped) -> {
            final Key key = Layout.keyOf(row);
            return changedVersion(key, stamped) <= version || !changed.add(key);
        });
        return changed.isEmpty() ? null : changed.get(0);
    }

    private long changedVersion(final Key key, final byte[] stamped) {
        final Decision cleared = clears.of(key, stamped);
        return cleared == null ? Layout.versionOf(stamped) : cleared.version();
    }

    /** Returns the stamped value that a key had at a version below its top row. Returns null if it had none, or if that value was dropped. */
    byte @Nullable [] earlier(final StateReader state, final Key key, final long version) {
        final byte[] remembered = recent.at(owner, key, version);
        return remembered != null ? remembered : Rows.oldValue(state, key, version);
    }

    /** Stores the changes of a commit. */
    Head apply(final Batch batch, final Head head, final Footprint footprint, final Decision decision) {
        Head written = footprint.clears().isEmpty() ? head : clear(batch, head, footprint, decision);
        for (final Map.Entry<Key, byte @Nullable []> write : footprint.writes().entrySet()) {
            written = write(batch, written, write.getKey(), write.getValue(), decision);
        }
        for (final Map.Entry<Key, Long> add : footprint.adds().entrySet()) {
            final byte[] stamped = batch.get(Layout.topRow(add.getKey()));
            final byte[] before =
                    stamped == null || clears.of(add.getKey(), stamped) != null ? null : Layout.valueOf(stamped);
            written = write(batch, written, add.getKey(), Footprint.sum(before, add.getValue()), decision);
        }
        return written;
    }

    private Head clear(final Batch batch, final Head head, final Footprint footprint, final Decision decision) {
        final Clears stored = clears;
        clears = clears.with(footprint.clears().list(), decision);
        final Head written = deleteCleared(batch, head, decision.version(), stepRows / FIRST_CLEAR_SHARE, stored);
        for (final Clear left : clears.list()) {
            if (left.decision().equals(decision)) {
                gaps.onCleared(new Gaps.Gap(left.span(), decision.version(), CLEARED_ROWS));
            }
        }
        return written;
    }

    /** Deletes the next keys of the cleared spans. */
    Head deleteCleared(final Batch batch, final Head head) {
        return deleteCleared(batch, head, 0, stepRows, clears);
    }

    /**
     * @param fromVersion older clears are left alone
     * @param stored the clears that are in the database
     */
    private Head deleteCleared(
            final Batch batch, final Head head, final long fromVersion, final int mostRows, final Clears stored) {
        final int[] rows = {mostRows};
        Head written = head;
        for (Clear clear = clears.first(fromVersion); clear != null && rows[0] > 0; clear = clears.first(fromVersion)) {
            rows[0] -= CURSOR_ROWS;
            final Deque<Map.Entry<Key, byte[]>> seen = new ArrayDeque<>();
            final boolean isDone = Rows.visitTops(batch, clear.span(), false, (row, stamped) -> {
                seen.add(Map.entry(Layout.keyOf(row), stamped));
                rows[0] -= Rows.weightOf(stamped);
                return rows[0] > 0;
            });
            boolean isEmpty = true;
            for (final Map.Entry<Key, byte[]> top : seen) {
                final Decision cleared = clears.of(top.getKey(), top.getValue());
                if (cleared != null) {
                    written = replace(batch, written, top.getKey(), top.getValue(), null, cleared);
                }
                isEmpty &= cleared != null || Layout.isDeleted(top.getValue());
            }
            final Span walked =
                    isDone ? clear.span() : clear.span().through(seen.getLast().getKey(), false);
            clears = clears.after(walked, isEmpty && seen.size() >= gaps.leastRows);
        }
        final Clears left = clears;
        clears = stored;
        store(batch, left);
        return written;
    }

    private Head write(
            final Batch batch, final Head head, final Key key, final byte @Nullable [] value, final Decision decision) {
        final byte[] before = batch.get(Layout.topRow(key));
        final Decision cleared = before == null ? null : clears.of(key, before);
        if (cleared == null || cleared.version() == decision.version()) {
            return replace(batch, head, key, before, value, decision);
        }
        final Head deleted = replace(batch, head, key, before, null, cleared);
        return replace(batch, deleted, key, Layout.stamped(cleared.version(), null), value, decision);
    }

    private Head replace(
            final Batch batch,
            final Head head,
            final Key key,
            final byte @Nullable [] before,
            final byte @Nullable [] value,
            final Decision decision) {
        if (value == null && (before == null || Layout.isDeleted(before))) {
            return head;
        }
        if (value != null) {
            gaps.onWritten(key);
            store(batch, clears.withValueAt(key));
        }
        recent.add(owner, key, before, decision.version());
        return Rows.replace(batch, head, key, before, value, decision);
    }

    /** One scan, which notes the runs of deleted keys that it passes. */
    private final class Scan {
        private final List<Gaps.Gap> found = new ArrayList<>(0);
        private final boolean isBackward;
        private final Visitor visitor;
        private boolean hasEnded;
        private @Nullable Key lastLive;
        private Key lastDeleted = Key.FIRST;
        private long deletedVersion;
        private int deletedRows;

        Scan(final boolean isBackward, final Visitor visitor) {
            this.isBackward = isBackward;
            this.visitor = visitor;
        }

        void pass(final StateReader state, final Span part) {
            if (hasEnded || part.isEmpty()) {
                return;
            }
            lastLive = null;
            hasEnded = !Rows.visitTops(state, part, isBackward, (row, stamped) -> {
                final Key key = Layout.keyOf(row);
                final long changedVersion = changedVersion(key, stamped);
                if (Layout.isDeleted(stamped) || changedVersion > Layout.versionOf(stamped)) {
                    lastDeleted = key;
                    deletedVersion = Math.max(deletedVersion, changedVersion);
                    deletedRows++;
                } else {
                    endRun(part);
                    lastLive = key;
                }
                return visitor.visit(key, stamped, changedVersion);
            });
            endRun(part);
        }

        private void endRun(final Span part) {
            if (deletedRows >= gaps.leastRows) {
                final Span rest = lastLive == null ? part : part.after(part.through(lastLive, isBackward), isBackward);
                found.add(new Gaps.Gap(rest.through(lastDeleted, isBackward), deletedVersion, deletedRows));
            }
            deletedRows = 0;
            deletedVersion = 0;
        }
    }
}
