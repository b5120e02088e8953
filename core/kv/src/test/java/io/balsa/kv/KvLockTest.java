package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.NoLeaderException;
import io.balsa.client.ReadMode;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvLockKeys;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests locks with real nodes: leases, watches and their threads. */
class KvLockTest {
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int CLIENTS = 4;

    @TempDir
    private Path folder;

    @Slow
    @Test
    void shouldGiveALockToOneClientAfterTheOther() throws Exception {
        final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try (InProcessNodes nodes = new InProcessNodes(folder, 9, 3);
                KvClient first = KvClient.open(ClientConfig.of(nodes.clientAddresses()))) {
            // The operations exist as soon as all nodes are connected.
            Spin.until(() -> knowsLeases(first));
            final KvLock lock = Objects.requireNonNull(first.lock("job", "one".getBytes(UTF_8), TTL, LONG));
            assertThat(Objects.requireNonNull(first.holder("job")).valueText()).isEqualTo("one");
            assertThat(first.lock("job", new byte[0], TTL, Duration.ZERO)).isNull();

            final List<Future<Long>> tokens = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                tokens.add(threads.submit(useLock(nodes.clientAddresses())));
            }
            first.transact(KvTxn.create().when(lock.isHeld()).then(KvPut.of("count".getBytes(UTF_8), new byte[0])));
            lock.close();

            final List<Long> seen = new ArrayList<>();
            for (final Future<Long> token : tokens) {
                seen.add(token.get());
            }
            assertThat(seen).doesNotHaveDuplicates().allMatch(token -> token > lock.token());
            assertThat(first.read(KvRead.of(KvRange.key("count")))
                            .records()
                            .get(0)
                            .valueLength())
                    .isEqualTo(CLIENTS);
            assertThat(first.transact(KvTxn.create().when(lock.isHeld())).isThen())
                    .isFalse();
        } finally {
            threads.shutdownNow();
        }
    }

    @Slow
    @Test
    void shouldWaitForALockWhenTheUserMayNotTurnTheHistoryOn() throws Exception {
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        try (InProcessNodes nodes = new InProcessNodes(folder, 9, 1);
                KvClient client = nodes.connect()) {
            Spin.until(() -> knowsLeases(client));
            client.users().change(none -> KvSecrecyTest.RIGHTS);
            final KvClient ann = client.login("ann", "pw");
            final KvLock first = Objects.requireNonNull(ann.lock("b", new byte[0], TTL, LONG));
            assertThat(ann.lock("b", new byte[0], TTL, Duration.ZERO)).isNull();

            final Future<KvLock> waiting = thread.submit(() -> ann.lock("b", new byte[0], TTL, LONG));
            Spin.until(() -> ann.state().keyCount() == 2);
            first.close();

            try (KvLock second = waiting.get()) {
                assertThat(second.token()).isGreaterThan(first.token());
            }
        } finally {
            thread.shutdownNow();
        }
    }

    /** A node that is behind does not know the key of the holder yet. */
    @Test
    void shouldNotGiveALockTwiceWhenAClientReadsOldState() throws Exception {
        final KvHarness newest = new KvHarness();
        final KvHarness old = new KvHarness();
        newest.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        final KvClient client = new KvClient(
                command -> {
                    synchronized (newest) {
                        newest.apply(command);
                        return newest.responseBytes();
                    }
                },
                mode -> query -> {
                    final KvHarness asked = mode == ReadMode.LINEARIZABLE ? newest : old;
                    synchronized (asked) {
                        asked.query(new UnsafeBuffer(query), 0, query.length);
                        return asked.responseBytes();
                    }
                },
                ReadMode.LINEARIZABLE,
                new KvConnection(() -> {}));
        client.limitHistory(HistoryLimits.EVERYTHING);
        try (KvClient behind = client.reading(ReadMode.LOCAL);
                KvLock lock = client.lock("job", new byte[0], TTL, LONG)) {
            assertThat(lock).isNotNull();
            assertThat(behind.lock("job", new byte[0], TTL, Duration.ZERO)).isNull();
        }
        assertThat(client.state().limits()).isEqualTo(HistoryLimits.EVERYTHING);
    }

    @Test
    void shouldNotGiveALockWhenTheLeaseHasEndedMeanwhile() throws Exception {
        final KvHarness kv = new KvHarness();
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        final ExecutorService threads = Executors.newSingleThreadExecutor();
        try (KvClient client = KvHistoryTest.clientOf(kv)) {
            final KvLock first = Objects.requireNonNull(lock(client));
            final Future<@Nullable KvLock> second = threads.submit(() -> lock(client));
            final KvRead waiting = KvRead.of(new KvLockKeys("job").range()).createRevisions(first.token() + 1, 0);
            Spin.until(() -> !client.read(waiting).records().isEmpty());

            client.revokeLease(client.read(waiting).records().get(0).leaseId());
            first.close();

            assertThatThrownBy(second::get).hasMessageContaining("the lease has ended");
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void shouldReportWhyTheWaitEndedWhenTheLeaseCannotBeRevoked() throws Exception {
        final KvHarness kv = new KvHarness();
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        try (KvClient client = KvHistoryTest.clientOf(kv);
                KvClient waiter = clientThatCannotRevoke(kv);
                KvLock lock = lock(client)) {
            assertThat(lock).isNotNull();

            assertThat(waiter.lock("job", new byte[0], LONG, Duration.ZERO)).isNull();

            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> lock(waiter)).isInstanceOf(InterruptedException.class);
        }
    }

    /** Returns a client that finds no leader when it revokes a lease. */
    private static KvClient clientThatCannotRevoke(final KvHarness kv) {
        return new KvClient(
                command -> {
                    if (KvRequestLayout.operation(new UnsafeBuffer(command), 0) == KvRequestLayout.LEASE_REVOKE) {
                        throw new NoLeaderException("no leader");
                    }
                    synchronized (kv) {
                        kv.apply(command);
                        return kv.responseBytes();
                    }
                },
                query -> {
                    synchronized (kv) {
                        kv.query(new UnsafeBuffer(query), 0, query.length);
                        return kv.responseBytes();
                    }
                },
                () -> {});
    }

    private static @Nullable KvLock lock(final KvClient client) throws InterruptedException {
        return client.lock("job", new byte[0], LONG, LONG);
    }

    private static boolean knowsLeases(final KvClient client) {
        try {
            client.revokeLease(client.grantLease(TTL).id());
            return true;
        } catch (final KvException e) {
            assertThat(e.status()).isEqualTo(KvStatus.UNSUPPORTED);
            return false;
        }
    }

    /** Reads and writes a counter in two steps. Without the lock, clients would overwrite each other's changes. */
    private static Callable<Long> useLock(final String addresses) {
        return () -> {
            try (KvClient client = KvClient.open(ClientConfig.of(addresses));
                    KvLock lock = Objects.requireNonNull(client.lock("job", new byte[0], TTL, LONG))) {
                final int length = client.read(KvRead.of(KvRange.key("count")))
                        .records()
                        .get(0)
                        .valueLength();
                client.put("count".getBytes(UTF_8), new byte[length + 1]);
                return lock.token();
            }
        };
    }
}
