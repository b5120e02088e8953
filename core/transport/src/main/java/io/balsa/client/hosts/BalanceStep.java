package io.balsa.client.hosts;

import io.balsa.client.ReplicaReport;
import java.util.Collection;
import java.util.List;

/**
 * One call of a plan, and the host that gets it.
 *
 * @param targetId the host that this step prepares for a voter or makes one, 0 for none; a failure counts against it
 */
public record BalanceStep(int hostId, HostCall call, int targetId) {
    /** Returns a step that prepares a host for a voter. */
    static BalanceStep prepare(final int targetId, final HostCall call) {
        return new BalanceStep(targetId, call, targetId);
    }

    static BalanceStep lead(final int groupId, final int leaderId, final int toId) {
        return new BalanceStep(leaderId, new HostCall.Lead(groupId, leaderId, toId), 0);
    }

    static BalanceStep replace(
            final int groupId, final int leaderId, final Collection<Integer> voters, final int fromId, final int toId) {
        return new BalanceStep(leaderId, new HostCall.Replace(groupId, fromId, toId, List.copyOf(voters)), toId);
    }

    /** @param first the best informed replica of the group */
    static BalanceStep discard(final ReplicaReport first, final int hostId) {
        return new BalanceStep(hostId, new HostCall.Discard(first.groupId(), first.voters()), 0);
    }

    /** Returns whether the step moves a leader or a voter, instead of preparing that or cleaning up. */
    public boolean isMove() {
        return call instanceof HostCall.Lead || (call instanceof HostCall.Replace replace && replace.toId() != 0);
    }

    @Override
    public String toString() {
        return "group " + call.groupId() + ": "
                + switch (call) {
                    case HostCall.Join _ -> "start an empty replica on host " + hostId;
                    case HostCall.Discard _ -> "delete the unused replica on host " + hostId;
                    case HostCall.Lead lead -> "move the leader from host " + lead.fromId() + " to host " + lead.toId();
                    case HostCall.Replace replace
                    when replace.toId() == 0 -> "remove the learner on host " + replace.fromId();
                    case HostCall.Replace replace ->
                        "move the voter from host " + replace.fromId() + " to host " + replace.toId();
                    default -> call.operation() + " on host " + hostId;
                };
    }
}
