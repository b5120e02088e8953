package io.balsa.simulation.story;

import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;

import io.balsa.client.ClientConfig;
import io.balsa.client.ReadMode;
import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.IndexReportEncoder;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.SimDisk;
import io.balsa.network.PeerMessage;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.MachineDamage;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.safety.OriginChecker;
import io.balsa.simulation.story.StoryNode.Part;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Stories about a node that has no log yet. After each one, the cluster must agree again. */
final class EmptyNodeStories {
    private static final String ALL_CONFIRM = "a recovery waits for all intact voters";
    /** After this many entries, node 1 has one snapshot, and has deleted its first segment. */
    private static final int ENTRIES = 3 * StoryNode.SNAPSHOT_ENTRIES / 2;
    /** {@link #ENTRIES} of this length fit into one message. */
    private static final int SHORT_BYTES = 64;
    /** Number of one-way trips over a slow link after which a recovering node must have its confirmation. */
    private static final int SLOW_LEGS = 40;

    private EmptyNodeStories() {}

    /**
     * Node 5 stores a snapshot of an old log just after it has received the first entries of a new log. Both logs have the same term at the
     * index of the snapshot. The node stops before it applies an entry.
     */
    static void snapshotMeetsAnotherLog(final StoryCluster cluster) {
        final StoryNode late = cluster.node(5);
        late.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3, 5);
        cluster.commit(1, ENTRIES, 2, 3);
        late.pause(Part.SNAPSHOTS);
        late.start();
        cluster.await("node 5 awaits a snapshot", () -> late.raft().pendingSnapshotIndex() > 0);
        late.running().doSnapshotWork();
        cluster.pass(MOMENT_MS);
        IntStream.of(1, 2, 3).forEach(id -> empty(cluster, id));
        late.pause(Part.SYNCS);
        cluster.start(2, 3, 4);
        cluster.elect(2, 3, 4, 5);
        cluster.append(2, ENTRIES, SHORT_BYTES);

        cluster.await("node 5 has the new entries", () -> late.raft().lastIndex() >= ENTRIES);
        late.resume();
        late.pause(Part.SYNCS);
        cluster.await("the transfer ends", () -> late.raft().pendingSnapshotIndex() == 0);
        late.stop();
        late.resume();
        late.start();

