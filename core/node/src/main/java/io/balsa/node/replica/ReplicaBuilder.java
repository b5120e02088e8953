package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.call.BorrowedViews;
import io.balsa.consensus.InvariantViolation;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.network.Transport;
import io.balsa.node.replica.leadership.Fitness;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.leadership.LeadershipNotice;
import io.balsa.node.replica.leadership.MissingLeader;
import io.balsa.node.replica.leadership.StuckCommits;
import io.balsa.node.replica.members.AdminRequests;
import io.balsa.node.replica.members.ChangeRequests;
import io.balsa.node.replica.members.PeerFacts;
import io.balsa.node.replica.members.WitnessRule;
import io.balsa.node.replica.peers.AnnouncementHandler;
import io.balsa.node.replica.peers.CatchUp;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.PeerDispatcher;
import io.balsa.node.replica.peers.PeerIndexes;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.node.replica.peers.TermStamps;
import io.balsa.node.replica.peers.Zones;
import io.balsa.node.replica.quarantine.Quarantine;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.requests.CommandGate;
import io.balsa.node.replica.requests.CommandVersions;
import io.balsa.node.replica.requests.EventFlow;
import io.balsa.node.replica.requests.FollowerLag;
import io.balsa.node.replica.requests.LeaderClock;
import io.balsa.node.replica.requests.Rebuild;
import io.balsa.node.replica.requests.SessionKeeper;
import io.balsa.node.replica.requests.StateProof;
import io.balsa.node.replica.requests.StrandedReads;
import io.balsa.node.replica.requests.WaitingReads;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.replica.turn.Topic;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotThread;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.NodeCounters;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the parts of a replica. A host can add parts of its own, and then calls {@code Replica.start}.
 *
 * <p>The builder is dropped afterwards, with all that the recovery has read. So no lambda here may use a field.
 *
 * <p>Threading: the loop, or the thread that starts it.
 */
public final class ReplicaBuilder {
    /**
     * The time limit for one batch is the duration of a tick divided by this number. A cycle has four batches: entries, queries, local
     * queries and events. A batch can take up to twice its limit, because the clock is not read after each item. Even then, the four
     * batches fit into one tick, because 4 * 2 = 8.
     */
    private static final int LIMITS_PER_CYCLE = 8;

    private final ReplicaConfig config;
    private final HostServices host;
    private final StartingState starting;
    private final ApplyAgent apply;
    private final @Nullable StateGuard stateGuard;
    private final PeerOrigins peerOrigins;
    private final Transport transport;
    private final PeerIndexes peerIndexes;
    private final TermStamps stamps;
    private final RaftStorage storage;
    private final HandOver handOver;
    private final Election election;
    private final WaitingReads reads;
    private final OutputRouter output;
    private final SnapshotPublisher offers;
    private @Nullable ReplicaSplits splits;
    private Consumer<InvariantViolation> beforeStop = violation -> {};

    // The replica keeps these.
    final GroupSeat seat;
    final Agenda agenda;
    final ReplicaLog log;
    final Raft raft;
    final LocalReplica local;
    final NodeCounters counters;
    final Features features;
    final PeerReports reports;
    final AdminRequests adminRequests;
    final GracefulStop gracefulStop;
    final SnapshotWork snapshots;
    final StateComparison states;
    final StateWork state;
    final LeaderClock clock;
    final ClientRequests requests;
    final LeadershipNotice leadership;
    final CorePace core;
    final StatusWriter statusWriter;

