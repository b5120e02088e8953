package io.balsa.simulation.run;

import io.balsa.apply.StatePeek;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.Environment;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.Moment;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimHosts;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.service.GroupService;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.statemachine.StateMachine;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A storm and a calm for hosts that run only the groups of a {@link GroupService}, which judges its own replicas. Threading: one thread. */
final class ServiceHosts implements SimHosts {
    private static final String RECOVERS = "every group recovers";
    private static final double THINK_NS = 6_000_000;
    private static final long LOOK_NS = 20_000_000;
    private static final long LIMIT_NS = 30_000_000_000L;
    /** A short run then has snapshots of each group, and replicas that must load them. */
    private static final int SNAPSHOT_ENTRIES = 60;

    private final RunSpec spec;
    private final GroupService service;
    private final SimCluster cluster;
    private final SimRandom random;
    private final ServiceOperator operator;
    private final ServiceClient client;

    ServiceHosts(final RunSpec spec, final GroupService service) {
        this.spec = spec;
        this.service = service;
        cluster = new SimCluster(spec.seed(), spec.nodeCount(), 0, 0, SimLoad.ofLongCommands(0), RunTrace.NONE);
        random = cluster.random("service client", 0);
        operator = new ServiceOperator(cluster, service.firstGroups());
        client = new ServiceClient(cluster);
    }

    /** Returns the property of Balsa that does not hold, or null. */
    @Nullable
    SimViolation run() {
        return cluster.resultOf(this::stormAndCalm).violation();
    }

    private void stormAndCalm() {
        final FaultInjector injector = new FaultInjector(cluster);
        injector.plan(spec.faults());
        cluster.runHosts(this);
        cluster.start();
        operate();
        while (cluster.scheduler().nowNs() < spec.plan().stormNs()) {
            pass(random.exponential(THINK_NS));
            if (client.hasRoom()) {
                final CompletableFuture<?> unused = client.send(groups -> service.request(groups, random.nextLong()));
            }
        }
        injector.calm();
        visitAll();
        cluster.machines().forEach(machine -> machine.cutPower(Survival.ALL, LOOK_NS));
        visitAll();
    }

    private void operate() {
        operator.proceed();
        cluster.scheduler().after(LOOK_NS, this::operate);
    }

    private void visitAll() {
        client.process().kill();
        await(operator::unsettled);
        final CompletableFuture<?> visit = client.send(service::visitAll);
        await(() -> visit.isDone() ? operator.unsettled() : "a command has no answer");
        visit.join();
    }

    private void await(final Supplier<@Nullable String> problem) {
        final long untilNs = cluster.scheduler().nowNs() + LIMIT_NS;
        for (String found = problem.get(); found != null; found = problem.get()) {
            SimViolation.require(cluster.scheduler().nowNs() < untilNs, RECOVERS, "%s", found);
            pass(LOOK_NS);
        }
    }

    private void pass(final long ns) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ns);
        service.check();
    }

    @Override
    public Program program(
            final SimMachine machine,
            final Environment environment,
            final NodeConfig config,
            final FatalErrorPolicy policy) {
        final IntFunction<StateMachine> machines = service.onHostStart(machine.nodeId(), machine.disk());
        final Properties settings = config.toProperties();
        settings.setProperty(NodeSetting.SNAPSHOT_ENTRIES.key(), String.valueOf(SNAPSHOT_ENTRIES));
        return new Program(
                () -> new SteppedHost(
                        RaftHost.launch(environment, NodeConfig.fromProperties(settings), machines, policy)),
                true);
    }

    @Override
    public void look(final SimMachine machine, final SteppedAgents running) {
        final SteppedHost host = (SteppedHost) running;
        for (final int groupId : host.host().groups()) {
            operator.onGroup(groupId);
            final Throwable failure = host.failureOf(groupId);
            if (failure != null) {
                throw new IllegalStateException("the replica of group " + groupId + " has failed: " + failure, failure);
            }
            final ReplicaView replica = host.replica(groupId);
            if (replica != null
                    && StatePeek.of(replica.replica().applier()).splits().isUnderWay()) {
                cluster.moments().on(Moment.SPLITTING, machine.nodeId());
            }
        }
    }

    @Override
    public Checkers checkersOf(final int groupId) {
        return cluster.checkers(groupId);
    }

    @Override
    public boolean strike(final Fault fault) {
        switch (fault.kind()) {
            case MEMBERSHIP -> operator.move(fault.parameter());
            case TRANSFER -> operator.transfer(fault.parameter(), fault.node());
            case SPLIT -> {
                final CompletableFuture<?> unused = client.send(groups -> service.split(groups, fault.parameter()));
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<? extends ClientProcess> clients() {
        return List.of(client.process());
    }
}
