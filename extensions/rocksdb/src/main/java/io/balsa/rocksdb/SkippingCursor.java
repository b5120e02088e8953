package io.balsa.rocksdb;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cursor on the written keys of a group that jumps over {@link EmptySpans}.
 *
 * <p>Its usual iterator gives up after {@link #MOST_SKIPPED} tombstones. Further iterators then search between the known spans, and all that
 * they have passed becomes one span. After a jump, the span grows up to the key that the cursor finds. So the next cursor does not pass the
 * newest tombstones of a queue again.
 */
final class SkippingCursor implements Cursor {
    static final int MOST_SKIPPED = 64;

    /** Lends a cursor that passes any number of tombstones. */
    @FunctionalInterface
    interface Source {
        boolean withCursor(byte[] from, byte @Nullable [] until, Function<NativeCursor, Boolean> reader);
    }

    private final NativeCursor quick;
    private final Source source;
    private final EmptySpans spans;
    private final KeySpace space;
    // Stored keys.
    private final byte[] from;
    private final byte[] until;
    private byte @Nullable [] key;
    /** The value at this position, if a search has found it. The usual iterator is elsewhere then. */
    private byte @Nullable [] foundValue;
    /** The span that lay next at the last move. Steps in the same direction need no lookup until they reach it. */
    private Map.@Nullable Entry<byte[], byte[]> nearest;

    private boolean wasBackward;

    SkippingCursor(
            final NativeCursor quick,
            final Source source,
            final EmptySpans spans,
            final KeySpace space,
            final byte[] from,
            final byte @Nullable [] until) {
        this.quick = quick;
        this.source = source;
        this.spans = spans;
        this.space = space;
        this.from = space.stored(from);
        this.until = Objects.requireNonNull(space.end(until));
    }

    @Override
    public boolean seek(final byte[] target) {
        return forward(max(from, space.stored(target)), false);
    }

    @Override
    public boolean seekBefore(final byte @Nullable [] target) {
        return backward(target == null ? until : min(until, space.stored(target)), false);
    }

    @Override
    public boolean next() {
        return forward(KeySpace.after(onKey()), foundValue == null);
    }

    @Override
    public boolean previous() {
        return backward(onKey(), foundValue == null);
    }

    /** @param isStep whether the usual iterator is on the key just before the start */
    private boolean forward(final byte[] start, final boolean isStep) {
        quick.checkOpen();
        if (!isStep || wasBackward || (nearest != null && !isBelow(start, nearest.getKey()))) {
            nearest = spans.ahead(start);
            wasBackward = false;
        }
        final boolean jumps = nearest != null && !isBelow(start, nearest.getKey());
        byte[] at = nearest != null && jumps ? nearest.getValue() : start;
        if (!isBelow(at, until)) {
            return land(false);
        }
        if (land((isStep && !jumps) ? quick.next() : quick.seek(space.plain(at))) || !quick.hasGivenUp()) {
            if (jumps && key != null && isBelow(at, key)) {
                spans.add(start, key);
            }
            return key != null;
        }
        while (key == null && isBelow(at, until)) {
            final Map.Entry<byte[], byte[]> span = spans.ahead(at);
            search(at, span == null ? until : min(until, span.getKey()), false);
            at = span == null ? until : span.getValue();
        }
        spans.add(start, key == null ? until : key);
        return key != null;
    }

    /** @param isStep whether the usual iterator is on the end */
    private boolean backward(final byte[] end, final boolean isStep) {
        quick.checkOpen();
        if (!isStep || !wasBackward || (nearest != null && !isBelow(nearest.getValue(), end))) {
            nearest = spans.behind(end);
            wasBackward = true;
        }
        final boolean jumps = nearest != null && !isBelow(nearest.getValue(), end);
        byte[] at = nearest != null && jumps ? nearest.getKey() : end;
        if (!isBelow(from, at)) {
            return land(false);
        }
        if (land((isStep && !jumps) ? quick.previous() : quick.seekBefore(plainEnd(at))) || !quick.hasGivenUp()) {
            if (jumps && key != null && isBelow(KeySpace.after(key), at)) {
                spans.add(KeySpace.after(key), end);
            }
            return key != null;
        }
        while (key == null && isBelow(from, at)) {
            final Map.Entry<byte[], byte[]> span = spans.behind(at);
            search(span == null ? from : max(from, span.getValue()), at, true);
            at = span == null ? from : span.getKey();
        }
        spans.add(key == null ? from : KeySpace.after(key), end);
        return key != null;
    }

    private boolean land(final boolean isOnKey) {
        key = isOnKey ? quick.storedKey() : null;
        foundValue = null;
        return isOnKey;
    }

    /** Moves to the first key of a part, if it has one. */
    private boolean search(final byte[] start, final byte[] end, final boolean isBackward) {
        return isBelow(start, end)
                && source.withCursor(space.plain(start), plainEnd(end), part -> {
                    if (isBackward ? part.seekBefore(null) : part.seek(space.plain(start))) {
                        key = part.storedKey();
                        foundValue = part.value();
                    }
                    return key != null;
                });
    }

    private byte @Nullable [] plainEnd(final byte[] end) {
        return isBelow(end, space.afterLast()) ? space.plain(end) : null;
    }

    @Override
    public byte[] key() {
        return space.plain(onKey());
    }

    @Override
    public byte[] value() {
        onKey();
        return foundValue != null ? foundValue.clone() : quick.value();
    }

    private byte[] onKey() {
        quick.checkOpen();
        if (key == null) {
            throw NativeCursor.onNoKey();
        }
        return key;
    }

    private static boolean isBelow(final byte[] one, final byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0;
    }

    private static byte[] min(final byte[] one, final byte[] other) {
        return isBelow(one, other) ? one : other;
    }

    private static byte[] max(final byte[] one, final byte[] other) {
        return isBelow(one, other) ? other : one;
    }
}
