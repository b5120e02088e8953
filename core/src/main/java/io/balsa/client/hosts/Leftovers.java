package io.balsa.client.hosts;

import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import java.util.List;

/**
 * Finds the empty replicas that a late join may have left, after each host has removed its replica or a restore has replaced the group.
 * These are only suspects. The host of each one looks for a proof, and may refuse.
 */
public final class Leftovers {
    private Leftovers() {}

    /** Returns the steps that ask for their deletion. With index 0, an older release also deletes only a replica without entries. */
    public static List<BalanceStep> find(final HostSurvey survey) {
        return survey.groups().values().stream()
                .flatMap(replicas -> replicas.stream()
                        .filter(replica -> replica.commitIndex() == 0
                                && (isOfOtherLog(replica, replicas.get(0)) || areAllWaiting(replicas)))
                        .map(replica -> BalanceStep.discard(replicas.get(0), replica.hostId(), 0)))
                .toList();
    }

    static boolean isOfOtherLog(final ReplicaReport replica, final ReplicaReport leader) {
        return leader.isLeader()
                && leader.logOrigin() != 0
                && replica.logOrigin() != 0
                && replica.logOrigin() != leader.logOrigin();
    }

    private static boolean areAllWaiting(final List<ReplicaReport> replicas) {
        return replicas.stream().allMatch(replica -> replica.commitIndex() == 0 && replica.impairment() != null);
    }
}
