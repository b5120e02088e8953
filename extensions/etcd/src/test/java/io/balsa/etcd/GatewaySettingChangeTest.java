package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.client.FreePorts;
import io.balsa.node.RaftNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No setting of the gateway may change the stored data of replicas. Each setting is changed on one node, which then follows and leads. Then
 * it is changed on all nodes. Each change is a restart.
 */
final class GatewaySettingChangeTest {
    private static final int SIZE = 3;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    /** Longer than the limits of the gateway and of the node after {@link Change#REQUEST_BYTES}. */
    private static final int LONG_BYTES = 100_000;

    @TempDir
    private static Path certificates;

    @TempDir
    private Path folder;

    private final List<GatewayNode> nodes = new ArrayList<>();
    private final List<ApiClient> clients = new ArrayList<>();
    /** The length of each value whose write has succeeded. */
    private final Map<String, Integer> written = new TreeMap<>();

    private final List<String> refusals = new ArrayList<>();

    private int keyCount;

    /** A change, and the keys that it sets. */
    enum Change {
        PORT("etcd.port"),
        ADDRESSES("etcd.addresses"),
        REQUEST_BYTES("etcd.max.request.bytes"),
        TXN_OPERATIONS("etcd.max.txn.operations"),
        LISTENERS("etcd.bind", "etcd.metrics.urls"),
        QUOTA("etcd.quota.bytes"),
        COMPACTION("etcd.compaction.keep.s", "etcd.compaction.keep.revisions"),
        PROGRESS("etcd.watch.progress.s"),
        TLS("etcd.tls.certificate", "etcd.tls.key"),
        CLIENT_CERTIFICATES("etcd.tls.certificate", "etcd.tls.key", "etcd.tls.authorities");

        private final List<String> keys;

        Change(final String... keys) {
            this.keys = List.of(keys);
        }
    }

    /** The buffers of closed nodes count as used memory until they are collected. Later stores would find no room. */
    @AfterEach
    void release() {
        stop();
        nodes.clear();
        System.gc();
    }

    private void stop() {
        CloseHelper.closeAll(clients);
        CloseHelper.closeAll(nodes);
    }

    @Test
    void shouldHaveATestForEachSetting() {
        assertThat(Stream.of(Change.values()).flatMap(change -> change.keys.stream()))
                .containsAll(EtcdSettings.KEYS)
                .containsAll(ServerTls.KEYS);
    }

    @Thorough
    @ParameterizedTest
    @EnumSource
    void shouldStoreTheSameAfterAChange(final Change change) throws SSLException {
        nodes.addAll(GatewayNode.cluster(folder, SIZE));
        nodes.forEach(node -> clients.add(new ApiClient(node.port())));
        write();
        final List<KeyValue> first = commonRecords();
        assertThat(refusals).isEmpty();

        clients.get(1).close();
        nodes.get(1).close();
        restart(1, change);
        assertThat(commonRecords()).isEqualTo(first);
        lead(1);
        write();
        lead(2);
        write();
        final List<KeyValue> last = commonRecords();

        stop();
        for (int i = 0; i < SIZE; i++) {
            restart(i, change);
        }
        assertThat(commonRecords()).isEqualTo(last);
        write();
        assertThat(commonRecords()).containsAll(last).hasSizeGreaterThan(last.size());
        assertThat(!refusals.isEmpty())
                .as("refusals=%s", refusals)
                .isEqualTo(change == Change.REQUEST_BYTES || change == Change.TXN_OPERATIONS);
    }

    private void restart(final int position, final Change change) throws SSLException {
        final Properties settings = new Properties();
        change.keys.forEach(key -> settings.setProperty(key, valueOf(key)));
        final GatewayNode node = nodes.get(position).restart(settings);
        nodes.set(position, node);
        clients.set(position, settings.containsKey("etcd.tls.key") ? encrypted(node) : new ApiClient(node.port()));
    }

    private String valueOf(final String key) {
        final int highestPort = nodes.get(SIZE - 1).node().config().self().clientPort();
        return switch (key) {
            case "etcd.port" -> FreePorts.find(highestPort + 1, 1).get(0).toString();
            case "etcd.addresses" -> "1=127.0.0.1:1001,2=127.0.0.1:1002,3=127.0.0.1:1003";
            case "etcd.bind" -> "127.0.0.1";
            case "etcd.metrics.urls" ->
                "http://127.0.0.1:" + FreePorts.find(highestPort + 100, 1).get(0);
            case "etcd.quota.bytes" -> "64m";
            case "etcd.compaction.keep.s", "etcd.compaction.keep.revisions" -> "1";
            case "etcd.max.request.bytes" -> "1000";
            case "etcd.max.txn.operations", "etcd.watch.progress.s" -> "1";
            default -> tlsFiles().getProperty(key.substring(EtcdSettings.PREFIX.length()));
        };
    }

    /** Servers and clients share one certificate, because each one takes a process. */
    private static Properties tlsFiles() {
        return new TestAuthority(certificates.resolve("tls"))
                .issue(TlsMode.REQUIRED, "both", "-ext", "san=ip:127.0.0.1")
                .toProperties();
    }

    private static ApiClient encrypted(final GatewayNode node) throws SSLException {
        final Properties files = tlsFiles();
        return new ApiClient(
                node.port(),
                GrpcSslContexts.forClient()
                        .trustManager(new File(files.getProperty("tls.authorities")))
                        .keyManager(
                                new File(files.getProperty("tls.certificate")), new File(files.getProperty("tls.key")))
                        .build());
    }

    private void lead(final int nodeId) {
        final RaftNode target = nodes.get(nodeId - 1).node();
        // Only the leader accepts the request.
        Spin.stepUntil(
                () -> nodes.forEach(
                        node -> Spin.join(node.node().transferLeadership(nodeId).exceptionally(refusal -> null))),
                () -> target.status().leaderId() == nodeId);
    }

    /** Sends a short value, a long value, and several values in one transaction through each gateway. */
    private void write() {
        for (final ApiClient client : clients) {
            write(client, 1, 1);
            write(client, 1, LONG_BYTES);
            write(client, 3, 1);
        }
    }

    private void write(final ApiClient client, final int count, final int length) {
        final Map<String, Integer> lengths = new TreeMap<>();
        final TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            final String key = "key-" + ++keyCount;
            lengths.put(key, length);
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setValue(ByteString.copyFrom(new byte[length]))));
        }
        try {
            assertThat(client.kv().txn(txn.build()).getSucceeded()).isTrue();
            written.putAll(lengths);
        } catch (final StatusRuntimeException e) {
            assertThat(e.getStatus().getCode())
                    .as(e.toString())
                    .isIn(Status.Code.INVALID_ARGUMENT, Status.Code.RESOURCE_EXHAUSTED);
            refusals.add(e.toString());
        }
    }

    /** Returns the records with their revisions. Each node must have the same ones: exactly those that were written. */
    private List<KeyValue> commonRecords() {
        final RangeRequest all =
                RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();
        final List<KeyValue> records = clients.get(0).kv().range(all).getKvsList();
        clients.forEach(
                client -> assertThat(client.kv().range(all).getKvsList()).isEqualTo(records));
        final Map<String, Integer> lengths = new TreeMap<>();
        records.forEach(found ->
                lengths.put(found.getKey().toStringUtf8(), found.getValue().size()));
        assertThat(lengths).isEqualTo(written);
        return records;
    }
}
