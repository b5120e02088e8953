package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.log.directory.CatchUpMark;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.state.ReplicaState;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads on followers (dissertation, 6.4). */
@Slow
class FollowerQueryTest {
    private static final int WRITES = 20;
    private static final int READS_PER_ROUND = 2_000;

    @TempDir
    private Path directory;

    @Test
    void shouldReadAllAcknowledgedWritesFromAFollower() {
        try (LocalCluster cluster = cluster();
                SteppedUser user = new SteppedUser(cluster, followerOf(cluster))) {
            writeAndRead(user, 0);

            assertThat(user.readProblem()).isEmpty();
        }
    }

    /** The node learns only from all other voters whether its leader is the newest one, and one of them does not run. */
    @Test
    void shouldReadFromTheLeaderWhenTheChosenNodeLostItsDiskAndAnotherOneIsStopped() {
        try (LocalCluster cluster = cluster(5)) {
            final int leaderId = leaderOf(cluster);
            final int emptiedId = 1 + leaderId % 5;
            final int stoppedId = 1 + emptiedId % 5;
            final ReplicaState memory =
                    ((NodeStorage) cluster.node(leaderId).host().loops().get(0).storage()).state();
            Spin.until(
                    () -> cluster.doWork() >= 0 && memory.readPeers(file -> {}).getOrDefault(emptiedId, 0L) > 0);
            cluster.stop(stoppedId);
            cluster.stop(emptiedId);
            final Path emptied = directory.resolve("node-" + emptiedId);
            IoUtil.delete(emptied.toFile(), false);
            cluster.start(emptiedId);
            Spin.until(() -> cluster.doWork() >= 0
                    && CatchUpMark.isSet(emptied)
                    && cluster.node(emptiedId).status().leaderId() == leaderId);

            readAndExpect(cluster, emptiedId, "cannot reach the leader");
        }
    }

    @Test
    void shouldAllocateNoMemoryWhenReadingFromAFollower() throws Exception {
        try (LocalCluster cluster = cluster();
                SteppedUser user = new SteppedUser(cluster, followerOf(cluster))) {
            final long least = Allocation.leastBytesPerRound(() -> user.readTimes(READS_PER_ROUND));

            assertThat(user.readProblem()).isEmpty();
            assertThat(least).isZero();
        }
    }

    private LocalCluster cluster() {
        return cluster(3);
    }

    private LocalCluster cluster(final int size) {
        return new LocalCluster(directory, size, ThreadingMode.INVOKER, config -> config.set(NodeSetting.TICK_MS, 1));
    }

    /** Reads from the leader instead of the chosen node. */
    private static void readAndExpect(final LocalCluster cluster, final int readerId, final String problem) {
        try (SteppedUser user = new SteppedUser(cluster, readerId)) {
            writeAndRead(user, 0);
            assertThat(user.readProblem()).contains(problem);
        }
    }

    /** Each answer must include the previous write, which was acknowledged. */
    private static void writeAndRead(final SteppedUser user, final int before) {
        for (int number = before; number < before + WRITES; number++) {
            assertThat(user.write(number)).isEqualTo(number + 1);
            assertThat(user.read()).isEqualTo(number + 1);
        }
    }

    /** Waits until all nodes know the leader, and returns it. */
    private static int leaderOf(final LocalCluster cluster) {
        Spin.until(() -> cluster.doWork() >= 0 && doAllFollow(cluster, cluster.leaderId()));
        return cluster.leaderId();
    }

    private static boolean doAllFollow(final LocalCluster cluster, final int leaderId) {
        return leaderId != 0
                && IntStream.rangeClosed(1, cluster.size())
                        .allMatch(nodeId -> cluster.node(nodeId).status().leaderId() == leaderId);
    }

    private static int followerOf(final LocalCluster cluster) {
        return 1 + leaderOf(cluster) % cluster.size();
    }
}
