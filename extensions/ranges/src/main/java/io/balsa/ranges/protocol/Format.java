package io.balsa.ranges.protocol;

/**
 * The version of the stored data. The register's snapshot and the head of each range begin with it.
 *
 * <p>Format 2 only appends fields to the records and messages of format 1, and a reader of format 1 ignores them. A new store also begins in
 * format 1. A group changes to format 2 when it gets the <em>id of its store</em>, which needs {@link #COMMAND_VERSION}. The
 * register chooses that id, and the keepers pass it to the ranges. Until then, a group stores and answers in format 1.
 *
 * <p>Format 3 keeps deleted keys and old values apart from the current ones, and knows whether a restore runs. A range of format 2 changes to
 * it by itself, after a command of {@link #THIRD_COMMAND_VERSION} that leaves no clear waiting.
 */
public final class Format {
    public static final int VERSION = 3;

    /** The command version of all groups that can change to format 2. */
    public static final int COMMAND_VERSION = 1;

    /** The command version of all groups that can change to format 3. */
    public static final int THIRD_COMMAND_VERSION = 2;

    /** In place of the id of a store: the group still has format 1. */
    public static final long NO_STORE = 0;

    /** See {@link io.balsa.statemachine.StateMachine#whyNoBackup}. */
    public static final String NO_GROUP_BACKUP =
            "a copy of single groups of the range store may contain parts of transactions;"
                    + " use 'balsa ranges backup' and 'balsa ranges restore'";

    private Format() {}

    /** @param needsThree whether the record has a field of format 3 */
    public static int of(final long storeId, final boolean needsThree) {
        return needsThree ? VERSION : storeId == NO_STORE ? 1 : 2;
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
