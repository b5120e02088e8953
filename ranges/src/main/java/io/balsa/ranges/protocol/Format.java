package io.balsa.ranges.protocol;

/** The version of the stored data. The register's snapshot and the head of each range begin with it. */
public final class Format {
    public static final int VERSION = 1;

    private Format() {}

    public static Out begin() {
        return new Out().number(VERSION);
    }

    /** @throws IllegalStateException if this release cannot read the record */
    public static In open(final byte[] record, final int groupId) {
        final In in = new In(record);
        final long found = in.number();
        if (found != VERSION) {
            throw new IllegalStateException("the data of the range store has an unknown format: groupId=" + groupId
                    + ", found=" + found + ", expected=" + VERSION + "; start the release that wrote it");
        }
        return in;
    }
}
