package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of a {@link RawNode} at one moment. Threading: immutable.
 *
 * @param nodeId id of this node
 * @param role its role
 * @param term its term
 * @param voteId the node that it has voted for in this term, 0 for none
 * @param leaderId the leader of this term, 0 if not known
 * @param firstIndex index of the first entry of the log
 * @param appliedIndex index up to which {@link RawNode#advance} or {@link RawNode#onApplied} has reported entries as applied
 * @param commitIndex highest index known to be committed
 * @param persistedIndex index up to which the log is durable
 * @param lastIndex index of the last entry
 * @param uncommittedBytes bytes that count toward {@link io.balsa.consensus.RaftConfig#maxUncommittedBytes}, in any role, and also without a
 *     limit. Entries that arrived in one message count together, so the number may fall late
 * @param pendingReads unconfirmed reads of this node, and on a leader those that followers have sent
 * @param transferTargetId target of the current transfer of the leadership, 0 for none
 * @param groupCommit see {@link RawNode#enableGroupCommit}
 * @param membership the current members
 * @param progress what a leader knows about each member, itself included, by id; empty on other nodes
 * @param openFetches fetches that wait for {@link RawNode#onEntriesFetched}
 */
public record RawStatus(
        long nodeId,
        Role role,
        long term,
        long voteId,
        long leaderId,
        long firstIndex,
        long appliedIndex,
        long commitIndex,
        long persistedIndex,
        long lastIndex,
        long uncommittedBytes,
        int pendingReads,
        long transferTargetId,
        boolean groupCommit,
        Membership membership,
        Map<Long, MemberProgress> progress,
        List<EntryFetch> openFetches) {

    /**
     * What a leader knows about a member.
     *
     * @param state how the leader sends entries to it
     * @param matchIndex index up to which its log is durable, and matches the leader's
     * @param nextIndex next index to send
     * @param commitIndex highest commit index that it has reported
     * @param inflightCount number of unacknowledged appends
     * @param isPaused whether the leader waits for an answer before the next append
     * @param isActive whether it has sent a message since the last check of the quorum
     * @param commitGroup see {@link RawNode#assignCommitGroup}
     */
    public record MemberProgress(
            ProgressState state,
            long matchIndex,
            long nextIndex,
            long commitIndex,
            int inflightCount,
            boolean isPaused,
            boolean isActive,
            int commitGroup) {}

    /** Copies the collections. */
    public RawStatus {
        progress = Collections.unmodifiableMap(new LinkedHashMap<>(progress));
        openFetches = List.copyOf(openFetches);
    }

    static RawStatus of(
            final RaftStatus status,
            final Aliases ids,
            final long appliedIndex,
            final int pendingReads,
            final List<EntryFetch> openFetches) {
        return new RawStatus(
                ids.ownId(),
                status.role(),
                status.term(),
                ids.fromCore(status.votedFor()),
                ids.fromCore(status.leaderId()),
                status.baseIndex() + 1,
                appliedIndex,
                status.commitIndex(),
                status.persistedIndex(),
                status.lastIndex(),
                status.uncommittedBytes(),
                pendingReads,
                ids.fromCore(status.transferTargetId()),
                status.groupCommit(),
                ids.fromCore(status.membership()),
                status.role() == Role.LEADER ? progressOf(status, ids) : Map.of(),
                openFetches);
    }

    private static Map<Long, MemberProgress> progressOf(final RaftStatus status, final Aliases ids) {
        final Map<Long, MemberProgress> byId = new LinkedHashMap<>();
        for (int slot = 0; slot < status.membership().memberCount(); slot++) {
            final long id = ids.fromCore(status.membership().memberAt(slot));
            final Progress progress = status.progressAt(slot);
            byId.put(
                    id,
                    new MemberProgress(
                            progress.state(),
                            progress.matchIndex(),
                            progress.nextIndex(),
                            id == ids.ownId() ? status.commitIndex() : progress.commitIndex(),
                            progress.inflightCount(),
                            progress.isPaused(),
                            progress.isActive() || id == ids.ownId(),
                            status.zoneAt(slot)));
        }
        return byId;
    }
}
