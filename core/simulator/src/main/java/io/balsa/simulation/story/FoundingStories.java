package io.balsa.simulation.story;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.SimDisk;
import io.balsa.node.replica.LaterMembers;
import io.balsa.simulation.SimViolation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Stories about the beginning of a cluster. Its members get no proof that they have not seen themselves. */
final class FoundingStories {
    private static final String ONE_FOUNDING = "a cluster is founded once";
    /** Longer than any node waits for a member that may be running. */
    private static final long LONG_MS = LaterMembers.MAX_WAIT_MS + 4 * StoryNode.TIMEOUT_MS;

    private FoundingStories() {}

    /** Nodes 1 and 2 start on empty disks while node 3 is down. It returns, and then they get their own disks back. */
    static void majorityStartsEmpty(final StoryCluster cluster) {
        begin(cluster, 1, 2, 3);
        cluster.commit(awaitLeader(cluster, 1, 2, 3), cluster.random().between(1, 20), 1, 2, 3);
        cluster.pass(2 * StoryNode.TIMEOUT_MS);
        final List<SimDisk> disks =
                IntStream.of(1, 2, 3).mapToObj(id -> cluster.node(id).stop()).toList();
        IntStream.of(1, 2).forEach(id -> cluster.node(id).use(new SimDisk(), id));

        cluster.start(1, 2);
        requireNoTerm(cluster, 1, 2);
        cluster.start(3);
        cluster.pass(4 * StoryNode.TIMEOUT_MS);
        SimViolation.require(
                !cluster.node(1).isLeader() && !cluster.node(2).isLeader(), ONE_FOUNDING, "an empty node leads");

        IntStream.of(1, 2).forEach(id -> cluster.node(id).restartWith(disks.get(id - 1)));
        cluster.commit(awaitLeader(cluster, 1, 2, 3), 1, 1, 2, 3);
    }

    /** A node fails at some step of the first election. It stays away, or all nodes restart. */
    static void firstElectionIsInterrupted(final StoryCluster cluster) {
        begin(cluster, 1, 2, 3);
        final int failingId = (int) cluster.random().between(1, 3);
        final BooleanSupplier moment = switch (cluster.random().below(3)) {
            case 0 ->
                () -> IntStream.of(1, 2, 3)
                        .anyMatch(id -> cluster.node(id).raft().term() > 0);
            case 1 -> () -> cluster.node(failingId).raft().term() > 0;
            default ->
                () -> IntStream.of(1, 2, 3)
                        .anyMatch(id -> cluster.node(id).raft().lastIndex() > 0);
        };
        cluster.await("the election has begun", moment);
        cluster.node(failingId).stop();
        final boolean returns = cluster.random().happens(0.5);
        final int[] runningIds =
                IntStream.of(1, 2, 3).filter(id -> returns || id != failingId).toArray();
        if (returns) {
            IntStream.of(runningIds)
                    .filter(id -> id != failingId)
                    .forEach(id -> cluster.node(id).stop());
            cluster.start(runningIds);
        }

        cluster.commit(awaitLeader(cluster, runningIds), 1, runningIds);
    }

    /** Node 1 founds a cluster beyond loopback, which grows. After a power cut, it returns first, with an empty disk. */
    static void soleFounderReturnsEmpty(final StoryCluster cluster) {
        final StoryNode founder = cluster.node(1);
        cluster.leaveLoopback();
        begin(cluster, 1);
        requireNoTerm(cluster, 1);
        final CompletableFuture<Void> init = founder.running().node().initCluster();
        cluster.await("the cluster is founded", init::isDone);
        init.join();
        final CompletableFuture<?> addition = founder.running()
                .node()
                .changeMembership(
                        MembershipChange.builder().addVoter(2).addVoter(3).build());
        cluster.await("nodes 2 and 3 are voters", addition::isDone);
        addition.join();
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);
        IntStream.rangeClosed(1, StoryCluster.SIZE)
                .forEach(id -> cluster.node(id).stop());
        founder.use(new SimDisk(), 1);

        founder.start();
        requireNoTerm(cluster, 1);
        cluster.start(2);
        final CompletableFuture<Void> mistake = founder.running().node().initCluster();
        cluster.await("the order is answered", mistake::isDone);

        SimViolation.require(mistake.isCompletedExceptionally(), ONE_FOUNDING, "node=1 accepts a second order");
        cluster.start(3);
        cluster.commit(awaitLeader(cluster, 2, 3), 1, 1, 2, 3);
    }

    /** Starts all nodes, because a first election would wait for those that are no first members. */
    private static void begin(final StoryCluster cluster, final int... firstIds) {
        for (int id = 1; id <= StoryCluster.SIZE; id++) {
            cluster.node(id).firstMembers(firstIds);
            cluster.node(id).hearOnlyRunningMembers();
            cluster.node(id).start();
        }
    }

    private static void requireNoTerm(final StoryCluster cluster, final int... nodeIds) {
        cluster.pass(LONG_MS);
        for (final int id : nodeIds) {
            SimViolation.require(cluster.node(id).raft().term() == 0, ONE_FOUNDING, "node=%d begins a cluster", id);
        }
    }

    private static int awaitLeader(final StoryCluster cluster, final int... nodeIds) {
        cluster.await(
                "a node leads",
                () -> IntStream.of(nodeIds).anyMatch(id -> cluster.node(id).isLeader()));
        return IntStream.of(nodeIds)
                .filter(id -> cluster.node(id).isLeader())
                .findFirst()
                .orElseThrow();
    }
}
