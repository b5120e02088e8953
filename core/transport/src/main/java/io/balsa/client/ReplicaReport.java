package io.balsa.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a host reports about its replica of a group.
 *
 * @param groupId id of the group
 * @param hostId node id of the host
 * @param leaderId 0 if the replica knows no leader
 * @param term current term
 * @param commitIndex highest index that the replica knows to be committed
 * @param appliedIndex highest index that the replica has applied
 * @param logOrigin random number that identifies the group's log, 0 if unknown
 * @param voters the voters as the replica knows them, sorted; includes the outgoing voters
 * @param learners the learners, sorted
 * @param isJoint whether the voters are changing
 * @param firstMembers the voters with which the group was created
 * @param problem why the replica does not run; empty if it does
 * @param impairment why the replica cannot serve; null if it can
 * @param sizeBytes about the length of its newest snapshot and of its log after that
 * @param queryCount queries that the replica has answered since its start. The growth of {@code commitIndex} counts the commands
 * @param commandVersion the active command version; -1 if the replica does not run
 * @param newestCommandVersion the newest command version that the replica can apply, or -1 likewise
 * @param heapBytes about the heap that its state takes; 0 for a state on disk
 * @param isForMove whether a move has chosen this replica as a voter, and it is none yet; null if not known
 */
public record ReplicaReport(
        int groupId,
        int hostId,
        int leaderId,
        long term,
        long commitIndex,
        long appliedIndex,
        long logOrigin,
        List<Integer> voters,
        List<Integer> learners,
        boolean isJoint,
        List<Integer> firstMembers,
        String problem,
        @Nullable Impairment impairment,
        long sizeBytes,
        long queryCount,
        int commandVersion,
        int newestCommandVersion,
        long heapBytes,
        @Nullable Boolean isForMove) {
    /** Creates a report without the heap and the move. */
    public ReplicaReport(
            final int groupId,
            final int hostId,
            final int leaderId,
            final long term,
            final long commitIndex,
            final long appliedIndex,
            final long logOrigin,
            final List<Integer> voters,
            final List<Integer> learners,
            final boolean isJoint,
            final List<Integer> firstMembers,
            final String problem,
            final @Nullable Impairment impairment,
            final long sizeBytes,
            final long queryCount,
            final int commandVersion,
            final int newestCommandVersion) {
        this(
                groupId,
                hostId,
                leaderId,
                term,
                commitIndex,
                appliedIndex,
                logOrigin,
                voters,
                learners,
                isJoint,
                firstMembers,
                problem,
                impairment,
                sizeBytes,
                queryCount,
                commandVersion,
                newestCommandVersion,
                0,
                null);
    }

    /** Creates a report without the later components. */
    public ReplicaReport(
            final int groupId,
            final int hostId,
            final int leaderId,
            final long term,
            final long commitIndex,
            final long appliedIndex,
            final long logOrigin,
            final List<Integer> voters,
            final List<Integer> learners,
            final boolean isJoint,
            final List<Integer> firstMembers,
            final String problem) {
        this(
                groupId,
                hostId,
                leaderId,
                term,
                commitIndex,
                appliedIndex,
                logOrigin,
                voters,
                learners,
                isJoint,
                firstMembers,
                problem,
                null,
                0,
                0,
                -1,
                -1);
    }

    /** Returns whether this replica runs and considers itself the leader. */
    public boolean isLeader() {
        return leaderId == hostId && problem.isEmpty();
    }

    /** Returns whether a host is a voter or a learner. */
    public boolean hasMember(final int id) {
        return voters.contains(id) || learners.contains(id);
    }
}
