package io.balsa.simulation.service;

import io.balsa.disk.Disk;
import io.balsa.node.NodeSetting;
import io.balsa.statemachine.StateMachine;

/** Creates the state machines of a service that runs on the simulated nodes, beside the registers of the simulator. */
@FunctionalInterface
public interface ServiceMachines {
    /**
     * Returns the state machine for a starting node.
     *
     * @param build number of the build, 0 until the node is upgraded
     * @param registers the simulator's own state machine. The result must pass each call to it, and return its responses and its snapshots
     * @param disk the simulated disk of the node
     */
    StateMachine create(int nodeId, int build, StateMachine registers, Disk disk);

    /** Returns the number of entries between two comparisons of the nodes' states. */
    default long entriesBetweenComparisons() {
        return NodeSetting.STATE_COMPARE_ENTRIES.defaultValue();
    }
}
