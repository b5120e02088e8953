package io.balsa.ranges.simulation;

import io.balsa.consensus.Role;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.Environment;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedHost;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.keeper.KeeperRules;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.range.Range;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.Ending;
import io.balsa.simulation.cluster.GroupClientProcess;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimHosts;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.groups.HostDamage;
import io.balsa.simulation.groups.LifeJudge;
import io.balsa.simulation.groups.RangeMachine;
import io.balsa.simulation.run.FaultInjector;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.statemachine.StateMachine;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The store on real hosts, in Balsa's simulator, under its faults of networks, machines, disks and clients. The wall clocks of the
 * hosts also jump. Each keeper is a process of its own, so it is paused and killed like a client. A {@link Life} follows the faults.
 */
final class HostsRun implements SimHosts {
    static final int SPLIT_BYTES = 2 << 10;

    private static final int CALLERS = 3;
    private static final int STORM_SECONDS = 15;
    private static final int MESSAGE_BYTES = 30 << 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int[] FOUNDERS = {1, 2, 3};

    final Overseer overseer;

    private final long seed;
    private final SimCluster cluster;
    private final SimRandom random;
    private final List<GroupClientProcess> programs = new ArrayList<>();
    private final Caller[] callers = new Caller[CALLERS];
    private final Map<Integer, Map<Integer, Range>> rangesOfHosts = new HashMap<>();
    private final Set<SteppedHost> awaitingRestart = new HashSet<>();
    private final long[] clockOffsetsMs;
    private final HostDamage damage;
    private boolean hasLostData;

    HostsRun(final long seed) {
        this.seed = seed;
        final int hosts = 4 + (int) (seed % 2);
        cluster = new SimCluster(seed, hosts, 0, 0, SimLoad.ofLongCommands(0), true, RunTrace.NONE);
        if (seed % 3 == 0) {
            cluster.useApplyThreads();
        }
        random = cluster.random("store", 0);
        damage = new HostDamage(cluster);
        overseer = new Overseer(cluster.scheduler(), seed);
        clockOffsetsMs = new long[hosts + 1];
    }

    private static FaultPlan plan() {
        final FaultPlan plan = new FaultPlan("ranges", STORM_SECONDS);
        final Set<FaultKind> kinds = EnumSet.range(FaultKind.DROP, FaultKind.GUEST);
        kinds.addAll(List.of(FaultKind.ROLLING_RESTART, FaultKind.WORN_PAGE, FaultKind.LOST_FILE, FaultKind.WIPE));
        // Placement and drains change the members.
        kinds.remove(FaultKind.MEMBERSHIP);
        kinds.forEach(kind -> plan.with(kind, 0.04));
        return plan.with(FaultKind.CLIENT_KILL, 0.5).with(FaultKind.CLIENT_PAUSE, 0.3);
    }

    void run() {
        final SimScheduler scheduler = cluster.scheduler();
        cluster.runHosts(this);
        cluster.start();
        for (final int hostId : FOUNDERS) {
            Futures.ignore(host(hostId).create(Route.REGISTER_GROUP, FOUNDERS));
            Futures.ignore(host(hostId).create(Route.FIRST_GROUP, FOUNDERS));
        }
        overseer.judge.await(
                5, () -> Arrays.stream(FOUNDERS).allMatch(id -> host(id).groups().length == 2) ? null : "no groups");
        startPrograms();
        new LifeJudge(cluster).run();
        repeatCreations();
        final FaultInjector injector = new FaultInjector(cluster);
        injector.plan(plan().draw(seed, cluster.machines().size()));
        while (scheduler.nowNs() < STORM_SECONDS * SECOND_NS) {
            final int number = random.below(CALLERS);
            if (callers[number].running() < 4 && !programs.get(number).life().isPaused()) {
                callers[number].call();
            }
            if (random.happens(0.002)) {
                clockOffsetsMs[random.below(clockOffsetsMs.length)] = random.below(2) * (1L << random.below(28));
            }
            scheduler.runUntil(scheduler.nowNs() + random.exponential(15e6));
        }
        injector.calm();
        // To wake each other, groups need connections that have lost no single message.
        for (int high = 2; high <= cluster.machines().size(); high++) {
            for (int low = 1; low < high; low++) {
                cluster.network().breakConnection(cluster.network().connection(low, high));
            }
        }
        scheduler.runUntil(scheduler.nowNs() + SECOND_NS);
        checkCalm();
        if (hasPlacement()) {
            countMovedReplicas();
        }
        live();
    }

