package io.balsa.consensus.quorum;

/** The state of an election (Raft paper, section 5.2). */
public enum VoteResult {
    /** Enough voters have granted their vote. */
    WON,
    /** Too many voters have rejected, so the election cannot be won any more. */
    LOST,
    /** The result depends on answers that have not arrived yet. */
    PENDING
}
