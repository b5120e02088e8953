package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.network.Transport;
import io.balsa.statemachine.ApplyAgent;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Runs the duty cycle of a node. {@link #cycle} shows the order of the steps.
 *
 * <p>A cycle reads all inputs, drains the core once, and sends all outputs. So requests form batches under load, without any timer. After a
 * cycle without work, the next one waits in the selector for an input, for work of another thread, or for the next tick. So an idle node
 * does not use a core, and messages do not wait. If there are free cores, {@link NodeSetting#IDLE_SPIN_US} lets the thread check for work
 * for some time before it waits.
 *
 * <p>Threading: one thread. Errors: any exception is final, and the agent ends with an {@link AgentTerminationException}.
 */
final class ConsensusAgent implements Agent {
    /**
     * Entries, queries, local queries and events have a time limit each. A batch may take twice its limit, because the clock is not read
     * after each item.
     */
    private static final int LIMITS_PER_CYCLE = 8;

    private final int nodeId;
    private final NanoClock clock;
    private final Arrivals arrivals;
    private final Transport transport;
    private final ClientTraffic clients;
    private final AdminRequests adminRequests;
    private final Raft raft;
    private final OutputRouter router;
    private final DiskWork disk;
    private final ApplyAgent apply;
    private final SnapshotWork snapshots;
    private final AvailabilityCheck availability;
    private final PeerExchange peers;
    private final StageRecorder stageTimes;
    private final NodeStatus status;
    private final LeadershipNotice leadership;
    private final TickSource ticks;
    private final boolean waitsWhenIdle;
    private final long spinNs;
    private final long heartbeatTicks;

    private volatile @Nullable Throwable stopReason;
    private boolean idle;
    private long idleSinceNs;
    private long cycleStartNs;

    ConsensusAgent(
            final NodeConfig config,
            final NanoClock clock,
            final Arrivals arrivals,
            final Transport transport,
            final ClientTraffic clients,
            final AdminRequests adminRequests,
            final Raft raft,
            final OutputRouter router,
            final DiskWork disk,
            final ApplyAgent apply,
            final SnapshotWork snapshots,
            final AvailabilityCheck availability,
            final PeerExchange peers,
            final StageRecorder stageTimes,
            final NodeStatus status) {
        nodeId = config.nodeId();
        this.clock = clock;
        this.arrivals = arrivals;
        this.transport = transport;
        this.clients = clients;
        this.adminRequests = adminRequests;
        this.raft = raft;
        this.router = router;
        this.disk = disk;
        this.apply = apply;
        this.snapshots = snapshots;
        this.availability = availability;
        this.peers = peers;
        this.stageTimes = stageTimes;
        this.status = status;
        leadership = new LeadershipNotice(config, raft, apply, transport);
        // If cycles were longer than a tick, heartbeats would be late, and a leader would notice too late that its
        // lease has ended.
        apply.limitTime(clock, LeadershipNotice.tickNs(config) / LIMITS_PER_CYCLE);
        ticks = new TickSource(LeadershipNotice.tickNs(config), clock.nanoTime());
        waitsWhenIdle = config.threadingMode() != ThreadingMode.INVOKER;
        heartbeatTicks = config.get(NodeSetting.HEARTBEAT_TICKS);
        spinNs = TimeUnit.MICROSECONDS.toNanos(config.get(NodeSetting.IDLE_SPIN_US));
    }

    @Override
    public String roleName() {
        return "consensus";
    }

    LeadershipNotice leadership() {
        return leadership;
    }

    /**
     * Stops this agent because another agent of the node has failed, so that it sends no more votes or acknowledgements. Any thread may call this.
     */
    void stop(final Throwable reason) {
        stopReason = reason;
    }

    @Override
    public int doWork() {
        final Throwable reason = stopReason;
        if (reason != null) {
            throw new AgentTerminationException(reason);
        }
        try {
            final int workCount = cycle();
            noteIdle(workCount == 0);
            return workCount;
        } catch (final RuntimeException | Error e) {
            throw new AgentTerminationException(e);
        }
    }

    /** This also happens after a failure if the node is not closed. So requests do not wait forever. */
    @Override
    public void onClose() {
        status.onStopped();
        leadership.close();
        adminRequests.close();
        clients.close();
        disk.close();
    }

    /** Returns the error that has stopped the node, or null. Any thread may call this. */
    @Nullable
    Throwable stopReason() {
        return stopReason;
    }

    /** Returns the time until the next tick in nanoseconds, at least 0. Until then, there is no work without new inputs. */
    long untilNextTickNs() {
        return ticks.untilNextNs(clock.nanoTime());
    }

    private void noteIdle(final boolean nothingDone) {
        if (nothingDone && !idle && spinNs > 0) {
            idleSinceNs = clock.nanoTime();
        }
        idle = nothingDone;
    }

    /** Reports a long cycle. While it lasted, the node answered no member and no client. */
    private void noteStall(final long nowNs) {
        if (!idle && nowNs - cycleStartNs >= FlightEvents.STALL_NS && cycleStartNs != 0) {
            FlightEvents.stalled(nodeId, "cycle", nowNs - cycleStartNs);
        }
        cycleStartNs = nowNs;
    }

    private int cycle() {
        int work = takeInArrivals() + clients.receive();
        final long nowNs = clock.nanoTime();
        noteStall(nowNs);
        work += transport.doWork(nowNs);
        work += takeInRequests(nowNs);
        work += adminRequests.doWork();
        work += disk.takeInSyncs();
        work += takeInTime(nowNs);
        leadership.update(nowNs);
        peers.noteVoting();
        work += raft.drain(router) ? 1 : 0;
        // The sync is started only here, not when it is requested. Commits wait for the syncs of followers, so these
        // get the entries first.
        disk.startSync();
        work += apply.doWork();
        stageTimes.reach(CommandStage.APPLIED, apply.appliedIndex());
        work += snapshots.doWork();
        peers.noteMembers();
        work += clients.answer(nowNs);
        stageTimes.reach(CommandStage.ANSWERED, apply.appliedIndex());
        work += disk.doWorkInline();
        status.update(raft, peers.originNumber());
        status.update(apply, snapshots);
        disk.updateStatus(status);
        return work;
    }

    /** Reads the inputs. If the last cycle had no work and no other thread has new work, waits for inputs first. */
    private int takeInArrivals() {
        if (!idle || !waitsWhenIdle || spins()) {
            return arrivals.poll();
        }
        arrivals.prepareToWait();
        if (disk.isPending() || clients.isPending() || snapshots.isPending() || adminRequests.isPending()) {
            arrivals.cancelWait();
            return arrivals.poll();
        }
        return arrivals.await(untilNextTickNs());
    }

    private int takeInRequests(final long nowNs) {
        final long lastIndex = raft.lastIndex();
        final int taken = clients.submit(nowNs, idle);
        stageTimes.begin(lastIndex + 1, raft.lastIndex(), nowNs);
        return taken;
    }

    /**
     * Returns whether the thread should still check for work instead of waiting. After a wait without result, it waits again and does not
     * spin.
     */
    private boolean spins() {
        return spinNs > 0 && clock.nanoTime() - idleSinceNs < spinNs;
    }

    private int takeInTime(final long nowNs) {
        if (!ticks.take(nowNs)) {
            return 0;
        }
        raft.onClock(nowNs);
        raft.tick();
        // A leader also counts the ticks that it missed, up to the next heartbeat. Otherwise, its heartbeats would be
        // late when cycles are long, or after a pause.
        for (long missed = Math.min(ticks.missedTicks(), heartbeatTicks - 1); missed > 0 && raft.isLeader(); missed--) {
            raft.tick();
        }
        availability.tick();
        status.tick(nowNs, raft.status().leaderCommitIndex(), apply.appliedIndex(), availability.rejectsWrites());
        peers.tick();
        disk.tick(nowNs);
        snapshots.tick();
        return 1;
    }
}
