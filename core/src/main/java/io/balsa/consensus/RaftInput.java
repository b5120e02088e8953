package io.balsa.consensus;

/**
 * The inputs of {@link Raft} that come from other members. For each message, {@link RaftOutput} has a method that sends it and describes
 * its fields.
 *
 * <p>{@code from} is the node that sent the message. Messages must be complete, undamaged and free of negative numbers.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
public interface RaftInput {
    /** Handles a vote request (paper, 5.2 and 5.4.1) or a pre-vote request (dissertation, 9.6). */
    void onVoteRequest(
            int from,
            long term,
            boolean preVote,
            boolean leadershipTransfer,
            int priority,
            long lastIndex,
            long lastTerm);

    /** Handles the answer of a voter. */
    void onVoteReply(int from, long term, boolean preVote, boolean granted);

    /**
     * Handles the commit index that came with the vote request or vote reply that has just arrived. {@code term} is the term of
     * the entry at that index.
     */
    void onCommitTold(long index, long term);

    /**
     * Handles an append with or without entries (paper, 5.3). The caller has checked the entries.
     *
     * @param entriesTerm term of all entries, at least {@code prevTerm} and at most {@code term}; ignored if there are no entries
     * @return index of the first entry that the caller must write, or 0 if there is nothing to write. The caller removes any entries from
     *     that index on, and appends the message's entries from that index on
     */
    long onAppendRequest(
            int from,
            long term,
            long prevIndex,
            long prevTerm,
            long entriesTerm,
            int entryCount,
            long commitIndex,
            long readRound);

    /** Handles an append whose entries the caller cannot store: its disk is full. The leader sends the entries again. */
    void onAppendWithoutRoom(int from, long term, long prevIndex, long prevTerm, long commitIndex, long readRound);

    /** Handles the answer to an append. The follower has all entries up to {@code index}, or rejects the append. */
    void onAppendReply(
            int from, long term, boolean rejected, long index, long hintIndex, long hintTerm, long readRound);

    /** Handles a heartbeat. */
    void onHeartbeat(int from, long term, long commitIndex, long readRound);

    /** Handles the answer to a heartbeat. */
    void onHeartbeatReply(int from, long term, long readRound);

    /** Starts an election immediately and without pre-votes, because the leader transfers its leadership (dissertation, 3.10). */
    void onTimeoutNow(int from, long term);

    /** Handles the request of a follower for a snapshot whose last index is at least {@code minIndex}. */
    void onSnapshotRequest(int from, long term, long minIndex);

    /**
     * Handles a follower that asks for the confirmation of its reads up to {@code readId} (dissertation, 6.4). With {@code unanimous}, all
     * other voters must confirm them; otherwise a majority is sufficient.
     */
    void onReadRequest(int from, long term, long readId, boolean unanimous);

    /** Handles the confirmation of this follower's reads up to {@code readId}. They can be executed after {@code index} is applied. */
    void onReadReply(int from, long term, long readId, long index);

    /**
     * Reports a membership entry that the caller has appended after {@link #onAppendRequest}, or has found in the log at the start. Must be
     * called in log order, before the next input or drain.
     */
    void onMembershipEntry(long index);

    /**
     * Reports that a part of a long message from a leader, such as an append request, has arrived. This shows that the leader is alive.
     * This call is only necessary if a long message can delay heartbeats for more than an election timeout.
     */
    default void onPartReceived(final int peerId) {
        // Ignoring this call is safe if all messages are short, because heartbeats then arrive in time.
    }

    /** Reports a broken connection to a peer. Sent messages may be lost. */
    void onPeerUnreachable(int peerId);
}
