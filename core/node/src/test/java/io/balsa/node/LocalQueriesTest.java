package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ReadMode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries that a node answers without a leader. */
@Slow
class LocalQueriesTest {
    @TempDir
    private Path directory;

    @Test
    void shouldAnswerLocalQueriesWhenThereIsNoMajority() {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.SHARED)) {
            final RaftNode node = cluster.node(2);
            Spin.join(node.submit(bytes(7)));
            final long index = node.appliedIndex();
            cluster.stop(1);
            cluster.stop(3);

            final CompletableFuture<byte[]> linearizable = node.query(bytes(0));

            Spin.until(() -> number(Spin.join(node.query(bytes(0), ReadMode.LOCAL))) == 1);
            assertThat(linearizable).isNotDone();
            assertThat(node.appliedIndex()).isGreaterThanOrEqualTo(index);
            try (BalsaClient remote =
                    BalsaClient.open(ClientConfig.of(node.config().self().clientAddress()))) {
                assertThat(number(remote.query(bytes(0), ReadMode.LOCAL))).isEqualTo(1);
            }
        }
    }

    @Thorough
    @Test
    void shouldAskTheNodeOfTheProcessWhenAnotherOneLeads() {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.SHARED)) {
            Spin.until(() -> cluster.leaderId() != 0);
            final RaftNode follower = cluster.node(cluster.leaderId() % 3 + 1);
            final long before = follower.replica().applier().queryCount();

            Spin.join(follower.query(bytes(0), ReadMode.LOCAL));

            assertThat(follower.replica().applier().queryCount()).isEqualTo(before + 1);
        }
    }

    private static byte[] bytes(final long number) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.nativeOrder())
                .putLong(number)
                .array();
    }

    private static long number(final byte[] answer) {
        return ByteBuffer.wrap(answer).order(ByteOrder.nativeOrder()).getLong();
    }
}
