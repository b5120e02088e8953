package io.balsa.simulation.cluster;

import io.balsa.apply.JournaledMachine;
import io.balsa.node.Environment;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.safety.NodeWatch;
import io.balsa.simulation.service.AlarmMachine;
import io.balsa.simulation.service.BulkyMachine;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.simulation.service.SessionMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a node with one group on each machine. Threading: one thread. */
final class SimNodes implements SimHosts {
    private final SimCluster cluster;

    SimNodes(final SimCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Program program(
            final SimMachine machine,
            final Environment environment,
            final NodeConfig config,
            final FatalErrorPolicy policy) {
        final StateMachine state = newStateMachine(machine);
        return new Program(
                () -> SteppedNode.launch(environment, config, state, policy), state instanceof DiskStateMachine);
    }

    private StateMachine newStateMachine(final SimMachine machine) {
        final SimLoad load = cluster.settings().load();
        final int build = cluster.settings().builds().of(machine.nodeId());
        final ServiceMachines service = cluster.settings().service();
        final StateMachine registers =
                new RegisterMachine(service == null ? build : 0, load.registers(), load::responseBytes, machine);
        if (service != null) {
            return service.create(machine.nodeId(), build, registers, machine.disk());
        }
        if (cluster.settings().hasStateOnDisk()) {
            return new JournaledMachine<>(
                    new SessionMachine(
                            new AlarmMachine(registers, 0), cluster.settings().maxSessions()),
                    machine.disk());
        }
        final StateMachine whole = load.stateBytes() == 0 ? registers : new BulkyMachine(registers, load.stateBytes());
        return cluster.settings().hasAlarms()
                ? new SessionMachine(
                        new AlarmMachine(whole, cluster.settings().alarmsSince()),
                        cluster.settings().maxSessions())
                : whole;
    }

    @Override
    public void onStart(final SimMachine machine, final SteppedAgents started, final Runnable look) {
        final SteppedNode node = (SteppedNode) started;
        machine.measureLog();
        watchOf(machine).onStart(node);
        if (cluster.settings().hasListeners()) {
            node.node().addLeadershipListener(cluster.actingLeader().onStart(machine.nodeId()));
        }
    }

    @Override
    public boolean checksEachCycle(final SimMachine machine) {
        return watchOf(machine).isClose();
    }

    @Override
    public void look(final SimMachine machine, final SteppedAgents running) {
        watchOf(machine).look((SteppedNode) running);
    }

    @Override
    public Ending onDied(final SimMachine machine, final @Nullable SteppedAgents agents, final Throwable reason) {
        final SteppedNode node = (SteppedNode) agents;
        if (node != null) {
            watchOf(machine).onDied(node);
        }
        return Ending.of(node, reason);
    }

    @Override
    public Checkers checkersOf(final int groupId) {
        return cluster.checkers();
    }

    @Override
    public boolean mend(final SimMachine machine, final Throwable complaint) {
        return machine.damage().mend(complaint);
    }

    @Override
    public boolean strike(final Fault fault) {
        return false;
    }

    @Override
    public List<? extends ClientProcess> clients() {
        return cluster.clients();
    }

    private NodeWatch watchOf(final SimMachine machine) {
        return cluster.watches().get(machine.nodeId() - 1);
    }
}
