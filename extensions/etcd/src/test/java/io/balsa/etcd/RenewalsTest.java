package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ReadMode;
import io.balsa.etcd.LeaseMessages.LeaseKeepAliveRequest;
import io.balsa.etcd.LeaseMessages.LeaseKeepAliveResponse;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One keep-alive stream. Its commands wait until the test lets them reach the node. */
@Slow
final class RenewalsTest implements StoreAccess {
    private static final int COUNT = 10_000;
    private static final long FOREIGN = -1;

    @TempDir
    private static Path folder;

    private static GatewayNode node;
    private static NodeStoreAccess store;

    private final RecordedCall<LeaseKeepAliveResponse> call = new RecordedCall<>();
    private final Renewals renewals = new Renewals(call, this, Headers::nested, () -> true);
    private volatile CompletableFuture<Void> gate = new CompletableFuture<>();
    private final AtomicInteger commands = new AtomicInteger();

    @BeforeAll
    static void start() {
        node = GatewayNode.start(folder);
        store = new NodeStoreAccess(node.node());
        store.keepHistory();
        Spin.join(store.command(KvLeaseLayout.grant(7, 600_000)));
    }

    @AfterAll
    static void stop() {
        store.close();
        node.close();
    }

    @Test
    void shouldAnswerABurstInOrderWithFewCommands() throws Exception {
        send(LongStream.rangeClosed(1, COUNT));

        assertThat(call.result.get()).isEqualTo(Status.OK);
        assertThat(answeredIds()).isEqualTo(LongStream.rangeClosed(1, COUNT).toArray());
        assertThat(call.answers).allMatch(answer -> answer.ttl() == (answer.id() == 7 ? 600 : 0));
        assertThat(commands).hasValue(2 + COUNT / Renewals.MAX_BATCH);
    }

    @Test
    void shouldRenewTheLeasesBeforeAForeignOne() throws Exception {
        send(LongStream.rangeClosed(1, 100).map(id -> id == 78 ? FOREIGN : id));

        assertThat(call.result.get()).isEqualTo(EtcdError.PERMISSION_DENIED.status());
        assertThat(answeredIds()).isEqualTo(LongStream.range(1, 78).toArray());
    }

    @Test
    void shouldWaitForAClientThatDoesNotRead() throws Exception {
        call.isReady = false;
        send(LongStream.rangeClosed(1, COUNT));
        // The reply to this command follows the reply to the first renewal.
        Spin.join(store.command(KvLeaseLayout.renew(7)));
        assertThat(commands).hasValue(1);

        call.isReady = true;
        renewals.onReady();

        assertThat(call.result.get()).isEqualTo(Status.OK);
        assertThat(call.answers).hasSize(COUNT);
    }

    @Test
    void shouldEndTheStreamWhenARenewalOfAShortLeaseGetsNoAnswer() throws Exception {
        Spin.join(store.command(KvLeaseLayout.grant(COUNT + 1, 900)));
        gate.complete(null);
        renewals.onRequest(new LeaseKeepAliveRequest(COUNT + 1));
        Spin.until(() -> !call.answers.isEmpty());
        gate = new CompletableFuture<>();

        renewals.onRequest(new LeaseKeepAliveRequest(COUNT + 1));

        assertThat(call.result.get()).isEqualTo(Renewals.OVERDUE);
    }

    @Test
    void shouldLeaveTimeForARenewalThroughAnotherNode() {
        assertThat(Renewals.patienceMs(6_000, false)).isEqualTo(1_000);
        assertThat(Renewals.patienceMs(6_000, true)).isEqualTo(2_000);
        assertThat(Renewals.patienceMs(Renewals.UNKNOWN_TTL, false)).isEqualTo(1_000);
        assertThat(Renewals.patienceMs(Renewals.UNKNOWN_TTL, true)).isGreaterThan(Integer.MAX_VALUE);
    }

    @Override
    public CompletableFuture<byte[]> command(final byte[] command) {
        commands.incrementAndGet();
        for (int at = KvRequestLayout.HEADER_LENGTH; at < command.length; at += Long.BYTES) {
            if (new UnsafeBuffer(command).getLong(at) == FOREIGN) {
                final byte[] denial = new byte[64];
                KvResponseLayout.putHeader(new UnsafeBuffer(denial), KvStatus.PERMISSION_DENIED, 0, 0);
                return CompletableFuture.completedFuture(denial);
            }
        }
        return gate.thenCompose(open -> store.command(command));
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
        return store.query(query, mode);
    }

    private void send(final LongStream ids) {
        ids.forEach(id -> renewals.onRequest(new LeaseKeepAliveRequest(id)));
        renewals.onLastRequest();
        gate.complete(null);
    }

    private long[] answeredIds() {
        return call.answers.stream().mapToLong(LeaseKeepAliveResponse::id).toArray();
    }
}