    /** The first groups move, and the first range may merge away. A founder that starts again must not found them a second time. */
    private void repeatCreations() {
        cluster.scheduler().after(SECOND_NS / 2, this::repeatCreations);
        final RaftHost host = host(FOUNDERS[random.below(FOUNDERS.length)]);
        if (host != null) {
            Futures.ignore(host.create(Route.REGISTER_GROUP, FOUNDERS));
            Futures.ignore(host.create(Route.FIRST_GROUP, FOUNDERS));
        }
    }

    private boolean hasPlacement() {
        return seed % 5 != 2 && seed % 5 != 4;
    }

    /** This also reads all keys in a snapshot, as a backup does. */
    private void checkCalm() {
        callers[0].checkCalm(
                () -> Arrays.stream(callers).mapToInt(Caller::running).sum(), this::endedReplica);
    }

    private void countMovedReplicas() {
        for (int hostId = FOUNDERS.length + 1; hostId <= cluster.machines().size(); hostId++) {
            Arrays.stream(new KeeperHost(hostId).groups()).forEach(groupId -> overseer.count("moved replicas"));
        }
    }

    private void live() {
        // Damage may show at any later time, and only one disk at a time may lose data.
        cluster.machines().stream().filter(damage::hasStruck).forEach(SimMachine::startEmpty);
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + SECOND_NS);
        final Life life = new Life(cluster, overseer, callers[0]);
        life.run();
        checkCalm();
        life.awaitGreen("in the end");
        if (!hasPlacement()) {
            countMovedReplicas();
        }
    }

    private void startPrograms() {
        for (int i = 0; i < CALLERS; i++) {
            final int number = i;
            programs.add(SimulatedGroups.start(
                    cluster, i + 1, groups -> callers[number] = new Caller(groups, overseer, random, 40)));
        }
        for (final SimMachine machine : cluster.machines()) {
            programs.add(SimulatedGroups.start(cluster, programs.size() + 1, groups -> {
                final Keeper keeper = new Keeper(
                        groups, new KeeperHost(machine.nodeId()), new KeeperRules(SPLIT_BYTES, 80, SECOND_NS));
                Futures.ignore(Futures.repeat(() -> groups.pause(Keeper.TICK_NS)
                        .thenRun(keeper::tick)
                        .handle((none, error) -> {
                            overseer.judge.require(error == null, Invariant.SOUND, () -> "a keeper throws " + error);
                            return true;
                        })));
            }));
        }
    }

    private RaftHost host(final int hostId) {
        final SteppedHost host = cluster.machine(hostId).host();
        return host == null ? null : host.host();
    }

    private String endedReplica() {
        final Set<Integer> serving = overseer.serving().keySet();
        for (final SimMachine machine : cluster.machines()) {
            for (final int groupId : new KeeperHost(machine.nodeId()).groups()) {
                if (groupId != Route.REGISTER_GROUP && !serving.contains(groupId)) {
                    return "host=" + machine.nodeId() + " still has group=" + groupId;
                }
            }
        }
        return null;
    }

    @Override
    public Program program(
            final SimMachine machine,
            final Environment environment,
            final NodeConfig config,
            final FatalErrorPolicy policy) {
        final Map<Integer, Range> ranges = new HashMap<>();
        rangesOfHosts.put(machine.nodeId(), ranges);
        final IntFunction<StateMachine> machines = groupId -> {
            cluster.checkers(groupId).onDestroyed(machine.nodeId());
            if (groupId == Route.REGISTER_GROUP) {
                return new WatchedRegister(overseer);
            }
            if (groupId >= Life.FIRST_SERVICE_ID) {
                return new RangeMachine(groupId, machine.disk(), (index, writeId, hash) -> {});
            }
            final WatchedRange created = new WatchedRange(groupId, overseer);
            ranges.put(groupId, created.range);
            return created;
        };
        final Properties settings = config.toProperties();
        Stream.of("ingress.ring.bytes", "egress.ring.bytes", "read.queue.bytes")
                .forEach(key -> settings.setProperty(key, "512k"));
        final NodeConfig adapted = NodeConfig.builder()
                .properties(settings)
                .set(NodeSetting.MAX_COMMAND_BYTES, MESSAGE_BYTES)
                .set(NodeSetting.MAX_RESPONSE_BYTES, MESSAGE_BYTES)
                .set(NodeSetting.CONNECTION_BUFFER_BYTES, 2 * MESSAGE_BYTES)
                .set(NodeSetting.MAX_CONNECTIONS, 32)
                .adminUsers("*")
                .set(NodeSetting.PLACEMENT, hasPlacement() ? 1 : 0)
                .set(NodeSetting.PLACEMENT_REPLACE_MS, 1_000)
                .build();
        return new Program(
                () -> new SteppedHost(
                        RaftHost.launch(withJumps(environment, machine.nodeId()), adapted, machines, policy)),
                true);
    }

    private Environment withJumps(final Environment environment, final int hostId) {
        return (Environment) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Environment.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("timeMs")
                                ? environment.timeMs() + clockOffsetsMs[hostId]
                                : method.invoke(environment, arguments);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Override
    public boolean strike(final Fault fault) {
        final RaftHost host = host(fault.node());
        switch (fault.kind()) {
            case TRANSFER -> {
                if (host != null) {
                    Arrays.stream(host.groups())
                            .forEach(id -> Futures.ignore(host.group(id).transferLeadership(fault.other())));
                }
            }
            case BIT_ROT, WORN_PAGE, LOST_FILE, WIPE -> {
                // One disk may lose data, once the groups have their first entries.
                if (!hasLostData && host != null && overseer.store.version() > 0) {
                    hasLostData = true;
                    overseer.count(fault.kind() == FaultKind.WIPE ? "lost disks" : "damaged disks");
                    cluster.machine(fault.node()).cutPower(Survival.ALL, 0);
                    damage.strike(cluster.machine(fault.node()), fault.kind());
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** A replica that its disk has stopped starts again with its host. */
    @Override
    public void look(final SimMachine machine, final SteppedAgents running) {
        final SteppedHost host = (SteppedHost) running;
        for (final int groupId : host.host().groups()) {
            final Throwable failure = host.failureOf(groupId);
            final Throwable cause =
                    failure == null ? null : Ending.of(null, failure).root();
            if (cause instanceof SimDisk.PowerCut cut) {
                throw cut;
            }
            if (cause != null && damage.hasStruck(machine)) {
                // The advice for a replica with damaged files.
                Futures.ignore(host.host().remove(groupId));
                continue;
            }
            overseer.judge.require(
                    cause == null || cause instanceof SimDisk.Refused,
                    Invariant.SOUND,
                    () -> "group=" + groupId + " stops: " + failure);
            if (cause != null && awaitingRestart.add(host)) {
                cluster.scheduler().after(SECOND_NS, () -> {
                    if (host.equals(machine.host())) {
                        machine.restart(0);
                    }
                });
            }
        }
    }

    @Override
    public boolean mend(final SimMachine machine, final Throwable complaint) {
        return damage.mend(machine, complaint);
    }

    @Override
    public Checkers checkersOf(final int groupId) {
        return cluster.checkers(groupId);
    }

    @Override
    public List<? extends ClientProcess> clients() {
        return programs;
    }

    private final class KeeperHost implements Keeper.Host {
        private final int hostId;

        KeeperHost(final int hostId) {
            this.hostId = hostId;
        }

        @Override
        public int[] groups() {
            return host(hostId) == null ? new int[0] : host(hostId).groups();
        }

        @Override
        public boolean leads(final int groupId) {
            return Arrays.binarySearch(groups(), groupId) >= 0
                    && host(hostId).group(groupId).status().role() == Role.LEADER;
        }

        @Override
        public int commandVersion(final int groupId) {
            return leads(groupId) ? host(hostId).group(groupId).status().commandVersion() : 0;
        }

        @Override
        public boolean hasHostOutside(final int groupId) {
            return true;
        }

        @Override
        public Range range(final int groupId) {
            return rangesOfHosts.get(hostId).get(groupId);
        }

        @Override
        public int[] recordedGroups() {
            return host(hostId).recordedGroups();
        }

        @Override
        public CompletableFuture<?> end(final int groupId) {
            // The future of a host that dies never completes, and a real keeper would die with it.
            if (host(hostId) != null) {
                Futures.ignore(host(hostId).endId(groupId));
            }
            return Futures.done();
        }
    }
}
