package io.balsa.consensus.progress;

/** How a leader sends entries to a follower. */
public enum ProgressState {
    /** The leader does not know yet up to which index the logs agree. It sends one append at a time. */
    PROBE,
    /** The logs agree. The leader sends appends without waiting for the replies. */
    REPLICATE,
    /** The follower needs entries that the leader no longer has. The leader sends no appends until the follower has received a snapshot. */
    SNAPSHOT
}
