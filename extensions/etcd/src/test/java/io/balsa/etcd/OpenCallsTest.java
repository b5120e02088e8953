package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ReadMode;
import io.balsa.etcd.AccessProbe.JsonCall;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvState;
import io.balsa.kv.KvTxn;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows logins and open calls while rights change and time passes. */
@Slow
final class OpenCallsTest {
    private static final String SHOP = "\"c2hvcA==\"";
    private static final String KEY = "{\"key\":" + SHOP + "}";
    private static final String NAME = "{\"name\":" + SHOP + "}";
    private static final String WATCH = "{\"create_request\":" + KEY + "}";

    @TempDir
    private Path folder;

    private GuardedCluster cluster;
    private GatewayNode node;
    private AccessProbe probe;

    private void start(final Duration age) throws Exception {
        cluster = new GuardedCluster(folder, 1, age);
        node = cluster.nodes.get(0);
        probe = new AccessProbe(node, Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(probe, cluster);
    }

    @Thorough
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "user/delete   | {\"name\":\"ann\"}                  | invalid auth token",
                "user/changepw | {\"name\":\"ann\",\"password\":\"x\"} | invalid auth token",
                "role/delete   | {\"role\":\"shop\"}                 | permission denied"
            })
    void shouldEndEveryStreamWhenItsRightEnds(final String path, final String change, final String reason)
            throws Exception {
        start(Duration.ZERO);
        final byte[] root = cluster.login("root");
        final byte[] ann = cluster.login("ann");
        probe.json("/v3/election/campaign", NAME, root);
        final long revision = node.store().revision();
        try (JsonCall watch = probe.open("/v3/watch", WATCH, ann);
                JsonCall observer = probe.open("/v3/election/observe", NAME, ann);
                JsonCall waiter = probe.open("/v3/lock/lock", NAME, ann)) {
            assertThat(watch.next()).contains("created").doesNotContain("canceled");
            assertThat(observer.next()).contains("\"kv\"");
            Spin.poll(() -> node.store().revision() > revision);

            probe.json("/v3/auth/" + path, change, root);
            probe.json("/v3/kv/put", KEY, root);

            assertThat(List.of(watch.next(), observer.next(), waiter.next())).allMatch(end -> end.contains(reason));
        }
    }

    @Test
    void shouldEndAWatchWithoutLoginAndBecomeStrictWhenUsersAreEnabled() throws Exception {
        start(Duration.ZERO);
        final byte[] root = cluster.login("root");
        cluster.users(root).disable();
        cluster.users(root).setStrict(false);
        try (JsonCall watch = probe.open("/v3/watch", WATCH, null)) {
            assertThat(watch.next()).contains("created").doesNotContain("canceled");

            probe.json("/v3/auth/enable", "{}", null);
            probe.json("/v3/kv/put", KEY, root);

            assertThat(watch.next()).contains("user name is empty");
            assertThat(cluster.users(root).isStrict()).isTrue();
        }
    }

    @Thorough
    @Test
    void shouldKeepOnlyTheTokensThatAreInUse() throws Exception {
        start(Duration.ofHours(13));
        final byte[] writer = cluster.login("ann");
        final byte[] reader = cluster.login("ann");
        final byte[] watcher = cluster.login("ann");
        final byte[] idle = cluster.login("ann");
        cluster.clock.shift(-Duration.ofHours(2).toMillis());

        cluster.command(writer, KvLeaseLayout.renew(1));
        probe.json("/v3/kv/range", KEY, reader);
        try (NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            source.watchAfter(
                    HexFormat.of().formatHex(watcher),
                    KvRange.key("shop"),
                    9,
                    new Locks.FirstDelete(new CompletableFuture<>()));
            source.tick();
            final long beforeUseMs =
                    System.currentTimeMillis() - Duration.ofHours(3).toMillis();
            Spin.poll(() -> Stream.of(reader, watcher)
                    .noneMatch(token -> node.store().callers().isUnusedSince(token, beforeUseMs)));
        }
        cluster.clock.shift(0);

        Spin.poll(() -> probe.store(KvState.toQuery(), ReadMode.LOCAL, idle).equals("INVALID_TOKEN"));
        assertThat(List.of(writer, reader, watcher))
                .allMatch(token ->
                        probe.store(KvState.toQuery(), ReadMode.LOCAL, token).equals("OK"));
    }

    @Thorough
    @Test
    void shouldSpreadTheExtensionsWhenManyTokensAreDue() throws Exception {
        start(Duration.ofHours(1));
        final int watches = ClientWatches.MAX_REQUESTS_PER_TICK + 10;
        final AtomicInteger commands = new AtomicInteger();
        final StoreAccess counting = new StoreAccess() {
            @Override
            public CompletableFuture<byte[]> command(final byte[] command) {
                commands.incrementAndGet();
                return new CompletableFuture<>();
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
                return CompletableFuture.failedFuture(EtcdError.NO_LEADER.exception());
            }
        };
        try (ClientWatches source = node.watchesThrough(counting)) {
            for (int i = 0; i < watches; i++) {
                final String token = HexFormat.of().formatHex(cluster.login("ann"));
                source.watchAfter(token, KvRange.key("shop"), 9, new Locks.FirstDelete(new CompletableFuture<>()));
            }

            source.tick();
            assertThat(commands).hasValue(ClientWatches.MAX_REQUESTS_PER_TICK);
            source.tick();
            assertThat(commands).hasValue(watches);
        }
    }

    @Thorough
    @Test
    void shouldEndASnapshotWhenItsRightEnds() throws Exception {
        start(Duration.ZERO);
        final byte[] root = cluster.login("root");
        // More than the buffers of a connection hold.
        for (byte key = 0; key < 40; key++) {
            cluster.command(
                    root,
                    KvTxn.create()
                            .then(KvPut.of(new byte[] {key}, new byte[1 << 20]))
                            .toCommand());
        }
        try (JsonCall snapshot = probe.open("/v3/maintenance/snapshot", "{}", root)) {
            String message = snapshot.next();
            assertThat(message).contains("blob");

            cluster.users(root).setPassword("root", "new");

            while (message.contains("blob")) {
                message = snapshot.next();
            }
            assertThat(message).contains("permission denied");
        }
    }

    @Test
    void shouldLogNoRequestOfAnUnknownClient() throws Exception {
        start(Duration.ZERO);
        // Without a lease, the leader writes no time entries.
        cluster.command(cluster.login("root"), KvLeaseLayout.revoke(GuardedCluster.FOREIGN_LEASE));
        final long before = node.node().status().lastIndex();

        for (int i = 0; i < 20; i++) {
            assertThat(probe.json("/v3/kv/put", KEY, null)).contains("user name is empty");
            assertThat(probe.json("/v3/kv/put", KEY, new byte[KvLogins.TOKEN_LENGTH]))
                    .contains("invalid auth token");
            assertThat(probe.json("/v3/auth/authenticate", "{\"name\":\"ann\"}", null))
                    .contains("authentication failed");
        }

        // The probe may still open its session, and the last timer of the leases may expire.
        assertThat(node.node().status().lastIndex()).isLessThan(before + 10);
    }
}
