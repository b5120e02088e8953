package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.network.Transport;
import io.balsa.statemachine.ApplyAgent;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the duty cycle of a node. {@link #cycle} shows the order of the steps.
 *
 * <p>A cycle reads all inputs, drains the core once, and sends all outputs. So requests form batches under load, without any timer.
 * {@link CyclePace} decides when a cycle begins.
 *
 * <p>Threading: one thread. Errors: any exception is final, and the agent ends with an {@link AgentTerminationException}.
 */
final class ConsensusAgent implements Agent {
    /**
     * Entries, queries, local queries and events have a time limit each. A batch may take twice its limit, because the clock is not read
     * after each item.
     */
    private static final int LIMITS_PER_CYCLE = 8;

    private final CyclePace pace;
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
    private final BooleanSupplier isPending;
    private final long heartbeatTicks;

    private volatile @Nullable Throwable stopReason;

    ConsensusAgent(
            final NodeConfig config,
            final CyclePace pace,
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
        this.pace = pace;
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
        apply.limitTime(pace.clock(), LeadershipNotice.tickNs(config) / LIMITS_PER_CYCLE);
        isPending = () -> disk.isPending() || clients.isPending() || snapshots.isPending() || adminRequests.isPending();
        heartbeatTicks = config.get(NodeSetting.HEARTBEAT_TICKS);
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
            pace.endCycle(workCount);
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
        return pace.untilNextTickNs();
    }

    private int cycle() {
        int work = pace.takeInArrivals(isPending) + clients.receive();
        final long nowNs = pace.beginCycle();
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

    private int takeInRequests(final long nowNs) {
        final long lastIndex = raft.lastIndex();
        final int taken = clients.submit(nowNs, pace.wasIdle());
        stageTimes.begin(lastIndex + 1, raft.lastIndex(), nowNs);
        return taken;
    }

    private int takeInTime(final long nowNs) {
        final TickSource ticks = pace.ticks();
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
