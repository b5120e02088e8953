package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;

/**
 * What a range knows about itself.
 *
 * @param isFrozen whether the range has handed its keys to its left neighbour
 * @param lastChangeId the last split or merge of which the range has seen a step
 * @param horizon reads below this version are refused
 * @param newestVersion no row has a higher version
 * @param liveBytes bytes of the rows with current values
 * @param oldBytes bytes of all other rows, which a sweep deletes in time
 * @param sweepFrom the row at which the next step of a sweep begins
 */
public record Head(
        Span span,
        boolean isFrozen,
        long lastChangeId,
        long horizon,
        long newestVersion,
        long liveBytes,
        long oldBytes,
        Key sweepFrom) {

    static Head empty(final Span span) {
        return new Head(span, false, 0, 0, 0, 0, 0, Key.FIRST);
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
                Key.of(in.bytes()));
    }

    byte[] encode() {
        return Format.begin()
                .span(span)
                .flag(isFrozen)
                .number(lastChangeId)
                .number(horizon)
                .number(newestVersion)
                .number(liveBytes)
                .number(oldBytes)
                .key(sweepFrom)
                .toBytes();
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
                sweepFrom);
    }

    Head swept(final long newHorizon, final Key nextRow) {
        return new Head(
                span,
                isFrozen,
                lastChangeId,
                Math.max(horizon, newHorizon),
                newestVersion,
                liveBytes,
                oldBytes,
                nextRow);
    }

    Head changed(final long changeId, final Span newSpan, final boolean freezes) {
        return new Head(newSpan, freezes, changeId, horizon, newestVersion, liveBytes, oldBytes, Key.FIRST);
    }
}
