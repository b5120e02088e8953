package io.balsa.simulation.groups;

import io.balsa.simulation.cluster.SimMachine;

/** Passes the commands of a simulated replica to the checkers. */
record CheckedCommands(int groupId, SimMachine machine, GroupTable groups) implements RangeMachine.Listener {
    @Override
    public void beforeCommand() {
        machine.beforeCommand();
    }

    @Override
    public void onApplied(final long index, final long writeId, final long hash) {
        if (writeId != 0) {
            groups.exactlyOnce().onApplied(machine.nodeId(), writeId, (long) groupId << Integer.SIZE | index);
        }
        groups.get(groupId).checkers().stateMachineSafety().onApplied(machine.nodeId(), index, hash);
    }

    @Override
    public void onSplit(final int childId, final long index) {
        groups.onSplit(machine.nodeId(), groupId, childId, index);
    }

    @Override
    public void onRefused(final int childId, final long index) {
        groups.onRefused(childId);
    }
}
