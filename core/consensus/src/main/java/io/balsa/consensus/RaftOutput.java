package io.balsa.consensus;

/**
 * Receives the outputs of {@link Raft#drain}, which calls the methods in the order in which they are declared here.
 *
 * <p>The core calls a {@code send} method only after the state that the message reports is durable. So an implementation can execute each
 * call immediately. A {@code send} method returns false if it does not accept the message, for example because of a missing connection or a
 * full queue. A later drain offers the message again if it is still needed. The core tolerates the loss of an accepted message.
 *
 * <p>Methods with a default implementation belong to optional features. With the defaults, the node offers no snapshots, followers cannot
 * read, and some events are not reported.
 *
 * <p>Threading: called on the thread that calls {@code drain}. An implementation must not call {@link Raft}.
 */
public interface RaftOutput {
    /**
     * Requests a durable write of term and vote. Report the end of the write with {@link Raft#onPersisted} and the sequence number.
     *
     * @param sequence number of this write; reporting it as durable also covers all earlier writes
     * @param votedFor id of the node, 0 for none
     */
    void onHardState(long sequence, long term, int votedFor);

    /**
     * Reports that this node has lost entries up to {@code index}, according to the leader or another member. The node's disk was restored
     * to an older state, emptied, or partly lost. The node does not take part in elections until it has received the lost committed entries
     * again. It may have lost even more entries, so it also waits for a committed entry of the current leader's term. With that entry, the
     * node again has all entries that were committed earlier (paper, 5.4.3).
     *
     * <p>The caller must store the index durably, and keep it until {@link RaftStatus#mayVote} returns true. If an index is still stored at
     * the next start, the caller must pass it to {@link RecoveredState#votingFrom}.
     *
     * <p>The node may also have forgotten its newest term. So it does not answer a leader until all other voters have confirmed that they
     * follow that leader. The node asks for the confirmation with {@link #sendReadRequest}, so that method must be implemented as well.
     *
     * <p>The default implementation cannot store the index, so it stops the node. Otherwise the node would vote after a restart.
     */
    default void onEntriesLost(final long index) {
        throw new InvariantViolation("this node lacks entries that it acknowledged: up to index=" + index
                + "; its disk was restored to an older state. Replace the"
                + " node: use an empty disk and a new node id");
    }

    /**
     * Requests a durable write of the loss mark: the index for {@link RecoveredState#votingFrom}. The core sets the mark when this node has
     * lost entries, and clears it when the node has them again. In both cases, it sends no message until the write is durable.
     *
     * <p>The default implementation calls {@link #onEntriesLost}, and leaves the clearing to the caller.
     *
     * @param index index of the last lost entry, or 0 to clear the mark. If the stored index is higher and this one is not 0, keep it
     * @return true if the caller will report {@code sequence} to {@link Raft#onPersisted}; false if the core need not wait
     */
    default boolean onLossMark(final long sequence, final long index) {
        if (index != 0) {
            onEntriesLost(index);
        }
        return false;
    }

    /**
     * Reports that this node has started a term as leader. The caller must append an empty entry. The next {@link #onAppend} requests the
     * sync of this entry.
     *
     * @param index index of the entry, directly after the last one
     */
    void onTermStart(long index, long term);

    /**
     * Reports that this leader ends a joint membership automatically (dissertation, 4.3). The caller must append the membership entry. The
     * next {@link #onAppend} requests the sync of this entry.
     *
     * @param index index of the entry, directly after the last one
     */
    void onLeaveJoint(long index, long term);

    /**
     * Requests a sync of the log up to {@code lastIndex}. Report the end of the sync with {@link Raft#onPersisted}.
     *
     * @param firstIndex index of the first entry that no earlier call has included
     * @param lastIndex index of the last entry, at least {@code firstIndex}. The range is never empty, even after a truncation, because new
     *     entries always replace the removed ones
     */
    void onAppend(long sequence, long firstIndex, long lastIndex);

    /**
     * Sends a vote request, or with {@code preVote} a pre-vote request (paper, 5.2; dissertation, 9.6).
     *
     * @param leadershipTransfer whether the leader has asked this node to start the election. The receiver may then grant its vote even if
     *     it still has a leader
     * @param priority priority of the candidate, {@link RaftConfig#priority}
     * @param commitIndex last index that this node knows to be committed; the receiver passes it to {@link Raft#onCommitTold} after the
     *     message
     * @param commitTerm term of that entry
     */
    boolean sendVoteRequest(
            int peerId,
            long term,
            boolean preVote,
            boolean leadershipTransfer,
            int priority,
            long lastIndex,
            long lastTerm,
            long commitIndex,
            long commitTerm);

    /**
     * Answers a vote request. The vote is already durable when this method is called.
     *
     * @param commitIndex last index that this node knows to be committed; the receiver passes it to {@link Raft#onCommitTold} after the
     *     message
     * @param commitTerm term of that entry
     */
    boolean sendVoteReply(int peerId, long term, boolean preVote, boolean granted, long commitIndex, long commitTerm);

