package io.balsa.node.replica;

import io.balsa.client.Impairment;
import io.balsa.consensus.Raft;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.status.PublishedStatus;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateMemory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells probes, metrics and the status why ordinary writes fail although the group has a leader.
 *
 * <p>Threading: the consensus duty cycle calls all methods except those of the interface, which any thread may call.
 */
final class WriteObstacles implements PublishedStatus.Obstacles {
    private final Raft raft;
    private final PublishedStatus status;
    private final GracefulStop gracefulStop;
    private final PeerReports reports;
    private final ClientRequests requests;
    private final @Nullable StateGuard guard;
    private final Supplier<String> whyNoClients;
    private final int nodeId;
    private final int patienceTicks;
    private final int commandBytes;

    private volatile String seenInCycle = "";
    private long commitIndex;
    private long uncommittedTicks;

    WriteObstacles(
            final ReplicaConfig config,
            final Raft raft,
            final PublishedStatus status,
            final GracefulStop gracefulStop,
            final PeerReports reports,
            final ClientRequests requests,
            final @Nullable StateGuard guard,
            final Supplier<String> whyNoClients) {
        this.raft = raft;
        this.status = status;
        this.gracefulStop = gracefulStop;
        this.reports = reports;
        this.requests = requests;
        this.guard = guard;
        this.whyNoClients = whyNoClients;
        nodeId = config.nodeId();
        patienceTicks = config.timing().leaderWaitTicks();
        commandBytes = config.maxCommandBytes();
    }

    void tick() {
        uncommittedTicks =
                raft.commitIndex() == commitIndex && raft.lastIndex() > commitIndex ? uncommittedTicks + 1 : 0;
        commitIndex = raft.commitIndex();
        requests.room().reviewRejection();
    }

    /** Looks for the obstacles that only the duty cycle can see. */
    void update() {
        final String seen;
        if (gracefulStop.isAsked()) {
            seen = "the node is stopping";
        } else if (reports.isLagging(raft.leaderId())) {
            seen = "the leader reports a full disk, or a slow or paused state machine";
        } else {
            seen = uncommittedTicks > patienceTicks ? "the leader commits no entries" : "";
        }
        if (!seen.equals(seenInCycle)) {
            seenInCycle = seen;
        }
    }

    /** Returns through how many ticks the replica may sleep. No input reports the end of an obstacle. */
    long quietTicks() {
        return seenInCycle.isEmpty() && !requests.room().isLastRejected()
                ? Part.IDLE
                : raft.status().config().heartbeatTicks();
    }

    @Override
    public String reason() {
        final Impairment impairment = status.impairment();
        if (leads() && impairment != null) {
            return impairment.cause().text();
        }
        final String seen = seenInCycle;
        return seen.isEmpty() ? reasonOfState() : seen;
    }

    @Override
    public boolean isStateFull() {
        return leads() && !reasonOfState().isEmpty();
    }

    @Override
    public long freeBytes() {
        return guard == null ? StateMemory.freeBytes() : guard.freeBytes();
    }

    private boolean leads() {
        return status.get(PublishedStatus.Figure.LEADER_ID) == nodeId;
    }

    private String reasonOfState() {
        final String refusal = whyNoClients.get();
        if (!refusal.isEmpty()) {
            return refusal;
        }
        if (guard != null) {
            return guard.whyNoWrites(commandBytes);
        }
        return leads() && requests.room().isLastRejected() ? "the state machine had no room for the last command" : "";
    }
}
