package io.balsa.ranges.protocol;

/** An entry of the directory: the group that has the keys of a span. A group keeps the start of its span for life. */
public record Route(int groupId, Span span) {
    public static final int REGISTER_GROUP = 0;

    /** The range of the lowest keys. It has all keys at first, and is never merged away. */
    public static final int FIRST_GROUP = 1;

    public static Route read(final In in) {
        return new Route(in.integer(), in.span());
    }

    public Out writeTo(final Out out) {
        return out.number(groupId).span(span);
    }
}
