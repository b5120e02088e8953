package io.balsa.simulation.cluster;

import io.balsa.node.SteppedHost;
import io.balsa.simulation.fault.Fault;
import io.balsa.statemachine.StateMachine;
import java.util.List;

/** Takes the place of the single group in a cluster whose machines run hosts with many groups. */
public interface SimHosts {
    StateMachine newStateMachine(SimMachine machine, int groupId);

    /** Checks the replicas of a host after its start, and after each cycle. */
    void look(SimMachine machine, SteppedHost host);

    /** A process has ended within a cycle. */
    void onDied(SimMachine machine);

    /** Repairs the damage that a host complains about. Returns false if there is no such damage. */
    boolean mend(SimMachine machine, Throwable complaint);

    /** Starts a fault that concerns groups. Returns false for the faults of networks, machines and clients. */
    boolean strike(Fault fault);

    List<? extends ClientProcess> clients();
}