        SimViolation.require(
                late.running().appliedIndex() == 0, OriginChecker.ONE_LOG, "node=5 has the state of another origin");
        cluster.commit(2, 1, 3, 4, 5);
    }

    /** Node 5 receives a snapshot that matches an entry of its old log by index and term. */
    static void snapshotMatchesAnotherLog(final StoryCluster cluster) {
        storeMatchingSnapshot(cluster);

        requireNewLog(cluster);
    }

    /** Like {@link #snapshotMatchesAnotherLog}, but node 5 stops before it installs the snapshot. */
    static void storedSnapshotMatchesAnotherLog(final StoryCluster cluster) {
        storeMatchingSnapshot(cluster);
        cluster.node(5).stop();
        cluster.node(5).start();

        requireNewLog(cluster);
    }

    /**
     * Node 5 has uncommitted entries of term 2 in an old log. Node 4 leads a new log, and offers a snapshot of term 1. Node 5 asks node 1
     * first, and gets its snapshot of term 2 instead.
     */
    private static void storeMatchingSnapshot(final StoryCluster cluster) {
        final StoryNode late = cluster.node(5);
        final int oldCount = 5 * StoryNode.SNAPSHOT_ENTRIES / 2;
        late.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        late.set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, 1);
        cluster.node(2).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        // Term 1 leaves no entry in the old log. Two origins with the same index and term would reveal the other log.
        cluster.start(2, 3, 5);
        cluster.elect(5, 2, 3);
        empty(cluster, 5);
        IntStream.of(2, 3).forEach(id -> cluster.node(id).stop());
        cluster.start(2, 3, 5);
        cluster.elect(2, 3, 5);
        cluster.connectOnly(2, 5);
        cluster.append(2, oldCount, SHORT_BYTES);
        cluster.await("node 5 has the old entries", () -> late.raft().lastIndex() > oldCount);
        IntStream.of(2, 3).forEach(id -> empty(cluster, id));
        final SimDisk oldDisk = late.disk();
        empty(cluster, 5);

        cluster.start(1, 3, 4);
        cluster.elect(1, 3, 4);
        cluster.commit(1, 17 * StoryNode.SNAPSHOT_ENTRIES / 10, 3, 4);
        cluster.elect(4, 1, 3, 5);
        cluster.commit(4, 4 * StoryNode.SNAPSHOT_ENTRIES / 10, 1, 3);
        cluster.await(
                "node 1 has a snapshot of term 2",
                () -> cluster.node(1).snapshotIndex() >= 2 * StoryNode.SNAPSHOT_ENTRIES);
        cluster.network().hold(1, 5, false);
        cluster.network().hold(5, 1, false);
        // An append would reveal the other log. So node 5 gets its disk back only when the leader has begun to offer
        // snapshots.
        late.pause(Part.SNAPSHOTS);
        late.start();
        cluster.await("node 5 awaits a snapshot", () -> late.raft().pendingSnapshotIndex() > 0);
        late.restartWith(oldDisk);
        late.resume();
        cluster.await(
                "node 5 stores a snapshot", () -> late.disk().files().stream().anyMatch(FileKind.SNAPSHOT::includes));
    }

    private static void requireNewLog(final StoryCluster cluster) {
        final StoryNode late = cluster.node(5);
        cluster.await("node 5 has a state", () -> late.running().appliedIndex() > 0);
        SimViolation.require(
                late.raft().lastIndex() <= cluster.node(4).raft().lastIndex(),
                OriginChecker.ONE_LOG,
                "node=5 continues a snapshot with the entries of another origin");
        cluster.commit(4, 1, 1, 3, 5);
    }

    /**
     * Node 3 starts late, and waits for the leader of the log that node 4 reports. Between two ticks, it hears that leader and votes for a
     * successor. The successor fails, so the next election needs node 3.
     */
    static void awaitedLeaderIsReplacedAtOnce(final StoryCluster cluster) {
        final StoryNode first = cluster.node(1);
        final StoryNode late = cluster.node(3);
        IntStream.of(1, 2, 3, 4, 5).forEach(id -> cluster.node(id).firstMembers(1, 2, 3));
        cluster.start(1, 2, 4, 5);
        cluster.elect(1, 2, 4, 5);
        cluster.commit(1, 1, 2);
        final CompletableFuture<?> addition = first.running()
                .node()
                .changeMembership(MembershipChange.builder().addLearner(4).build());
        cluster.await("node 4 is a member", addition::isDone);
        cluster.commit(1, cluster.random().between(1, 20), 2, 4);
        IntStream.of(4, 5).forEach(id -> cluster.network().hold(id, 3, false));
        late.start();
        cluster.pass(MOMENT_MS);

        late.pause(Part.DUTY_CYCLE);
        IntStream.of(1, 2).forEach(id -> cluster.network().hold(id, 3, false));
        cluster.network().hold(2, 1, true);
        final CompletableFuture<?> unused = first.running().node().transferLeadership(2);
        cluster.pass(MOMENT_MS);
        late.resume();
        cluster.await("node 3 votes for node 2", () -> late.raft().votedFor() == 2);
        cluster.node(2).stop();
        cluster.await("node 1 steps down", () -> !first.isLeader());

        cluster.connectOnly(1, 3);
        cluster.await("a leader is elected", () -> first.isLeader() || late.isLeader());
        cluster.commit(first.isLeader() ? 1 : 3, 1, 1, 3);
    }

    /**
     * Node 1 founds a cluster alone, and loses its disk after nodes 2 and 3 have joined. Their messages arrive only after several election
     * timeouts. It must wait for them, although its own vote is a majority of the initial members.
     */
    static void founderIsEmptied(final StoryCluster cluster) {
        final StoryNode founder = cluster.node(1);
        IntStream.of(1, 2, 3).forEach(id -> cluster.node(id).firstMembers(1));
        cluster.start(1, 2, 3);
        cluster.elect(1, 2, 3);
        cluster.commit(1, 1);
        final CompletableFuture<?> addition = founder.running()
                .node()
                .changeMembership(
                        MembershipChange.builder().addVoter(2).addVoter(3).build());
        cluster.await("nodes 2 and 3 are voters", addition::isDone);
        addition.join();
        cluster.commit(1, cluster.random().between(1, 20), 2, 3);
        empty(cluster, 1);
        cluster.connectOnly(2, 3);
        cluster.await(
                "a successor is elected",
                () -> cluster.node(2).isLeader() || cluster.node(3).isLeader());

        founder.start();
        cluster.pass(4 * StoryNode.TIMEOUT_MS);

        SimViolation.require(!founder.isLeader(), MachineDamage.PROPERTY, "node=1 leads a new cluster alone");
        final int leaderId = cluster.node(2).isLeader() ? 2 : 3;
        cluster.connectOnly(leaderId, 1, 2, 3);
        cluster.commit(leaderId, 1, 1, 2, 3);
    }

    /**
     * The leader of node 1 is confirmed. Node 2 then starts with its old disk again, and repeats its report. Node 1 still hears it, because
     * it has no entry of the new log yet.
     */
    static void lossOfAnotherLogIsReportedTwice(final StoryCluster cluster) {
        final SimDisk oldDisk = reportLossOfAnotherLog(cluster);
        cluster.network().hold(1, 3, true);
        emptyTheReporter(cluster);

        cluster.node(2).restartWith(oldDisk);
        cluster.pass(MOMENT_MS);
        cluster.network().hold(1, 3, false);
        cluster.commit(3, 1, 1, 4, 5);

        electWithFirstNode(cluster, 4, 5);
    }

    /** Like {@link #lossOfAnotherLogIsReportedTwice}, but the second report has a higher index. It comes from an even older log. */
    static void higherLossIsReportedLate(final StoryCluster cluster) {
        cluster.start(1, 2, 3);
        cluster.elect(2, 1, 3);
        cluster.commit(2, cluster.random().between(70, 90), 1, 3);
        cluster.pass(2 * StoryNode.TIMEOUT_MS);
        final SimDisk oldestDisk = cluster.node(2).disk();
        IntStream.of(1, 2, 3).forEach(id -> empty(cluster, id));
        reportLossOfAnotherLog(cluster);
        cluster.network().hold(1, 3, true);
        emptyTheReporter(cluster);

        cluster.node(2).restartWith(oldestDisk);
        cluster.pass(MOMENT_MS);
        cluster.network().hold(1, 3, false);
        cluster.commit(3, 1, 1, 4, 5);

        electWithFirstNode(cluster, 4, 5);
    }

    /** Node 1 restarts with the loss that node 2 reported. The stored index may keep it from voting only until the term ends. */
    static void lossOfAnotherLogIsStored(final StoryCluster cluster) {
        reportLossOfAnotherLog(cluster);
        cluster.node(1).stop();
        cluster.start(1);
        emptyTheReporter(cluster);
        cluster.commit(3, 1, 1);

        cluster.elect(4, 1, 2, 3, 5);
        cluster.commit(4, 1, 1, 2, 3, 5);

        electWithFirstNode(cluster, 5, 3);
    }

    /**
     * Node 3 leads a new start of the cluster, whose log stays short. Node 2 still has the long old log, and tells the emptied node 1 how
     * much of it that node once had. Returns the disk of node 2.
     */
    private static SimDisk reportLossOfAnotherLog(final StoryCluster cluster) {
        cluster.start(1, 2, 3);
        cluster.elect(2, 1, 3);
        cluster.commit(2, cluster.random().between(40, 60), 1, 3);
        cluster.pass(2 * StoryNode.TIMEOUT_MS);
        IntStream.of(1, 3).forEach(id -> empty(cluster, id));
        final SimDisk oldDisk = cluster.node(2).stop();
        cluster.start(3, 4, 5);
        // The first leader of a log would send node 1 its entries without waiting for an answer.
        cluster.elect(4, 3, 5);
        cluster.commit(4, 1, 3, 5);
        cluster.elect(3, 1, 2, 4, 5);
        cluster.commit(3, cluster.random().between(1, 20), 4, 5);

        // With a short timeout, node 1 would soon replace its request for the confirmation of its leader.
        cluster.node(1).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        cluster.network().hold(2, 1, false);
        cluster.start(1, 2);
        cluster.await("node 1 knows of a loss", () -> !cluster.node(1).raft().mayVote());
        cluster.await("node 1 follows node 3", () -> cluster.node(1).raft().leaderId() == 3);
        cluster.pass(MOMENT_MS);
        return oldDisk;
    }

    /** All other voters must confirm the leader of node 1. Node 2 can do so only with an empty disk. */
    private static void emptyTheReporter(final StoryCluster cluster) {
        cluster.node(2).restartWith(new SimDisk());
        cluster.commit(3, 1, 2, 4, 5);
        cluster.pass(MOMENT_MS);
    }

    /** Lets a node win an election that needs the vote of node 1. */
    private static void electWithFirstNode(final StoryCluster cluster, final int nodeId, final int voterId) {
        cluster.pass(MOMENT_MS);
        cluster.elect(nodeId, 1, voterId);
        cluster.commit(nodeId, 1, 1, voterId);
    }

    /** Node 2 loses its disk while each round trip between the leader and node 5 takes two election timeouts. */
    static void voterConfirmsSlowly(final StoryCluster cluster) {
        final StoryNode emptied = cluster.node(2);
        cluster.node(5).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        leadAll(cluster);
        cluster.network().hold(5, 1, true);
        emptied.restartWith(new SimDisk());
        cluster.await("node 2 knows of its loss", () -> !emptied.raft().mayAnswer());

        for (int leg = 0; !emptied.raft().mayAnswer(); leg++) {
            SimViolation.require(leg < SLOW_LEGS, StoryCluster.PROPERTY, "node=2 stays silent");
            cluster.network().hold(1, 5, leg % 2 == 0);
            cluster.network().hold(5, 1, leg % 2 != 0);
            cluster.pass(StoryNode.TIMEOUT_MS);
        }

        cluster.connectOnly(1, 2, 3, 4, 5);
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /** Node 2 starts with an empty disk while node 5 is down. It then gets its own disk back, and must answer queries again. */
    static void intactDiskReturns(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        final StoryNode follower = cluster.node(2);
        leadAll(cluster);
        cluster.node(5).stop();
        final SimDisk intact = follower.disk();
        follower.restartWith(new SimDisk());
        cluster.await("node 2 knows of its loss", () -> !follower.raft().mayAnswer());
        cluster.pass(StoryNode.TIMEOUT_MS);

        follower.restartWith(intact);
        cluster.commit(1, 1, 2, 3, 4);
        final CompletableFuture<byte[]> answer = clients.openInside(2, ClientConfig.builder())
                .queryAsync(new byte[1], ReadMode.localWithin(Duration.ofSeconds(1)));

        // After a longer wait, node 2 would reject the query, and the client would ask another node.
        cluster.await(
                "node 2 answers a query",
                StoryNode.TIMEOUT_MS,
                () -> answer.isDone() && !answer.isCompletedExceptionally());
    }

    /**
     * Node 2 starts with an empty disk, gets its own disk back, and is cut off. Then node 5 loses its disk. The leader must not confirm
     * node 5 without node 2, because node 2 might win an election with a vote that node 5 has forgotten.
     */
    static void intactNodeIsCutOff(final StoryCluster cluster) {
        final StoryNode returning = cluster.node(2);
        final StoryNode emptied = cluster.node(5);
        cluster.node(1).set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        leadAll(cluster);
        cluster.network().hold(4, 1, true);
        final SimDisk intact = returning.disk();
        returning.restartWith(new SimDisk());
        cluster.await("node 2 knows of its loss", () -> !returning.raft().mayAnswer());
        // Node 2 repeats its request. The first request waits for node 4, and the second waits for the first.
        cluster.pass(2 * StoryNode.TIMEOUT_MS);
        returning.restartWith(intact);
        cluster.commit(1, 1, 2, 3, 5);
        cluster.network().hold(1, 2, true);
        cluster.network().hold(2, 1, true);

        // With a long timeout, node 5 does not replace its request before node 4 answers.
        emptied.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        emptied.restartWith(new SimDisk());
        cluster.await("node 5 knows of its loss", () -> !emptied.raft().mayAnswer());
        cluster.pass(MOMENT_MS);
        cluster.network().hold(4, 1, false);
        cluster.pass(StoryNode.TIMEOUT_MS);

        SimViolation.require(!emptied.raft().mayAnswer(), ALL_CONFIRM, "node=5 is confirmed without node 2");
        cluster.connectOnly(1, 2, 3, 4, 5);
        cluster.await("node 5 may vote", () -> emptied.raft().mayVote());
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /**
     * Node 3 loses its disk before a report of its log has reached the others. Only the leader knows of the loss, and all lost entries fit into
     * one message.
     */
    static void diskIsLostBeforeTheFirstReport(final StoryCluster cluster) {
        final StoryNode emptied = cluster.node(3);
        emptied.set(NodeSetting.ELECTION_TICKS, StoryNode.PATIENT_TICKS);
        // An index of 0 has the effect of a lost report.
        cluster.network().alter((message, from) -> {
            if (from == 3 && PeerMessage.templateId(message, 0) == IndexReportEncoder.TEMPLATE_ID) {
                new IndexReportEncoder().wrap(message, PeerMessage.BLOCK_OFFSET).heldIndex(0);
                WireFrame.seal(message, 0, message.capacity() - WireFrame.HEADER_LENGTH, 0, new FrameChecksum());
            }
        });
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 5), 2, 3, 4, 5);
        cluster.pass(MOMENT_MS);
        cluster.connectOnly(1, 3, 4, 5);

        emptied.restartWith(new SimDisk());
        cluster.await("node 3 gets entries", () -> emptied.raft().lastIndex() > 0);
        cluster.pass(MOMENT_MS);

        SimViolation.require(!emptied.raft().mayAnswer(), ALL_CONFIRM, "node=3 has not noticed its loss");
        cluster.connectOnly(1, 2, 3, 4, 5);
        cluster.await("node 3 may vote", () -> emptied.raft().mayVote());
        cluster.commit(1, 1, 2, 3, 4, 5);
    }

    /** Lets node 1 lead all nodes, and commit some entries. Each node then reports to the others how many it has. */
    private static void leadAll(final StoryCluster cluster) {
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(1, 20), 2, 3, 4, 5);
        cluster.pass(2 * StoryNode.TIMEOUT_MS);
    }

    private static void empty(final StoryCluster cluster, final int nodeId) {
        cluster.node(nodeId).stop();
        cluster.node(nodeId).use(new SimDisk(), nodeId);
    }
}
