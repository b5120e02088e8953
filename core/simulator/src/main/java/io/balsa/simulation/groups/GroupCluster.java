package io.balsa.simulation.groups;

import io.balsa.disk.SimDisk;
import io.balsa.node.Environment;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.Ending;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimHosts;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.service.CommandTrouble;
import io.balsa.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The groups of a cluster of hosts, with their clients and their operator. Threading: one thread. */
public final class GroupCluster implements SimHosts {
    private static final int CALLERS = 3;
    /** Shorter than many faults, so that placement replaces hosts that then return. */
    private static final String REPLACE_MS = "500";

    private static final long RESTART_NS = 1_000_000_000L;

    private final SimCluster cluster;
    private final GroupTable groups;
    private final GroupOperator operator;
    private final HostLoss loss;
    private final SimBalance balance;
    private final List<GroupCaller> callers = new ArrayList<>();
    private final Set<SteppedHost> awaitingRestart = new HashSet<>();
    private int splits;

    public GroupCluster(final SimCluster cluster, final boolean hasPlacement) {
        this.cluster = cluster;
        groups = new GroupTable(cluster, hasPlacement);
        loss = new HostLoss(cluster, groups);
        operator = new GroupOperator(cluster, groups, loss);
        balance = new SimBalance(cluster, groups);
        for (int id = 1; id <= CALLERS; id++) {
            callers.add(new GroupCaller(id, cluster, groups));
        }
    }

    public void start() {
        cluster.runHosts(this);
        cluster.start();
        operator.run();
        new LifeJudge(cluster).run();
        callers.forEach(GroupCaller::run);
    }

    /** Stops the clients, and checks that all groups recover. The faults must have ended. */
    public void checkCalm() {
        callers.forEach(GroupCaller::stop);
        balance.stop();
        new GroupCalm(cluster, groups, operator).check(callers);
    }

    @Override
    public Program program(
            final SimMachine machine,
            final Environment environment,
            final NodeConfig config,
            final FatalErrorPolicy policy) {
        final IntFunction<StateMachine> states =
                groupId -> groups.get(groupId).on(machine.nodeId()).newStateMachine(groups);
        final Properties settings = config.toProperties();
        settings.setProperty("admin.users", "*");
        if (groups.hasPlacement()) {
            settings.setProperty(NodeSetting.PLACEMENT.key(), "1");
            settings.setProperty(NodeSetting.PLACEMENT_REPLACE_MS.key(), REPLACE_MS);
        }
        return new Program(
                () -> new SteppedHost(
                        RaftHost.launch(environment, NodeConfig.fromProperties(settings), states, policy)),
                true);
    }

    @Override
    public boolean checksEachCycle(final SimMachine machine) {
        return true;
    }

    @Override
    public Checkers checkersOf(final int groupId) {
        return cluster.checkers(groupId);
    }

    @Override
    public void look(final SimMachine machine, final SteppedAgents running) {
        final SteppedHost host = (SteppedHost) running;
        for (final SimGroup group : groups.all()) {
            try {
                final Throwable failure = host.failureOf(group.id());
                if (failure != null) {
                    group.on(machine.nodeId()).onDied();
                    onReplicaFailed(group, machine, host, failure);
                }
                group.on(machine.nodeId()).look(host);
            } catch (final SimViolation found) {
                final SimViolation named =
                        new SimViolation(found.property(), "group=" + group.id() + ": " + found.text());
                named.addSuppressed(found);
                throw named;
            }
        }
        for (final SimGroup group : groups.all()) {
            group.look(machine.nodeId());
            OneDiskChecker.check(group, loss.victimId());
        }
    }

    /** A failed replica starts again only with its host. Until then, the other groups and members must do without it. */
    private void onReplicaFailed(
            final SimGroup group, final SimMachine machine, final SteppedHost host, final Throwable failure) {
        final Throwable cause = Ending.of(null, failure).root();
        if (cause instanceof SimViolation violation) {
            throw violation;
        }
        if (cause instanceof SimDisk.PowerCut cut) {
            throw cut;
        }
        if (loss.hasStruck(machine)) {
            group.on(machine.nodeId()).remove();
            return;
        }
        if (!(cause instanceof CommandTrouble.NoMemory || cause instanceof SimDisk.Refused)) {
            throw new SimViolation(
                    Ending.PROPERTY, "the replica on node=" + machine.nodeId() + " ends: " + failure, failure);
        }
        if (awaitingRestart.add(host)) {
            cluster.scheduler().after(RESTART_NS, () -> {
                if (awaitingRestart.remove(host) && machine.host() == host) {
                    machine.restart(0);
                }
            });
        }
    }

    @Override
    public Ending onDied(final SimMachine machine, final @Nullable SteppedAgents agents, final Throwable reason) {
        groups.all().forEach(group -> group.on(machine.nodeId()).onDied());
        return SimHosts.super.onDied(machine, agents, reason);
    }

    @Override
    public boolean mend(final SimMachine machine, final Throwable complaint) {
        return loss.mend(machine, complaint);
    }

    @Override
    public boolean strike(final Fault fault) {
        final SimGroup group = groups.choose(fault);
        switch (fault.kind()) {
            case MEMBERSHIP -> operator.move(group, fault.node());
            case BIT_ROT, WORN_PAGE, LOST_FILE, WIPE -> loss.strike(fault);
            case BALANCE -> balance.start(fault.parameter() % 2 == 0 ? Set.of() : Set.of(fault.node()));
            case JOIN_GROUP -> operator.join(group, fault.other());
            case REMOVE_REPLICA -> operator.removeReplica(group, fault.node());
            case REMOVE_GROUP -> operator.removeGroup(group);
            case TRANSFER -> operator.transfer(group, fault.node());
            case SPLIT -> callers.get(fault.node() % CALLERS).split(++splits);
            case REUSE_ID -> {
                final SimGroup first = groups.get((int) (fault.parameter() % RangeMachine.FIRST_GROUPS));
                // Before its first entry, a group has not used its id.
                if (first.origin() != 0) {
                    callers.get(fault.node() % CALLERS).splitInto(first.id());
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<? extends ClientProcess> clients() {
        return callers.stream().map(GroupCaller::process).toList();
    }
}
