package io.balsa.node.replica;

import io.balsa.client.Impairment;
import io.balsa.consensus.Raft;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.status.PublishedStatus;
import io.balsa.statemachine.StateGuard;
import java.util.function.Supplier;

/**
 * Tells probes why ordinary writes fail although the group has a leader.
 *
 * <p>Threading: the consensus duty cycle calls {@link #tick}; any thread may call {@link #get}.
 */
final class WriteObstacles implements Supplier<String> {
    private final ReplicaParts parts;
    private final ClientRequests requests;
    private volatile String seenAtTick = "";
    private long commitIndex;
    private long uncommittedTicks;

    WriteObstacles(final ReplicaParts parts, final ClientRequests requests) {
        this.parts = parts;
        this.requests = requests;
    }

    /** Looks for obstacles on other nodes. A replica that rests must not call this, because it would not see their end. */
    void tick() {
        final Raft raft = parts.raft();
        uncommittedTicks =
                raft.commitIndex() == commitIndex && raft.lastIndex() > commitIndex ? uncommittedTicks + 1 : 0;
        commitIndex = raft.commitIndex();
        final String seen;
        if (parts.gracefulStop().isAsked()) {
            seen = "the node is stopping";
        } else if (parts.reports().isLagging(raft.leaderId())) {
            seen = "the leader reports a full disk, or a slow or paused state machine";
        } else {
            seen = uncommittedTicks > AvailabilityCheck.leaderWaitTicks(parts.config())
                    ? "the leader commits no entries"
                    : "";
        }
        if (!seen.equals(seenAtTick)) {
            seenAtTick = seen;
        }
    }

    /** Returns the reason, or an empty text. */
    @Override
    public String get() {
        final PublishedStatus status = parts.status();
        final boolean leads =
                status.get(PublishedStatus.Figure.LEADER_ID) == parts.config().nodeId();
        final Impairment impairment = status.impairment();
        if (leads && impairment != null) {
            return impairment.cause().text();
        }
        final String seen = seenAtTick;
        if (!seen.isEmpty()) {
            return seen;
        }
        final StateGuard guard = parts.apply().rights().machine();
        if (guard != null) {
            return guard.whyNoWrites();
        }
        return leads && requests.isLastRejected() ? "the state machine had no room for the last command" : "";
    }
}
