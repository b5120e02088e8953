package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ReadMode;
import io.balsa.client.ResponseStatus;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node answers alone only if its {@link ReadMode} allows it. The test runs the nodes step by step, so it decides how much time passes. */
@Slow
class ReadModesTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final ReadMode WITHIN_100_MS = ReadMode.localWithin(Duration.ofMillis(100));

    private static final int READS_PER_ROUND = 2_000;

    @TempDir
    private Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void elect() {
        cluster = new LocalCluster(
                directory, 3, ThreadingMode.INVOKER, config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 20));
        Spin.until(() -> cluster.doWork() >= 0 && cluster.leaderId() != 0);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldAnswerAloneWhileTheLeaseOfTheLeaderIsValid() {
        final int leaderId = cluster.leaderId();
        try (SteppedUser user = new SteppedUser(cluster, leaderId)) {
            user.write(1);
            assertThat(user.read(ReadMode.LEASE)).isEqualTo(1);

            assertThat(user.readAlone(ReadMode.LEASE)).isEqualTo(ResponseStatus.OK);
            cluster.doWorkOf(leaderId, 30 * MS);
            assertThat(user.readAlone(ReadMode.LEASE)).isEqualTo(ResponseStatus.OK);
            cluster.doWorkOf(leaderId, 8 * MS);
            assertThat(cluster.leaderId()).isEqualTo(leaderId);
            assertThat(user.readAlone(ReadMode.LEASE)).isNull();
        }
    }

    /** An answer by lease depends on clocks. So it must not confirm queries that are independent of them. */
    @Test
    void shouldAskTheOthersForALinearizableQueryDuringALease() {
        try (SteppedUser user = new SteppedUser(cluster, cluster.leaderId())) {
            user.write(1);
            user.read(ReadMode.LEASE);

            assertThat(user.readAlone(ReadMode.LINEARIZABLE)).isNull();
            assertThat(user.readAlone(ReadMode.LEASE)).isEqualTo(ResponseStatus.OK);
        }
    }

    @Test
    void shouldAnswerAloneUntilTheStateOfAFollowerMayBeTooOld() {
        final int followerId = cluster.leaderId() % 3 + 1;
        try (SteppedUser user = new SteppedUser(cluster, followerId)) {
            user.write(1);
            assertThat(user.read(WITHIN_100_MS)).isEqualTo(1);

            assertThat(user.readAlone(WITHIN_100_MS)).isEqualTo(ResponseStatus.OK);
            cluster.doWorkOf(followerId, 101 * MS);
            assertThat(user.readAlone(WITHIN_100_MS)).isNull();
            assertThat(user.readAlone(ReadMode.LOCAL)).isEqualTo(ResponseStatus.OK);
        }
    }

    @Test
    void shouldAllocateNoMemory() throws Exception {
        try (SteppedUser user = new SteppedUser(cluster, cluster.leaderId())) {
            for (final ReadMode mode : new ReadMode[] {ReadMode.LEASE, ReadMode.LOCAL, WITHIN_100_MS}) {
                assertThat(Allocation.leastBytesPerRound(() -> user.readTimes(READS_PER_ROUND, mode)))
                        .as(mode.toString())
                        .isZero();
            }
        }
    }

    /** While the client has a leader, it sends such queries there. */
    @Test
    void shouldRejectAQueryWithAMaximumAgeWhenThereIsNoLeader() {
        final int leaderId = cluster.leaderId();
        final int followerId = leaderId % 3 + 1;
        try (SteppedUser user = new SteppedUser(cluster, followerId)) {
            user.write(1);
            user.read(ReadMode.LOCAL);
            cluster.stop(leaderId);
            Spin.until(() -> {
                cluster.doWorkOf(followerId, 10 * MS);
                return cluster.node(followerId).status().leaderId() == 0;
            });

            assertThat(user.readAlone(WITHIN_100_MS)).isEqualTo(ResponseStatus.TOO_OLD);
            assertThat(user.readAlone(ReadMode.LOCAL)).isEqualTo(ResponseStatus.OK);
        }
    }
}
