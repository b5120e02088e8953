package io.balsa.ranges.protocol;

import java.util.List;

/** The record of a committed attempt. The spans contain all its locks. */
public record Commit(Id id, long version, List<Span> spans) {
    /** In place of a version: the attempt is not committed. */
    public static final long NONE = 0;

    /** In place of a version: the attempt is so old that the register may have forgotten its commit. */
    public static final long FORGOTTEN = Long.MAX_VALUE;

    public static Commit read(final In in) {
        return new Commit(in.id(), in.number(), in.list(In::span));
    }

    public Out writeTo(final Out out) {
        return out.id(id).number(version).list(spans, Out::span);
    }
}
