package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.monitoring.Metric;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine throws when it is asked for a snapshot. Every node asks for a snapshot, and asks again after each restart. */
@Thorough
class FailedSnapshotTest {
    @TempDir
    private Path directory;

    private volatile boolean isUnwritable = true;

    @Test
    void shouldContinueWithoutTheSnapshot() {
        try (RaftNode node = launch()) {
            writeUntil(node, () -> node.status().failedSnapshotIndex() > 0);

            assertThat(Spin.join(node.submit(new byte[0]))).isEmpty();
            assertThat(node.failure()).isNull();
        }
    }

    @Test
    void shouldReportTheFailureOnlyUntilASnapshotSucceeds() {
        try (RaftNode node = launch()) {
            final DoubleSupplier failed = node.metrics().stream()
                    .filter(metric -> metric.name().equals("balsa_snapshot_failed"))
                    .map(metric -> ((Metric.Gauge) metric).value())
                    .findFirst()
                    .orElseThrow();
            writeUntil(node, () -> node.status().failedSnapshotIndex() > 0);
            assertThat(failed.getAsDouble()).isOne();

            isUnwritable = false;
            writeUntil(node, () -> node.status().snapshotIndex() > 0);

            assertThat(failed.getAsDouble()).isZero();
        }
    }

    private RaftNode launch() {
        return RaftNode.launch(
                SmallNode.config()
                        .clusterId(7)
                        .nodeId(1)
                        .members(LocalCluster.membersOnFreePorts(1))
                        .dataDirectory(directory)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 5)
                        .build(),
                new Machine());
    }

    private static void writeUntil(final RaftNode node, final BooleanSupplier condition) {
        Spin.until(() -> {
            Spin.join(node.submit(new byte[0]));
            return condition.getAsBoolean();
        });
    }

    private final class Machine implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public StateSnapshot beginSnapshot() {
            if (isUnwritable) {
                throw new IllegalStateException("planted");
            }
            return new StateSnapshot() {
                @Override
                public boolean write(final SnapshotSink sink) {
                    return false;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void close() {}
    }
}
