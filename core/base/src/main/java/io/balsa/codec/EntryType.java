package io.balsa.codec;

/**
 * The type of a log entry. The codes are stored in the log and never reused.
 *
 * <p>They are integers instead of an enum, because the commit path compares them directly in the buffer.
 */
public final class EntryType {
    /** The first entry of a leader's term (Raft dissertation, section 6.4). {@link TermStart} describes its payload. */
    public static final int NO_OP = 1;
    /** A command of a client session: a {@code CommandEntry} of the entry schema, followed by the command's bytes. */
    public static final int COMMAND = 2;
    /** A change of the cluster's membership. */
    public static final int MEMBERSHIP = 3;
    /** Opens a client session. The index of the entry is the session's id (dissertation, section 6.3). */
    public static final int SESSION_OPEN = 4;
    /** Closes a client session. */
    public static final int SESSION_CLOSE = 5;
    /**
     * Activates a newer command version. The leader writes this entry only when every member can apply that version. A node of Balsa's
     * first release does not know this type, and stops at this entry. So that node never misinterprets the later commands.
     */
    public static final int VERSION = 6;
    /**
     * Advances the clock of the cluster, which can make timers expire. The leader writes this entry only for state machines that use the
     * clock. A node of Balsa's first release stops at this entry.
     */
    public static final int TIME = 7;

    /**
     * In the log of a witness, a placeholder for an entry of another type. It has that entry's index and term, and no payload. A node that
     * is not a witness stops at such an entry.
     */
    public static final int WITHHELD = 8;

    /** Accepts or refuses the split of an earlier command, see {@link SplitVerdict}. A host of an older release stops its replica at this entry. */
    public static final int SPLIT_VERDICT = 9;

    /** Lets the followers delete events that the leader has delivered or given up. A node of an older release stops at this entry. */
    public static final int EVENTS_RELEASE = 10;

    private EntryType() {}

    /** Returns the name of a type, for messages and tools. */
    public static String name(final int type) {
        return switch (type) {
            case NO_OP -> "NO_OP";
            case COMMAND -> "COMMAND";
            case MEMBERSHIP -> "MEMBERSHIP";
            case SESSION_OPEN -> "SESSION_OPEN";
            case SESSION_CLOSE -> "SESSION_CLOSE";
            case VERSION -> "VERSION";
            case TIME -> "TIME";
            case WITHHELD -> "WITHHELD";
            case SPLIT_VERDICT -> "SPLIT_VERDICT";
            case EVENTS_RELEASE -> "EVENTS_RELEASE";
            default -> "UNKNOWN(" + type + ")";
        };
    }
}
