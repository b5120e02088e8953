package io.balsa.node.host;

import io.balsa.apply.ApplyMemory;
import io.balsa.apply.ApplyPool;
import io.balsa.apply.ApplyThread;
import io.balsa.client.ClientPort;
import io.balsa.client.EgressRing;
import io.balsa.client.IngressRing;
import io.balsa.client.StatusSource;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.ParkUntil;
import io.balsa.log.segment.SegmentAgent;
import io.balsa.monitoring.Metric;
import io.balsa.network.Feature;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.node.Arrivals;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.StageFile;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.GroupSeat;
import io.balsa.node.replica.HostServices;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.ReplicaParts;
import io.balsa.node.settings.PartSettings;
import io.balsa.node.snapshot.SnapshotThread;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StageRecorder;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Owns what a node has once, whatever its groups: the data directory, sockets, rings, addresses, the sync and the only loop. The host opens
 * them in the order of their dependencies, and closes them in the reverse order.
 *
 * <p>Threading: one owner. {@link HostRunner} gives the agents their threads.
 */
public final class Host implements AutoCloseable {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final NetworkCounters networkCounters = new NetworkCounters();
    private final Environment environment;
    private final NodeConfig config;
    private final StageRecorder stageTimes;
    private final NodeRecovery recovery;
    private final NodeArchive archive;
    private final Agent diskAgent;
    private final NodeStatus status;
    private final Arrivals arrivals;
    private final AddressExchange addresses;
    private final SegmentAgent segmentAgent;
    private final LogSyncAgent syncAgent;
    private final IdleStrategy syncIdleStrategy;
    private final ApplyMemory applyMemory;
    private final @Nullable ApplyPool applyPool;
    private final @Nullable ApplyThread applyThread;
    private final SnapshotThread snapshotThread;
    private final ClientPort clientPort;
    private final Replicas replicas;
    private final Replica replica;
    private final DutyCycle dutyCycle;
    private final BlockedCalls blockedCalls;
    private final List<Metric> metrics;

