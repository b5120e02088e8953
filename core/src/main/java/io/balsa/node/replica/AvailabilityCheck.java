package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.network.Feature;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.replica.leadership.ApplyLag;
import io.balsa.node.replica.leadership.Fitness;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.leadership.ImpairedLeader;
import io.balsa.node.replica.leadership.MissingLeader;
import io.balsa.node.replica.leadership.PreferredLeader;
import io.balsa.node.replica.leadership.StuckCommits;
import io.balsa.node.replica.members.AdminRequests;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.requests.StrandedReads;
import io.balsa.node.replica.requests.WaitingReads;
import io.balsa.node.status.PublishedStatus;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks at each tick which requests this node can serve, and whether another node should lead.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class AvailabilityCheck {
    /** Maximum time that a healthy cluster needs to elect a leader that can commit, in milliseconds. */
    private static final int LEADER_WAIT_MS = 5_000;
    /** Time allowed for electing a leader, in election timeouts. Used instead of {@code LEADER_WAIT_MS} if it is the longer time. */
    private static final int MANY_ELECTIONS = 10;

    private final Raft raft;
    private final Features features;
    private final HandOver handOver;
    private final ClientRequests requests;
    private final ApplyAgent apply;
    private final AdminRequests adminRequests;
    private final GracefulStop gracefulStop;
    private final StrandedReads strandedReads;
    private final ImpairedLeader impairedLeader;
    private final ApplyLag applyLag;
    private final Fitness fitness;
    private final PublishedStatus status;
    private final IntPredicate hasRoom;
    private final StuckCommits stuckCommits;
    private final MissingLeader missingLeader;
    private final @Nullable LaterMembers laterMembers;
    private final PreferredLeader preferredLeader;
    private final @Nullable WriteObstacles tickedObstacles;

    AvailabilityCheck(
            final ReplicaParts parts,
            final HostServices host,
            final ClientRequests requests,
            final WaitingReads reads) {
        final NodeConfig config = parts.config();
        final IntPredicate isConnected = parts.features()::isConnected;
        final IntPredicate isFit = isConnected.and(peerId -> !parts.reports().isLagging(peerId));
        this.requests = requests;
        raft = parts.raft();
        features = parts.features();
        handOver = parts.handOver();
        apply = parts.apply();
        adminRequests = parts.adminRequests();
        gracefulStop = parts.gracefulStop();
        strandedReads = new StrandedReads(reads, host.networkCounters(), leaderWaitTicks(config));
        final int stallTicks =
                -Math.floorDiv(-config.getInt(NodeSetting.SYNC_STALL_MS), config.getInt(NodeSetting.TICK_MS));
        impairedLeader = new ImpairedLeader(
                config.nodeId(),
                2 * config.getInt(NodeSetting.ELECTION_TICKS),
                IntStream.of(config.preferredLeaders()).anyMatch(nodeId -> nodeId == config.nodeId()));
        stuckCommits = new StuckCommits(config.nodeId(), stallTicks, config.getInt(NodeSetting.ELECTION_TICKS));
        missingLeader = new MissingLeader(config.nodeId(), leaderWaitTicks(config), isConnected);
        // A host with an empty disk has no groups, so it cannot found one again by accident.
        laterMembers = host.hasGroups() ? null : new LaterMembers(config, raft, host.addresses()::nodeIds, isConnected);
        preferredLeader = new PreferredLeader(config, stallTicks, isFit);
        fitness = new Fitness(
                config,
                raft.status(),
                apply,
                parts.log(),
                parts.snapshots(),
                parts.reports()::tellLagging,
                host.clock().nanoTime());
        status = parts.status();
        final WriteObstacles obstacles = new WriteObstacles(parts, requests);
        status.useObstacles(obstacles);
        tickedObstacles = host.hasGroups() ? null : obstacles;
        status.onFitness(fitness.cause(), fitness.sinceNs());
        hasRoom = peerId -> isFit.test(peerId) && !features.isBlockedBy(peerId, Feature.IMPAIRMENT_REPORTS);
        applyLag = new ApplyLag(
                config, apply, isFit.and(peerId -> !features.isBlockedBy(peerId, Feature.LAG_REPORTS)), fitness);
    }

    /** Returns the maximum number of ticks that a healthy cluster needs to elect a leader that can commit. */
    static int leaderWaitTicks(final NodeConfig config) {
        return Math.max(
                LEADER_WAIT_MS / config.getInt(NodeSetting.TICK_MS),
                MANY_ELECTIONS * config.getInt(NodeSetting.ELECTION_TICKS));
    }

    /** Returns whether this leader rejects writes, because its disk or the disks of a majority cannot store them. */
    boolean rejectsWrites() {
        return raft.isLeader() && (requests.isDiskFull() || stuckCommits.isStuck());
    }

    /** Returns whether a request or a hand-over is waiting for ticks. */
    boolean needsTicks() {
        return gracefulStop.isAsked()
                || adminRequests.isUnderWay()
                || preferredLeader.isWaiting(handOver)
                || stuckCommits.isCounting()
                || rejectsWrites();
    }

    /** See {@link Fitness#quietTicks}. */
    long quietTicks() {
        return fitness.quietTicks();
    }

    void tick(final long nowNs) {
        if (laterMembers != null) {
            laterMembers.tick();
        }
        if (gracefulStop.isAsked()) {
            requests.close();
            gracefulStop.tick(handOver);
        }
        stuckCommits.tick(handOver);
        fitness.tick(nowNs, requests.isDiskFull(), stuckCommits.isStuck());
        status.onFitness(fitness.cause(), fitness.sinceNs());
        applyLag.tick(handOver);
        // Members of an older release do not report whether they hang too. That is the same problem as with full disks.
        final boolean takesNoWrites =
                requests.isDiskFull() || (fitness.isHanging() && !features.isAllowed(Feature.LAG_REPORTS));
        impairedLeader.tick(
                handOver,
                takesNoWrites,
                apply.isAwaitingRestore(),
                takesNoWrites && raft.isLeader() && handOver.hasSuccessor(hasRoom));
        preferredLeader.tick(handOver);
        missingLeader.tick(raft);
        requests.refuseWrites(stuckCommits.isStuck());
        adminRequests.tick(stuckCommits.isStuck());
        strandedReads.tick(raft.lastIndex());
        if (tickedObstacles != null) {
            tickedObstacles.tick();
        }
    }
}
