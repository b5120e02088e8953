package io.balsa.ranges.protocol;

import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link Read}.
 *
 * @param covered the first part of the span, in the direction of the read. It has no other keys than the entries
 * @param storeId the store of the range, or {@link Format#NO_STORE}
 * @param needsPin whether a key was left out because no old value of it is stored. That is right only if the reader still has its pin
 */
public record Page(Span covered, NavigableMap<Key, byte @Nullable []> entries, long storeId, boolean needsPin) {
    public static Page read(final In in) {
        return new Page(in.span(), in.entries(), in.numberOr(Format.NO_STORE), in.hasMore() && in.flag());
    }

    public Out writeTo(final Out out) {
        return out.span(covered).entries(entries).number(storeId).flag(needsPin);
    }
}
