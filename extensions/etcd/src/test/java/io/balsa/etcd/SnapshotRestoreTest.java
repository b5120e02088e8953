package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores snapshots in a real etcd, which then has to change and rebalance the tree. */
@Thorough
final class SnapshotRestoreTest {
    /** Numbers of keys, ascending. Four records fill a leaf, and 123 leaves a branch. So 494 keys need a second branch for one leaf. */
    private static final String SIZES = System.getProperty("balsa.snapshot.sizes", "0,5,494,977");

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();

    @TempDir
    private Path folder;

    @Test
    void shouldLetEtcdWriteAndCompact() throws Exception {
        assumeTrue(EtcdProcess.isInstalled("etcd") && EtcdProcess.isInstalled("etcdctl"), "etcd is not installed");
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient balsa = new ApiClient(node.port())) {
            final List<String> sizes = List.of(SIZES.split(",", -1));
            int count = 0;
            for (final String size : sizes) {
                while (count < Integer.parseInt(size)) {
                    final TxnRequest.Builder puts = TxnRequest.newBuilder();
                    while (count < Integer.parseInt(size) && puts.getSuccessCount() < 100) {
                        puts.addSuccessBuilder().setRequestPut(put(count++, 800));
                    }
                    balsa.kv().txn(puts.build());
                }
                if (count % 2 == 1) {
                    // The newest revision then has no record.
                    balsa.kv().put(put(count, 1));
                    balsa.kv()
                            .deleteRange(DeleteRangeRequest.newBuilder()
                                    .setKey(key(count))
                                    .build());
                }
                try (EtcdProcess etcd = EtcdProcess.start(
                                folder, restore(balsa, size), "--heartbeat-interval=10", "--election-timeout=100");
                        ApiClient restored = new ApiClient(etcd.port())) {
                    use(
                            restored.kv().withDeadlineAfter(2, TimeUnit.MINUTES),
                            balsa.kv().range(ALL));
                }
            }
        }
    }

    /** Returns the option that makes etcd use the restored directory. */
    private String restore(final ApiClient balsa, final String name) throws IOException, InterruptedException {
        final Path file = folder.resolve("snapshot.db");
        try (OutputStream out = Files.newOutputStream(file)) {
            for (final Iterator<SnapshotResponse> parts = balsa.snapshot(); parts.hasNext(); ) {
                parts.next().getBlob().writeTo(out);
            }
        }
        final String option = "--data-dir=" + folder.resolve(name);
        final Process process = new ProcessBuilder("etcdctl", "snapshot", "restore", file.toString(), option)
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return option;
    }

    private static void use(final KVGrpc.KVBlockingStub etcd, final RangeResponse expected) {
        final int count = expected.getKvsCount();
        final RangeResponse found = etcd.range(ALL);
        assertThat(found.getKvsList()).isEqualTo(expected.getKvsList());
        assertThat(found.getHeader().getRevision())
                .isEqualTo(expected.getHeader().getRevision());

        compact(etcd, etcd.put(put(Math.max(0, count - 1), 1)).getHeader().getRevision());
        for (final int rest : new int[] {count / 2 + 1, 1}) {
            etcd.deleteRange(DeleteRangeRequest.newBuilder()
                    .setKey(key(rest))
                    .setRangeEnd(ZERO)
                    .build());
            compact(etcd, etcd.put(put(0, 1)).getHeader().getRevision());
            assertThat(etcd.range(ALL).getKvsCount())
                    .as("after a snapshot of %d keys", count)
                    .isEqualTo(rest);
        }
    }

    private static void compact(final KVGrpc.KVBlockingStub etcd, final long revision) {
        etcd.compact(CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build());
    }

    private static PutRequest put(final int number, final int valueLength) {
        return PutRequest.newBuilder()
                .setKey(key(number))
                .setValue(ByteString.copyFrom(new byte[valueLength]))
                .build();
    }

    private static ByteString key(final int number) {
        return ByteString.copyFromUtf8("k" + (1_000_000 + number));
    }
}
