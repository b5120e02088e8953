package io.balsa.ranges.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks a range for the values of a span at a version. A get is a read of one key.
 *
 * @param limit most entries in the answer, at least 1
 * @param committed null at first. After the answer {@link Status#LOCKED}: the attempts among its ids that were committed at or below the version
 */
public record Read(
        Span span,
        boolean isBackward,
        int limit,
        long version,
        @Nullable List<Id> committed) {
    /** The version of a plain get. */
    public static final long NEWEST = Long.MAX_VALUE;

    public static Read read(final In in) {
        final Read read = new Read(in.span(), in.flag(), in.integer(), in.number(), in.flag() ? in.list(In::id) : null);
        in.require(read.limit > 0 && !read.span.isEmpty());
        return read;
    }

    public Out request() {
        final Out out = Out.of(RangeOperation.READ)
                .span(span)
                .flag(isBackward)
                .number(limit)
                .number(version)
                .flag(committed != null);
        return committed == null ? out : out.list(committed, Out::id);
    }

    public Read knowing(final List<Id> ids) {
        return new Read(span, isBackward, limit, version, ids);
    }
}