    /** @param starting the state, with its snapshot loaded */
    public ReplicaBuilder(
            final ReplicaConfig config,
            final GroupSeat seat,
            final RaftConfig raftConfig,
            final StartingState starting,
            final LogOrigin origin) {
        final int nodeId = config.nodeId();
        final NodeRecovery recovery = starting.recovery;
        final Schedule schedule = seat.schedule();
        this.config = config;
        this.seat = seat;
        this.starting = starting;
        host = starting.host;
        apply = starting.apply;
        stateGuard = apply.state().rights().machine();
        log = recovery.log();
        counters = new NodeCounters(nodeId);
        agenda = new Agenda(schedule, BorrowedViews.REVOKED && config.isInvoked());

        raft = recovery.newCore(raftConfig);
        // Turns the marks on, before this replica can begin a read round.
        raft.failover();
        recovery.forEachMembershipEntry(raft::onMembershipEntry);
        origin.onCommit(raft.commitIndex());
        origin.writeWith(log::writeMark);
        final Runnable wakeUp = schedule::wakeUp;
        log.onReadable(wakeUp);
        local = new LocalReplica(raft, log, origin, recovery.snapshots(), apply);

        peerOrigins = new PeerOrigins(nodeId, raft.origins(), origin, agenda.marker(Topic.ORIGIN));
        transport = peerOrigins.guard(seat.peers(), seat.groupId(), seat.peers().codecs());
        stamps = new TermStamps(raft, log);
        storage = new RaftStorage(nodeId, recovery.state(), log, origin, stamps);
        final Zones zones = new Zones(config, raft);
        peerIndexes = new PeerIndexes(nodeId, recovery.state());
        final int commandVersion = config.newestCommandVersion(starting.machine);
        reports = new PeerReports(config, raft, peerIndexes, zones, commandVersion, schedule, seat.peers());
        features = new Features(nodeId, raft.status(), reports, transport);
        election = new Election(raft, seat, features, apply);

        handOver = new HandOver(raft, reports::isLagging);
        final WitnessRule witnessRule = new WitnessRule(config, raft, features);
        adminRequests = newAdminRequests(witnessRule, features, apply);
        gracefulStop = new GracefulStop(config.timing().electionTicks(), schedule);
        final Runnable onMembership = onMembership(witnessRule, zones, agenda);
        starting.memberships.connect(raft, adminRequests, onMembership);

        apply.wakeWith(wakeUp);
        recovery.replay(apply, raft.status());
        snapshots = new SnapshotWork(host.snapshots(), host.addresses()::nodeIds, local, host.replies(), wakeUp);
        offers = new SnapshotPublisher(transport, seat.groupId(), seat.peers().codecs());
        snapshots.connect(offers, peerOrigins, onMembership);
        states = new StateComparison(
                config,
                host.clock(),
                raft,
                apply,
                apply.state(),
                new Quarantine(local, apply.state(), snapshots, wakeUp),
                counters);
        state = newStateWork();

        reads = newReads();
        clock = newClock();
        requests = newRequests();
        leadership = new LeadershipNotice(
                config.timing(), raft, apply, host.addresses().leaseLimits(), host.turnGapNs(), schedule);
        output = newOutput();
        core = new CorePace(raft, log, seat, election, output, config.spareHoldNs());
        statusWriter = new StatusWriter(seat, local, snapshots, host.addresses());
    }

    private AdminRequests newAdminRequests(
            final WitnessRule witnessRule, final Features peers, final ApplyAgent agent) {
        return new AdminRequests(
                config,
                handOver,
                seat.status(),
                log,
                host.addresses(),
                () -> new PeerFacts(
                        peers::isConnected,
                        peerId -> peers.isTooOld(peerId, agent.commandVersion()),
                        peers::askApplied,
                        agent::appliedIndex),
                witnessRule,
                seat.schedule());
    }

    /** Returns what follows when the core has received a membership from an entry or a snapshot. */
    private static Runnable onMembership(final WitnessRule witnessRule, final Zones zones, final Agenda agenda) {
        return () -> {
            witnessRule.checkOwnRole();
            zones.update();
            agenda.onNews();
        };
    }

    private StateWork newStateWork() {
        apply.limitTime(host.clock(), config.timing().tickNs() / LIMITS_PER_CYCLE);
        return new StateWork(
                apply,
                snapshots,
                agenda,
                seat,
                config.hasApplyThread(starting.machine) ? host.applyPool() : null,
                host.slowPool(),
                starting.machine instanceof TimedStateMachine);
    }

    private WaitingReads newReads() {
        final Rebuild rebuild = new Rebuild(raft.status(), apply, seat.status());
        agenda.add(Topic.REBUILD, rebuild);
        final StateProof proof = new StateProof(
                host.clock(), raft, transport, apply, host.addresses().leaseLimits(), rebuild);
        return new WaitingReads(starting.reads, snapshots.requests(), proof, agenda);
    }

    private LeaderClock newClock() {
        final StateMachine machine = starting.machine;
        final CommandVersions versions =
                new CommandVersions(config, machine, host.clock(), raft, log, features, apply, seat.status());
        agenda.add(Topic.VERSIONS, versions);
        return new LeaderClock(
                host.timeMs(),
                host.clock(),
                raft,
                log,
                apply,
                versions,
                machine,
                config.timing().tickMs());
    }

    private ClientRequests newRequests() {
        final ChangeRequests changes =
                new ChangeRequests(config.nodeId(), raft, handOver, adminRequests, host.replies());
        final FollowerLag followers =
                new FollowerLag(raft, reports, features, apply, config.timing().tickNs());
        final EventFlow events = starting.machine instanceof SessionStateMachine
                ? new EventFlow(raft, log, apply, features, config.peerVersions())
                : null;
        final CommandGate gate = new CommandGate(raft, apply, followers, events, agenda);
        if (events != null) {
            agenda.add(Topic.EVENTS, events);
        }
        agenda.add(Topic.FOLLOWERS, followers);
        agenda.add(Topic.GATE, gate);
        agenda.add(Topic.TIMERS, clock);
        agenda.add(Topic.ADMIN, changes);
        final SessionKeeper keeper = new SessionKeeper(raft, apply, host.clock());
        agenda.add(Topic.SESSIONS, keeper);
        return new ClientRequests(config, raft, log, reads, changes, host.replies(), apply, clock, gate, keeper);
    }

    private OutputRouter newOutput() {
        return new OutputRouter(
                transport,
                seat,
                config.maxAppendBytes(),
                storage,
                state,
                reads,
                snapshots,
                new RoleChange(raft.status(), reads, seat.stageTimes(), apply, host.replies(), adminRequests, counters),
                agenda,
                election);
    }

