package io.balsa.simulation;

/**
 * An event that a fault waits for once its time has come, so that it hits a sensitive state of the protocol. The fault then affects the
 * node of the event.
 */
public enum Moment {
    /** No event: the fault happens at its time, at the drawn node. */
    NONE,
    /** A leader exists. */
    LEADING,
    /** A node is about to campaign, because another one has just granted it a pre-vote. */
    PRE_VOTE,
    /** A node asks for votes. */
    CAMPAIGN,
    /** A node has voted, and its answer is in flight. */
    VOTE,
    /** A node has become leader. */
    ELECTED,
    /** A leader has committed entries. */
    COMMIT,
    /** A follower has stored entries, and its answer is in flight. */
    ACKNOWLEDGED,
    /** A leader has rejected a command because it has no room; the client does not know this yet. */
    REFUSED,
    /** A node has removed entries that conflicted with the leader's log. */
    LOG_CUT,
    /** A node is about to get the offer of a snapshot that it needs. */
    SNAPSHOT_OFFERED,
    /** A node has received the first parts of a snapshot and requests more. */
    SNAPSHOT_IN_PART,
    /** A node has sent the first parts of a snapshot and gets a request for more. */
    SNAPSHOT_SERVED,
    /** A snapshot has replaced the log of a node. */
    SNAPSHOT_INSTALLED,
    /** A membership change took effect on a node. */
    MEMBERSHIP_APPLIED,
    /** A node was removed, and its operator knows it. */
    REMOVED,
    /** Bytes of a node's log were damaged on its disk. */
    DAMAGED,
    /** A node could not read a file. */
    READ_REFUSED,
    /** A node is about to start with an empty disk. */
    EMPTY_DISK,
    /** A node has applied entries that its own disk does not have yet. */
    APPLIED_AHEAD,
    /** A node is about to replace its state with a snapshot. */
    LOADING_SNAPSHOT,
    /** A replica applies a split, and its host has not yet created the new group. */
    SPLITTING
}
