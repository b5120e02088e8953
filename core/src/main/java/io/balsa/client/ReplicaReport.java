package io.balsa.client;

import java.util.List;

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
        String problem) {
    /** Returns whether this replica runs and considers itself the leader. */
    public boolean isLeader() {
        return leaderId == hostId && problem.isEmpty();
    }

    /** Returns whether a host is a voter or a learner. */
    public boolean hasMember(final int id) {
        return voters.contains(id) || learners.contains(id);
    }
}
