package io.balsa.node.replica;

import io.balsa.consensus.Raft;
import io.balsa.node.replica.leadership.Fitness;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.leadership.MissingLeader;
import io.balsa.node.replica.leadership.StuckCommits;
import io.balsa.node.replica.members.AdminRequests;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.node.replica.requests.StrandedReads;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.status.PublishedStatus;

/**
 * Checks at each tick which requests this replica can serve, rejects the others, and shows the result in its status.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class Health implements Part {
    private final Raft raft;
    private final Fitness fitness;
    private final StuckCommits stuckCommits;
    private final HandOver handOver;
    private final ClientRequests requests;
    private final AdminRequests adminRequests;
    private final StrandedReads strandedReads;
    private final MissingLeader missingLeader;
    private final WriteObstacles obstacles;
    private final PublishedStatus status;

    Health(
            final Fitness fitness,
            final StuckCommits stuckCommits,
            final HandOver handOver,
            final ClientRequests requests,
            final AdminRequests adminRequests,
            final StrandedReads strandedReads,
            final MissingLeader missingLeader,
            final WriteObstacles obstacles,
            final PublishedStatus status) {
        this.fitness = fitness;
        this.stuckCommits = stuckCommits;
        this.handOver = handOver;
        this.requests = requests;
        this.adminRequests = adminRequests;
        this.strandedReads = strandedReads;
        this.missingLeader = missingLeader;
        this.obstacles = obstacles;
        this.status = status;
        raft = handOver.raft();
        status.useObstacles(obstacles);
        status.onFitness(fitness.cause(), fitness.sinceNs());
    }

    @Override
    public void tick(final long nowNs) {
        stuckCommits.tick(handOver);
        fitness.tick(nowNs, requests.room().isDiskFull(), stuckCommits.isStuck());
        status.onFitness(fitness.cause(), fitness.sinceNs());
        missingLeader.tick(raft);
        requests.refuseWrites(stuckCommits.isStuck());
        adminRequests.tick(stuckCommits.isStuck());
        strandedReads.tick(raft.lastIndex());
        obstacles.tick();
        status.tick(nowNs, raft.status().leaderCommitIndex(), fitness.appliedIndex(), rejectsWrites());
    }

    @Override
    public int beforeDrain(final long nowNs) {
        fitness.checkState(nowNs);
        obstacles.update();
        return 0;
    }

    /** Returns whether this leader rejects writes, because its disk or the disks of a majority cannot store them. */
    private boolean rejectsWrites() {
        return raft.isLeader() && (requests.room().isDiskFull() || stuckCommits.isStuck());
    }

    /** Only a tick publishes that the disk has room again. */
    @Override
    public long quietTicks(final long nowNs) {
        return rejectsWrites() || status.lacksDisks() || stuckCommits.isCounting()
                ? 0
                : Math.min(fitness.quietTicks(), obstacles.quietTicks());
    }
}