    /** Returns the agent that stores what the peers report. */
    public PeerIndexes peerIndexes() {
        return peerIndexes;
    }

    /** Returns the connections as the replica uses them: the origin of its log goes first, and a foreign peer gets nothing else. */
    public Transport transport() {
        return transport;
    }

    /** Lets a replica without data wait for its first members, and for those that its cluster has gained. */
    public void awaitMembers(final Founding founding) {
        final LaterMembers later = new LaterMembers(config, raft, host.addresses()::nodeIds, features::isConnected);
        agenda.add(Topic.FIRST_ELECTION, new NodeFounding(raft, founding, later));
    }

    /** Sets what runs when a message stops the replica, after the commit mark is stored in memory. */
    public void beforeStop(final Consumer<InvariantViolation> action) {
        final PeerReports kept = reports;
        beforeStop = violation -> {
            kept.storeCommit();
            action.accept(violation);
        };
    }

    /** Ends a mark when the replica has become a voter. */
    public void watchMove(final MoveMark mark) {
        mark.watch(raft.status());
        agenda.add(Topic.MOVE, mark);
    }

    /**
     * Lets the group split.
     *
     * @param split the split that has just written the group's first snapshot, or null
     */
    public ReplicaSplits allowSplits(
            final ReplicaLinks links, final SplitHost children, final @Nullable NewGroup split) {
        final ChildStart child = new ChildStart(local, seat, links);
        final ReplicaSplits added =
                new ReplicaSplits(local, starting.recovery.state(), snapshots, seat, links, output, children);
        splits = added;
        apply.state().splits().allow(seat.groupId(), children.refusalsOf(seat.groupId()));
        added.reportTo(states.exceptions());
        requests.markCommands(true);
        agenda.add(Topic.CHILD, child);
        agenda.add(Topic.SPLITS, added);
        if (split != null) {
            snapshots.load(
                    apply.state(),
                    local.store().newReader(Objects.requireNonNull(local.store().latest())));
            election.leaveToCaller();
            child.start(split);
        }
        return added;
    }

    /** Adds the last parts. From now on, the replica gets the messages of its peers. */
    void start(final AnnouncementHandler announcements) {
        reports.exchangeKeysOf(stateGuard);
        reports.connect(output);
        reports.reportApplied(catchUpOf(apply, host.snapshots()));
        states.connect(output);
        addAvailability();
        agenda.add(Topic.REPORTS, reports);
        agenda.add(Topic.ORIGIN, new OriginSearch(config.nodeId(), raft, log, local.origin(), peerOrigins));
        agenda.add(Topic.COMPARISON, states);
        agenda.add(Topic.SNAPSHOTS, new SnapshotSteps(snapshots));
        agenda.add(Topic.APPLY, state);
        agenda.add(Topic.LEASE, leadership);
        statusWriter.open();
        seat.peers().listen(new Inbox(newDispatcher(announcements), raft, core, agenda, reports, seat));
    }

    /** A quarantined learner reports no progress, so that it does not become a voter. */
    private static Supplier<CatchUp> catchUpOf(final ApplyAgent agent, final SnapshotThread snapshots) {
        return () ->
                agent.isQuarantined() ? CatchUp.NONE : new CatchUp(agent.appliedIndex(), snapshots.receivedParts());
    }

    private void addAvailability() {
        final int nodeId = config.nodeId();
        final int waitTicks = config.timing().leaderWaitTicks();
        final Fitness fitness = new Fitness(
                config,
                raft.status(),
                apply,
                log,
                snapshots,
                reports::tellLagging,
                host.clock().nanoTime());
        agenda.add(
                Topic.HEALTH,
                new Health(
                        fitness,
                        new StuckCommits(
                                nodeId,
                                config.timing().syncStallTicks(),
                                config.timing().electionTicks()),
                        handOver,
                        requests,
                        adminRequests,
                        new StrandedReads(reads, host.networkCounters(), waitTicks),
                        new MissingLeader(nodeId, waitTicks, features::isConnected),
                        new WriteObstacles(
                                config,
                                raft,
                                seat.status(),
                                gracefulStop,
                                reports,
                                requests,
                                stateGuard,
                                starting.machine::whyNoClients),
                        seat.status()));
        agenda.add(
                Topic.SUCCESSION, new Succession(config, handOver, features, fitness, apply, requests, gracefulStop));
    }

    private PeerDispatcher newDispatcher(final AnnouncementHandler announcements) {
        final PeerDispatcher dispatcher = new PeerDispatcher(
                raft,
                peerOrigins,
                log,
                snapshots.messages(),
                reports,
                states,
                announcements,
                seat.groupId(),
                host.networkCounters(),
                seat.peers().codecs());
        dispatcher.compareStamps(stamps);
        dispatcher.beforeStop(beforeStop);
        dispatcher.compareExceptions(states.exceptions());
        dispatcher.passVoteRequests(election);
        if (splits != null) {
            dispatcher.reportSplits(splits);
        }
        if (config.isWitness()) {
            dispatcher.storeNoPayloads();
        }
        return dispatcher;
    }
}
