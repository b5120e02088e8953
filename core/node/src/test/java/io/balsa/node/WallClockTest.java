package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.QuietNodes;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes restart with another time of day than before. If the state machine has no timers, they only use it to number their connections. */
@ExtendWith(QuietNodes.class)
@Thorough
class WallClockTest {
    private static final int NUMBERS = 10;
    private static final int MAX_OUTSTANDING = 4;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(longs = {-20_000, -1, 1, 20_000})
    void shouldCommitWithEveryMajorityWhenTheClockWasSet(final long byDays) {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.INVOKER);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            write(cluster, client, NUMBERS);
            cluster.stepWallClock(Duration.ofDays(byDays).toMillis());

            for (int nodeId = 1; nodeId <= 3; nodeId++) {
                cluster.stop(nodeId);
                cluster.start(nodeId);
                // Without the next node, a majority needs this one and its new connection.
                final int nextId = nodeId % 3 + 1;
                cluster.stop(nextId);
                write(cluster, client, (nodeId + 1) * NUMBERS);
                cluster.start(nextId);
            }

            run(cluster, () -> cluster.machine(1).count() == 4 * NUMBERS);
            cluster.assertAppliedOnce(1, client, 4 * NUMBERS);
        }
    }

    private static void write(final LocalCluster cluster, final NumberClient client, final int untilNumber) {
        run(cluster, () -> client.step(untilNumber, MAX_OUTSTANDING) >= 0 && client.endedCount() == untilNumber);
        assertThat(client.failedCount()).isZero();
    }

    private static void run(final LocalCluster cluster, final BooleanSupplier isDone) {
        Spin.stepUntil(cluster::doWork, isDone);
    }
}
