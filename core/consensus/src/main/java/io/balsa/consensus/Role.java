package io.balsa.consensus;

/** The current role of a node in its group (Raft paper, figure 4; PRE_CANDIDATE: dissertation, section 9.6). */
public enum Role {
    /** Answers leaders and candidates. */
    FOLLOWER,
    /** Asks whether it could win an election, without starting a new term. */
    PRE_CANDIDATE,
    /** Asks for votes in a new term. */
    CANDIDATE,
    /** Decides the order of entries in the log. */
    LEADER
}
