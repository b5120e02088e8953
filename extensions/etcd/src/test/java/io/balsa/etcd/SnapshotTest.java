package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.balsa.client.ReadMode;
import io.balsa.etcd.ApiClient.Call;
import io.balsa.etcd.bolt.ScratchFile;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvTxn;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.TxnRequest;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class SnapshotTest {
    private static final int TRANSACTIONS = 40;
    private static final int KEYS_PER_TRANSACTION = 128;
    private static final long LEASE_ID = 0x1122334455667788L;

    @TempDir
    private Path folder;

    /** The program {@code etcdctl} opens the database and reads all pages. */
    @Test
    void shouldExportADatabaseOfEtcd() throws Exception {
        assumeTrue(EtcdProcess.isInstalled("etcdctl"), "etcdctl is not installed");
        final Path file = folder.resolve("snapshot.db");
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port());
                OutputStream out = Files.newOutputStream(file)) {
            for (int i = 0; i < TRANSACTIONS; i++) {
                client.kv().txn(puts(i));
            }
            final Iterator<SnapshotResponse> parts = client.snapshot();
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
        }

        final ProcessBuilder command = new ProcessBuilder("etcdctl", "snapshot", "status", file.toString(), "-w=json");
        command.environment().put("ETCDCTL_API", "3");
        final Process process = command.redirectErrorStream(true).start();
        final String status = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        // The other two keys say where the history starts.
        final int keys = TRANSACTIONS * KEYS_PER_TRANSACTION + 2;
        assertThat(status).contains("\"revision\":" + (TRANSACTIONS + 1), "\"totalKey\":" + keys);
    }

    @Thorough
    @Test
    void shouldNotExportWithoutAMajority() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        try (GatewayNode node = nodes.get(0);
                ApiClient client = new ApiClient(node.port())) {
            client.kv().txn(puts(0));
            assertThat(client.snapshot()).toIterable().isNotEmpty();
            nodes.get(1).close();

            assertThatThrownBy(() -> client.snapshot().next()).hasMessageContaining("could lack writes");
        }
        try (GatewayNode node = nodes.get(0).restart(new Properties());
                ApiClient client = new ApiClient(node.port())) {
            assertThatThrownBy(() -> client.snapshot().next()).hasMessageContaining("backup recover");
        }
    }

    @Thorough
    @Test
    void shouldNotExportTheEmptyStoreOfANodeThatHasLostItsData() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        nodes.forEach(GatewayNode::close);
        IoUtil.delete(folder.resolve("node-1").toFile(), false);

        try (GatewayNode node = nodes.get(0).restart(new Properties());
                ApiClient client = new ApiClient(node.port())) {
            assertThatThrownBy(() -> client.snapshot().next()).hasMessageContaining("ask another node");
        }
    }

    /** The node has a heap of 128 MiB, and ends if that is not enough. */
    @Thorough
    @Test
    void shouldExportAndHashAStoreWhenItsValuesExceedTheHeap() throws Exception {
        final int count = 140;
        final ByteString value = ByteString.copyFrom(new byte[1_000_000]);
        try (GatewayProcess node = new GatewayProcess(folder, "1g");
                ApiClient client = new ApiClient(node.port())) {
            for (int i = 0; i < count; i++) {
                client.kv()
                        .put(PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("key-" + i))
                                .setValue(value)
                                .build());
            }

            long length = 0;
            for (final Iterator<SnapshotResponse> parts = client.snapshot(); parts.hasNext(); ) {
                length += parts.next().getBlob().size();
            }

            assertThat(length).isGreaterThan((long) count * value.size());
            assertThat(client.send(new Call<>(MaintenanceGrpc.getHashKVMethod(), HashKVRequest.getDefaultInstance())))
                    .contains("hash: ");
        }
    }

    @Test
    void shouldUseTheNextFolderWhenOneIsNotWritable() throws Exception {
        final Path missing = folder.resolve("missing");
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ScratchFile file = DatabaseExport.write(store, List.of(missing, folder), 0)) {
            assertThat(file.length()).isPositive();
            assertThatThrownBy(() -> DatabaseExport.write(store, List.of(missing), 0))
                    .hasMessageContainingAll(missing.toString(), "java.io.tmpdir");
        }
    }

    /** Without the lease, etcd would keep the key forever. */
    @Test
    void shouldExportTheLeaseOfAKeyWhenItEndsDuringTheExport() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node())) {
            store.keepHistory();
            store.command(KvLeaseLayout.grant(LEASE_ID, 60_000)).get();
            store.command(KvTxn.create()
                            .then(KvPut.of(new byte[1], new byte[0]).lease(LEASE_ID))
                            .toCommand())
                    .get();

            final StoreAccess endsTheLease = new Disturbed(store, query -> {
                if (Arrays.equals(query, KvLeaseLayout.leases(0))) {
                    Spin.join(store.command(KvLeaseLayout.revoke(LEASE_ID)));
                }
            });

            try (ScratchFile file = DatabaseExport.write(endsTheLease, List.of(folder), 0)) {
                // Only the key of a lease has its id as eight bytes. A record has it as a varint.
                assertThat(file.read(0, (int) file.length())).asHexString().contains(Long.toHexString(LEASE_ID));
            }
        }
    }

    /** Another client replaces a value and compacts between the queries. These changes exceed the lag that a watch may have. */
    @Thorough
    @Test
    void shouldReadOneRevisionWhenItIsCompactedMeanwhile() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                StoreScans scans = new StoreScans(new HistoryHolds(node.store()))) {
            store.keepHistory();
            for (int i = 0; i < 20; i++) {
                putAndCompact(store, i);
            }
            final ContentHash undisturbed = ContentHash.of(store, 0);
            final AtomicInteger queries = new AtomicInteger();
            final StoreAccess disturbed = new Disturbed(store, query -> {
                if (queries.getAndIncrement() > 0) {
                    putAndCompact(store, 19);
                }
            });

            final CompletableFuture<ContentHash> hash = new CompletableFuture<>();
            scans.start(
                    CompletableFuture.completedFuture(true), hash, () -> hash.complete(ContentHash.of(disturbed, 0)));

            assertThat(hash.get()).isEqualTo(undisturbed);
            assertThat(queries).hasValueGreaterThan(12);
            assertThatThrownBy(() -> ContentHash.of(store, node.store().revision() - 2))
                    .hasMessageContaining("compacted");
        }
    }

    private static void putAndCompact(final StoreAccess store, final int key) {
        final KvTxn put = KvTxn.create().then(KvPut.of(new byte[] {(byte) key}, new byte[1_000_000]));
        Spin.join(store.command(KvHistory.compact(KvResponses.revision(Spin.join(store.command(put.toCommand()))))));
    }

    /** Runs an action before each query. */
    private record Disturbed(StoreAccess store, Consumer<byte[]> action) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return store.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            action.accept(query);
            return store.query(query, mode);
        }
    }

    private static TxnRequest puts(final int transaction) {
        final TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int i = 0; i < KEYS_PER_TRANSACTION; i++) {
            final PutRequest.Builder put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key-" + i + "-" + transaction))
                    .setValue(ByteString.copyFrom(new byte[i * i]));
            request.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        return request.build();
    }
}
