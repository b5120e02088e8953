package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.apply.WitnessMachine;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.Role;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.Transport;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.members.AdminRequests;
import io.balsa.node.replica.members.WitnessRule;
import io.balsa.node.replica.peers.AnnouncementHandler;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.PeerCodecs;
import io.balsa.node.replica.peers.PeerDispatcher;
import io.balsa.node.replica.peers.PeerIndexes;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.peers.PeerRouter;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.peers.TermStamps;
import io.balsa.node.replica.peers.Zones;
import io.balsa.node.settings.PartSettings;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.NodeCounters;
import io.balsa.node.status.PublishedStatus;
import io.balsa.statemachine.StateMachine;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of one Raft group on this node, as recovered from its files. None of these parts needs a connection. So the host opens its ports
 * only after the state is loaded, and then builds a {@link Replica} from the parts.
 *
 * <p>Threading: the thread that starts the node, then the consensus duty cycle.
 */
public final class ReplicaParts {
    private final NodeConfig config;
    private final GroupSeat seat;
    private final NodeRecovery recovery;
    private final ReplicaLog log;
    private final LogOrigin origin;
    private final PublishedStatus status;
    private final StateMachine stateMachine;
    private final NodeCounters counters;
    private final Raft raft;
    private final boolean hasGroups;
    private final PeerOrigins peerOrigins;
    private final TermStamps stamps;
    private final Zones zones;
    private final PeerIndexes peerIndexes;
    private final PeerReports reports;
    private final Features features;
    private final HandOver handOver;
    private final AdminRequests adminRequests;
    private final GracefulStop gracefulStop;
    private final ReadQueue reads;
    private final ApplyAgent apply;
    private final SnapshotWork snapshots;
    private final StateComparison states;
    private final WitnessRule witnessRule;
    private final int newestCommandVersion;

    private @Nullable PeerCodecs codecs;
    private @Nullable ReplicaLinks links;
    private @Nullable PeerDispatcher dispatcher;

    /** The tick of the loop that the core has reached. */
    private long coreTick;

    public ReplicaParts(
            final NodeConfig config,
            final GroupSeat seat,
            final RaftConfig raftConfig,
            final NodeRecovery recovery,
            final LogOrigin origin,
            final StateMachine service,
            final PublishedStatus status,
            final HostServices host) {
        hasGroups = host.hasGroups();
        final int nodeId = config.nodeId();
        this.config = config;
        this.seat = seat;
        this.recovery = recovery;
        log = recovery.log();
        this.origin = origin;
        this.status = status;
        stateMachine = config.isOn(NodeSetting.WITNESS) ? new WitnessMachine() : service;
        newestCommandVersion = PartSettings.newestCommandVersion(config, stateMachine);
        counters = new NodeCounters(nodeId);
        status.onLogOpened(recovery.log());

        raft = new Raft(raftConfig, recovery.recoveredState());
        recovery.forEachMembershipEntry(raft::onMembershipEntry);
        origin.onCommit(raft.commitIndex());
        origin.writeWith(log::writeMark);
        peerOrigins = new PeerOrigins(nodeId, raft.origins(), origin);
        stamps = new TermStamps(raft, log);

        zones = new Zones(config, raft);
        peerIndexes = new PeerIndexes(nodeId, recovery.state());
        reports = new PeerReports(config, raft, peerIndexes, zones, newestCommandVersion);
        features = new Features(nodeId, raft.status(), reports);
        witnessRule = new WitnessRule(config, raft, features);
        handOver = new HandOver(raft, reports::isLagging);
        adminRequests = new AdminRequests(
                config, handOver, status, log, host.addresses(), features::isConnected, this::isTooOld, witnessRule);
        gracefulStop = new GracefulStop(config.getInt(NodeSetting.ELECTION_TICKS));

        reads = host.applyMemory()
                .newReadQueue(
                        config.getInt(NodeSetting.READ_QUEUE_BYTES), config.getInt(NodeSetting.MAX_COMMAND_BYTES));
        apply = applyAgent(host);
        reports.exchangeKeysOf(apply.rights().machine());
        apply.wakeWith(schedule()::wakeUp);
        try {
            recovery.restore(apply, raft.status());
            snapshots = new SnapshotWork(
                    host.snapshots(),
                    host.addresses()::nodeIds,
                    new LocalReplica(raft, log, origin, recovery.snapshots(), apply),
                    host.replies(),
                    schedule()::wakeUp);
            states = new StateComparison(config, host.clock(), raft, apply, counters);
        } catch (final Throwable e) {
            apply.state().closeTimers();
            throw e;
        }
    }

    private ApplyAgent applyAgent(final HostServices host) {
        return new ApplyAgent(
                log.newCursor(),
                stateMachine,
                new SessionTable(host.hasGroups() ? 0 : PartSettings.initialReplyBytes(config)),
                new MembershipApplier(config.nodeId(), raft, adminRequests, this::onMembership),
                reads,
                host.replies(),
                host.gatewayId(),
                host.applyMemory());
    }

