package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.balsa.etcd.ApiClient.Call;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvTxn;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class GatewayTest {
    private static final ByteString END = ByteString.copyFrom(new byte[1]);

    @TempDir
    private Path folder;

    @Test
    void shouldServeRequestsOnEachNode() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 3);
        try {
            for (final GatewayNode writer : nodes) {
                final ByteString value = ByteString.copyFromUtf8("from " + writer.port());
                try (ApiClient client = new ApiClient(writer.port())) {
                    client.send(new Call<>(KVGrpc.getPutMethod(), put("key", value)));
                }
                for (final GatewayNode reader : nodes) {
                    try (ApiClient client = new ApiClient(reader.port())) {
                        assertThat(client.kv().range(range("key")).getKvs(0).getValue())
                                .isEqualTo(value);
                    }
                }
            }
        } finally {
            CloseHelper.closeAll(nodes);
        }
    }

    @Thorough
    @Test
    void shouldReturnMoreThanFitsIntoAResponseOfTheStore() {
        final ByteString value = ByteString.copyFrom(new byte[1_000_000]);
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            for (int i = 0; i < 3; i++) {
                client.kv().put(put("key-" + i, value));
            }

            final RangeResponse all = client.kv()
                    .range(RangeRequest.newBuilder()
                            .setKey(END)
                            .setRangeEnd(END)
                            .build());

            assertThat(all.getCount()).isEqualTo(3);
            assertThat(all.getKvsList()).allMatch(found -> found.getValue().equals(value));
            assertThat(all.getKvsList())
                    .extracting(found -> found.getKey().toStringUtf8())
                    .containsExactly("key-0", "key-1", "key-2");
        }
    }

    @Thorough
    @Test
    void shouldReturnTheStateBetweenTwoWritesWhenItIsLargerThanAResponse() {
        final ByteString value = ByteString.copyFrom(new byte[1_000_000]);
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            for (int i = 0; i < 3; i++) {
                client.kv().put(put("key-" + i, value));
            }
            final ByteString first = ByteString.copyFromUtf8("key-0");
            final DeleteRangeRequest.Builder delete =
                    DeleteRangeRequest.newBuilder().setPrevKv(true);

            final TxnResponse answer = client.kv()
                    .txn(TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put("new", END)))
                            .addSuccess(RequestOp.newBuilder()
                                    .setRequestRange(RangeRequest.newBuilder()
                                            .setKey(END)
                                            .setRangeEnd(END)))
                            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete.setKey(first)))
                            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete.setRangeEnd(END)))
                            .build());

            assertThat(answer.getResponses(1).getResponseRange().getKvsList())
                    .extracting(found -> found.getKey().toStringUtf8() + " "
                            + found.getValue().size())
                    .containsExactly("key-0 1000000", "key-1 1000000", "key-2 1000000", "new 1");
            assertThat(answer.getResponses(3).getResponseDeleteRange().getPrevKvsList())
                    .extracting(found -> found.getKey().toStringUtf8() + " "
                            + found.getValue().size())
                    .containsExactly("key-1 1000000", "key-2 1000000", "new 1");
        }
    }

    /** The changes and the compaction are sent together, so the node often applies them all before the watch reads. */
    @Test
    void shouldMissNoEventWhenACompactionFollowsAtOnce() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ApiClient client = new ApiClient(node.port())) {
            store.keepHistory();
            final WatchRequest request = WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(END))
                    .build();
            final Iterator<WatchResponse> answers = client.answers(WatchGrpc.getWatchMethod(), request, 60_000);
            assertThat(answers.next().getCreated()).isTrue();
            final byte[] put = KvTxn.create()
                    .then(KvPut.of(END.toByteArray(), new byte[3_000]))
                    .toCommand();

            for (long seen = 1, last = 21; last < 500; last += 20) {
                final List<CompletableFuture<byte[]>> sent = new ArrayList<>();
                for (int i = 0; i < 20; i++) {
                    sent.add(store.command(put));
                }
                sent.add(store.command(KvHistory.compact(last)));
                sent.forEach(response -> KvResponses.revision(Spin.join(response)));
                while (seen < last) {
                    final WatchResponse answer = answers.next();
                    assertThat(answer.getCompactRevision()).isZero();
                    for (final Event event : answer.getEventsList()) {
                        seen++;
                        assertThat(event.getKv().getModRevision()).isEqualTo(seen);
                    }
                }
            }
        }
    }

    @Test
    void shouldAcceptRequestsThatAreCompressedWithGzip() {
        final byte[] value = new byte[1_000_000];
        new Random(1).nextBytes(value);
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            final KVGrpc.KVBlockingStub compressing = client.kv().withCompression("gzip");

            compressing.put(put("key", ByteString.copyFrom(value)));

            assertThat(compressing.range(range("key")).getKvs(0).getValue()).isEqualTo(ByteString.copyFrom(value));
        }
    }

    /** Without an order, etcd takes one key more than the limit, and sorts only these. */
    @Thorough
    @Test
    void shouldSortByValueWhenOnlyTheKeysAreWanted() {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            for (int i = 0; i < 4; i++) {
                client.kv().put(put("key-" + i, ByteString.copyFromUtf8("value-" + (9 - i))));
            }

            final RangeResponse sorted = client.kv()
                    .range(RangeRequest.newBuilder()
                            .setKey(END)
                            .setRangeEnd(END)
                            .setLimit(2)
                            .setSortTarget(RangeRequest.SortTarget.VALUE)
                            .setKeysOnly(true)
                            .build());

            assertThat(sorted.getKvsList())
                    .extracting(found -> found.getKey().toStringUtf8())
                    .containsExactly("key-2", "key-1");
            assertThat(sorted.getKvsList()).allMatch(found -> found.getValue().isEmpty());
        }
    }

    @Thorough
    @Test
    void shouldShowTheRecordBeforeATransactionThatPutsAndDeletesAKey() {
        final ByteString key = ByteString.copyFromUtf8("key");
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            client.kv().put(put("key", ByteString.copyFromUtf8("before")));
            client.kv()
                    .txn(TxnRequest.newBuilder()
                            .addSuccess(
                                    RequestOp.newBuilder().setRequestPut(put("key", ByteString.copyFromUtf8("within"))))
                            .addSuccess(RequestOp.newBuilder()
                                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                            .setKey(key)
                                            .setRangeEnd(END)))
                            .build());

            final Iterator<WatchResponse> answers = client.answers(
                    WatchGrpc.getWatchMethod(),
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder()
                                    .setKey(key)
                                    .setStartRevision(3)
                                    .setPrevKv(true))
                            .build(),
                    60_000);

            assertThat(answers.next().getCreated()).isTrue();
            assertThat(answers.next().getEventsList())
                    .extracting(event -> event.getPrevKv().getValue().toStringUtf8())
                    .containsExactly("before", "before");
        }
    }

    @Thorough
    @Test
    void shouldNameTheRevisionOfTheCompactionWhenAWatchStartsBeforeIt() {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            client.kv().put(put("key", END));
            client.kv().put(put("key", END));
            client.kv().compact(CompactionRequest.newBuilder().setRevision(3).build());

            assertThat(firstAnswer(client, 2).getCompactRevision()).isEqualTo(3);
            assertThat(firstAnswer(client, 3).getEventsCount()).isEqualTo(1);
        }
    }

    /** Returns the answer after the one that says that the watch was created. */
    private static WatchResponse firstAnswer(final ApiClient client, final long revision) {
        final WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder();
        watch.setKey(END).setRangeEnd(END).setStartRevision(revision);
        final WatchRequest request =
                WatchRequest.newBuilder().setCreateRequest(watch).build();
        final Iterator<WatchResponse> answers = client.answers(WatchGrpc.getWatchMethod(), request, 60_000);
        assertThat(answers.next().getCreated()).isTrue();
        return answers.next();
    }

    @Thorough
    @Test
    void shouldRejectARequestThatIsTooLarge() {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            final PutRequest request = put("key", ByteString.copyFrom(new byte[1_700_000]));

            assertThatThrownBy(() -> client.kv().put(request))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
        }
    }

    @Thorough
    @Test
    void shouldRejectATransactionWithTooManyOperations() {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            final RequestOp read =
                    RequestOp.newBuilder().setRequestRange(range("key")).build();
            final TxnRequest most = TxnRequest.newBuilder()
                    .addAllSuccess(Collections.nCopies(128, read))
                    .build();

            assertThat(client.kv().txn(most).getResponsesCount()).isEqualTo(128);
            assertThatThrownBy(() ->
                            client.kv().txn(most.toBuilder().addSuccess(read).build()))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: too many operations in txn request");
        }
    }

    @Test
    void shouldServeJsonOnTheSamePort() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder)) {
            assertThat(post(node, "kv/put", "{\"key\":\"YQ==\",\"value\":\"Yg==\"}"))
                    .startsWith("200 {\"header\":{\"cluster_id\":\"1\",\"member_id\":\"1\",\"revision\":\"2\"");
            assertThat(post(node, "kv/range", "{\"key\":\"YQ==\"}"))
                    .endsWith(
                            "\"kvs\":[{\"key\":\"YQ==\",\"create_revision\":\"2\",\"mod_revision\":\"2\",\"version\":\"1\","
                                    + "\"value\":\"Yg==\"}],\"count\":\"1\"}");
            assertThat(post(node, "kv/range", "{}"))
                    .isEqualTo("400 {\"error\":\"etcdserver: key is not provided\",\"message\":\"etcdserver: key is not"
                            + " provided\",\"code\":3}");
            assertThat(post(node, "kv/range", "[")).startsWith("400 ");
            final HttpRequest withForeignToken = HttpRequest.newBuilder(uri(node, "/v3/lease/keepalive"))
                    .header("Authorization", "token.1")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"ID\":1}"))
                    .build();
            assertThat(send(withForeignToken)).startsWith("200 ");
            post(node, "auth/user/add", "{\"name\":\"root\"}");
            post(node, "auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
            post(node, "auth/enable", "{}");
            assertThat(send(withForeignToken)).startsWith("401 {\"error\":\"etcdserver: invalid auth token\"");
            assertThat(post(node, "nothing", "{}")).startsWith("404 ");
            assertThat(send(HttpRequest.newBuilder(uri(node, "/health")).build()))
                    .isEqualTo("200 {\"health\":\"true\",\"reason\":\"\"}");
        }
    }

    @Thorough
    @Test
    void shouldRejectPutsOnAllNodesUntilAnAlarmIsDisarmed() throws Exception {
        final String path = "maintenance/alarm";
        final String alarm = "\"memberID\":\"7\",\"alarm\":\"NOSPACE\"}";
        final String answer = "\"alarms\":[{" + alarm + "]}";
        final String put = "{\"key\":\"YQ==\"}";
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 3);
        try {
            final GatewayNode first = nodes.get(0);
            assertThat(post(first, path, "{\"action\":\"ACTIVATE\",\"alarm\":\"CORRUPT\"}"))
                    .contains("only NOSPACE is possible");
            assertThat(post(first, path, "{\"action\":\"ACTIVATE\"," + alarm)).endsWith(answer);
            for (final GatewayNode node : nodes) {
                assertThat(post(node, path, "{}")).endsWith(answer);
                assertThat(post(node, "kv/put", put)).contains("etcdserver: mvcc: database space exceeded");
            }

            final String disarm = "{\"action\":\"DEACTIVATE\"," + alarm;
            assertThat(post(nodes.get(1), path, disarm)).endsWith(answer);

            assertThat(post(first, path, disarm)).startsWith("200 ").doesNotContain("alarms");
            assertThat(post(first, path, "{}")).startsWith("200 ").doesNotContain("alarms");
            assertThat(post(first, "kv/put", put)).startsWith("200 ");
        } finally {
            CloseHelper.closeAll(nodes);
        }
    }

    /** {@code etcdctl check datascale} needs this metric, without labels. */
    @Test
    @OnlyOnLinux("/proc")
    void shouldReportTheResidentMemory() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder)) {
            assertThat(send(HttpRequest.newBuilder(uri(node, "/metrics")).build()))
                    .containsPattern("\nprocess_resident_memory_bytes \\d{7,}\n")
                    .contains("\nbalsa_");
        }
    }

    private static String post(final GatewayNode node, final String path, final String json) throws Exception {
        return send(HttpRequest.newBuilder(uri(node, "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build());
    }

    private static URI uri(final GatewayNode node, final String path) {
        return URI.create("http://127.0.0.1:" + node.port() + path);
    }

    private static String send(final HttpRequest request) throws IOException, InterruptedException {
        final HttpResponse<String> response =
                HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private static PutRequest put(final String key, final ByteString value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value)
                .build();
    }

    private static RangeRequest range(final String key) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }
}
