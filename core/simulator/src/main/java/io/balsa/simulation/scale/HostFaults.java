package io.balsa.simulation.scale;

import io.balsa.disk.SimDisk;
import io.balsa.node.HeapUse;
import io.balsa.node.SteppedHost;
import io.balsa.statemachine.StateMachine;

/** What a run does to one host, in all its processes. By default, that is nothing. */
interface HostFaults {
    HostFaults NONE = new HostFaults() {};

    default void onStart(final SimDisk disk) {}

    default StateMachine newMachine(final int groupId) {
        return new NoState();
    }

    default HeapUse heap() {
        return new HeapUse(Long.MAX_VALUE, 0, 0);
    }

    default boolean holdsSyncs() {
        return false;
    }

    /** Returns whether the snapshot thread and the worker stand still. */
    default boolean holdsOtherThreads(final SteppedHost host) {
        return false;
    }

    default void afterCycle(final SteppedHost host) {}
}
