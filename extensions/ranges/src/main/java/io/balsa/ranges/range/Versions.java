package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Spans;
import io.balsa.ranges.range.Clears.Clear;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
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

    /** A walk over this share of a step is worth a place in {@link Clears#emptied}. */
    private static final int EMPTIED_SHARE = 128;

    /** Opening a cursor costs about as much as deleting this many rows. */
    private static final int CURSOR_ROWS = 4;

    /** After a check, the range lists the changed keys of this many commits. Ranges without checks, and followers, list none. */
    static final int LISTED_COMMITS = 256;

    /** Listing a larger commit would cost more than it saves. */
    static final int MOST_LISTED_KEYS = 256;

    private final RecentValues recent;
    private final RecentKeys deletions;
    private final DeletedRows filter = new DeletedRows();
    private final long owner;
    private final int stepRows;
    /** The keys that the running command has deleted, by the versions of their commits. */
    private final Map<Long, NavigableSet<Key>> deleted = new TreeMap<>();

    private volatile Clears clears;

    /** The keys that the last commits have changed, or null if they are not listed. */
    private @Nullable RecentKeys changes;

    private int commitsSinceCheck;

    /** @param deletedUntil see {@link Head#deletedUntil} */
    Versions(final RecentValues recent, final int stepRows, final Clears clears, final long deletedUntil) {
        this.stepRows = stepRows;
        this.clears = clears;
        this.recent = recent;
        deletions = new RecentKeys(recent, deletedUntil);
        owner = recent.newOwner();
    }

    Clears clears() {
        return clears;
    }

    /** Keeps only what concerns the keys that the range has after a split. */
    void onSplit(final Batch batch, final Span left) {
        store(batch, clears.within(left));
    }

    /** Notes that keys have got their rows without a commit: by a merge, or from an earlier format. */
    void onMovedIn(final long deletedUntil) {
        deletions.onUnknown(deletedUntil);
        filter.drop();
        changes = null;
    }

    /** A range without old rows is not swept, so nothing else would free its filter. */
    void onNoOldRows() {
        filter.drop();
    }

    /** No clear may wait, because its {@link Layout#REWRITTEN} rows would be missing. */
    void onFormatThree(final Batch batch) {
        store(batch, Clears.NONE);
    }

    private void store(final Batch batch, final Clears changed) {
        if (!changed.equals(clears)) {
            changed.store(batch);
            clears = changed;
        }
    }

    /**
     * Visits the keys of a span until the visitor returns false. It may skip those that have had no value since a version.
     *
     * @param isPinned whether the visitor needs only the values at this version, and a pin keeps them
     * @return whether the scan has relied on that pin
     */
    boolean scan(
            final StateReader state,
            final Head head,
            final Span span,
            final boolean isBackward,
            final long version,
            final boolean isPinned,
            final Top.Visitor visitor) {
        if (span.isPoint()) {
            final Top top = head.deletedUntil() > version
                    ? Rows.top(state, head, span.from())
                    : Rows.get(state, Layout.LIVE, span.from());
            if (top != null) {
                visitor.visit(top);
            }
            return false;
        }
        if (!head.hasFormatThree()) {
            Rows.visitTops(state, Layout.LIVE, span, isBackward, visitor);
            return false;
        }
        final Scan scan = new Scan(state, span, isBackward, visitor);
        final Spans cleared = clears.until(version, span);
        final Supplier<@Nullable Key> known = deletions.after(version, span, isBackward);
        if (known != null) {
            scan.runWithKeys(cleared, known);
            return false;
        }
        // Each deleted key that a pin can see has an old row. A key that came and went after all pins has none.
        final byte area = isPinned && !head.isMixed() ? Layout.OLD : Layout.DELETED;
        Rows.withRowOfEachKey(state, area, span, isBackward, rows -> scan.run(cleared, rows));
        return area == Layout.OLD;
    }

    /** Returns true if the heap shows that no key of a span has changed after a version. Otherwise, only the rows can tell. */
    boolean isKnownUnchanged(final Head head, final Span span, final long version) {
        commitsSinceCheck = 0;
        if (changes == null) {
            changes = new RecentKeys(recent, head.newestVersion());
        }
        final Supplier<@Nullable Key> changed = changes.after(version, span, false);
        return changed != null && changed.get() == null;
    }

    private void listChanges(final Footprint footprint, final long version) {
        if (changes == null) {
            return;
        }
        if (++commitsSinceCheck > LISTED_COMMITS
                || footprint.writes().size() + footprint.adds().size() > MOST_LISTED_KEYS
                || !footprint.clears().isEmpty()) {
            changes = null;
            return;
        }
        final NavigableSet<Key> keys = new TreeSet<>(footprint.writes().navigableKeySet());
        keys.addAll(footprint.adds().keySet());
        changes.add(version, keys);
    }

    /** Returns the first key of a span that has changed after a version, or null. */
    @Nullable
    Key firstChange(final StateReader state, final Head head, final Span span, final long version) {
        final List<Key> changed = new ArrayList<>(1);
        scan(
                state,
                head,
                span,
                false,
                version,
                false,
                top -> changedVersion(top) <= version || !changed.add(top.key()));
        return changed.isEmpty() ? null : changed.get(0);
    }

    /** Returns the version of the last change of a key, which may be a clear. */
    long changedVersion(final Top top) {
        final Decision cleared = clears.of(top);
        return cleared == null ? top.version() : cleared.version();
    }

    /** Returns the stamped value that a key had at a version below its top row. Returns null if it had none, or if that value was dropped. */
    byte @Nullable [] earlier(final StateReader state, final Head head, final Key key, final long version) {
        final byte[] remembered = recent.at(owner, key, version);
        return remembered != null ? remembered : Rows.oldValue(state, head, key, version);
    }

    /** Stores the changes of a commit. */
    Head apply(final Batch batch, final Head head, final Footprint footprint, final Decision decision) {
        listChanges(footprint, decision.version());
        final Head[] written = {head};
        if (!footprint.clears().isEmpty()) {
            final Clears joined = clears.with(footprint.clears().list(), decision);
            final Step step = plan(batch, head, joined, decision.version(), stepRows / FIRST_CLEAR_SHARE);
            written[0] = take(batch, head, step, 0);
        }
        final Iterator<byte @Nullable []> values = footprint.writes().values().iterator();
        Rows.forEachTop(batch, written[0], filter, footprint.writes().keySet(), (key, before) -> {
            written[0] = write(batch, written[0], key, before, values.next(), decision);
        });
        final Iterator<Long> deltas = footprint.adds().values().iterator();
        Rows.forEachTop(batch, written[0], filter, footprint.adds().keySet(), (key, before) -> {
            final byte[] value = before == null || clears.of(before) != null ? null : Layout.valueOf(before.stamped());
            written[0] = write(batch, written[0], key, before, Footprint.sum(value, deltas.next()), decision);
        });
        return noteDeletions(written[0]);
    }

    /** Deletes the next keys of the cleared spans. Those of a clear at or below the horizon leave no row. */
    Head deleteCleared(final Batch batch, final Head head, final long horizon) {
        return noteDeletions(take(batch, head, plan(batch, head, clears, 0, stepRows), horizon));
    }

    /** Takes the next step of a {@linkplain Rows#sweep sweep}. */
    Head sweep(final Batch batch, final Head head, final long horizon, final boolean separates) {
        return Rows.sweep(batch, head, horizon, separates, filter, this::onMovedIn);
    }

    /** Returns how many bytes {@link #deleteCleared} would write with a horizon. */
    long bytesOfNextStep(final StateReader state, final Head head, final long horizon) {
        long bytes = 0;
        for (final Top top : plan(state, head, clears, 0, stepRows).tops.values()) {
            final Decision cleared = clears.of(top);
            if (cleared != null && cleared.version() > horizon) {
                bytes += top.row().length + Long.BYTES + (Rows.isKept(top, cleared) ? top.bytes() : 0);
            }
        }
        return bytes;
    }

    /** The top rows that a step passes, and the clears before and after it. */
    private record Step(Map<Key, Top> tops, Clears before, Clears after) {}

    /**
     * Chooses the rows of a step. In format 3, the step of a commit ends before a value that it would copy, because only the keeper's steps
     * can wait for room on the disk.
     *
     * @param fromVersion the version of that commit, or 0; older clears are left alone
     */
    private Step plan(
            final StateReader state, final Head head, final Clears all, final long fromVersion, final int mostRows) {
        final boolean mayCopy = fromVersion == 0 || !head.hasFormatThree();
        final Map<Key, Top> tops = new TreeMap<>();
        final int[] rows = {mostRows};
        Clears left = all;
        for (Clear clear = left.first(fromVersion); clear != null && rows[0] > 0; clear = left.first(fromVersion)) {
            rows[0] -= CURSOR_ROWS;
            final Deque<Top> seen = new ArrayDeque<>();
            final Key[] end = {clear.span().until()};
            Rows.visitTops(state, Layout.LIVE, clear.span(), false, top -> {
                final Decision cleared = all.of(top);
                if (!mayCopy && cleared != null && Rows.isKept(top, cleared)) {
                    rows[0] = 0;
                    end[0] = top.key();
                    return false;
                }
                seen.add(top);
                // An earlier walk of this step may have met the row. It counts as what that walk leaves of it.
                rows[0] -= cleared != null && tops.containsKey(top.key()) ? 1 : Rows.weightOf(top.stamped());
                end[0] = rows[0] > 0 ? end[0] : top.key().next();
                return rows[0] > 0;
            });
            seen.forEach(top -> tops.put(top.key(), top));
            final boolean isEmptied = !head.hasFormatThree()
                    && seen.size() >= Math.max(2, stepRows / EMPTIED_SHARE)
                    && seen.stream().allMatch(top -> top.isDeleted() || all.of(top) != null);
            left = left.after(new Span(clear.span().from(), end[0]), isEmptied);
        }
        return new Step(tops, all, left);
    }

    private Head take(final Batch batch, final Head head, final Step step, final long horizon) {
        Head written = head;
        for (final Top top : step.tops.values()) {
            final Decision cleared = step.before.of(top);
            if (head.hasFormatThree()
                    && step.before.isRewritten(top)
                    && (cleared != null || !step.after.isRewritten(top))) {
                batch.delete(Layout.row(Layout.REWRITTEN, top.key()));
            }
            if (cleared != null) {
                written = cleared.version() <= horizon
                        ? Rows.remove(batch, written, top.row(), top.stamped())
                        : replace(batch, written, top, Rows.topOf(head, top.key(), null, cleared.version()), cleared);
            }
        }
        store(batch, step.after);
        return written;
    }

    private Head write(
            final Batch batch,
            final Head head,
            final Key key,
            final @Nullable Top before,
            final byte @Nullable [] value,
            final Decision decision) {
        final Top top = Rows.topOf(head, key, value, decision.version());
        if (head.hasFormatThree() && clears.isRewritten(top)) {
            batch.put(Layout.row(Layout.REWRITTEN, key), new byte[0]);
        } else if (head.hasFormatThree() && before != null && clears.isRewritten(before)) {
            batch.delete(Layout.row(Layout.REWRITTEN, key));
        }
        if (value != null) {
            store(batch, clears.withValueAt(key));
        }
        final Decision cleared = before == null ? null : clears.of(before);
        if (cleared == null || cleared.version() == decision.version()) {
            return replace(batch, head, before, top, decision);
        }
        final Top deletion = Rows.topOf(head, key, null, cleared.version());
        return replace(batch, replace(batch, head, before, deletion, cleared), deletion, top, decision);
    }

    private Head replace(
            final Batch batch, final Head head, final @Nullable Top before, final Top top, final Decision decision) {
        if (top.isDeleted() && (before == null || before.isDeleted())) {
            return head;
        }
        final boolean isApart = top.row()[0] == Layout.DELETED;
        if (isApart) {
            deleted.computeIfAbsent(decision.version(), any -> new TreeSet<>()).add(top.key());
            filter.add(top.row());
        }
        recent.add(owner, top.key(), before == null ? null : before.stamped(), decision.version());
        return Rows.replace(batch, isApart ? head.deleted(decision.version()) : head, before, top, decision);
    }

    private Head noteDeletions(final Head head) {
        deleted.forEach(deletions::add);
        deleted.clear();
        return head;
    }
}
