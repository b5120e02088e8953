package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.leadership.ApplyLag;
import io.balsa.node.replica.leadership.Fitness;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.leadership.ImpairedLeader;
import io.balsa.node.replica.leadership.PreferredLeader;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.settings.ReplicaConfig;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks at each tick whether another node should lead, because this one stops, cannot serve, or has a lower priority.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class Succession implements Part {
    private final HandOver handOver;
    private final Features features;
    private final Fitness fitness;
    private final ApplyAgent apply;
    private final ClientRequests requests;
    private final GracefulStop gracefulStop;
    private final ReplicaConfig config;
    /** Null without preferred leaders. */
    private final @Nullable PreferredLeader preferredLeader;

    private final ImpairedLeader impairedLeader;
    /** Null until the replica is impaired for the first time. */
    private @Nullable ApplyLag applyLag;

    Succession(
            final ReplicaConfig config,
            final HandOver handOver,
            final Features features,
            final Fitness fitness,
            final ApplyAgent apply,
            final ClientRequests requests,
            final GracefulStop gracefulStop) {
        this.config = config;
        this.handOver = handOver;
        this.features = features;
        this.fitness = fitness;
        this.apply = apply;
        this.requests = requests;
        this.gracefulStop = gracefulStop;
        final int[] preferredIds = config.preferredLeaderIds();
        preferredLeader = preferredIds.length == 0
                ? null
                : new PreferredLeader(config, config.timing().syncStallTicks(), features::isFit);
        impairedLeader = new ImpairedLeader(
                config.nodeId(),
                2 * config.timing().electionTicks(),
                IntStream.of(preferredIds).anyMatch(nodeId -> nodeId == config.nodeId()));
    }

    @Override
    public void tick(final long nowNs) {
        if (gracefulStop.isAsked()) {
            requests.close();
            gracefulStop.tick(handOver);
        }
        if (applyLag == null && (fitness.cause() != null || apply.behindTicks() > 0)) {
            applyLag = new ApplyLag(config, apply, features::isFit, fitness);
        }
        if (applyLag != null) {
            applyLag.tick(handOver);
        }
        final boolean takesNoWrites = requests.room().isDiskFull() || apply.lacksRoom();
        impairedLeader.tick(
                handOver,
                takesNoWrites,
                apply.isLoading() || apply.isQuarantined(),
                takesNoWrites && handOver.raft().isLeader() && hasSuccessorWithRoom());
        if (preferredLeader != null) {
            preferredLeader.tick(handOver);
        }
    }

    private boolean hasSuccessorWithRoom() {
        final Membership members = handOver.raft().membership();
        for (int slot = 0; slot < members.memberCount(); slot++) {
            if (handOver.canLead(members.memberAt(slot)) && features.isFit(members.memberAt(slot))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long quietTicks(final long nowNs) {
        return gracefulStop.isAsked() || (preferredLeader != null && preferredLeader.isWaiting(handOver)) ? 0 : IDLE;
    }
}
