package io.balsa.ranges.client;

import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks and copies what a caller passes in. */
final class Arguments {
    private Arguments() {}

    static Key key(final byte[] key) {
        return Key.of(copy("key", key, RangeStore.MAX_KEY_BYTES));
    }

    static byte[] value(final byte[] value) {
        return copy("value", value, RangeStore.MAX_VALUE_BYTES);
    }

    static int limit(final int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("bad limit of a scan: limit=" + limit + "; use 1 or more");
        }
        return limit;
    }

    /** A bound may be the longest key with a zero byte appended. */
    static Span span(final byte[] from, final byte @Nullable [] untilExclusive) {
        final Span span = new Span(bound(from), untilExclusive == null ? Key.END : bound(untilExclusive));
        if (span.until().isBelow(span.from())) {
            throw new IllegalArgumentException("the range of keys ends before its start: from=" + span.from()
                    + ", until=" + span.until() + "; pass the lower key first, also for a backward scan");
        }
        return span;
    }

    private static Key bound(final byte[] bound) {
        return Key.of(copy("bound of a range of keys", bound, RangeStore.MAX_KEY_BYTES + 1));
    }

    private static byte[] copy(final String name, final byte[] bytes, final int maxLength) {
        if (Objects.requireNonNull(bytes, () -> "the " + name + " is null").length > maxLength) {
            throw new LimitExceededException("the " + name + " is too long: length=" + bytes.length + ", max="
                    + maxLength + "; shorten it, or spread the data over several keys");
        }
        return bytes.clone();
    }
}
