package io.balsa.node.host;

import io.balsa.apply.ApplyMemory;
import io.balsa.apply.ApplyPool;
import io.balsa.apply.ApplyThread;
import io.balsa.apply.ReplyPages;
import io.balsa.apply.call.RunningCall;
import io.balsa.client.request.WaitTimes;
import io.balsa.disk.StorageIdentity;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.directory.LoopStorage;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.ParkUntil;
import io.balsa.network.FrameHandler;
import io.balsa.network.ListTransport;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.node.Arrivals;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.replica.Founding;
import io.balsa.node.replica.HostServices;
import io.balsa.node.replica.Replica;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.settings.Timing;
import io.balsa.node.snapshot.SnapshotPolicy;
import io.balsa.node.snapshot.SnapshotThread;
import io.balsa.node.status.StageRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Owns what a node has once, whatever its groups: sockets, addresses, the egress ring, the threads for snapshots and state machines, and
 * the {@link Loop}s. {@link SoleGroup} fills a host for a {@code RaftNode}, and {@code GroupHost} for a {@code RaftHost}.
 *
 * <p>Threading: one owner. {@link HostRunner} gives the agents their threads.
 */
public final class Host implements AutoCloseable {
    /** An agent, and how its thread waits. */
    public record Worker(Agent agent, ParkUntil idleStrategy) {}

    private final NetworkCounters networkCounters = new NetworkCounters();
    private final List<Loop> loops = new ArrayList<>();
    private final List<Agent> diskWork = new ArrayList<>();
    private final List<BlockedCalls> watches = new ArrayList<>();
    private final Environment environment;
    private final NodeConfig config;
    private final ReplicaConfig replicaConfig;
    private final Resources resources;
    private final StorageIdentity identity;
    private final AddressExchange addresses;
    private final Founding founding;
    private final SnapshotThread snapshotThread;
    private final ApplyMemory firstMemory;
    private final @Nullable ApplyPool applyPool;
    private final @Nullable Worker groupWorker;
    private final EgressRing replies;
    private final long gatewayId;
    private @Nullable ClientPort clientPort;

    /** @param groupWorker opens and closes groups; null for a host without groups */
    public Host(
            final Environment environment,
            final NodeConfig config,
            final Resources resources,
            final StorageIdentity identity,
            final int applyThreads,
            final @Nullable Worker groupWorker) {
        this.environment = environment;
        this.config = config;
        this.resources = resources;
        this.identity = identity;
        this.groupWorker = groupWorker;
        final boolean hasGroups = groupWorker != null;
        CopyGuard.record(environment, config);
        replicaConfig = PartSettings.replicaConfig(config);
        final boolean needsOrder = config.firstMembers().length == 1 && !environment.isLoopback(config);
        founding = resources.add(new Founding(replicaConfig, config.self().clientAddress(), needsOrder, hasGroups));
        final AddressFile addressFile = new AddressFile(config, environment.disk(), environment.clock(), identity);
        addresses = new AddressExchange(config, addressFile, hasGroups);
        snapshotThread = new SnapshotThread(
                snapshotPolicy(config), config.get(NodeSetting.SNAPSHOT_SEND_BYTES), environment.clock(), hasGroups);
        snapshotThread.stayWithin(environment.memory());
        firstMemory =
                PartSettings.applyMemory(config, hasGroups, new ReplyPages(config.dataDirectory()), new WaitTimes());
        applyPool = applyThreads == 0
                ? null
                : new ApplyPool(firstMemory, applyThreads, config.getInt(NodeSetting.MAX_COMMAND_BYTES));
        replies = new EgressRing(config.getInt(NodeSetting.EGRESS_RING_BYTES));
        gatewayId = environment.nextRandom();
        diskWork.addAll(List.of(snapshotThread, addressFile));
    }

    /** Returns when and how the node takes snapshots. */
    private static SnapshotPolicy snapshotPolicy(final NodeConfig config) {
        return new SnapshotPolicy(
                config.nodeId(),
                config.get(NodeSetting.SNAPSHOT_ENTRIES),
                config.get(NodeSetting.SNAPSHOT_LOG_BYTES),
                config.get(NodeSetting.LOG_TAIL_ENTRIES),
                config.getInt(NodeSetting.SEGMENT_BYTES),
                PartSettings.leastRoomBytes(config),
                config.get(NodeSetting.SNAPSHOT_WRITE_BYTES),
                config.isOn(NodeSetting.SNAPSHOT_FROM_FOLLOWERS),
                PartSettings.timing(config).electionTimeoutNs(),
                config.getInt(NodeSetting.MAX_RESPONSE_BYTES),
                config.isOn(NodeSetting.WITNESS),
                TimeUnit.MILLISECONDS.toNanos(config.get(NodeSetting.TICK_MS)));
    }

    public Loop addLoop(final Doorbell bell, final LoopStorage storage, final Replicas replicas) {
        final boolean hasGroups = groupWorker != null;
        final HostServices services = new HostServices(
                environment.clock(),
                environment::timeMs,
                replies,
                gatewayId,
                snapshotThread,
                addresses,
                networkCounters,
                new StageRecorder(
                        environment.clock(),
                        config.getInt(NodeSetting.STAGE_CAPACITY),
                        config.getInt(NodeSetting.STAGE_EVERY)),
                loops.isEmpty()
                        ? firstMemory
                        : PartSettings.applyMemory(config, true, firstMemory.replyPages(), firstMemory.waits()),
                applyPool,
                hasGroups && config.get(NodeSetting.APPLY_THREAD) != 0 ? applyPool : null,
                timing().tickNs()
                        * (hasGroups ? PartSettings.longestGapTicks(config.getInt(NodeSetting.ELECTION_TICKS)) : 1),
                hasGroups ? 0 : PartSettings.initialReplyBytes(config));
        final Loop loop = new Loop(config, services, replicas, storage, bell);
        loops.add(loop);
        if (!PartSettings.hasDiskThreads(config)) {
            diskWork.add(loop.segmentAgent());
        }
        return loop;
    }

