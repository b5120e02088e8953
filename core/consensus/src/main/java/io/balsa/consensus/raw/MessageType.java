package io.balsa.consensus.raw;

/** The kinds of {@link Message}, and the fields that each uses besides {@code from}, {@code to} and {@code term}. */
public enum MessageType {
    /** A follower forwards {@code entries} to the leader. The term is 0. */
    PROPOSE,
    /**
     * The leader sends {@code commit}, and the {@code entries} after the entry with {@code index} and {@code logTerm}. It adds a
     * {@code context} if it must tell a new rejection from a late one.
     */
    APPEND,
    /**
     * A follower has the log up to {@code index}. With {@code reject}, it lacks the entry at {@code index}, and its log may match at
     * {@code rejectHint}, where it has {@code logTerm}. With {@code requestSnapshot}, it asks for a snapshot instead. It adds its
     * {@code commit}, and a rejection repeats the {@code context}.
     */
    APPEND_RESPONSE,
    /**
     * A candidate's log ends at {@code index} and {@code logTerm}. It adds {@code priority}, {@code commit} and {@code commitTerm}. The
     * {@code context} marks a transfer of leadership.
     */
    VOTE,
    /** A voter answers, with {@code reject}, {@code commit} and {@code commitTerm}. */
    VOTE_RESPONSE,
    /** Like {@link #VOTE}, for a term that the candidate has not started yet. */
    PRE_VOTE,
    /** Like {@link #VOTE_RESPONSE}. */
    PRE_VOTE_RESPONSE,
    /** The leader sends a {@code snapshot}. The transport must call {@link RawNode#reportSnapshot} afterwards. */
    SNAPSHOT,
    /** The leader sends {@code commit}, and a {@code context} to confirm reads. */
    HEARTBEAT,
    /** A follower repeats the {@code context}, and adds its {@code commit}. */
    HEARTBEAT_RESPONSE,
    /** A follower asks for a transfer of leadership. Here, {@code from} names the next leader instead of the sender. */
    TRANSFER_LEADER,
    /** The leader asks a follower to start an election. */
    TIMEOUT_NOW,
    /** A follower asks for a read index. The data of its one entry identifies the request. The term is 0. */
    READ_INDEX,
    /** The leader sends the read {@code index}, and repeats the entry. */
    READ_INDEX_RESPONSE
}
