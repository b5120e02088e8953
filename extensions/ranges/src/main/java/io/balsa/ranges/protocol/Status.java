package io.balsa.ranges.protocol;

/** Begins each answer of a range. The position of a constant is its code. */
public enum Status {
    OK,

    /** The range does not serve all keys of the request, and has changed nothing. */
    MOVED,

    /** The range no longer has the values of the version. */
    TOO_OLD,

    /** A read has met a lock. A list of ids follows: the attempts that may be committed at or below its version. */
    LOCKED,

    /** A prepare is refused. A key that is in the way follows, and the number of older claims that are in the way. */
    CONFLICT,

    /** The range does not freeze, has no key to split at, or does not have format 2 yet. */
    REFUSED;

    private static final Status[] ALL = values();

    public static Status read(final In in) {
        return in.code(ALL);
    }
}
