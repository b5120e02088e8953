package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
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
        final Head[] child = {head.grown(0, -head.liveBytes(), -head.oldBytes()).changed(change.id(), right, false)};
        Rows.visitRows(batch, right, (row, stamped) -> {
            child[0] = Rows.count(child[0], row, stamped, 1);
            return true;
        });
        final List<Map.Entry<byte[], byte[]>> rows = locks.split(batch, head, left, right);
        final Clears moved = versions.clears().within(right);
        if (!moved.equals(Clears.NONE)) {
            rows.add(Map.entry(Layout.CLEARS, moved.encode()));
        }
        versions.onSplit(batch, left);
        rows.add(Map.entry(Layout.HEAD, child[0].encode()));
        batch.split(change.rightGroupId(), Layout.topRow(change.key()), Layout.topRow(right.until()), rows);
        return head.grown(0, -child[0].liveBytes(), -child[0].oldBytes()).changed(change.id(), left, false);
    }

    /** A frozen range never thaws, so a merge is never undone. A range that has grown or is in use refuses, and keeps to that answer. */
    static Head freeze(final Head head, final boolean isReady, final Change change) {
        return change.id() <= head.lastChangeId() || head.isFrozen()
                ? head
                : head.changed(change.id(), head.span(), head.bytes() <= Range.MAX_MERGE_BYTES && isReady);
    }

    /** Returns the head and the rows of a frozen range. */
    static byte[] contentOf(final StateReader state, final Head head) {
        final Span span = head.span();
        return new Out()
                .bytes(head.encode())
                .list(
                        state.scan(Layout.topRow(span.from()), Layout.topRow(span.until()), Integer.MAX_VALUE),
                        (out, row) -> out.bytes(row.getKey()).bytes(row.getValue()))
                .toBytes();
    }

    static Head absorb(final Batch batch, final Head head, final Change change, final byte[] content) {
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
        return head.grown(right.newestVersion(), right.liveBytes(), right.oldBytes())
                .dropped(right.droppedUntil())
                .swept(right.horizon(), Key.FIRST)
                .changed(change.id(), head.span().hull(right.span()), false);
    }
}
