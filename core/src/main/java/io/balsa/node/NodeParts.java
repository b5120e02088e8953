package io.balsa.node;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.apply.WitnessMachine;
import io.balsa.client.ClientPort;
import io.balsa.client.EgressRing;
import io.balsa.client.IngressRing;
import io.balsa.client.StatusSource;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.consensus.Raft;
import io.balsa.disk.Disk;
import io.balsa.log.LogOrigin;
import io.balsa.log.LogStore;
import io.balsa.log.LogSyncAgent;
import io.balsa.log.SegmentAgent;
import io.balsa.log.SyncPolicy;
import io.balsa.monitoring.Metric;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerDispatcher;
import io.balsa.network.PeerOrigins;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.SnapshotPublisher;
import io.balsa.network.TermStamps;
import io.balsa.network.Transport;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.statemachine.StateMachine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;

/**
 * Creates the parts of a node in the order of their dependencies, and closes them in the reverse order.
 *
 * <p>Threading: one owner. Each created agent is run by one thread, see {@link ThreadingMode}.
 */
final class NodeParts implements AutoCloseable {
    /**
     * Id of the only Raft group of a node. Each message contains this id, so that the protocol could also support several groups in one
     * process.
     */
    static final int GROUP_ID = 0;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final NodeConfig config;
    /** The path of the data directory in UTF-8, for status replies. */
    private final byte[] dataDirectory;

    private final NodeStatus status;
    private final NodeCounters counters;
    private final GracefulStop gracefulStop;
    private final Arrivals arrivals;
    private final NodeRecovery recovery;
    private final LogOrigin origin;
    private final PeerOrigins peerOrigins;
    private final Raft raft;
    private final TermStamps stamps;
    private final AddressFile addressFile;
    private final AddressExchange addresses;
    private final AdminRequests adminRequests;
    private final SegmentAgent segmentAgent;
    private final LogSyncAgent syncAgent;
    private final IdleStrategy syncIdleStrategy;
    private final ApplyAgent apply;
    private final SnapshotWork snapshots;
    private final NodeArchive archive;
    /** Newest command version that this node can apply. */
    private final int newestCommandVersion;

    private final Zones zones;
    private final WitnessRule witnessRule;
    private final PeerReports reports;
    private final StateComparison states;
    private final Transport transport;
    private final StageRecorder stageTimes;
    private final Agent diskAgent;
    private final ClientPort clientPort;
    private final NetworkCounters networkCounters = new NetworkCounters();
    private final StatusPublisher statusPublisher;
    private final LeadershipNotice leadership;
    private final ConsensusAgent consensusAgent;
    private final BlockedCalls blockedCalls;
    private final List<Metric> metrics;

