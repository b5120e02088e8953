package io.balsa.simulation.cluster;

import io.balsa.node.Environment;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.SteppedAgents;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.safety.Checkers;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the machines of a cluster run: nodes with one group, or hosts with many. */
public interface SimHosts {
    /** A node or a host that is ready to start. */
    record Program(Supplier<SteppedAgents> launch, boolean hasStateOnDisk) {}

    Program program(SimMachine machine, Environment environment, NodeConfig config, FatalErrorPolicy policy);

    /** @param look calls {@link #look}, and ends the process if that throws */
    default void onStart(final SimMachine machine, final SteppedAgents started, final Runnable look) {
        look.run();
    }

    /** Returns false if one {@link #look} after several cycles is enough. */
    default boolean checksEachCycle(final SimMachine machine) {
        return false;
    }

    /** Checks the replicas on a machine. */
    void look(SimMachine machine, SteppedAgents running);

    /** A process has ended within a cycle, or without agents during its start. */
    default Ending onDied(final SimMachine machine, final @Nullable SteppedAgents agents, final Throwable reason) {
        return new Ending(reason, agents != null, agents == null);
    }

    Checkers checkersOf(int groupId);

    /** Repairs the damage that a host complains about. Returns false if there is no such damage. */
    default boolean mend(final SimMachine machine, final Throwable complaint) {
        return false;
    }

    /** Starts a fault that needs a choice among groups. Returns false for other faults. */
    boolean strike(Fault fault);

    List<? extends ClientProcess> clients();
}
