package io.balsa.ranges.protocol;

/**
 * The version of the stored data. The register's snapshot and the head of each range begin with it.
 *
 * <p>Format 2 only appends fields to the records and messages of format 1, and a reader of format 1 ignores them. So clients and hosts of both
 * releases work together. A group changes to format 2 when it gets the <em>id of its store</em>, which needs {@link #COMMAND_VERSION}. The
 * register chooses that id, and the keepers pass it to the ranges. Until then, a group stores and answers exactly as the older release does.
 */
public final class Format {
    public static final int VERSION = 2;

    /** The command version of all groups that can change to format 2. */
    public static final int COMMAND_VERSION = 1;

    /** In place of the id of a store: the group still has format 1. */
    public static final long NO_STORE = 0;

    private Format() {}

    public static Out begin(final long storeId) {
        return new Out().number(storeId == NO_STORE ? 1 : VERSION);
    }

    /** @throws IllegalStateException if this release cannot read the record */
    public static In open(final byte[] record, final int groupId) {
        final In in = new In(record);
        final long found = in.number();
        if (found < 1 || found > VERSION) {
            throw new IllegalStateException("the data of the range store has an unknown format: groupId=" + groupId
                    + ", found=" + found + ", expected=1 to " + VERSION + "; start the release that wrote it");
        }
        return in;
    }
}
