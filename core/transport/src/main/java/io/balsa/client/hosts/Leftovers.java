package io.balsa.client.hosts;

import io.balsa.client.ReplicaReport;
import io.balsa.codec.TermStart;
import java.util.List;
import java.util.Map;

/**
 * Finds the empty replicas that a late join may have left, after each host has removed its replica or a restore has replaced the group.
 * These are only suspects. The host of each one looks for a proof, and may refuse.
 */
public final class Leftovers {
    private Leftovers() {}

    /** Returns the steps that ask for their deletion. */
    public static List<BalanceStep> find(final Map<Integer, List<ReplicaReport>> groups) {
        return groups.values().stream()
                .flatMap(replicas -> replicas.stream()
                        .filter(replica -> replica.commitIndex() == 0
                                && (isOfOtherLog(replica, replicas.get(0)) || areAllWaiting(replicas)))
                        .map(replica -> BalanceStep.discard(replicas.get(0), replica.hostId())))
                .toList();
    }

    static boolean isOfOtherLog(final ReplicaReport replica, final ReplicaReport leader) {
        return leader.isLeader() && differ(replica, leader);
    }

    /** Returns whether two replicas are known to have different logs. A restored one that has met no leader has only a pending origin. */
    public static boolean differ(final ReplicaReport one, final ReplicaReport other) {
        return one.logOrigin() != 0 && other.logOrigin() != 0 && !TermStart.fit(one.logOrigin(), other.logOrigin());
    }

    private static boolean areAllWaiting(final List<ReplicaReport> replicas) {
        return replicas.stream().allMatch(replica -> replica.commitIndex() == 0 && replica.impairment() != null);
    }
}
