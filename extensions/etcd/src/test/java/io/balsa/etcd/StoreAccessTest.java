package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.balsa.kv.KvUsers;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the store through a node that has not applied the newest commands yet. */
@Slow
final class StoreAccessTest {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    @TempDir
    private Path folder;

    @Test
    void shouldKeepTheLimitsOfTheHistoryWhenTheNodeDoesNotKnowThemYet() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node())) {
            store.keepHistory();
            final byte[] old = store.query(KvState.toQuery(), ReadMode.LOCAL).get();
            new UnsafeBuffer(old).setMemory(old.length - 3 * Long.BYTES, 3 * Long.BYTES, (byte) 0);
            assertThat(KvState.decode(old).limits()).isEqualTo(HistoryLimits.NOTHING);
            store.command(KvHistory.limit(HistoryLimits.RECENT)).get();

            NodeStoreAccess.startHistory(new Behind(store, old)).get();

            final byte[] state =
                    store.query(KvState.toQuery(), ReadMode.LINEARIZABLE).get();
            assertThat(KvState.decode(state).limits()).isEqualTo(HistoryLimits.RECENT);
        }
    }

    @Thorough
    @Test
    void shouldSayWhatToDoWhenOnlyAUserCanStartTheHistory() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node())) {
            store.keepHistory();
            final KvUsers users = AuthService.users(store);
            users.putUser("root", "secret", KvRights.ROOT);
            users.enable();
            final byte[] token = KvLogins.token(
                    command -> Spin.join(store.command(command)),
                    query -> Spin.join(store.query(query, ReadMode.LINEARIZABLE)),
                    "root",
                    "secret");
            store.command(KvLogins.asUser(token, KvHistory.limit(HistoryLimits.NOTHING)))
                    .get();

            assertThatThrownBy(() -> NodeStoreAccess.startHistory(store).get())
                    .hasMessageContaining("history --keep all");
        }
    }

    @Thorough
    @Test
    void shouldReadARangeAgainWhenItsRevisionIsForgottenBetweenTwoParts() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node())) {
            store.keepHistory();
            for (final String key : List.of("a", "b")) {
                store.command(KvTxn.create()
                                .then(KvPut.of(key.getBytes(UTF_8), new byte[1_000_000]))
                                .toCommand())
                        .get();
            }
            final StoreAccess forgetful = new ForgetsOnce(store, new AtomicInteger());
            final RangeRequest all = JsonReader.read(
                    MessageType.of(RangeRequest.class), "{\"key\":\"AA==\",\"range_end\":\"AA==\"}".getBytes(UTF_8));

            final KvService service = new KvService(forgetful, new Headers(node.node(), () -> 0), 1);

            assertThat(service.range(new RecordedCall<>(), all).get().kvs()).hasSize(2);
        }
    }

    @Test
    void shouldRepeatOnlyAReadingTransactionWhenItsRevisionIsForgottenBetweenTwoParts() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node())) {
            store.keepHistory();
            for (final String key : List.of("b", "c")) {
                store.command(KvTxn.create()
                                .then(KvPut.of(key.getBytes(UTF_8), new byte[1_000_000]))
                                .toCommand())
                        .get();
            }
            final String all = "{\"key\":\"AA==\",\"range_end\":\"AA==\"";
            final String read = "\"request_range\":" + all + "}";
            final String delete = "\"request_delete_range\":" + all + ",\"prev_kv\":true}";

            final TxnResponse answer = execute(node, new ForgetsOnce(store, new AtomicInteger()), read)
                    .get();
            assertThat(Objects.requireNonNull(answer.responses().get(0).responseRange())
                            .kvs())
                    .hasSize(3);
            assertThatThrownBy(execute(node, new ForgetsOnce(store, new AtomicInteger(1)), delete)::get)
                    .hasMessageContaining("UNKNOWN: balsa: the request was executed");
        }
    }

    private static CompletableFuture<TxnResponse> execute(
            final GatewayNode node, final StoreAccess store, final String operation) {
        final TxnRequest request = JsonReader.read(
                MessageType.of(TxnRequest.class), ("{\"success\":[{" + operation + "}]}").getBytes(UTF_8));
        return new KvService(store, new Headers(node.node(), () -> 0), 1).transaction(new RecordedCall<>(), request);
    }

    /** Changes the store after the first query, and forgets all earlier revisions. */
    private record ForgetsOnce(StoreAccess store, AtomicInteger queries) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return store.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            if (queries.incrementAndGet() != 2) {
                return store.query(query, mode);
            }
            final byte[] put = KvTxn.create()
                    .then(KvPut.of("a".getBytes(UTF_8), new byte[1]))
                    .toCommand();
            return store.command(put)
                    .thenCompose(done -> store.command(
                            KvHistory.compact(KvTxnResult.decode(done).revision())))
                    .thenCompose(done -> store.query(query, mode));
        }
    }

    @Test
    void shouldAcceptALoginWhenTheNodeDoesNotKnowItYet() throws Exception {
        final byte[] old = new byte[KvResponseLayout.HEADER_LENGTH];
        KvResponseLayout.putHeader(new UnsafeBuffer(old), KvStatus.INVALID_TOKEN, 0, 0);
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node())) {
            store.keepHistory();
            final StoreAccess user = new Behind(store, old).as(TOKEN);

            final byte[] state = user.query(KvState.toQuery(), ReadMode.LOCAL).get();

            assertThat(KvState.decode(state).keyCount()).isZero();
        }
    }

    /** @param old answer to all queries that need not be linearizable */
    private record Behind(StoreAccess store, byte[] old) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return store.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return mode.isLocal() ? CompletableFuture.completedFuture(old) : store.query(query, mode);
        }
    }
}
