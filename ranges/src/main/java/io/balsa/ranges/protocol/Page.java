package io.balsa.ranges.protocol;

import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link Read}.
 *
 * @param covered the first part of the span, in the direction of the read. It has no other keys than the entries
 */
public record Page(Span covered, NavigableMap<Key, byte @Nullable []> entries) {
    public static Page read(final In in) {
        return new Page(in.span(), in.entries());
    }

    public Out writeTo(final Out out) {
        return out.span(covered).entries(entries);
    }
}
