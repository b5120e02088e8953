package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvTxn;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLockKeys;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Thorough
final class LocksTest {
    private static final byte[] NAME = "lock".getBytes(UTF_8);

    @TempDir
    private Path folder;

    /** If the key stayed, this client would get the lock later without knowing it, and no other client could take the lock. */
    @Test
    void shouldLeaveTheQueueWhenTheWaitFails() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks.ClientKey holder =
                    new Locks(store, source, null).acquire(NAME, 0, NAME).get();

            final CompletableFuture<Locks.ClientKey> second =
                    new Locks(new WithoutReads(store), source, null).acquire(NAME, 0, NAME);

            assertThatThrownBy(second::get).hasMessageContaining("no leader");
            final byte[] query = KvRead.of(new KvLockKeys(NAME).range()).toQuery();
            final KvRecords keys =
                    KvRecords.decode(store.query(query, ReadMode.LINEARIZABLE).get());
            assertThat(keys.records()).hasSize(1);
            assertThat(keys.records().get(0).key()).isEqualTo(holder.key());
        }
    }

    @Test
    void shouldLeaveTheQueueWhenTheSecondCallOfACandidateFails() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks.ClientKey leader =
                    new Locks(store, source, null).acquire(NAME, 0, NAME).get();
            final long lease = KvLeaseLayout.granted(
                            store.command(KvLeaseLayout.grant(0, 60_000)).get())
                    .id();
            final byte[] key = new KvLockKeys(NAME).key(lease);
            store.command(KvTxn.create().then(KvPut.of(key, NAME).lease(lease)).toCommand())
                    .get();

            assertThatThrownBy(() -> new Locks(new WithoutReads(store), source, null)
                            .acquire(NAME, lease, new byte[0])
                            .get())
                    .hasMessageContaining("no leader");
            final byte[] query = KvRead.of(new KvLockKeys(NAME).range()).toQuery();
            assertThat(KvRecords.decode(
                                    store.query(query, ReadMode.LINEARIZABLE).get())
                            .records())
                    .extracting(KvRecord::createRevision)
                    .containsExactly(leader.token());
        }
    }

    @Test
    void shouldRejectACampaignWhenItsLeaseHasEnded() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks.ClientKey leader =
                    new Locks(store, source, null).acquire(NAME, 0, NAME).get();
            store.command(KvLeaseLayout.revoke(leader.leaseId())).get();

            assertThatThrownBy(() -> new Locks(store, source, null)
                            .acquire(NAME, leader.leaseId(), new byte[0])
                            .get())
                    .cause()
                    .extracting(EtcdError::statusOf)
                    .isEqualTo(EtcdError.LEASE_NOT_FOUND.status());
        }
    }

    /** The client may still rely on the lock from its first call. */
    @Test
    void shouldKeepTheLockWhenItsHolderAsksAgainAndTheCallFails() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks.ClientKey holder =
                    new Locks(store, source, null).acquire(NAME, 0, NAME).get();

            final Locks.ClientKey again = new Locks(new WithoutReads(store), source, null)
                    .acquire(NAME, holder.leaseId(), NAME)
                    .get();
            assertThat(again.token()).isEqualTo(holder.token());

            final CompletableFuture<Void> answers = new CompletableFuture<>();
            new Locks(new Late(store, answers), source, null)
                    .acquire(NAME, holder.leaseId(), NAME)
                    .cancel(false);
            answers.complete(null);
            assertThat(new Locks(store, source, null)
                            .holder(NAME)
                            .toCompletableFuture()
                            .get()
                            .records())
                    .extracting(KvRecord::createRevision)
                    .containsExactly(holder.token());
        }
    }

    /** The retry may reach another node, so its command can be applied before the cancelled call has deleted its key. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheKeyOfARetryWhenACancelledCallEndsLate(final boolean isFreeBeforeRetry) throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks locks = new Locks(store, source, null);
            final Locks.ClientKey holder = locks.acquire(NAME, 0, NAME).get();
            final long lease = grant(store);
            final SecondCommandHeld slow = new SecondCommandHeld(store);
            new Locks(slow, source, null).acquire(NAME, lease, NAME).cancel(false);
            final byte[] cleanUp = slow.held.get();

            if (isFreeBeforeRetry) {
                locks.release(holder).toCompletableFuture().get();
            }
            // The store applies the commands of one gateway in their order.
            final CompletableFuture<Locks.ClientKey> retry = locks.acquire(NAME, lease, NAME);
            store.command(cleanUp).get();
            locks.release(holder).toCompletableFuture().get();

            assertHolds(locks, retry.get());
        }
    }

    /** Here, even the first command of the cancelled call is applied after that of the retry. */
    @Test
    void shouldKeepTheLockOfARetryWhenACancelledCallStartsLate() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks locks = new Locks(store, source, null);
            final Locks.ClientKey holder = locks.acquire(NAME, 0, NAME).get();
            final long lease = grant(store);
            final CompletableFuture<Locks.ClientKey> retry = locks.acquire(NAME, lease, NAME);
            final SecondCommandHeld slow = new SecondCommandHeld(store);
            new Locks(slow, source, null).acquire(NAME, lease, NAME).cancel(false);
            final byte[] cleanUp = slow.held.get();

            locks.release(holder).toCompletableFuture().get();
            final Locks.ClientKey own = retry.get();
            store.command(cleanUp).get();

            assertHolds(locks, own);
        }
    }

    /** In an overloaded store, each further command would cost a part of the call's deadline. */
    @Test
    void shouldSendNoFurtherCommandWhenTheLeaseOfAWaitingClientHasEnded() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = node.watchesThrough(store)) {
            store.keepHistory();
            final Locks locks = new Locks(store, source, null);
            final Locks.ClientKey holder = locks.acquire(NAME, 0, NAME).get();
            final long lease = grant(store);
            final SecondCommandHeld slow = new SecondCommandHeld(store);
            final CompletableFuture<Locks.ClientKey> waiting = new Locks(slow, source, null).acquire(NAME, lease, NAME);

            store.command(KvLeaseLayout.revoke(lease)).get();
            locks.release(holder).toCompletableFuture().get();

            assertThatThrownBy(CompletableFuture.anyOf(waiting, slow.held)::get)
                    .hasMessageContaining("lease not found");
        }
    }

    /** A node with an empty store stands for one that is far behind, and passes its queries to the leader. */
    @Test
    void shouldGetTheLockThroughANodeThatIsBehind(@TempDir final Path otherFolder) throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                GatewayNode behind = GatewayNode.start(otherFolder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                ClientWatches source = behind.watchesThrough(store)) {
            store.keepHistory();
            final Locks locks = new Locks(store, source, null);
            final Locks.ClientKey holder = locks.acquire(NAME, 0, NAME).get();
            final CompletableFuture<Locks.ClientKey> waiting = new Locks(
                            new Late(store, CompletableFuture.completedFuture(null)), source, null)
                    .acquire(NAME, 0, NAME);
            assertThat(waiting).isNotDone();

            locks.release(holder).toCompletableFuture().get();

            assertHolds(locks, waiting.get());
        }
    }

    private static long grant(final StoreAccess store) {
        return KvLeaseLayout.granted(Spin.join(store.command(KvLeaseLayout.grant(0, 60_000))))
                .id();
    }

    private static void assertHolds(final Locks locks, final Locks.ClientKey own) {
        assertThat(Spin.join(locks.holder(NAME).toCompletableFuture()).records())
                .extracting(found -> found.createRevision() + " " + found.leaseId() + " " + found.valueText())
                .containsExactly(own.token() + " " + own.leaseId() + " lock");
    }

    /** Access to a store that sends only the first command. The test gets the second one. */
    private static final class SecondCommandHeld implements StoreAccess {
        private final StoreAccess store;
        private final AtomicInteger count = new AtomicInteger();
        private final CompletableFuture<byte[]> held = new CompletableFuture<>();

        SecondCommandHeld(final StoreAccess store) {
            this.store = store;
        }

        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            if (count.incrementAndGet() == 1) {
                return store.command(command);
            }
            held.complete(command);
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return store.query(query, mode);
        }
    }

    /** Access to a store that delays its first answers. After the delay, everything runs on the thread that ends the delay. */
    private record Late(StoreAccess store, CompletableFuture<Void> answers) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return answers.thenApply(done -> Spin.join(store.command(command)));
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return answers.thenApply(done -> Spin.join(store.query(query, mode)));
        }
    }

    /** The access to a store that accepts commands and rejects queries. */
    private record WithoutReads(StoreAccess store) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return store.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return CompletableFuture.failedFuture(EtcdError.NO_LEADER.exception());
        }
    }
}
