package io.balsa.protobuf.mixed;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.consensus.raw.ConfChange;
import java.util.List;
import java.util.Random;

/** Disturbs a group at random. An episode does not wait for its effect, so faults, elections and changes overlap. */
final class Episodes {
    /** At least three of these nodes are voters, in whichever order the changes arrive. The other nodes start empty. */
    private static final int FOUNDERS = 4;

    private static final List<Operation> OPERATIONS =
            List.of(Operation.ADD_VOTER, Operation.ADD_LEARNER, Operation.REMOVE, Operation.UPDATE);

    private final Group group;
    private final Random random;

    Episodes(final Group group) {
        this.group = group;
        random = group.random;
        for (int id = 1; id <= FOUNDERS; id++) {
            group.peer(id).found(FOUNDERS);
        }
        group.startAll();
        group.heal();
    }

    void play(final int count) {
        for (int i = 0; i < count; i++) {
            final int leaderId = group.history.newestLeaderId();
            final int nodeId = random.nextBoolean() ? leaderId : group.anyId();
            group.network.setFaultPercent(random.nextInt(12));
            switch (random.nextInt(12)) {
                case 0, 1 -> separate(nodeId);
                case 2 -> group.peer(nodeId).start();
                case 3 ->
                    random.ints(Group.SIZE, 1, Group.SIZE + 1)
                            .forEach(id -> group.peer(id).start());
                case 4, 5 -> group.peer(nodeId).transfer(group.anyId());
                case 6, 7, 8, 9 -> group.peer(nodeId).propose(change(group.payload(nodeId)));
                default -> group.heal();
            }
            group.run(random.nextInt(8));
        }
        group.heal();
    }

    private void separate(final int nodeId) {
        group.network.separate(nodeId, random.nextBoolean() ? nodeId : group.anyId());
        group.frozenId = random.nextBoolean() ? nodeId : 0;
        group.run(random.nextInt(40));
    }

    private ConfChange change(final byte[] context) {
        if (group.history.members().isJoint()) {
            return ConfChange.of(MembershipChange.leaveJoint(), context);
        }
        if (random.nextInt(3) > 0) {
            final MembershipChange simple =
                    MembershipChange.of(anyOperation(), Ids.of(random.nextInt(FOUNDERS, Group.SIZE) + 1));
            return random.nextBoolean()
                    ? ConfChange.of(simple, context)
                    : new ConfChange(simple, context, true, random.nextLong());
        }
        final MembershipChange.Builder joint =
                MembershipChange.builder().transition(Transition.values()[random.nextInt(3)]);
        final int founderId = random.nextInt(FOUNDERS) + 1;
        for (int id = 1; id <= Group.SIZE; id++) {
            joint.add(id == founderId || id > FOUNDERS ? anyOperation() : Operation.ADD_VOTER, Ids.of(id));
        }
        return ConfChange.of(joint.build(), context);
    }

    private Operation anyOperation() {
        return OPERATIONS.get(random.nextInt(OPERATIONS.size()));
    }
}
