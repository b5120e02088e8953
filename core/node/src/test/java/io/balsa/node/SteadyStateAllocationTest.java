package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a command allocates no memory on its whole way through three nodes. */
@Slow
class SteadyStateAllocationTest {
    private static final int COMMANDS_PER_ROUND = 2_000;
    /**
     * Length of a segment, more than twice the length of all appended entries. So each round prepares the next segment, and none starts
     * one. A new segment allocates a few objects, which is not the steady state.
     */
    private static final int SEGMENT_BYTES = 32 << 20;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"0,0", "4096,0", "0,1"})
    void shouldAllocateNoMemoryInSteadyState(final int stageCapacity, final int applyThread) throws Exception {
        assertNoAllocation(stageCapacity, applyThread);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldAllocateNoMemoryWithAdaptiveSync(final int applyThread) throws Exception {
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED_ADAPTIVE_SYNC,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .set(NodeSetting.APPLY_THREAD, applyThread));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            // A light load suits inline syncs, and a heavy load suits the sync thread.
            final long least = Allocation.leastBytesPerRound(Allocation.ofCommitThreads(), () -> {
                send(client, 100, 1);
                send(client, COMMANDS_PER_ROUND, 256);
            });

            assertThat(client.failedCount()).isZero();
            assertThat(least).isZero();
        }
    }

    private static void send(final NumberClient client, final int count, final int maxOutstanding) {
        final int until = client.endedCount() + count;
        Spin.until(() -> {
            client.step(until, maxOutstanding);
            return client.endedCount() == until;
        });
    }

    /** Needs the flag that {@code docs/reference/guarantees.md} names for such a process. The build sets it. */
    @Test
    void shouldAllocateNoMemoryWhenTheProcessHasManyDescriptors() throws Exception {
        final List<SocketChannel> others = new ArrayList<>();
        try {
            while (others.size() <= Byte.MAX_VALUE) {
                others.add(SocketChannel.open());
            }
            assertNoAllocation(0, 0);
        } finally {
            CloseHelper.closeAll(others);
        }
    }

    private void assertNoAllocation(final int stageCapacity, final int applyThread) throws Exception {
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .set(NodeSetting.APPLY_THREAD, applyThread)
                                .set(NodeSetting.STAGE_CAPACITY, stageCapacity));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            final long least = Allocation.leastBytesPerRound(() -> {
                final int until = client.endedCount() + COMMANDS_PER_ROUND;
                while (client.endedCount() < until) {
                    client.step(until, 256);
                    cluster.doWork();
                }
            });

            assertThat(client.failedCount()).isZero();
            assertThat(least).isZero();
        }
    }
}
