package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientException;
import io.balsa.client.SnapshotPiece;
import io.balsa.client.StatusProbe;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class SnapshotReadsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 1024;

    @TempDir
    private Path directory;

    @Test
    void shouldSendPartsThatFitIntoAResponse() {
        try (LocalCluster cluster = cluster();
                StatusProbe node = StatusProbe.of(cluster.clientAddresses(), 0)) {
            final long index = snapshot(node);

            final SnapshotPiece first = node.readSnapshot(index, 0, TIMEOUT);
            final SnapshotPiece last = node.readSnapshot(index, first.fileLength() - 1, TIMEOUT);

            assertThat(first.bytes().remaining()).isEqualTo(MAX_RESPONSE_BYTES - Long.BYTES);
            assertThat(last.bytes().remaining()).isEqualTo(1);
            assertThat(node.readSnapshot(index, first.fileLength(), TIMEOUT)
                            .bytes()
                            .remaining())
                    .isZero();
        }
    }

    @Test
    void shouldKeepTheFileCompleteWhenNewerSnapshotsReplaceIt() {
        try (LocalCluster cluster = cluster();
                StatusProbe node = StatusProbe.of(cluster.clientAddresses(), 0);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            final long index = snapshot(node);
            final SnapshotPiece before = node.readSnapshot(index, 0, TIMEOUT);
            for (int round = 1; round <= 3; round++) {
                final int count = round;
                Spin.until(() -> client.step(count, 1) >= 0 && client.endedCount() == count);
                snapshot(node);
            }

            assertThat(node.readSnapshot(index, 0, TIMEOUT)).isEqualTo(before);

            node.readSnapshot(snapshot(node), 0, TIMEOUT);
            assertThatThrownBy(() -> node.readSnapshot(index, 0, TIMEOUT))
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining("does not have this snapshot, or has deleted it: index=" + index);
        }
    }

    private LocalCluster cluster() {
        return new LocalCluster(
                directory,
                1,
                ThreadingMode.SHARED,
                config -> config.set(NodeSetting.MAX_RESPONSE_BYTES, MAX_RESPONSE_BYTES));
    }

    private static long snapshot(final StatusProbe node) {
        Spin.until(() -> node.ask(TIMEOUT).leaderId() == 1);
        final long index = node.askForSnapshot(TIMEOUT);
        Spin.until(() -> node.ask(TIMEOUT).snapshotIndex() >= index);
        return node.ask(TIMEOUT).snapshotIndex();
    }
}
