package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvLeaseLayout;
import io.balsa.kv.KvLockKeys;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvWatchHub;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocksTest {
    private static final byte[] NAME = "lock".getBytes(UTF_8);

    @TempDir
    private Path folder;

    /** If the key stayed, this client would get the lock later without knowing it, and no other client could take the lock. */
    @Test
    void shouldLeaveTheQueueWhenTheWaitFails() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                KvWatchHub hub = new KvWatchHub(
                        query -> store.query(query, ReadMode.LOCAL).join(), 1)) {
            store.keepHistory();
            final Locks.ClientKey holder =
                    new Locks(store, hub).acquire(NAME, 0, NAME).get();

            final CompletableFuture<Locks.ClientKey> second =
                    new Locks(new WithoutReads(store), hub).acquire(NAME, 0, NAME);

            assertThatThrownBy(second::get).hasMessageContaining("no leader");
            final byte[] query = KvRead.of(new KvLockKeys(NAME).range()).toQuery();
            final KvRecords keys =
                    KvRecords.decode(store.query(query, ReadMode.LINEARIZABLE).get());
            assertThat(keys.records()).hasSize(1);
            assertThat(keys.records().get(0).key()).isEqualTo(holder.key());
        }
    }

    @Test
    void shouldLeaveTheQueueWhenTheNewValueOfACandidateIsRejected() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                KvWatchHub hub = new KvWatchHub(
                        query -> store.query(query, ReadMode.LOCAL).join(), 1)) {
            store.keepHistory();
            final Locks.ClientKey leader =
                    new Locks(store, hub).acquire(NAME, 0, NAME).get();
            final long lease = KvLeaseLayout.granted(
                            store.command(KvLeaseLayout.grant(0, 60_000)).get())
                    .id();
            final byte[] key = new KvLockKeys(NAME).key(lease);
            store.command(KvTxn.create().then(KvPut.of(key, NAME).lease(lease)).toCommand())
                    .get();
            final StoreAccess flaky = new BeforeSecondCommand(
                    store, () -> CompletableFuture.failedFuture(EtcdError.NO_LEADER.exception()));

            assertThatThrownBy(() -> new Locks(flaky, hub)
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

    /** The next candidate may lead already. */
    @Test
    void shouldRejectALeaderWhoseLeaseEndsBeforeItPublishesANewValue() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                KvWatchHub hub = new KvWatchHub(
                        query -> store.query(query, ReadMode.LOCAL).join(), 1)) {
            store.keepHistory();
            final Locks.ClientKey leader =
                    new Locks(store, hub).acquire(NAME, 0, NAME).get();
            final StoreAccess slow =
                    new BeforeSecondCommand(store, () -> store.command(KvLeaseLayout.revoke(leader.leaseId())));

            assertThatThrownBy(() -> new Locks(slow, hub)
                            .acquire(NAME, leader.leaseId(), new byte[0])
                            .get())
                    .hasMessageContaining("lease not found");
        }
    }

    /** The client may still rely on the lock from its first call. */
    @Test
    void shouldKeepTheLockWhenItsHolderAsksAgainAndTheCallFails() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                NodeStoreAccess store = new NodeStoreAccess(node.node());
                KvWatchHub hub = new KvWatchHub(
                        query -> store.query(query, ReadMode.LOCAL).join(), 1)) {
            store.keepHistory();
            final Locks.ClientKey holder =
                    new Locks(store, hub).acquire(NAME, 0, NAME).get();

            final Locks.ClientKey again = new Locks(new WithoutReads(store), hub)
                    .acquire(NAME, holder.leaseId(), NAME)
                    .get();
            assertThat(again.token()).isEqualTo(holder.token());

            final CompletableFuture<Void> answers = new CompletableFuture<>();
            new Locks(new Late(store, answers), hub)
                    .acquire(NAME, holder.leaseId(), NAME)
                    .cancel(false);
            answers.complete(null);
            assertThat(new Locks(store, hub)
                            .holder(NAME)
                            .toCompletableFuture()
                            .get()
                            .records())
                    .extracting(KvRecord::createRevision)
                    .containsExactly(holder.token());
        }
    }

    /** Access to a store that delays its first answers. After the delay, everything runs on the thread that ends the delay. */
    private record Late(StoreAccess store, CompletableFuture<Void> answers) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return answers.thenApply(done -> store.command(command).join());
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return answers.thenApply(done -> store.query(query, mode).join());
        }
    }

    /** Access to a store that runs an action before the second command. If the action fails, the command fails, too. */
    private static final class BeforeSecondCommand implements StoreAccess {
        private final StoreAccess store;
        private final Supplier<CompletableFuture<?>> event;
        private int count;

        BeforeSecondCommand(final StoreAccess store, final Supplier<CompletableFuture<?>> event) {
            this.store = store;
            this.event = event;
        }

        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            count++;
            return count == 2 ? event.get().thenCompose(done -> store.command(command)) : store.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return store.query(query, mode);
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
