package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commands and queries from threads in the process of a node. */
class LocalRequestsTest {
    @TempDir
    private Path directory;

    @Thorough
    @ParameterizedTest
    @EnumSource(names = {"SHARED", "SHARED_INLINE_SYNC", "SHARED_ADAPTIVE_SYNC"})
    void shouldAnswerInAClusterOfOne(final ThreadingMode mode) {
        try (LocalCluster cluster = new LocalCluster(directory, 1, mode)) {
            final RaftNode node = cluster.node(1);

            assertThat(number(node.submit(bytes(0)))).isEqualTo(1);
            assertThat(number(node.submit(bytes(1)))).isEqualTo(2);
            assertThat(number(node.query(bytes(0)))).isEqualTo(2);
        }
    }

    /** The requests come from the process of a follower, and the leader is closed while requests are open. */
    @Slow
    @Test
    void shouldApplyEachCommandOnceWhenTheLeaderIsClosed() {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.SHARED)) {
            Spin.until(() -> cluster.leaderId() != 0);
            final int first = cluster.leaderId();
            final int follower = first % 3 + 1;
            final RaftNode node = cluster.node(follower);
            final List<CompletableFuture<byte[]>> answers = IntStream.range(0, 1000)
                    .mapToObj(i -> node.submit(bytes(i)))
                    .toList();
            cluster.stop(first);
            final List<CompletableFuture<byte[]>> more = IntStream.range(1000, 2000)
                    .mapToObj(i -> node.submit(bytes(i)))
                    .toList();

            answers.forEach(Spin::join);
            more.forEach(Spin::join);

            assertThat(number(node.query(bytes(0)))).isEqualTo(2000);
            // The leader answered.
            Spin.until(() -> cluster.machine(follower).count() == 2000);
            IntStream.range(0, 2000)
                    .forEach(i -> assertThat(cluster.machine(follower).timesApplied(i))
                            .as("number %d", i)
                            .isEqualTo(1));
        }
    }

    @Slow
    @Test
    void shouldCloseWhenACallbackClosesTheNode() throws InterruptedException {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.SHARED)) {
            final RaftNode node = cluster.node(1);

            final CompletableFuture<Void> closed = node.submit(bytes(0)).thenRun(node::close);
            node.awaitStop();

            Spin.join(closed);
            assertThat(node.failure()).isNull();
            assertThatThrownBy(() -> Spin.join(node.submit(bytes(1))))
                    .cause()
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining("closed");
        }
    }

    @Test
    void shouldRejectRequestsWhenTheNodeIsClosed() {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.SHARED)) {
            final RaftNode node = cluster.node(1);
            node.close();

            assertThatThrownBy(() -> Spin.join(node.submit(bytes(1))))
                    .cause()
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining("closed");
        }
    }

    /** A blocking call there would prevent the node from answering it. */
    @Thorough
    @Test
    void shouldNotBlockWhenTheStateMachineSendsRequests() {
        final Asker machine = new Asker();
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        try (RaftNode node = RaftNode.launch(config, machine)) {
            machine.node.set(node);

            Spin.join(node.submit(new byte[0]));
            machine.answers.forEach(Spin::join);

            assertThat(machine.answers).hasSize(Asker.REQUESTS);
            assertThatThrownBy(() -> Spin.join(node.query(new byte[0]))).hasMessageContaining("blocking call");
        }
    }

    /** It would apply all commands a second time, for example if an application restarts its node. */
    @Test
    void shouldRejectAStateMachineThatAnotherNodeHasUsed() {
        final Asker machine = new Asker();
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        RaftNode.launch(config, machine).close();

        assertThatThrownBy(() -> RaftNode.launch(config, machine))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("create a new one for each node");

        RaftNode.launch(config, new Asker()).close();
    }

    private static byte[] bytes(final int number) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.nativeOrder())
                .putLong(number)
                .array();
    }

    private static long number(final CompletableFuture<byte[]> answer) {
        return ByteBuffer.wrap(Spin.join(answer)).order(ByteOrder.nativeOrder()).getLong();
    }

    /** At its first command, submits more commands than a client may have unanswered. At a query, tries to wait for an answer. */
    private static final class Asker implements StateMachine {
        static final int REQUESTS = 5_000;

        final AtomicReference<@Nullable RaftNode> node = new AtomicReference<>();
        final List<CompletableFuture<byte[]>> answers = new ArrayList<>();

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            while (answers.size() < REQUESTS) {
                answers.add(node().submit(new byte[0]));
            }
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            try (BalsaClient client = BalsaClient.of(node())) {
                client.query(new byte[0]);
            }
        }

        private RaftNode node() {
            return Objects.requireNonNull(node.get());
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
