package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ApplyPool;
import io.balsa.apply.ApplyTurns;
import io.balsa.client.IngressHandler;
import io.balsa.client.SessionGuard;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.ReplicaLog;
import io.balsa.network.Feature;
import io.balsa.network.Transport;
import io.balsa.node.CommandStage;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.leadership.LeadershipNotice;
import io.balsa.node.replica.members.Addresses;
import io.balsa.node.replica.members.ChangeRequests;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.SnapshotPublisher;
import io.balsa.node.replica.peers.SpareFollowers;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.requests.CommandVersions;
import io.balsa.node.replica.requests.LeaderClock;
import io.balsa.node.replica.requests.SessionOwners;
import io.balsa.node.replica.requests.StateProof;
import io.balsa.node.replica.requests.WaitingReads;
import io.balsa.node.settings.PartSettings;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StageRecorder;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * One Raft group on this node. A replica owns no thread, socket or ring. Its host calls the steps below, in this order, in each duty cycle.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class Replica {
    /** Id of the only group of a {@code RaftNode}. Each message between members contains the id of its group. */
    public static final int GROUP_ID = 0;

    /**
     * The time limit for one batch is the duration of a tick divided by this number. A cycle has four batches: entries, queries, local
     * queries and events. A batch can take up to twice its limit, because the clock is not read after each item. Even then, the four
     * batches fit into one tick, because 4 * 2 = 8.
     */
    private static final int LIMITS_PER_CYCLE = 8;

    private final ReplicaParts parts;
    private final Raft raft;
    private final boolean hasGroups;
    private final Addresses addresses;
    private final Transport peers;
    private final ApplyAgent apply;
    private final StageRecorder stageTimes;
    private final CommandVersions versions;
    private final SessionOwners sessionOwners;
    private final ChangeRequests changes;
    private final ClientRequests requests;
    private final LeadershipNotice leadership;
    private final ReplicaRest rest;
    private final OriginSearch originSearch;
    private final SpareFollowers spares;
    private final OutputRouter output;
    private final AvailabilityCheck availability;
    /** Null on a {@code RaftNode}. */
    private final @Nullable Routine routine;
    /** Null if the state machine runs in the duty cycle. */
    private @Nullable ApplyTurns turns;

    /** Takes over a state machine that delays the other groups; null if it must stay in the duty cycle. */
    private final @Nullable ApplyPool poolIfSlow;
    /** Null on a {@code RaftNode}. */
    private @Nullable ReplicaSplits splits;
    /** Whether a tick has found the state lent to the apply thread. */
    private boolean isStateTickOwed;
    /** The applied index when the cycle last had the state. During a turn, the index rises before the responses may leave. */
    private long answerableIndex;
    /** The members that the host knows of; null when closed. */
    private @Nullable Membership toldMembers;

    /** Connects recovered parts with the host's transport. */
    public Replica(final ReplicaParts parts, final HostServices host, final Transport peers) {
        final NodeConfig config = parts.config();
        final int nodeId = config.nodeId();
        final ReplicaLog log = parts.log();
        final Features features = parts.features();
        this.parts = parts;
        this.peers = peers;
        raft = parts.raft();
        apply = parts.apply();
        stageTimes = host.hasGroups() ? new StageRecorder(host.stageTimes()) : host.stageTimes();
        features.connect(peers::version);
        apply.limitTime(host.clock(), LeadershipNotice.tickNs(config) / LIMITS_PER_CYCLE);
        final ApplyPool pool = host.applyPool();
        turns = pool != null && PartSettings.hasApplyThread(config, parts.stateMachine()) ? apply.runOn(pool) : null;
        hasGroups = host.hasGroups();
        poolIfSlow = hasGroups && config.get(NodeSetting.APPLY_THREAD) != 0 ? pool : null;

        versions = new CommandVersions(
                config, parts.stateMachine(), host.clock(), raft, log, features, apply, parts.status());
        sessionOwners = new SessionOwners(config, host.clock(), apply, log);
        changes = new ChangeRequests(nodeId, raft, parts.handOver(), parts.adminRequests(), apply, host.replies());
        final LeaderClock clock =
                new LeaderClock(host.timeMs(), raft, log, features, apply, versions, parts.stateMachine());
        final WaitingReads reads = new WaitingReads(
                parts.reads(), parts.snapshots().requests(), new StateProof(host.clock(), raft, peers, apply));
        requests = new ClientRequests(config, raft, log, features, reads, changes, host.replies(), apply, clock);
        leadership = new LeadershipNotice(config, raft, apply, features, host.hasGroups());
        originSearch = new OriginSearch(
                nodeId, raft, log, parts.origin(), parts.peerOrigins(), PartSettings.uses(config, Feature.LOG_ORIGINS));

        final RaftStorage storage =
                new RaftStorage(nodeId, parts.recovery().state(), log, parts.origin(), parts.stamps());
        final RoleChange roleChange =
                new RoleChange(reads, stageTimes, apply, host.replies(), parts.adminRequests(), parts.counters());
        // With many groups, a follower syncs for the other groups anyway, so holding entries back would save nothing.
        spares = new SpareFollowers(
                raft.status(),
                host.hasGroups() ? 0 : PartSettings.spareHoldNs(config),
                host.clock().nanoTime());
        output = new OutputRouter(peers, parts, storage, reads, roleChange, stageTimes, spares);
        parts.reports().connect(output);
        parts.states().connect(output);
        parts.snapshots()
                .connect(
                        new SnapshotPublisher(peers, parts.groupId(), parts.codecs()),
                        parts.peerOrigins(),
                        parts::onMembership);
        addresses = host.addresses();
        parts.status().useAddresses(addresses::members);
        availability = new AvailabilityCheck(parts, host, requests, reads);
        rest = new ReplicaRest(parts, leadership, clock);
        routine = hasGroups
                ? new Routine(
                        parts, leadership, clock, availability, host.clock().nanoTime())
                : null;
        parts.status().update(raft);
        tellMembers(raft.membership());
    }

    /** Lets the group split. Called before the first turn. */
    public ReplicaSplits allowSplits(final SplitHost host) {
        splits = new ReplicaSplits(parts, output, host);
        parts.dispatcher().reportSplits(splits);
        return splits;
    }

    /** See {@link ReplicaSplits#approaches}. */
    public boolean approaches(final long splitIndex) {
        return Objects.requireNonNull(splits).approaches(splitIndex);
    }

    private void tellMembers(final @Nullable Membership members) {
        if (!Objects.equals(members, toldMembers)) {
            addresses.onMembership(toldMembers, members);
            toldMembers = members;
        }
    }

    /** Returns whether another thread has work for this replica. */
    public boolean isPending() {
        return (turns != null && turns.isPending())
                || apply.hasLateAnswers()
                || parts.adminRequests().isPending()
                || parts.snapshots().isPending();
    }

    /** Takes the state back from the apply thread if that thread has finished its turn, and compares its exceptions. Returns the amount of work. */
    public int takeInApplied() {
        parts.tickCore();
        if (isInRoutine()) {
            return 0;
        }
        final int work = turns == null ? 0 : turns.takeBack();
        if (isStateTickOwed) {
            tickState();
        }
        parts.states().exceptions().doWork();
        return work;
    }

    /**
     * Passes new work to the core: the time if a timer has expired, a batch of client requests, and the requests of operators.
     *
     * @param batch gives client requests to a handler, and returns their number
     */
    public int submit(final ToIntFunction<IngressHandler> batch, final long nowNs) {
        final long lastIndex = raft.lastIndex();
        final int taken = requests.startCycle() + batch.applyAsInt(requests);
        stageTimes.begin(lastIndex + 1, raft.lastIndex(), nowNs);
        if (routine != null && taken != requests.appendedCount()) {
            routine.interrupt();
        }
        return isInRoutine() ? taken : taken + parts.adminRequests().doWork();
    }

    /** Handles the end of a sync. */
    public void onPersisted(final long sequence) {
        parts.tickCore();
        raft.onPersisted(sequence);
        parts.schedule().markRoutine();
        stageTimes.reach(CommandStage.DURABLE, raft.status().persistedIndex());
    }

    /** Handles a sync that takes too long. A leader steps down: it delays the whole group, and another node may have a better disk. */
    public void onSyncStalled(final long forNs) {
        if (raft.isLeader()) {
            NodeEvents.syncStalled(parts.config().nodeId(), TimeUnit.NANOSECONDS.toMillis(forNs));
            raft.stepDown();
            parts.schedule().markReady();
        }
    }

    /**
     * Handles a tick. A leader also runs the ticks that it missed. Otherwise its heartbeats would be late after a long cycle or a pause.
     * One call runs at most the ticks of one heartbeat interval.
     */
    public void tick(final long nowNs, final long missedTicks) {
        raft.onClock(nowNs);
        parts.tickCore();
        final int untilHeartbeat = raft.status().config().heartbeatTicks() - 1;
        for (long missed = Math.min(missedTicks, untilHeartbeat); missed > 0 && raft.isLeader(); missed--) {
            raft.tick();
        }
        availability.tick(nowNs);
        parts.status()
                .tick(nowNs, raft.status().leaderCommitIndex(), apply.appliedIndex(), availability.rejectsWrites());
        if (routine == null) {
            parts.reports().tick();
        } else {
            routine.tick(nowNs);
        }
        originSearch.tick();
        tickState();
        parts.snapshots().tick();
        apply.tick();
        if (splits != null) {
            splits.tick();
        }
    }

    private void tickState() {
        isStateTickOwed = apply.isLent();
        if (!isStateTickOwed) {
            versions.tick();
            parts.states().tick();
        }
    }

    /**
     * Executes the outputs of the core, and returns the amount of work. If this node might lose leadership, the listeners are
     * notified first, because an outgoing message may help to elect another node.
     */
    public int drain(final long nowNs) {
        if (!isInRoutine()) {
            leadership.update(nowNs);
        }
        if (routine == null) {
            spares.beforeDrain(nowNs);
            return (raft.drain(output) ? 1 : 0) + spares.afterDrain();
        }
        final boolean hasOutput = routine.drain(output, nowNs);
        if (!routine.isOn()) {
            // Sends a changed origin. The loop does this only for a sole replica.
            peers.doWork(nowNs);
        }
        return hasOutput ? 1 : 0;
    }

    /** Returns whether the steps of this turn skip all parts that replication does not need. */
    public boolean isInRoutine() {
        return routine != null && routine.isOn();
    }

    /** Reports an input that ends the {@link Routine}. */
    public void onNews() {
        if (routine != null) {
            routine.onNews();
        }
    }

    /** Returns the nanoseconds from the last {@link #drain} until the next one is due, even without a tick or an input. */
    public long drainDueInNs() {
        return spares.dueInNs();
    }

    /**
     * Applies entries, answers queries and operators, and takes and installs snapshots. This work has a time limit. If cycles were longer
     * than a tick, heartbeats would be late, and a leader would notice too late that its lease has ended.
     */
    public int apply() {
        if (isInRoutine() && raft.commitIndex() == answerableIndex) {
            return 0;
        }
        if (poolIfSlow != null && apply.needsThread()) {
            turns = apply.runOn(poolIfSlow);
        }
        final int applied = apply.sendLateAnswers() + (turns == null ? apply.doWork() : 0);
        if (hasGroups && apply.isHeldUp()) {
            parts.schedule().wakeUp();
        }
        if (!apply.isLent()) {
            answerableIndex = apply.appliedIndex();
            stageTimes.reach(CommandStage.APPLIED, answerableIndex);
        }
        if (isInRoutine() && turns == null && !parts.snapshots().mayBeDue(answerableIndex)) {
            return applied;
        }
        final int work = applied
                + (splits == null ? 0 : splits.doWork())
                + parts.snapshots().doWork()
                + changes.doWork()
                + (turns == null ? 0 : turns.lend());
        if (routine != null) {
            routine.interrupt();
            routine.keepAwake(changes.owesAnswer() || (splits != null && splits.isCampaigning()));
        }
        return work;
    }

    /** Records that the host has sent the answers to all applied commands. */
    public void onAnswersSent() {
        stageTimes.reach(CommandStage.ANSWERED, answerableIndex);
    }

    /** Shows the results of this cycle to other threads. */
    public void publish() {
        final PublishedStatus status = parts.status();
        if (isInRoutine()) {
            status.update(raft);
            status.update(apply);
            return;
        }
        status.update(parts.origin());
        status.update(raft);
        tellMembers(raft.membership());
        status.update(apply);
        status.update(parts.snapshots());
    }

    /** Publishes that the replica has stopped, notifies the leadership listeners, and fails the requests of operators. */
    public void close() {
        CloseHelper.close(parts.links());
        parts.status().onStopped();
        tellMembers(null);
        leadership.close();
        parts.adminRequests().close();
    }

    /** Releases what the apply thread has left. All threads of the host must have ended. */
    public void closeTurns() {
        if (turns != null) {
            turns.close();
        }
    }

    public ReplicaRest rest() {
        return rest;
    }

    /** Only for a host with many groups. */
    public Routine routine() {
        return Objects.requireNonNull(routine);
    }

    public ReplicaParts parts() {
        return parts;
    }

    public SessionGuard sessionOwners() {
        return sessionOwners;
    }

    public LeadershipNotice leadership() {
        return leadership;
    }
}
