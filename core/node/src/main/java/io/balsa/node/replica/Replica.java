package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.client.ConnectedSessions;
import io.balsa.consensus.Raft;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.log.ReplicaLog;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.replica.leadership.LeadershipNotice;
import io.balsa.node.replica.members.AdminRequests;
import io.balsa.node.replica.peers.AnnouncementHandler;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.requests.CommandGate;
import io.balsa.node.replica.requests.LeaderClock;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.replica.turn.Topic;
import io.balsa.node.snapshot.LocalReplica;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.NodeCounters;
import io.balsa.node.status.PublishedStatus;
import io.balsa.node.status.StageRecorder;
import io.balsa.node.status.StageRecorder.Stage;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One Raft group on this node. A replica owns no thread, socket or ring. In a turn, its loop calls {@link #submit}, {@link #drain},
 * {@link #apply} and {@link #endTurn}. An input that concerns only the core needs no turn, see {@link #tryFinishInput}.
 *
 * <p>Threading: the consensus duty cycle. Other threads may use the accessors.
 */
public final class Replica {
    /** Id of the only group of a {@code RaftNode}. Each message between members contains the id of its group. */
    public static final int GROUP_ID = 0;

    private final int groupId;
    private final Schedule schedule;
    private final Raft raft;
    private final Agenda agenda;
    private final CorePace core;
    private final ClientRequests requests;
    private final LeaderClock clock;
    private final StateWork state;
    private final StatusWriter statusWriter;
    private final StageRecorder stageTimes;

    private final ReplicaLog log;

    // Only for the host.
    private final LocalReplica local;
    private final SnapshotWork snapshots;
    private final AdminRequests adminRequests;
    private final LeadershipNotice leadership;
    private final GracefulStop gracefulStop;
    private final StateComparison states;
    private final Features features;
    private final PeerReports reports;
    private final NodeCounters counters;

    /** The work of this turn that parts have done, and all its work. */
    private int partsWork;

    private int turnWork;
    private long sleepTicks;

    private Replica(final ReplicaBuilder built) {
        groupId = built.seat.groupId();
        schedule = built.seat.schedule();
        stageTimes = built.seat.stageTimes();
        raft = built.raft;
        agenda = built.agenda;
        core = built.core;
        requests = built.requests;
        clock = built.clock;
        state = built.state;
        statusWriter = built.statusWriter;
        log = built.log;
        local = built.local;
        snapshots = built.snapshots;
        adminRequests = built.adminRequests;
        leadership = built.leadership;
        gracefulStop = built.gracefulStop;
        states = built.states;
        features = built.features;
        reports = built.reports;
        counters = built.counters;
    }

    /** Returns a replica, which from now on gets the messages of its peers. */
    public static Replica start(final ReplicaBuilder builder, final AnnouncementHandler announcements) {
        builder.start(announcements);
        return new Replica(builder);
    }

    // ---- Inputs

    /** Marks all parts, after a {@link Schedule#wakeUp}. */
    public void onNews() {
        agenda.onNews();
    }

    /** Notes the end of a sync if the core cannot act on it before its next input. Returns false if it needs {@link #onPersisted}. */
    public boolean tryDeferPersisted(final long sequence) {
        return core.tryDeferPersisted(sequence);
    }

    /** Handles the end of a sync. */
    public void onPersisted(final long sequence) {
        core.catchUp();
        raft.onPersisted(sequence);
        stageTimes.reach(Stage.DURABLE, raft.status().persistedIndex());
        schedule.onInput();
    }

    /** Handles a sync that takes too long. A leader steps down: it delays the whole group, and another node may have a better disk. */
    public void onSyncStalled(final long forNs) {
        if (raft.isLeader()) {
            NodeEvents.syncStalled(counters.nodeId(), TimeUnit.NANOSECONDS.toMillis(forNs));
            raft.stepDown();
            schedule.markReady();
        }
    }

    /** Handles a tick. The loop then gives the replica a turn. */
    public void tick(final long nowNs, final long missedTicks) {
        core.tick(missedTicks);
        state.takeBack();
        agenda.tick(nowNs);
    }

    /**
     * Drains the core right after an input, while it is still in the processor's cache. Returns false if the replica needs a turn.
     * Otherwise {@link #sleepTicks} is up to date.
     */
    public boolean tryFinishInput(final long nowNs) {
        if (!agenda.isIdle()) {
            return false;
        }
        core.drainInput();
        return agenda.isIdle() && !endTurn(nowNs, false);
    }

    // ---- The steps of a turn

    /**
     * Passes new work to the core: the time if a timer has expired, a batch of client requests, and the inputs of the marked parts.
     *
     * @param batch gives client requests to a handler, and returns their number; null if none waits
     */
    public int submit(final @Nullable ToIntFunction<IngressHandler> batch, final long nowNs) {
        core.catchUp();
        int work = state.takeBack();
        if (batch != null
                || agenda.isMarked(Topic.GATE)
                || agenda.isMarked(Topic.TIMERS)
                || agenda.isMarked(Topic.HEALTH)) {
            final long lastIndex = raft.lastIndex();
            work += requests.startCycle(nowNs);
            final long earlierIndex = raft.lastIndex();
            final int takenCount = batch == null ? 0 : batch.applyAsInt(requests);
            clock.onRequests(earlierIndex, takenCount > 0, requests.gate().isHolding());
            work += takenCount;
            stageTimes.begin(lastIndex + 1, raft.lastIndex(), nowNs);
        }
        if (agenda.hasNews()) {
            core.onNews();
        }
        partsWork = agenda.beforeDrain(nowNs);
        turnWork = work + partsWork;
        return turnWork;
    }

    /** Executes the outputs of the core, and returns the amount of work. */
    public int drain(final long nowNs) {
        final int work = core.drain(nowNs);
        turnWork += work;
        return work;
    }

    /** Returns whether no part is marked, so that the turn needs no {@link #apply}. */
    public boolean isIdle() {
        return agenda.isIdle();
    }

    /** Returns whether the core was drained after all inputs that it has had, so that a turn may begin with {@link #apply}. */
    public boolean isDrained() {
        return core.isDrained() && !agenda.hasNews();
    }

    /**
     * Applies entries, answers queries and operators, and takes and installs snapshots. This work has a time limit. If cycles were longer
     * than a tick, heartbeats would be late, and a leader would notice too late that its lease has ended.
     */
    public int apply() {
        final int applied = state.apply();
        final int work = agenda.afterApply();
        final int total = applied + work + state.lend();
        partsWork += work;
        turnWork += total;
        return total;
    }

    /**
     * Shows the results of the turn to other threads, and sets {@link #sleepTicks}. Returns whether another turn must follow at once.
     *
     * @param hasRequests whether requests still wait for the replica
     */
    public boolean endTurn(final long nowNs, final boolean hasRequests) {
        final boolean isOpen = partsWork > 0 || agenda.hasNews() || core.owesDrain();
        final boolean hasWorked = turnWork > 0;
        final boolean hasChanges = agenda.isMarked(Topic.SNAPSHOTS) || agenda.isMarked(Topic.ORIGIN);
        partsWork = 0;
        turnWork = 0;
        if (agenda.hasNews()) {
            // An applied entry may have changed the members.
            core.onNews();
        }
        sleepTicks = Math.min(agenda.endTurn(nowNs, isOpen), core.endTurn());
        statusWriter.publish(hasChanges, state.appliedIndex(), core.isWatched() && !agenda.isMarked(Topic.APPLY));
        return isOpen || (hasWorked && (hasRequests || agenda.isBusy()));
    }

    /** Records that the host has sent the answers to all applied commands. */
    public void onAnswersSent() {
        stageTimes.reach(Stage.ANSWERED, state.appliedIndex());
    }

    // ---- Between turns

    /** Returns through how many ticks the replica can sleep, {@link Part#IDLE} until its next input. */
    public long sleepTicks() {
        return sleepTicks;
    }

    /** Returns whether the replica only waits for an input, for its next heartbeat, or for an alarm. */
    public boolean isSettled() {
        return !agenda.isBusy() && core.isSettled();
    }

    /** See {@link CorePace#wakesByClock}. The alarms of the parts follow the clock, too. */
    public boolean wakesByClock() {
        return agenda.hasAlarm() || core.wakesByClock();
    }

    /** See {@link CorePace#mayPostponeTick}. */
    public boolean mayPostponeTick() {
        return core.mayPostponeTick();
    }

    /** Returns whether this replica leads, and has not applied all entries yet. */
    public boolean hasOpenCommands() {
        return raft.isLeader() && raft.lastIndex() > state.appliedIndex();
    }

    /** Returns whether the loop may ignore the peers for a moment: this replica leads alone on it, and no follower asks for reads. */
    public boolean mayPause() {
        return core.mayPause();
    }

    /** Returns the nanoseconds from the last {@link #drain} until the next one is due, even without a tick or an input. */
    public long drainDueInNs() {
        return core.drainDueInNs();
    }

    /** Publishes that the replica has stopped, notifies the leadership listeners, and fails the requests of operators. */
    public void close() {
        core.leave();
        statusWriter.close();
        leadership.close();
        adminRequests.close();
        reports.storeCommit();
    }

    /** Releases what the apply thread has left. All threads of the host must have ended. */
    public void closeTurns() {
        state.close();
    }

    // ---- For the host

    public int groupId() {
        return groupId;
    }

    public int nodeId() {
        return counters.nodeId();
    }

    public Schedule schedule() {
        return schedule;
    }

    public Raft raft() {
        return raft;
    }

    public ReplicaLog log() {
        return log;
    }

    /** Returns the core with its data. */
    public LocalReplica local() {
        return local;
    }

    public ApplyAgent applier() {
        return state.agent();
    }

    public CommandGate gate() {
        return requests.gate();
    }

    public ConnectedSessions connectedSessions() {
        return requests.connectedSessions();
    }

    public SnapshotWork snapshots() {
        return snapshots;
    }

    public AdminRequests adminRequests() {
        return adminRequests;
    }

    public LeadershipNotice leadership() {
        return leadership;
    }

    public GracefulStop gracefulStop() {
        return gracefulStop;
    }

    public StateComparison states() {
        return states;
    }

    public Features features() {
        return features;
    }

    public PublishedStatus status() {
        return statusWriter.status();
    }

    public NodeCounters counters() {
        return counters;
    }
}