    /**
     * Recovers the replica and opens the ports. The host closes the environment and the service, even if this fails.
     *
     * @param view creates the status that applications see
     */
    public Host(
            final Environment environment,
            final NodeConfig config,
            final StateMachine service,
            final Function<PublishedStatus, NodeStatus> view) {
        this.environment = environment;
        this.config = config;
        opened.push(service);
        opened.push(environment);
        try {
            final NanoClock clock = environment.clock();
            final PublishedStatus published = new PublishedStatus(config, clock);
            status = view.apply(published);
            stageTimes = StageRecorder.of(config, clock);
            arrivals = environment.arrivals();
            replicas = new Replicas(config, clock, arrivals::wakeUp);
            snapshotThread = new SnapshotThread(
                    PartSettings.snapshotPolicy(config), config.get(NodeSetting.SNAPSHOT_SEND_BYTES), clock, false);
            applyMemory = PartSettings.applyMemory(config, false);
            applyPool = PartSettings.hasApplyThread(config, service)
                    ? new ApplyPool(applyMemory, 1, config.getInt(NodeSetting.MAX_COMMAND_BYTES))
                    : null;
            applyThread = applyPool == null ? null : applyPool.threads().get(0);

            final NodeStorage storage = closing(HostFiles.openNode(environment, config, this::onSynced));
            recovery = NodeRecovery.open(environment.disk(), config, storage);
            NodeEvents.recovered(
                    config,
                    storage.state().term(),
                    storage.log().firstIndex(),
                    storage.log().lastIndex());
            openState(service);
            final AddressFile addressFile = new AddressFile(config, environment.disk(), clock, recovery.identity());
            addresses = new AddressExchange(config, recovery.membership(), addressFile, published::onMembers);
            segmentAgent = new SegmentAgent(storage.files(), clock);
            syncAgent = storage.sync();
            syncIdleStrategy = spinningBefore(syncAgent.idleStrategy());

            final RaftConfig raftConfig = PartSettings.raftConfig(config, environment);
            final LogOrigin origin = recovery.openOrigin(
                    PartSettings.uses(config, Feature.LOG_ORIGINS) ? environment::nextRandom : () -> 0);
            final HostServices services = newServices();
            final Slot slot = replicas.newSlot();
            final GroupSeat seat = new GroupSeat(Replica.GROUP_ID, Membership.ofVoters(config.firstMembers()), slot);
            final ReplicaParts parts =
                    new ReplicaParts(config, seat, raftConfig, recovery, origin, service, published, services);
            opened.push(parts.apply()::closeTimers);
            archive = closing(new NodeArchive(
                    environment, config, recovery, storage.files(), origin, published, parts.stateMachine()));
            diskAgent = newDiskAgent(parts, addressFile);

            final Transport transport = openTransport(parts);
            final IngressRing ingress = new IngressRing(config.getInt(NodeSetting.INGRESS_RING_BYTES));
            clientPort = openClientPort(parts, services, ingress);
            addresses.connect(transport, clientPort, parts.raft().status());
            replica = new Replica(parts, services, transport);
            replicas.add(slot, replica);
            opened.push(replica::closeTurns);
            clientPort.guardSessions(replica.sessionOwners());
            parts.apply().users().useConnections(clientPort::userOf);

            final ClientTraffic clients =
                    new ClientTraffic(clientPort, ingress, config.getInt(NodeSetting.INGRESS_BATCH));
            final DiskWork disk = new DiskWork(config, clock, replica, storage, diskAgent);
            blockedCalls = new BlockedCalls(
                    config.nodeId(),
                    clock,
                    parts.apply().runningCall(),
                    applyThread == null ? clientPort::tellBusy : null);
            dutyCycle = newDutyCycle(transport, clients, disk);
            metrics = newMetrics(parts, clients);
            closing(environment.openMonitoringPort(
                    config,
                    new NodePages(
                                    config,
                                    published,
                                    blockedCalls,
                                    parts.apply()::unansweredTicks,
                                    dutyCycle::stopReason,
                                    metrics)
                            .all()));
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    private DutyCycle newDutyCycle(final Transport peers, final ClientTraffic clients, final DiskWork disk) {
        final NanoClock clock = environment.clock();
        final List<ParkUntil> threads = new ArrayList<>(List.of(
                syncAgent.idleStrategy(),
                segmentAgent.idleStrategy(),
                snapshotThread.idleStrategy(),
                blockedCalls.idleStrategy()));
        if (applyThread != null) {
            threads.add(applyThread.idleStrategy());
        }
        final HostRest rest = new HostRest(config, clock.nanoTime(), replicas, threads.toArray(ParkUntil[]::new));
        return new DutyCycle(new CyclePace(config, clock, arrivals), rest, peers, addresses, clients, disk, replicas);
    }

    private void openState(final StateMachine service) {
        if (service instanceof DiskStateMachine machine && !config.isOn(NodeSetting.WITNESS)) {
            // Close the files of the state while the data directory is still locked.
            opened.remove(service);
            opened.push(service);
            recovery.openState(machine, environment.disk());
        }
    }

    /** Returns a strategy that spins for {@code idle.spin.us} before it parks. */
    IdleStrategy spinningBefore(final ParkUntil park) {
        final long spinNs = TimeUnit.MICROSECONDS.toNanos(config.get(NodeSetting.IDLE_SPIN_US));
        return new SpinningIdle(environment.clock(), spinNs, park);
    }

    private HostServices newServices() {
        return new HostServices(
                false,
                replicas,
                environment.clock(),
                environment::timeMs,
                new EgressRing(config.getInt(NodeSetting.EGRESS_RING_BYTES)),
                environment.nextRandom(),
                snapshotThread,
                addresses,
                networkCounters,
                stageTimes,
                applyMemory,
                applyPool);
    }

    private Transport openTransport(final ReplicaParts parts) {
        final NodeIdentity identity = new NodeIdentity(
                config.clusterId(), config.nodeId(), recovery.identity().incarnation());
        final FrameHandler dispatcher = parts.newDispatcher(addresses, networkCounters);
        final Transport transport = closing(environment.openTransport(
                config, identity, dispatcher, PartSettings.maxMessageLength(config), networkCounters));
        return parts.peerOrigins().guard(transport, Replica.GROUP_ID, parts.codecs());
    }

    private ClientPort openClientPort(
            final ReplicaParts parts, final HostServices services, final IngressRing ingress) {
        final StatusSource replies = new StatusReplies(parts, services, status, syncAgent, () -> clientPort.counters());
        return closing(environment.openClientPort(config, services.gatewayId(), ingress, services.replies(), replies));
    }

    private Agent newDiskAgent(final ReplicaParts parts, final AddressFile addressFile) {
        final List<Agent> agents = new ArrayList<>(List.of(snapshotThread, parts.peerIndexes(), addressFile, archive));
        if (!PartSettings.hasDiskThreads(config)) {
            agents.add(segmentAgent);
        }
        if (stageTimes.isOn()) {
            agents.add(closing(StageFileWriter.create(
                    environment.disk(),
                    config.dataDirectory().resolve(StageFile.NAME),
                    recovery.identity(),
                    stageTimes)));
        }
        return new CompositeAgent(agents);
    }

    private List<Metric> newMetrics(final ReplicaParts parts, final ClientTraffic traffic) {
        return NodeMetrics.of(
                status,
                parts.counters(),
                clientPort.counters(),
                networkCounters,
                parts.apply(),
                syncAgent,
                stageTimes.times(),
                traffic,
                blockedCalls,
                archive,
                environment.disk().freeBytes(config.dataDirectory()));
    }

    /** Called on a thread that syncs the log. */
    private void onSynced() {
        arrivals.wakeUp();
        segmentAgent.wake();
    }

    private <T extends AutoCloseable> T closing(final T resource) {
        opened.push(resource);
        return resource;
    }

    /** Closes all parts, newest first. The log is synced before it is closed, unless it has failed. */
    @Override
    public void close() {
        CloseHelper.closeAll(opened);
        opened.clear();
    }

    /** Returns the agent for all disk work except syncs. It also prepares the next log segment, unless a separate thread does that. */
    Agent diskAgent() {
        return diskAgent;
    }

    public NodeStatus status() {
        return status;
    }

    public Arrivals arrivals() {
        return arrivals;
    }

    public AddressExchange addresses() {
        return addresses;
    }

    /** Returns null if the state machine runs in the duty cycle. */
    public @Nullable ApplyThread applyThread() {
        return applyThread;
    }

    SnapshotThread snapshotThread() {
        return snapshotThread;
    }

    SegmentAgent segmentAgent() {
        return segmentAgent;
    }

    public LogSyncAgent syncAgent() {
        return syncAgent;
    }

    AdaptiveSync newAdaptiveSync() {
        return new AdaptiveSync(
                dutyCycle,
                syncAgent,
                syncIdleStrategy,
                environment.clock(),
                replica.parts().apply()::queryCount,
                replica.parts().raft()::isLeader);
    }

    IdleStrategy syncIdleStrategy() {
        return syncIdleStrategy;
    }

    public ClientPort clientPort() {
        return clientPort;
    }

    public Replica replica() {
        return replica;
    }

    public DutyCycle dutyCycle() {
        return dutyCycle;
    }

    BlockedCalls blockedCalls() {
        return blockedCalls;
    }

    public List<Metric> metrics() {
        return metrics;
    }
}
