package io.balsa.simulation.story;

import static io.balsa.simulation.story.StoryCluster.MANY;
import static io.balsa.simulation.story.StoryCluster.MOMENT_MS;

import io.balsa.client.ClientConfig;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.SimDisk;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.liveness.FullDisksChecker;
import java.util.stream.IntStream;

/** {@link Stories} in which the disk of one node is full. */
final class FullDiskStories {
    private static final int COMMAND_BYTES = 4 << 10;
    /** Several times as long as a failed transfer and the next election. */
    private static final int CALM_MS = 2_000;

    private static final int ROUNDS = 10;

    private FullDiskStories() {}

    /**
     * The uncommitted entries of node 5 reach into its second segment, and no file can get a new name. One message of the next leader
     * replaces them, and needs that second segment, too.
     */
    static void cutGetsNoNewName(final StoryCluster cluster) {
        final StoryNode full = cluster.node(5);
        final SimDisk disk = full.disk();
        // A message contains entries of only one segment of the leader.
        cluster.node(2).set(NodeSetting.SEGMENT_BYTES, 256 << 10);
        cluster.start(1, 2, 3, 4, 5);
        cluster.elect(1, 2, 3, 4, 5);
        cluster.commit(1, cluster.random().between(45, 50), 2, 3, 4, 5);
        cluster.connectOnly(1, 5);
        cluster.append(1, 20);
        final long index = cluster.node(1).raft().lastIndex();
        cluster.await("node 5 has the entries", () -> full.raft().persistedIndex() == index);
        cluster.node(1).stop();
        full.stop();
        cluster.elect(2, 3, 4, 5);
        cluster.commit(2, cluster.random().between(20, 30), 3, 4);

        full.start();
        disk.failWriteIf(path -> !disk.exists(path));

        cluster.commit(2, 1, 3, 4, 5);
    }

    /** The successor of a full leader gets too few votes, and the full node wins the next election. It must ask for a successor again. */
    static void fullLeaderIsElectedAgain(final StoryCluster cluster) {
        final StoryNode full = cluster.node(1);
        fillTheLeader(cluster);
        cluster.await("node 1 steps down", () -> !full.isLeader());
        cluster.await("node 1 leads again", full::isLeader);

        IntStream.rangeClosed(2, StoryCluster.SIZE)
                .forEach(from -> IntStream.rangeClosed(2, StoryCluster.SIZE)
                        .forEach(to -> cluster.network().hold(from, to, false)));

        cluster.await(
                "a node with room leads",
                () -> IntStream.rangeClosed(2, StoryCluster.SIZE)
                        .anyMatch(id -> cluster.node(id).isLeader()));
    }

    /** The other nodes cannot reach each other, so each transfer only interrupts queries. The full leader must ask less often. */
    static void onlyTheFullLeaderCanWin(final StoryCluster cluster) {
        final StoryNode full = cluster.node(1);
        final long firstTerm = fillTheLeader(cluster);

        boolean isCalm = false;
        for (int round = 0; round < ROUNDS && !isCalm; round++) {
            cluster.await("node 1 leads", full::isLeader);
            final long term = full.raft().term();
            cluster.pass(CALM_MS);
            isCalm = full.raft().term() == term && full.isLeader();
        }

        SimViolation.require(
                isCalm,
                FullDisksChecker.PROPERTY,
                "the elections do not become rare: terms=%d",
                full.raft().term() - firstTerm);
    }

    /** Lets node 1 lead until it rejects a command for lack of room. The others are connected only with node 1. Returns its term. */
    private static long fillTheLeader(final StoryCluster cluster) {
        final StoryClients clients = new StoryClients(cluster);
        final StoryNode full = cluster.node(1);
        full.set(NodeSetting.SNAPSHOT_ENTRIES, MANY);
        cluster.start(1, 2, 3, 4, 5);
        final long term = cluster.elect(1, 2, 3, 4, 5);
        clients.connect(ClientConfig.builder());
        full.disk().leaveRoom(0);
        while (full.running().log().canTake(COMMAND_BYTES)) {
            cluster.append(1, 1, COMMAND_BYTES / 2);
        }
        cluster.pass(MOMENT_MS);
        clients.awaitResult(clients.send(COMMAND_BYTES), ResponseStatus.DISK_FULL);
        return term;
    }
}
