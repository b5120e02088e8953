package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node can end in different ways. In each case, all waiting callers must be informed. */
@Slow
class NodeCloseTest {
    private static final int EXIT_CODE = 7;

    @TempDir
    private Path directory;

    private RaftNode launch(final FatalErrorPolicy policy) {
        final RaftNode node = RaftNode.launch(config(directory), new NumberLog(1), policy);
        Spin.until(() -> node.status().leaderId() == 1);
        return node;
    }

    private static NodeConfig config(final Path directory) {
        return settings(directory).build();
    }

    private static NodeConfig.Builder settings(final Path directory) {
        return SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory);
    }

    /** Sends a number that is too large for the state machine. */
    private static void breakMachine(final RaftNode node) {
        final ClientConfig config = ClientConfig.of(node.config().self().clientAddress());
        try (BalsaClient client = BalsaClient.connect(config)) {
            final CompletableFuture<byte[]> unanswered = client.commandAsync(new byte[] {5, 0, 0, 0, 0, 0, 0, 0});
            Spin.until(() -> node.failure() != null);
            assertThat(unanswered).isNotDone();
        }
    }

    @Test
    void shouldCloseWhenItsOwnCallbackClosesIt() throws InterruptedException {
        final RaftNode node = launch(FatalErrorPolicy.log());

        final CompletableFuture<Void> asked = node.transferLeadership(1).thenRun(node::close);
        node.awaitStop();

        assertThat(asked).isCompleted();
        assertThat(node.failure()).isNull();
    }

    /** A service may be the state machine and also own the node. Its one close method then closes the node. */
    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldCloseWhenTheStateMachineClosesItAgain(final ThreadingMode mode) {
        final AtomicReference<RaftNode> owned = new AtomicReference<>();
        final AtomicBoolean isServiceClosed = new AtomicBoolean();
        final StateMachine service = new StateMachine() {
            @Override
            public void apply(final CommittedCommand command, final ResponseWriter response) {}

            @Override
            public void query(
                    final DirectBuffer buffer, final int offset, final int length, final ResponseWriter response) {}

            @Override
            public void close() {
                CloseHelper.close(owned.get());
                isServiceClosed.set(true);
            }
        };
        final RaftNode node =
                RaftNode.launch(settings(directory).threadingMode(mode).build(), service);
        owned.set(node);

        node.close();

        assertThat(isServiceClosed).isTrue();
    }

    @Test
    void shouldCloseWhileTheCallerHoldsItsMonitor() throws InterruptedException {
        final RaftNode node = launch(FatalErrorPolicy.log());

        synchronized (node) {
            node.close();
        }

        node.awaitStop();
        assertThat(node.failure()).isNull();
    }

    @Thorough
    @Test
    void shouldReportTheReasonWhenItsThreadIsInterrupted() throws InterruptedException {
        try (RaftNode node = launch(FatalErrorPolicy.log())) {
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("balsa-1"))
                    .forEach(Thread::interrupt);

            node.awaitStop();

            assertThat(node.failure()).hasMessageContaining("interrupted").hasMessageContaining("balsa-1");
        }
    }

    /**
     * This happens if {@link RaftNode#awaitStop} was interrupted, and the caller then sets the interrupt flag again and closes the node.
     */
    @Thorough
    @Test
    void shouldWaitForItsThreadsWhenAnInterruptedThreadClosesIt() throws InterruptedException {
        final AtomicReference<RaftNode> launched = new AtomicReference<>();
        final AtomicBoolean staysInterrupted = new AtomicBoolean();
        final Thread closer = new Thread(() -> {
            Thread.currentThread().interrupt();
            CloseHelper.close(launched.get());
            staysInterrupted.set(Thread.interrupted());
        });
        final AtomicReference<Thread.State> whileApplying = new AtomicReference<>();
        final NumberLog numbers = new NumberLog(10);
        final RaftNode node = RaftNode.launch(
                config(directory),
                new StateMachine() {
                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        closer.start();
                        // The interrupt ends the first wait at once. The next one lasts.
                        Spin.until(() -> {
                            final boolean isInterrupted = closer.isInterrupted();
                            whileApplying.set(closer.getState());
                            return whileApplying.get() == Thread.State.TERMINATED
                                    || (whileApplying.get() == Thread.State.TIMED_WAITING && !isInterrupted);
                        });
                        numbers.apply(command, response);
                    }

                    @Override
                    public void query(
                            final DirectBuffer query,
                            final int offset,
                            final int length,
                            final ResponseWriter response) {
                        numbers.query(query, offset, length, response);
                    }

                    @Override
                    public void close() {
                        numbers.close();
                    }
                },
                FatalErrorPolicy.log());
        launched.set(node);
        Spin.until(() -> node.status().leaderId() == 1);
        final ClientConfig client = ClientConfig.of(node.config().self().clientAddress());

        try (BalsaClient connected = BalsaClient.connect(client)) {
            final CompletableFuture<byte[]> answer = connected.commandAsync(new byte[Long.BYTES]);
            node.awaitStop();
            assertThat(answer).isNotNull();
        }
        closer.join();

        assertThat(whileApplying).hasValue(Thread.State.TIMED_WAITING);
        assertThat(staysInterrupted).isTrue();
        assertThat(node.failure()).isNull();
        RaftNode.launch(config(directory), new NumberLog(10)).close();
    }

    @Thorough
    @Test
    void shouldReportThatItStoppedWhenThePolicyThrows() throws InterruptedException {
        try (RaftNode node = launch((nodeId, reason) -> {
            throw new IllegalStateException("there is no caller");
        })) {
            breakMachine(node);

            node.awaitStop();

            assertThat(node.failure()).hasMessageContaining("entry could not be applied");
        }
    }

    /** Nothing reads their requests any more, so they must look for another node at once. */
    @Test
    void shouldRejectClientsWhenItHasFailed() throws InterruptedException {
        try (RaftNode node = launch(FatalErrorPolicy.log())) {
            breakMachine(node);

            node.awaitStop();

            assertThat(node.localPort().connect(0, () -> {})).isNull();
            assertThatThrownBy(
                            () -> new Socket("127.0.0.1", node.config().self().clientPort()).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    /** Another node may be the leader by now. */
    @Thorough
    @Test
    void shouldNotReportLeadershipAfterItHasFailed() throws InterruptedException {
        try (RaftNode node = launch(FatalErrorPolicy.log())) {
            breakMachine(node);

            node.awaitStop();

            assertThat(node.status().role()).isEqualTo(Role.FOLLOWER);
            assertThat(node.status().leaderId()).isZero();
        }
    }

    /** A caller that has waited may start the next node in the same directory. */
    @Thorough
    @Test
    void shouldHaveReleasedItsFilesWhenThePolicyClosedIt() throws InterruptedException {
        final AtomicReference<RaftNode> launched = new AtomicReference<>();
        final RaftNode node = launch((nodeId, reason) -> CloseHelper.close(launched.get()));
        launched.set(node);
        breakMachine(node);

        node.awaitStop();

        RaftNode.launch(config(directory), new NumberLog(10)).close();
    }

    @Thorough
    @Test
    void shouldEndTheProcessWhenThePolicyExits() throws Exception {
        final Process process = new ProcessBuilder(
                        ChildJvm.command(List.of(), NodeCloseTest.class, directory.toString()))
                .redirectErrorStream(true)
                .start();
        try {
            final int exitCode = process.waitFor();
            process.getInputStream().transferTo(System.out);
            assertThat(exitCode).isEqualTo(EXIT_CODE);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Makes a node fail. Its policy then ends the process, and a shutdown hook closes the node. */
    public static void main(final String[] arguments) {
        final RaftNode node = RaftNode.launch(
                config(Path.of(arguments[0])), new NumberLog(1), (nodeId, reason) -> System.exit(EXIT_CODE));
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
        breakMachine(node);
    }

    @Thorough
    @ParameterizedTest
    @EnumSource(names = {"SHARED", "SHARED_INLINE_SYNC", "SHARED_ADAPTIVE_SYNC"})
    void shouldReleaseAnUnfinishedSnapshotBeforeItClosesTheStateMachine(final ThreadingMode mode) {
        final EndlessState state = new EndlessState();
        final NodeConfig config = settings(directory)
                .threadingMode(mode)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 1)
                .build();
        final RaftNode node = RaftNode.launch(config, state);
        Spin.until(state.isWriting::get);

        node.close();

        assertThat(state.closed).containsExactly("snapshot", "state machine");
    }

    @Test
    void shouldRejectRequestsAfterItHasStopped() {
        final RaftNode closed = launch(FatalErrorPolicy.log());
        closed.close();

        final CompletableFuture<Membership> change =
                closed.changeMembership(MembershipChange.of(Operation.ADD_LEARNER, 1));
        final CompletableFuture<Void> transfer = closed.transferLeadership(1);

        for (final CompletableFuture<?> refused : List.of(change, transfer)) {
            assertThat(refused).isCompletedExceptionally();
            assertThatThrownBy(() -> Spin.join(refused))
                    .hasMessageContaining("the node has stopped")
                    .cause()
                    .extracting("refusal")
                    .isEqualTo(Refusal.NOT_LEADER);
        }
    }

    @Test
    void shouldRejectANewNodeWithoutAnAddress() {
        try (RaftNode node = launch(FatalErrorPolicy.log())) {
            assertThatThrownBy(() -> node.changeMembership(MembershipChange.of(Operation.ADD_VOTER, 22)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("nodeId=22");
            assertThat(node.status().membership().voters()).containsExactly(1);
        }
    }

    /** A state whose snapshot never ends. */
    private static final class EndlessState implements StateMachine {
        private final AtomicBoolean isWriting = new AtomicBoolean();
        private final List<String> closed = new CopyOnWriteArrayList<>();

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            response.length(0);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.length(0);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            return new StateSnapshot() {
                @Override
                public boolean write(final SnapshotSink sink) {
                    isWriting.set(true);
                    return true;
                }

                @Override
                public void close() {
                    closed.add("snapshot");
                }
            };
        }

        @Override
        public void close() {
            closed.add("state machine");
        }
    }
}