    private NodeParts(final Environment environment, final NodeConfig config, final StateMachine service) {
        this.config = config;
        final StateMachine stateMachine = isWitness() ? new WitnessMachine() : service;
        opened.push(service);
        opened.push(environment);
        try {
            dataDirectory = config.dataDirectory().toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8);
            status = new NodeStatus(config, environment.clock());
            counters = new NodeCounters(config.nodeId());
            gracefulStop = new GracefulStop(config.getInt(NodeSetting.ELECTION_TICKS));
            stageTimes = StageRecorder.of(config, environment.clock());
            recovery = closing(NodeRecovery.open(environment, config));
            status.onLogOpened(recovery.log());
            arrivals = environment.arrivals();
            raft = new Raft(PartSettings.raftConfig(config, environment), recovery.recoveredState());
            recovery.forEachMembershipEntry(raft::onMembershipEntry);
            origin = recovery.openOrigin(hasOrigins() ? environment::nextRandom : () -> 0);
            origin.onCommit(raft.commitIndex());
            peerOrigins = new PeerOrigins(config.nodeId(), raft.status(), origin);
            stamps = new TermStamps(raft, recovery.log());
            zones = new Zones(config, raft);
            addressFile = new AddressFile(config, environment.disk(), environment.clock(), recovery.identity());
            addresses = new AddressExchange(config, raft.status(), addressFile, status::onMembers);
            witnessRule = newWitnessRule();
            adminRequests = new AdminRequests(
                    config, raft, status, recovery.log(), addresses, this::isConnected, this::isTooOld, witnessRule);
            segmentAgent = new SegmentAgent(recovery.log(), environment.clock());
            syncAgent = new LogSyncAgent(
                    recovery.log(), recovery.hardState(), config.syncPolicy(), environment.clock(), this::onSynced);
            syncIdleStrategy = spinning(environment, syncAgent.idleStrategy());
            final long gatewayId = environment.nextRandom();
            final IngressRing ingress = new IngressRing(config.getInt(NodeSetting.INGRESS_RING_BYTES));
            final EgressRing egress = new EgressRing(config.getInt(NodeSetting.EGRESS_RING_BYTES));
            final ReadQueue reads = new ReadQueue(
                    config.getInt(NodeSetting.READ_QUEUE_BYTES), config.getInt(NodeSetting.MAX_COMMAND_BYTES));
            apply = applyAgent(stateMachine, reads, egress, gatewayId);
            opened.push(apply::closeTimers);
            recovery.restore(apply, raft.status());
            snapshots = snapshotWork(environment, egress);
            statusPublisher = new StatusPublisher(status, raft, recovery.log(), origin, syncAgent, apply, snapshots);
            final ChangeRequests changes = new ChangeRequests(config.nodeId(), raft, adminRequests, apply, egress);
            newestCommandVersion = PartSettings.newestCommandVersion(config, stateMachine);
            final PeerIndexes peerIndexes = new PeerIndexes(config.nodeId(), recovery.peerIndexes());
            reports = new PeerReports(config, raft, peerOrigins, peerIndexes, zones, newestCommandVersion);
            states = new StateComparison(config, environment.clock(), raft, peerOrigins, apply, counters);
            archive = closing(new NodeArchive(environment, config, recovery, origin, status, stateMachine));
            diskAgent = diskAgent(environment.disk(), peerIndexes);
            transport = transport(environment);
            clientPort = closing(environment.openClientPort(config, gatewayId, ingress, egress, statusSource()));
            addresses.connect(transport, clientPort);
            final CommandVersions versions = commandVersions(environment);
            final LeaderClock clock = clock(environment, versions, stateMachine);
            final WaitingReads waitingReads = waitingReads(environment, reads);
            final ClientRequests requests = requests(waitingReads, changes, egress, clock);
            final ClientTraffic traffic = traffic(ingress, requests, changes);
            leadership = new LeadershipNotice(config, raft, apply, transport);
            consensusAgent = dutyCycle(environment, traffic, requests, waitingReads, egress, versions);
            blockedCalls = blockedCalls(environment);
            metrics = metrics(environment.disk(), traffic);
            closing(environment.openMonitoringPort(
                    config, new NodePages(config, status, blockedCalls, consensusAgent::stopReason, metrics).all()));
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    /**
     * Creates the parts of a node from its settings.
     *
     * @param stateMachine the state machine, which is closed with the node, even if the creation fails
     */
    static NodeParts open(final Environment environment, final NodeConfig config, final StateMachine stateMachine) {
        return new NodeParts(environment, config, stateMachine);
    }

    ConsensusAgent consensusAgent() {
        return consensusAgent;
    }

    LeadershipNotice leadership() {
        return leadership;
    }

    AdminRequests adminRequests() {
        return adminRequests;
    }

    AddressExchange addresses() {
        return addresses;
    }

    Raft raft() {
        return raft;
    }

    NodeRecovery recovery() {
        return recovery;
    }

    LogSyncAgent syncAgent() {
        return syncAgent;
    }

    /** Returns the idle strategy of the thread that syncs the log. */
    IdleStrategy syncIdleStrategy() {
        return syncIdleStrategy;
    }

    /** Returns the agent that prepares the next log segment, for modes with a separate thread for it. */
    SegmentAgent segmentAgent() {
        return segmentAgent;
    }

    ApplyAgent apply() {
        return apply;
    }

    SnapshotWork snapshots() {
        return snapshots;
    }

    /** Returns the agent for all disk work except syncs. It also prepares the next log segment, unless a separate thread does that. */
    Agent diskAgent() {
        return diskAgent;
    }

    /** Returns the agent that looks for calls that block the duty cycle. */
    Agent watchAgent() {
        return blockedCalls;
    }

    ClientPort clientPort() {
        return clientPort;
    }

    Arrivals arrivals() {
        return arrivals;
    }

    GracefulStop gracefulStop() {
        return gracefulStop;
    }

    NodeStatus status() {
        return status;
    }

    NodeCounters counters() {
        return counters;
    }

    List<Metric> metrics() {
        return metrics;
    }

    /** Closes all parts, newest first. The log is synced before it is closed, unless it has failed. */
    @Override
    public void close() {
        CloseHelper.closeAll(opened);
        opened.clear();
    }

    private <T extends AutoCloseable> T closing(final T resource) {
        opened.push(resource);
        return resource;
    }

    private WitnessRule newWitnessRule() {
        return new WitnessRule(
                config,
                raft,
                peerId -> isConnected(peerId) ? transport.version(peerId) : ProtocolVersions.NONE,
                peerId -> reports.isWitness(peerId));
    }

    private boolean isWitness() {
        return config.isOn(NodeSetting.WITNESS);
    }

    private SnapshotWork snapshotWork(final Environment environment, final EgressRing egress) {
        return new SnapshotWork(
                PartSettings.snapshotPolicy(config),
                addresses::nodeIds,
                environment.clock(),
                new LocalReplica(raft, recovery.log(), origin, recovery.snapshots(), apply),
                egress,
                arrivals::wakeUp);
    }

    private ConsensusAgent dutyCycle(
            final Environment environment,
            final ClientTraffic traffic,
            final ClientRequests requests,
            final WaitingReads waitingReads,
            final EgressRing egress,
            final CommandVersions versions) {
        return new ConsensusAgent(
                new CyclePace(config, environment.clock(), arrivals),
                new PeerExchange(raft, transport, reports, states, originSearch(), versions, addresses),
                traffic,
                driver(waitingReads, egress),
                new DiskWork(config, environment.clock(), raft, syncAgent, diskAgent, stageTimes),
                new StateWork(config, environment.clock(), apply, snapshots, stageTimes),
                availabilityCheck(requests, waitingReads),
                statusPublisher);
    }

    private ApplyAgent applyAgent(
            final StateMachine stateMachine, final ReadQueue reads, final EgressRing egress, final long gatewayId) {
        return new ApplyAgent(
                recovery.log().newAppenderCursor(),
                stateMachine,
                new SessionTable(PartSettings.initialReplyBytes(config)),
                new MembershipApplier(config.nodeId(), raft, recovery, adminRequests, this::onMembership),
                reads,
                egress,
                gatewayId,
                config.getInt(NodeSetting.APPLY_BATCH),
                config.getInt(NodeSetting.MAX_RESPONSE_BYTES));
    }

    private CommandVersions commandVersions(final Environment environment) {
        final CommandVersions versions = new CommandVersions(
                config.nodeId(), newestCommandVersion, raft, recovery.log(), transport, reports, apply);
        SessionOwners.connect(config, environment.clock(), clientPort, apply, recovery.log(), versions);
        return versions;
    }

    private LeaderClock clock(
            final Environment environment, final CommandVersions versions, final StateMachine stateMachine) {
        return new LeaderClock(environment::timeMs, raft, recovery.log(), transport, apply, versions, stateMachine);
    }

    private BlockedCalls blockedCalls(final Environment environment) {
        return new BlockedCalls(config.nodeId(), environment.clock(), apply.runningCall(), clientPort::tellBusy);
    }

    private OriginSearch originSearch() {
        return new OriginSearch(config.nodeId(), raft, recovery.log(), origin, peerOrigins, hasOrigins());
    }

    private boolean hasOrigins() {
        return PartSettings.versions(config).contain(ProtocolVersions.LOG_ORIGINS);
    }

    private Transport transport(final Environment environment) {
        final LogStore log = recovery.log();
        final PeerDispatcher dispatcher = new PeerDispatcher(
                raft, peerOrigins, log, snapshots.messages(), reports, states, addresses, GROUP_ID, networkCounters);
        dispatcher.compareStamps(stamps);
        dispatcher.compareExceptions(states.exceptions());
        if (isWitness()) {
            dispatcher.storeNoPayloads();
        }
        final NodeIdentity identity = new NodeIdentity(
                config.clusterId(), config.nodeId(), recovery.identity().incarnation());
        return peerOrigins.guard(
                closing(environment.openTransport(
                        config, identity, dispatcher, PartSettings.maxMessageLength(config), networkCounters)),
                GROUP_ID);
    }

    private WaitingReads waitingReads(final Environment environment, final ReadQueue reads) {
        return new WaitingReads(
                reads, snapshots.requests(), new StateProof(environment.clock(), raft, transport, apply));
    }

    private ClientRequests requests(
            final WaitingReads reads, final ChangeRequests changes, final EgressRing egress, final LeaderClock clock) {
        return new ClientRequests(config, raft, recovery.log(), transport, reads, changes, egress, apply, clock);
    }

    private ClientTraffic traffic(
            final IngressRing ingress, final ClientRequests requests, final ChangeRequests changes) {
        final int batch = config.getInt(NodeSetting.INGRESS_BATCH);
        return new ClientTraffic(clientPort, ingress, requests, changes, adminRequests, raft, stageTimes, batch);
    }

    private RaftDriver driver(final WaitingReads reads, final EgressRing egress) {
        final RaftStorage storage = new RaftStorage(recovery, origin, stamps, syncAgent);
        final RoleChange roleChange = new RoleChange(reads, stageTimes, apply, egress, adminRequests, counters);
        final OutputRouter router = new OutputRouter(
                transport,
                // Limit the length of append messages. A follower whose log cannot grow may never have room for a
                // message above this limit.
                Math.min(config.getInt(NodeSetting.APPEND_MAX_BYTES), PartSettings.leastRoomBytes(config)),
                storage,
                apply,
                reads,
                snapshots,
                roleChange,
                stageTimes);
        reports.connect(router);
        states.connect(router);
        snapshots.connect(new SnapshotPublisher(transport, GROUP_ID), peerOrigins, this::onMembership);
        return new RaftDriver(raft, router, leadership, storage);
    }

    private AvailabilityCheck availabilityCheck(final ClientRequests requests, final WaitingReads reads) {
        return new AvailabilityCheck(
                config,
                raft,
                requests,
                apply,
                adminRequests,
                gracefulStop,
                new StrandedReads(reads, networkCounters, AvailabilityCheck.leaderWaitTicks(config)),
                new FirstElection(config, raft, addresses::nodeIds, this::isConnected, this::hasLog),
                this::isConnected);
    }

    private List<Metric> metrics(final Disk disk, final ClientTraffic traffic) {
        return NodeMetrics.of(
                status,
                counters,
                clientPort.counters(),
                networkCounters,
                apply,
                syncAgent,
                stageTimes.times(),
                traffic,
                blockedCalls,
                archive,
                disk.freeBytes(config.dataDirectory()));
    }

    private IdleStrategy spinning(final Environment environment, final IdleStrategy sleep) {
        return new SpinningIdle(
                environment.clock(), TimeUnit.MICROSECONDS.toNanos(config.get(NodeSetting.IDLE_SPIN_US)), sleep);
    }

    /**
     * Returns whether a peer is connected and has sent its first message. That message contains the newest command version that the peer
     * can apply.
     */
    boolean isConnected(final int peerId) {
        return transport.isConnected(peerId) && reports.hasHeardFrom(peerId);
    }

    private boolean hasLog(final int peerId) {
        return peerOrigins.committedOriginOf(peerId).isKnown();
    }

    private boolean isTooOld(final int peerId) {
        final boolean lacksRules = transport.version(peerId) < ProtocolVersions.neededFor(raft.membership());
        return isConnected(peerId) && (lacksRules || reports.commandVersionOf(peerId) < apply.commandVersion());
    }

    /** Called after the core has received a membership from an entry or a snapshot. */
    private void onMembership() {
        witnessRule.checkOwnRole();
        zones.update();
    }

    /** Called on a thread that syncs the log. */
    private void onSynced() {
        arrivals.wakeUp();
        segmentAgent.wake();
    }

    private Agent diskAgent(final Disk disk, final PeerIndexes peerIndexes) {
        final List<Agent> agents = new ArrayList<>(List.of(snapshots.agent(), peerIndexes, addressFile, archive));
        if (config.threadingMode() != ThreadingMode.SHARED) {
            agents.add(segmentAgent);
        }
        if (stageTimes.isOn()) {
            agents.add(closing(StageFileWriter.create(
                    disk, config.dataDirectory().resolve(StageFile.NAME), recovery.identity(), stageTimes)));
        }
        return new CompositeAgent(agents);
    }

    private StatusSource statusSource() {
        return new StatusSource() {
            @Override
            public void fill(final StatusReplyEncoder reply) {
                fillStatus(reply);
            }

            @Override
            public long logOrigin() {
                return origin.get().number();
            }
        };
    }

    private void fillStatus(final StatusReplyEncoder reply) {
        statusPublisher.fill(reply);
        states.fill(reply);
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            reply.commitTimes(bucket, stageTimes.times().commitTimes().count(bucket));
        }
        reply.elections(counters.termsLed())
                .badPeerFrames(networkCounters.get(NetworkCounter.BAD_MESSAGES)
                        + networkCounters.get(NetworkCounter.BAD_HANDSHAKES))
                .badClientFrames(clientPort.counters().badFrames())
                .connections((int) clientPort.counters().connections())
                .newestCommandVersion(newestCommandVersion)
                .zone(zones.own())
                .witness(isWitness() ? 1 : 0)
                .syncMode(config.syncPolicy() == SyncPolicy.NEVER ? SyncMode.NEVER : SyncMode.EVERY_BATCH)
                .putDataDirectory(dataDirectory, 0, dataDirectory.length);
    }
}
