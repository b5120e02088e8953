package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.example.ReplicatedCounter;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without threads is closed during a duty cycle. */
@Thorough
class InvokedAgentsTest {
    @TempDir
    private Path directory;

    private RaftNode launchLeader() {
        final RaftNode node = RaftNode.launch(
                NodeConfig.builder()
                        .clusterId(7)
                        .nodeId(1)
                        .members(LocalCluster.membersOnFreePorts(2))
                        .firstMembers(1)
                        .dataDirectory(directory)
                        .threadingMode(ThreadingMode.INVOKER)
                        .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                        .build(),
                new ReplicatedCounter());
        run(node, () -> node.appliedIndex() > 0);
        return node;
    }

    private static void run(final RaftNode node, final BooleanSupplier condition) {
        Spin.stepUntil(node::doWork, condition);
    }

    private static CompletableFuture<Void> afterChange(final RaftNode node, final Runnable callback) {
        return node.changeMembership(MembershipChange.builder().addLearner(2).build())
                .thenRun(callback);
    }

    @Test
    void shouldFinishTheCycleWhenACallbackClosesTheNode() throws InterruptedException {
        final RaftNode node = launchLeader();

        final CompletableFuture<Void> closed = afterChange(node, node::close);
        run(node, closed::isDone);

        node.awaitStop();
        assertThat(closed).isCompleted();
        assertThat(node.failure()).isNull();
    }

    @Test
    void shouldFinishTheCycleWhenAnotherThreadClosesTheNode() throws InterruptedException {
        final RaftNode node = launchLeader();
        final Thread closer = new Thread(node::close);

        final CompletableFuture<Void> closing = afterChange(node, () -> {
            closer.start();
            Spin.until(() -> !closer.isAlive() || closer.getState() == Thread.State.BLOCKED);
        });
        run(node, closing::isDone);

        closer.join();
        assertThat(node.failure()).isNull();
    }
}
