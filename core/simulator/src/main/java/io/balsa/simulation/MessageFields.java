package io.balsa.simulation;

/**
 * The fields of an election or replication message that a specification of Raft uses. Missing fields are 0 or false.
 *
 * @param index in a vote request: last index of the candidate's log; in an append request: index before its entries; in an append reply:
 *     last matching index, or the rejected one; in a snapshot offer: last index of the snapshot
 * @param logTerm term of the entry at {@code index} in a request
 * @param entryCount number of entries in an append request
 * @param commitIndex commit index in an append request or a heartbeat; in a vote message, the one known to its sender
 * @param rejected whether a reply rejects the request
 * @param preVote whether a vote request or reply is a pre-vote, which does not raise the term
 */
public record MessageFields(
        long index, long logTerm, int entryCount, long commitIndex, boolean rejected, boolean preVote) {
    public static final MessageFields NONE = new MessageFields(0, 0, 0, 0, false, false);
}
