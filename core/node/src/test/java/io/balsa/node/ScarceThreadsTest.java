package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process or its container may have reached the limit of threads. */
class ScarceThreadsTest {
    /** One thread each for syncs, segments, snapshots and the duty cycle. */
    private static final int NODE_THREADS = 5;

    @TempDir
    private Path directory;

    private final AtomicReference<@Nullable Throwable> reported = new AtomicReference<>();

    private RaftNode launch(final ThreadFactory threads) {
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        return RaftNode.launch(
                new MachineEnvironment(), config, new NumberLog(1), (nodeId, reason) -> reported.set(reason), threads);
    }

    /** Creates threads, of which one cannot be started. */
    private static ThreadFactory without(final int number) {
        final AtomicInteger count = new AtomicInteger();
        return work -> count.incrementAndGet() != number
                ? new Thread(work)
                : new Thread(work) {
                    @Override
                    public void start() {
                        throw new OutOfMemoryError("planted");
                    }
                };
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, NODE_THREADS})
    void shouldReleaseItsFilesWhenItCannotStart(final int number) {
        assertThatThrownBy(() -> launch(without(number)))
                .isInstanceOf(OutOfMemoryError.class)
                .hasMessage("planted");

        launch(Thread::new).close();
        assertThat(reported).hasValue(null);
    }

    @Test
    void shouldCloseWithoutAnotherThread() throws InterruptedException {
        final RaftNode node = launch(without(NODE_THREADS + 1));

        node.close();

        node.awaitStop();
        launch(Thread::new).close();
    }

    /** The node may have failed for the same reason. */
    @Slow
    @Test
    void shouldReportAFailureWhenThereIsAThreadAgain() {
        try (RaftNode node = launch(without(NODE_THREADS + 1));
                BalsaClient client =
                        BalsaClient.open(ClientConfig.of(node.config().self().clientAddress()))) {
            assertThat(client.commandAsync(new byte[] {5, 0, 0, 0, 0, 0, 0, 0})).isNotNull();

            Spin.until(() -> reported.get() != null);

            assertThat(reported).hasValue(node.failure());
        }
    }
}
