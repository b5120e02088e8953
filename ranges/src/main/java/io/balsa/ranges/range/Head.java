package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;

/**
 * What a range knows about itself.
 *
 * @param isFrozen whether the range has handed its keys to its left neighbour
 * @param lastChangeId the last split or merge of which the range has seen a step
 * @param horizon reads below this version are refused
 * @param newestVersion no row and no committed lock has a higher version
 * @param liveBytes bytes of the rows with current values
 * @param oldBytes bytes of all other rows, which a sweep deletes in time
 * @param sweepFrom the row at which the next step of a sweep begins
 * @param storeId {@link Format#NO_STORE} in format 1
 * @param droppedUntil the last version that has replaced a value without keeping it in a row. Below it, the rows are complete only for pins
 */
public record Head(
        Span span,
        boolean isFrozen,
        long lastChangeId,
        long horizon,
        long newestVersion,
        long liveBytes,
        long oldBytes,
        Key sweepFrom,
        long storeId,
        long droppedUntil) {
    static Head empty(final Span span) {
        return new Head(span, false, 0, 0, 0, 0, 0, Key.FIRST, Format.NO_STORE, 0);
    }

    static Head decode(final byte[] bytes, final int groupId) {
        final In in = Format.open(bytes, groupId);
        return new Head(
                in.span(),
                in.flag(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                Key.of(in.bytes()),
                in.numberOr(Format.NO_STORE),
                in.numberOr(0));
    }

    byte[] encode() {
        final Out out = Format.begin(storeId)
                .span(span)
                .flag(isFrozen)
                .number(lastChangeId)
                .number(horizon)
                .number(newestVersion)
                .number(liveBytes)
                .number(oldBytes)
                .key(sweepFrom);
        return (hasFormatTwo() ? out.number(storeId).number(droppedUntil) : out).toBytes();
    }

    public boolean hasFormatTwo() {
        return storeId != Format.NO_STORE;
    }

    public long bytes() {
        return liveBytes + oldBytes;
    }

    boolean serves(final Span keys) {
        return !isFrozen && span.contains(keys);
    }

    Head grown(final long version, final long addedLiveBytes, final long addedOldBytes) {
        return new Head(
                span,
                isFrozen,
                lastChangeId,
                horizon,
                Math.max(newestVersion, version),
                liveBytes + addedLiveBytes,
                oldBytes + addedOldBytes,
                sweepFrom,
                storeId,
                droppedUntil);
    }

    Head swept(final long newHorizon, final Key nextRow) {
        return reshaped(span, isFrozen, lastChangeId, Math.max(horizon, newHorizon), nextRow);
    }

    Head changed(final long changeId, final Span newSpan, final boolean freezes) {
        return reshaped(newSpan, freezes, changeId, horizon, Key.FIRST);
    }

    private Head reshaped(
            final Span newSpan, final boolean freezes, final long changeId, final long newHorizon, final Key nextRow) {
        return new Head(
                newSpan,
                freezes,
                changeId,
                newHorizon,
                newestVersion,
                liveBytes,
                oldBytes,
                nextRow,
                storeId,
                droppedUntil);
    }

    Head dropped(final long version) {
        return version <= droppedUntil ? this : inFormatTwo(storeId, version);
    }

    Head identified(final long newStoreId) {
        // A frozen range may have handed its rows to a neighbour that reads only format 1.
        return hasFormatTwo() || isFrozen ? this : inFormatTwo(newStoreId, droppedUntil);
    }

    private Head inFormatTwo(final long newStoreId, final long newDroppedUntil) {
        return new Head(
                span,
                isFrozen,
                lastChangeId,
                horizon,
                newestVersion,
                liveBytes,
                oldBytes,
                sweepFrom,
                newStoreId,
                newDroppedUntil);
    }
}