    /** Closes a resource with the host. */
    public <T extends AutoCloseable> T closing(final T resource) {
        return resources.add(resource);
    }

    void addDiskWork(final Agent agent) {
        diskWork.add(agent);
    }

    /** Lets the watch thread report the slow calls of one thread; see {@link BlockedCalls}. */
    public BlockedCalls watch(final RunningCall call, final @Nullable LongConsumer tellBusy) {
        final BlockedCalls watch = new BlockedCalls(config.nodeId(), environment.clock(), call, tellBusy);
        watches.add(watch);
        return watch;
    }

    public Transport openTransport(final FrameHandler handler) {
        final NodeIdentity self = new NodeIdentity(config.clusterId(), config.nodeId(), identity.incarnation());
        final int maxLength = PartSettings.maxMessageLength(config);
        return resources.add(new ListTransport(
                handler,
                networkCounters,
                lists -> environment.openTransport(config, self, lists, maxLength, networkCounters)));
    }

    public ClientPort openClientPort(final StatusSource status) {
        clientPort = resources.add(
                environment.openClientPort(config, gatewayId, loops.get(0).ingress(), replies, status));
        clientPort.useFounding(founding);
        return clientPort;
    }

    /** Creates the duty cycle of a loop. All disk work and a watch must have been added. */
    public void connect(final Loop loop, final Transport peers, final ClientTraffic clients, final Chores chores) {
        final List<ParkUntil> shared = new ArrayList<>();
        // A thread that serves several loops must not rest when only one of them does.
        if (loops.size() == 1) {
            shared.addAll(List.of(snapshotThread.idleStrategy(), watchWorker().idleStrategy()));
            applyThreads().forEach(thread -> shared.add(thread.idleStrategy()));
        }
        loop.connect(peers, clients, chores, diskWorker().agent(), shared);
    }

    /** Returns a strategy that spins for {@code idle.spin.us} before it parks. */
    IdleStrategy spinningBefore(final ParkUntil park) {
        final long spinNs = TimeUnit.MICROSECONDS.toNanos(config.get(NodeSetting.IDLE_SPIN_US));
        return new SpinningIdle(environment.clock(), spinNs, park);
    }

    /** Only for a host without groups. */
    AdaptiveSync newAdaptiveSync() {
        final Replica replica = Objects.requireNonNull(loops.get(0).replicas().get(Replica.GROUP_ID));
        final RoundPace rounds = loops.get(0).rounds();
        return new AdaptiveSync(
                dutyCycle(),
                syncAgent(),
                spinningBefore(syncAgent().idleStrategy()),
                environment.clock(),
                replica.applier()::queryCount,
                () -> replica.raft().isLeader() && !rounds.isPacing());
    }

    void prepareThreadsToEnd() {
        splitWorkers().forEach(worker -> worker.idleStrategy().prepareToEnd());
        Stream.of(diskWorker(), watchWorker(), groupWorker)
                .filter(Objects::nonNull)
                .forEach(worker -> worker.idleStrategy().prepareToEnd());
        applyThreads().forEach(thread -> thread.idleStrategy().prepareToEnd());
        for (final Loop loop : loops) {
            loop.syncAgent().idleStrategy().prepareToEnd();
            loop.segmentAgent().idleStrategy().prepareToEnd();
        }
    }

    /** Closes all replica, newest first. The log is synced before it is closed, unless it has failed. */
    @Override
    public void close() {
        resources.close();
    }

    /** Returns the agent for all disk work except syncs. It also prepares the next log segment, unless a separate thread does that. */
    Worker diskWorker() {
        return new Worker(new CompositeAgent(diskWork), snapshotThread.idleStrategy());
    }

    Stream<Worker> splitWorkers() {
        return snapshotThread.splitThreads().stream().map(thread -> new Worker(thread, thread.idleStrategy()));
    }

    Worker watchWorker() {
        return new Worker(new CompositeAgent(watches), watches.get(0).idleStrategy());
    }

    @Nullable
    Worker groupWorker() {
        return groupWorker;
    }

    public List<BlockedCalls> watches() {
        return watches;
    }

    public List<ApplyThread> applyThreads() {
        return applyPool == null ? List.of() : applyPool.threads();
    }

    /** Returns the first apply thread, or null if all state machines run in the duty cycle. */
    public @Nullable ApplyThread applyThread() {
        return applyPool == null ? null : applyPool.threads().get(0);
    }

    public Environment environment() {
        return environment;
    }

    public NodeConfig config() {
        return config;
    }

    public ReplicaConfig replicaConfig() {
        return replicaConfig;
    }

    public Timing timing() {
        return replicaConfig.timing();
    }

    public NetworkCounters networkCounters() {
        return networkCounters;
    }

    /** Returns the loops. The first one owns the sockets. */
    public List<Loop> loops() {
        return loops;
    }

    public Arrivals arrivals() {
        return environment.arrivals();
    }

    public AddressExchange addresses() {
        return addresses;
    }

    public Founding founding() {
        return founding;
    }

    public ClientPort clientPort() {
        return Objects.requireNonNull(clientPort);
    }

    /** Returns the sync of the first loop. */
    public LogSyncAgent syncAgent() {
        return loops.get(0).syncAgent();
    }

    /** Returns the duty cycle of the first loop. */
    public DutyCycle dutyCycle() {
        return loops.get(0).dutyCycle();
    }
}
