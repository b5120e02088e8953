package io.balsa.apply.progress;

/**
 * The marks in {@link ApplyProgress}. A part sets its mark when it gets work. A batch visits only the marked parts, so a plain command
 * loads none of them into the processor's cache.
 */
public final class OpenWork {
    /** A query or a late answer is open. The duty cycle may set this mark at any time, and clears it only between two turns. */
    public static final int QUERIES = 1;
    /** A request for events must be checked. */
    public static final int EVENTS = 1 << 1;
    /** A reply is kept. */
    public static final int REPLIES = 1 << 2;
    /** An exception is in doubt, or was just confirmed. */
    public static final int EXCEPTIONS = 1 << 3;
    /** A split is under way. */
    public static final int SPLIT = 1 << 4;
    /** The log's cursor must be placed, because the replica has started or has loaded a snapshot. */
    public static final int CURSOR = 1 << 5;
    /** The replica has used its clock, so it may have timers. */
    public static final int TIMERS = 1 << 6;
    /** The disk had no room to write or to replace the state. No entry is applied until that has succeeded. */
    public static final int NO_ROOM = 1 << 7;
    /** The next attempt after {@link #NO_ROOM} is due. The duty cycle may set this mark at any time. */
    public static final int RETRY = 1 << 8;

    private OpenWork() {}
}
