package io.balsa.protobuf.mixed;

/** What must occur in each run, under a leader of each library. The <em>follower</em> always belongs to the other library. */
enum Situation {
    /** The leader got the pre-vote and the vote of a follower. */
    ELECTION,
    /** A follower won the election that the leader asked it to start. */
    TRANSFER,
    /** A follower replaced stored entries. */
    CONFLICT,
    SNAPSHOT,
    JOINT_SNAPSHOT,
    V1_CHANGE,
    SIMPLE_V2_CHANGE,
    JOINT_ENTERED,
    JOINT_LEFT,
    JOINT_LEFT_AUTOMATICALLY,
    FORWARDED_PROPOSAL,
    FORWARDED_CHANGE,
    LEADER_READ,
    FOLLOWER_READ,
    /** The leader was asked for a read after its successor had applied further entries. */
    DEPOSED_LEADER_READ,
    /** A restarted follower applied a new entry. */
    RESTART,
    LOST_APPEND,
    REPEATED_APPEND,
    REORDERED_APPEND
}