    /** Adds the group to the router of a host with many groups. Returns the transport for its {@link Replica}, which removes it at its end. */
    public Transport attach(final PeerRouter router, final HostServices host) {
        coreTick = schedule().ticks();
        codecs = router.codecs();
        reports.storeAtOnce();
        links = router.add(
                groupId(), newDispatcher(AnnouncementHandler.NONE, host.networkCounters()), new ReplicaLinks.Owner() {
                    @Override
                    public void markReady() {
                        tickCore();
                        schedule().markReady();
                    }

                    @Override
                    public void markRoutine() {
                        tickCore();
                        schedule().markRoutine();
                    }

                    @Override
                    public boolean isCandidate() {
                        return raft.role() == Role.PRE_CANDIDATE;
                    }

                    @Override
                    public boolean isFirstCandidate() {
                        return Objects.requireNonNull(links).isFirstCandidate(raft.membership(), config.nodeId());
                    }

                    @Override
                    public void fail(final Throwable error) {
                        host.replicas()
                                .fail(Objects.requireNonNull(host.replicas().get(groupId())), error);
                    }
                });
        return peerOrigins.guard(links, groupId(), codecs());
    }

    /**
     * Runs the ticks that the core has missed, because its loop visits it only now and then. Called before each input. Otherwise a message
     * of the leader would seem older than it is, and this replica could vote during the leader's lease.
     */
    void tickCore() {
        final long missed = schedule().ticks() - coreTick;
        if (missed > 0) {
            coreTick += missed;
            if (links != null && raft.rest().ignoresTicks()) {
                return;
            }
            for (long left = Math.min(missed, raft.status().config().maxElectionTicks()); left > 0; left--) {
                raft.tick();
            }
        }
    }

    /** Returns null for the replica of a {@code RaftNode}, which has the connections to itself. */
    public @Nullable ReplicaLinks links() {
        return links;
    }

    public PeerCodecs codecs() {
        if (codecs == null) {
            codecs = new PeerCodecs();
        }
        return codecs;
    }

    /** Creates the handler for the messages of other members. */
    public FrameHandler newDispatcher(final AnnouncementHandler addresses, final NetworkCounters networkCounters) {
        dispatcher = new PeerDispatcher(
                raft,
                peerOrigins,
                log,
                snapshots.messages(),
                reports,
                states,
                addresses,
                groupId(),
                networkCounters,
                codecs());
        dispatcher.compareStamps(stamps);
        if (hasGroups) {
            dispatcher.letLearnersRejoin();
        }
        dispatcher.compareExceptions(states.exceptions());
        if (config.isOn(NodeSetting.WITNESS)) {
            dispatcher.storeNoPayloads();
        }
        return dispatcher;
    }

    PeerDispatcher dispatcher() {
        return Objects.requireNonNull(dispatcher);
    }

    /** Called after the core has received a membership from an entry or a snapshot. */
    void onMembership() {
        witnessRule.checkOwnRole();
        zones.update();
    }

    private boolean isTooOld(final int peerId) {
        return features.isTooOld(peerId, apply.commandVersion());
    }

    /** Returns the newest command version that this node can apply. */
    public int newestCommandVersion() {
        return newestCommandVersion;
    }

    public int groupId() {
        return seat.groupId();
    }

    /** Returns the ids of the voters with which the group was created, sorted. */
    public int[] firstMembers() {
        return seat.firstMembers().voters();
    }

    public Schedule schedule() {
        return seat.schedule();
    }

    public NodeConfig config() {
        return config;
    }

    public NodeRecovery recovery() {
        return recovery;
    }

    public ReplicaLog log() {
        return log;
    }

    public LogOrigin origin() {
        return origin;
    }

    public PublishedStatus status() {
        return status;
    }

    public StateMachine stateMachine() {
        return stateMachine;
    }

    public NodeCounters counters() {
        return counters;
    }

    public Raft raft() {
        return raft;
    }

    public PeerOrigins peerOrigins() {
        return peerOrigins;
    }

    TermStamps stamps() {
        return stamps;
    }

    public Zones zones() {
        return zones;
    }

    public PeerIndexes peerIndexes() {
        return peerIndexes;
    }

    PeerReports reports() {
        return reports;
    }

    public Features features() {
        return features;
    }

    public HandOver handOver() {
        return handOver;
    }

    public AdminRequests adminRequests() {
        return adminRequests;
    }

    public GracefulStop gracefulStop() {
        return gracefulStop;
    }

    ReadQueue reads() {
        return reads;
    }

    public ApplyAgent apply() {
        return apply;
    }

    public SnapshotWork snapshots() {
        return snapshots;
    }

    public StateComparison states() {
        return states;
    }
}
