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
        return new BalanceStep(
                leaderId, new HostCall(HostCall.Operation.LEAD, groupId, 1, leaderId, toId, 0, List.of()), 0);
    }

    static BalanceStep replace(
            final int groupId, final int leaderId, final Collection<Integer> voters, final int fromId, final int toId) {
        return new BalanceStep(
                leaderId,
                new HostCall(HostCall.Operation.REPLACE, groupId, 1, fromId, toId, 0, List.copyOf(voters)),
                toId);
    }

    /** @param first the best informed replica of the group */
    static BalanceStep discard(final ReplicaReport first, final int hostId, final long index) {
        return new BalanceStep(hostId, HostCall.discard(first, index), 0);
    }

    /** Returns whether the step moves a leader or a voter, instead of preparing that or cleaning up. */
    public boolean isMove() {
        return call.toId() != 0;
    }

    @Override
    public String toString() {
        final String move = " from host " + call.fromId() + " to host " + call.toId();
        return "group " + call.groupId() + ": "
                + switch (call.operation()) {
                    case JOIN -> "start an empty replica on host " + hostId;
                    case DISCARD -> "delete the unused replica on host " + hostId;
                    case LEAD -> "move the leader" + move;
                    case REPLACE ->
                        call.toId() == 0 ? "remove the learner on host " + call.fromId() : "move the voter" + move;
                    default -> call.operation() + " on host " + hostId;
                };
    }
}
