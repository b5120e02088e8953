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
 * @param sweepFrom the row at which the next step of a sweep begins
 * @param droppedUntil the last version that has replaced a value without keeping it in a row. Below it, the rows are complete only for pins
 * @param deletedUntil no row in the area of deleted keys has a higher version
 */
public record Head(
        Span span,
        boolean isFrozen,
        long lastChangeId,
        long horizon,
        long newestVersion,
        Sizes sizes,
        Key sweepFrom,
        long droppedUntil,
        long deletedUntil,
        Store store) {

    /**
     * The bytes of the rows.
     *
     * @param live rows with current values
     * @param old deleted keys and old values, which a sweep deletes in time
     * @param apart the part of the old bytes that does not lie among the current values
     */
    record Sizes(long live, long old, long apart) {
        static final Sizes NONE = new Sizes(0, 0, 0);

        static Sizes of(final byte[] row, final byte[] stamped) {
            final long bytes = (long) row.length + stamped.length;
            if (row[0] != Layout.LIVE) {
                return new Sizes(0, bytes, bytes);
            }
            return Layout.isTop(row) && !Layout.isDeleted(stamped) ? new Sizes(bytes, 0, 0) : new Sizes(0, bytes, 0);
        }

        Sizes plus(final Sizes other) {
            return new Sizes(live + other.live, old + other.old, apart + other.apart);
        }

        Sizes minus(final Sizes other) {
            return new Sizes(live - other.live, old - other.old, apart - other.apart);
        }
    }

    /** @param id {@link Format#NO_STORE} in format 1 */
    record Store(long id, boolean hasFormatThree, boolean isRestoring) {}

    static Head empty(final Span span) {
        return new Head(span, false, 0, 0, 0, Sizes.NONE, Key.FIRST, 0, 0, new Store(Format.NO_STORE, false, false));
    }

    static Head decode(final byte[] bytes, final int groupId) {
        final In in = Format.open(bytes, groupId);
        final Span span = in.span();
        final boolean isFrozen = in.flag();
        final long lastChangeId = in.number();
        final long horizon = in.number();
        final long newestVersion = in.number();
        final long liveBytes = in.number();
        final long oldBytes = in.number();
        final Key sweepFrom = Key.of(in.bytes());
        final long storeId = in.numberOr(Format.NO_STORE);
        final long droppedUntil = in.numberOr(0);
        final Store store = new Store(storeId, in.hasMore(), in.hasMore() && in.flag());
        final Sizes sizes = new Sizes(liveBytes, oldBytes, in.numberOr(0));
        return new Head(
                span,
                isFrozen,
                lastChangeId,
                horizon,
                newestVersion,
                sizes,
                sweepFrom,
                droppedUntil,
                in.numberOr(0),
                store);
    }

    byte[] encode() {
        final Out out = new Out()
                .number(format())
                .span(span)
                .flag(isFrozen)
                .number(lastChangeId)
                .number(horizon)
                .number(newestVersion)
                .number(sizes.live)
                .number(sizes.old)
                .key(sweepFrom);
        if (hasFormatTwo()) {
            out.number(store.id).number(droppedUntil);
        }
        return (hasFormatThree()
                        ? out.flag(store.isRestoring).number(sizes.apart).number(deletedUntil)
                        : out)
                .toBytes();
    }

    int format() {
        return Format.of(store.id, store.hasFormatThree);
    }

    /** Returns whether the format is at least 2. */
    public boolean hasFormatTwo() {
        return store.id != Format.NO_STORE;
    }

    public boolean hasFormatThree() {
        return store.hasFormatThree;
    }

    public long liveBytes() {
        return sizes.live;
    }

    public long oldBytes() {
        return sizes.old;
    }

    public long bytes() {
        return sizes.live + sizes.old;
    }

    /** Returns whether rows of an earlier format lie among the current values. A sweep then reads all rows. */
    public boolean isMixed() {
        return sizes.old > sizes.apart;
    }

    boolean serves(final Span keys) {
        return !isFrozen && span.contains(keys);
    }

    Head grown(final long version, final Sizes newSizes) {
        return new Head(
                span,
                isFrozen,
                lastChangeId,
                horizon,
                Math.max(newestVersion, version),
                newSizes,
                sweepFrom,
                droppedUntil,
                deletedUntil,
                store);
    }

    Head swept(final long newHorizon, final Key nextRow) {
        return new Head(
                span,
                isFrozen,
                lastChangeId,
                Math.max(horizon, newHorizon),
                newestVersion,
                sizes,
                nextRow,
                droppedUntil,
                deletedUntil,
                store);
    }

    Head changed(final long changeId, final Span newSpan, final boolean freezes) {
        return new Head(
                newSpan,
                freezes,
                changeId,
                horizon,
                newestVersion,
                sizes,
                Key.FIRST,
                droppedUntil,
                deletedUntil,
                store);
    }

    Head dropped(final long version) {
        return version <= droppedUntil
                ? this
                : new Head(
                        span,
                        isFrozen,
                        lastChangeId,
                        horizon,
                        newestVersion,
                        sizes,
                        sweepFrom,
                        version,
                        deletedUntil,
                        store);
    }

    Head deleted(final long version) {
        return version <= deletedUntil
                ? this
                : new Head(
                        span,
                        isFrozen,
                        lastChangeId,
                        horizon,
                        newestVersion,
                        sizes,
                        sweepFrom,
                        droppedUntil,
                        version,
                        store);
    }

    Head identified(final long storeId) {
        return hasFormatTwo() ? this : in(new Store(storeId, false, false));
    }

    Head inFormatThree() {
        return hasFormatThree() || !hasFormatTwo() ? this : in(new Store(store.id, true, false));
    }

    Head restoring(final boolean isRestoring) {
        return in(new Store(store.id, store.hasFormatThree, isRestoring));
    }

    /** A frozen range may have handed its rows to a neighbour that reads only its present format. */
    private Head in(final Store changed) {
        return isFrozen
                ? this
                : new Head(
                        span,
                        isFrozen,
                        lastChangeId,
                        horizon,
                        newestVersion,
                        sizes,
                        sweepFrom,
                        droppedUntil,
                        deletedUntil,
                        changed);
    }
}
