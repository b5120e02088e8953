package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.range.Head.Sizes;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommandRejectedException;
import java.util.List;
import java.util.Map;

/**
 * A range's steps of splits and merges. Each returns the new head.
 *
 * <p>Any keeper may send a step at any time, and again. The register opens the next change of a range only after the last one has ended. So
 * a step has an effect only if its id is higher than all that the range has seen.
 */
final class Reshaping {
    private static final byte[] COUNTED_AREAS = {Layout.LIVE, Layout.DELETED, Layout.OLD};

    private Reshaping() {}

    static Head split(
            final Batch batch, final Head head, final Versions versions, final Locks locks, final Change change) {
        final Span left = new Span(head.span().from(), change.key());
        final Span right = new Span(change.key(), head.span().until());
        if (change.id() <= head.lastChangeId()) {
            return head;
        }
        if (left.isEmpty() || right.isEmpty() || head.isFrozen()) {
            throw new CommandRejectedException("the range does not have the key of the " + change);
        }
        final Sizes[] sizes = {Sizes.NONE};
        for (final byte area : COUNTED_AREAS) {
            Rows.visitRows(batch, area, right, (row, stamped) -> {
                sizes[0] = sizes[0].plus(Sizes.of(row, stamped));
                return true;
            });
        }
        final List<Map.Entry<byte[], byte[]>> rows = locks.split(batch, head, left, right);
        final Clears moved = versions.clears().within(right);
        if (!moved.equals(Clears.NONE)) {
            rows.add(Map.entry(Layout.CLEARS, moved.encode()));
        }
        versions.onSplit(batch, left);
        rows.add(Map.entry(
                Layout.HEAD,
                head.grown(0, sizes[0]).changed(change.id(), right, false).encode()));
        for (byte area = Layout.LIVE; area <= Layout.REWRITTEN; area++) {
            batch.split(
                    change.rightGroupId(),
                    Layout.row(area, right.from()),
                    Layout.row(area, right.until()),
                    area == Layout.LIVE ? rows : List.of());
        }
        return head.grown(0, head.sizes().minus(sizes[0])).changed(change.id(), left, false);
    }

    /** A frozen range never thaws, so a merge is never undone. A range that has grown or is in use refuses, and keeps to that answer. */
    static Head freeze(final Head head, final boolean isReady, final Change change) {
        return change.id() <= head.lastChangeId() || head.isFrozen()
                ? head
                : head.changed(change.id(), head.span(), head.bytes() <= Range.MAX_MERGE_BYTES && isReady);
    }

    /** Returns the head and the rows of a frozen range. */
    static byte[] contentOf(final StateReader state, final Head head) {
        return new Out()
                .bytes(head.encode())
                .list(
                        state.scan(new byte[] {Layout.LIVE}, null, Integer.MAX_VALUE),
                        (out, row) -> out.bytes(row.getKey()).bytes(row.getValue()))
                .toBytes();
    }

    static Head absorb(
            final Batch batch, final Head head, final Versions versions, final Change change, final byte[] content) {
        if (change.id() <= head.lastChangeId()) {
            return head;
        }
        final In in = new In(content);
        final Head right = Head.decode(in.bytes(), change.rightGroupId());
        if (head.isFrozen() || !right.span().from().equals(head.span().until())) {
            throw new CommandRejectedException("the ranges are no neighbours in the " + change);
        }
        for (int left = in.integer(); left > 0; left--) {
            batch.put(in.bytes(), in.bytes());
        }
        versions.onMovedIn(right.deletedUntil());
        return head.grown(right.newestVersion(), head.sizes().plus(right.sizes()))
                .restoring(head.store().isRestoring() || right.store().isRestoring())
                .dropped(right.droppedUntil())
                .deleted(right.deletedUntil())
                .swept(right.horizon(), Key.FIRST)
                .changed(change.id(), head.span().hull(right.span()), false);
    }
}
