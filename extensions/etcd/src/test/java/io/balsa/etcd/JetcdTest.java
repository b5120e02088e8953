package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.EndToEnd;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the gateway of three nodes through jetcd, a client of etcd. */
final class JetcdTest {
    private static final ByteSequence KEY = bytes("key");
    private static final int TTL_S = 2;

    @TempDir
    private Path folder;

    private List<GatewayNode> nodes = List.of();
    private Client client = Client.builder().endpoints("http://127.0.0.1:1").build();

    @BeforeEach
    void start() {
        nodes = GatewayNode.cluster(folder, 3);
        client = Client.builder()
                .endpoints(nodes.stream()
                        .map(node -> "http://127.0.0.1:" + node.port())
                        .toArray(String[]::new))
                .waitForReady(true)
                .build();
    }

    @AfterEach
    void stop() {
        client.close();
        CloseHelper.closeAll(nodes);
    }

    @EndToEnd("gateway for etcd")
    @Test
    void shouldExecuteTransactions() throws Exception {
        client.getKVClient().put(KEY, bytes("1")).get();

        final boolean isChanged = client.getKVClient()
                .txn()
                .If(new Cmp(KEY, Cmp.Op.EQUAL, CmpTarget.value(bytes("1"))))
                .Then(Op.put(KEY, bytes("2"), PutOption.DEFAULT))
                .commit()
                .get()
                .isSucceeded();

        assertThat(isChanged).isTrue();
        assertThat(client.getKVClient().get(KEY).get().getKvs())
                .extracting(KeyValue::getValue)
                .containsExactly(bytes("2"));
    }

    @Slow
    @Test
    void shouldWatchAPrefix() throws Exception {
        final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        final WatchOption option = WatchOption.builder()
                .isPrefix(true)
                .withRevision(1)
                .withPrevKV(true)
                .build();
        try (Watch.Watcher watcher =
                client.getWatchClient().watch(KEY, option, response -> events.addAll(response.getEvents()))) {
            client.getKVClient().put(KEY, bytes("1")).get();
            client.getKVClient().put(bytes("key/2"), bytes("2")).get();
            client.getKVClient().delete(KEY).get();

            assertThat(events.take().getKeyValue().getValue()).isEqualTo(bytes("1"));
            assertThat(events.take().getKeyValue().getKey()).isEqualTo(bytes("key/2"));
            final WatchEvent deleted = events.take();
            assertThat(deleted.getEventType()).isEqualTo(WatchEvent.EventType.DELETE);
            assertThat(deleted.getPrevKV().getValue()).isEqualTo(bytes("1"));
            assertThat(watcher).isNotNull();
        }
    }

    @Thorough
    @Test
    void shouldDeleteTheKeysOfALeaseThatEnds() throws Exception {
        final long leaseId = client.getLeaseClient().grant(TTL_S).get().getID();
        final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        client.getKVClient()
                .put(KEY, bytes("1"), PutOption.builder().withLeaseId(leaseId).build())
                .get();
        client.getLeaseClient().keepAliveOnce(leaseId).get();

        try (Watch.Watcher watcher =
                client.getWatchClient().watch(KEY, response -> events.addAll(response.getEvents()))) {
            assertThat(events.take().getEventType()).isEqualTo(WatchEvent.EventType.DELETE);
            assertThat(watcher).isNotNull();
        }
        assertThat(client.getKVClient().get(KEY).get().getKvs()).isEmpty();
    }

    @Slow
    @Test
    void shouldGiveALockToOneClientAtATime() throws Exception {
        final long firstLease = client.getLeaseClient().grant(60).get().getID();
        final long secondLease = client.getLeaseClient().grant(60).get().getID();
        final LockResponse first = client.getLockClient().lock(KEY, firstLease).get();

        final CompletableFuture<LockResponse> second = client.getLockClient().lock(KEY, secondLease);
        awaitKeys(2);
        assertThat(second).isNotDone();
        client.getLockClient().unlock(first.getKey()).get();

        assertThat(second.get().getKey()).isNotEqualTo(first.getKey());
    }

    @Thorough
    @Test
    void shouldNotGiveALockWhenTheLeaseHasEndedMeanwhile() throws Exception {
        final long firstLease = client.getLeaseClient().grant(60).get().getID();
        final long secondLease = client.getLeaseClient().grant(60).get().getID();
        final LockResponse first = client.getLockClient().lock(KEY, firstLease).get();
        final CompletableFuture<LockResponse> second = client.getLockClient().lock(KEY, secondLease);
        awaitKeys(2);

        client.getLeaseClient().revoke(secondLease).get();
        client.getLockClient().unlock(first.getKey()).get();

        assertThatThrownBy(second::get).hasMessageContaining("requested lease not found");
    }

    @Thorough
    @Test
    void shouldElectTheNextCandidateWhenTheLeaderResigns() throws Exception {
        final BlockingQueue<ByteSequence> leaders = new LinkedBlockingQueue<>();
        final long firstLease = client.getLeaseClient().grant(60).get().getID();
        final long secondLease = client.getLeaseClient().grant(60).get().getID();
        client.getElectionClient().observe(KEY, new io.etcd.jetcd.Election.Listener() {
            @Override
            public void onNext(final LeaderResponse response) {
                leaders.add(response.getKv().getValue());
            }

            @Override
            public void onError(final Throwable error) {
                leaders.add(bytes(error.toString()));
            }

            @Override
            public void onCompleted() {}
        });
        final LeaderKey first = client.getElectionClient()
                .campaign(KEY, firstLease, bytes("one"))
                .get()
                .getLeader();

        final CompletableFuture<CampaignResponse> second =
                client.getElectionClient().campaign(KEY, secondLease, bytes("two"));
        awaitKeys(2);
        assertThat(leaders.take()).isEqualTo(bytes("one"));
        client.getElectionClient().proclaim(first, bytes("still one")).get();
        assertThat(leaders.take()).isEqualTo(bytes("still one"));
        client.getElectionClient().resign(first).get();

        assertThat(second.get().getLeader().getLease()).isEqualTo(secondLease);
        assertThat(leaders.take()).isEqualTo(bytes("two"));
    }

    private void awaitKeys(final int count) {
        final GetOption option = GetOption.builder().isPrefix(true).build();
        Spin.poll(() -> Spin.join(client.getKVClient().get(KEY, option)).getCount() >= count);
    }

    private static ByteSequence bytes(final String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