    /**
     * Replicates entries of one term (paper, 5.3).
     *
     * <p>A {@link io.balsa.consensus.membership.Membership#isWitness witness} needs only the index and term of each entry. It also needs
     * the payloads of membership entries, because it applies them as other members do.
     *
     * @param prevIndex index before the first entry
     * @param prevTerm term of the entry at {@code prevIndex}
     * @param entriesTerm term of all entries sent
     * @param entryCount number of entries to send, from {@code prevIndex + 1} on. It is 0 if the message only checks whether the logs agree
     *     at {@code prevIndex}, or only carries the commit index
     * @param commitIndex commit index of the leader
     * @param readRound number of the leader's newest round of read confirmation; the follower repeats this number in its reply
     * @return how many entries and bytes were accepted, packed by {@link Taken#of}; this may be fewer than {@code entryCount}.
     *     {@link Taken#NOTHING} if the message was not accepted
     */
    long sendAppendRequest(
            int peerId,
            long term,
            long prevIndex,
            long prevTerm,
            long entriesTerm,
            int entryCount,
            long commitIndex,
            long readRound);

    /**
     * Answers an append. If the append is accepted, all entries up to {@code index} are durable on this node and equal to those of the
     * leader.
     *
     * @param index last matching index; if rejected, the {@code prevIndex} that did not match
     * @param hintIndex if rejected, the highest index that could match; otherwise 0
     * @param hintTerm if rejected, the term of this node's entry at {@code hintIndex}; otherwise 0
     */
    boolean sendAppendReply(
            int peerId, long term, boolean rejected, long index, long hintIndex, long hintTerm, long readRound);

    /** Sends a heartbeat to a follower. {@code commitIndex} is never above the last index that the follower is known to have. */
    boolean sendHeartbeat(int peerId, long term, long commitIndex, long readRound);

    /** Answers a heartbeat. */
    boolean sendHeartbeatReply(int peerId, long term, long readRound);

    /** Asks a follower to start an election immediately (dissertation, 3.10). */
    boolean sendTimeoutNow(int peerId, long term);

    /**
     * Offers the newest snapshot to a peer. The peer needs entries that are no longer in the log, or it has asked for a snapshot. The peer
     * passes the offer to {@link Raft#onSnapshotOffer}. Report the end of the transfer with {@link Raft#onSnapshotReport}. A witness
     * receives only the snapshot's index, term and membership.
     *
     * @param minIndex minimum index of the snapshot
     * @return lower bound for the peer's last index after it installs the snapshot; 0 if there is no snapshot yet or the message was not
     *     accepted
     */
    default long sendSnapshotOffer(int peerId, long term, long minIndex) {
        return 0;
    }

    /** Asks the leader for a snapshot whose last index is at least {@code minIndex}. */
    default boolean sendSnapshotRequest(int peerId, long term, long minIndex) {
        return false;
    }

    /**
     * Asks the leader to confirm this follower's reads up to {@code readId} (dissertation, 6.4).
     *
     * @param unanimous whether all other voters must confirm, because this node has lost acknowledged entries. Messages that this node sent
     *     before the loss must not arrive after this request. Otherwise the leader would count the acknowledgements in those messages again
     */
    default boolean sendReadRequest(int peerId, long term, long readId, boolean unanimous) {
        return false;
    }

    /** Informs a follower that it can execute its reads up to {@code readId} after it has applied {@code index}. */
    default boolean sendReadReply(int peerId, long term, long readId, long index) {
        return false;
    }

    /**
     * Requests a durable write of the membership mark: the position of a committed membership entry, for
     * {@link RecoveredState#withMembershipMark}. The core offers the entry to {@link #onCommit} only when the write is durable.
     *
     * <p>After a change has taken effect, the operator may stop the removed members. Without the mark, this node could restart with the old
     * membership and wait for their votes forever. A caller that stores its commit index needs no mark.
     *
     * @return true if the caller will report {@code sequence} to {@link Raft#onPersisted}; false if the core need not wait
     */
    default boolean onMembershipMark(final long sequence, final long index, final long term) {
        return false;
    }

    /**
     * Offers the committed entries up to this index, so that the receiver can apply them. The index never decreases.
     *
     * @return index of the last accepted entry, at most {@code commitIndex}. The next drain offers the rest again, so the receiver decides
     *     how many entries it accepts per call
     */
    long onCommit(long commitIndex);

    /**
     * Reports that all reads up to {@code readId} can be executed after {@code index} is applied (dissertation, 6.4).
     *
     * @param readId number from {@link Raft#requestRead}, inclusive
     */
    void onReadReady(long readId, long index);

    /**
     * Rejects all reads up to {@code readId} that were not reported as ready. The term, the leader or this node's role has changed before
     * they were confirmed.
     */
    void onReadRefused(long readId);

    /**
     * Reports the end of a leadership transfer (dissertation, 3.10).
     *
     * @param succeeded false if the transfer timed out, a newer transfer replaced it, or a node other than the target became leader
     */
    default void onTransferEnded(int targetId, boolean succeeded) {
        // Optional: only the caller of transferLeadership needs this.
    }

    /** Reports the end of a leadership transfer with its reason. By default, it calls {@link #onTransferEnded}. */
    default void onTransferResult(int targetId, TransferResult result) {
        onTransferEnded(targetId, result == TransferResult.SUCCEEDED);
    }

    /**
     * Reports a change of role, term or known leader.
     *
     * @param leaderId id of the leader, 0 if not known
     */
    default void onRoleChange(Role role, long term, int leaderId) {
        // Optional: useful to redirect clients to the leader.
    }
}
