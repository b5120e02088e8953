package io.balsa.simulation.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.gateway.ClientGateway;
import io.balsa.gateway.GatewayConfig;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.network.ReadyKeys;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests a client whose buffer and connection are full because the node does not read for a while. The client must not lose any message. */
class FullConnectionTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress("10.0.0.1", 8_000);
    private static final int RING_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 8 << 10;
    private static final int QUERIES = 1_000;
    private static final long PASS_NS = 10_000_000;

    private final UnsafeBuffer nothing = new UnsafeBuffer(new byte[0]);
    private final SimScheduler scheduler = new SimScheduler();
    private final SimTcp network = new SimTcp(scheduler, SimRandom.of(1, "test", 0));
    private final IngressRing ingress = new IngressRing(RING_BYTES);
    private final EgressRing egress = new EgressRing(RING_BYTES);
    private final Selector selector = network.join("10.0.0.1", () -> {}).openSelector();
    private final ClientGateway gateway =
            new ClientGateway(selector, selector::wakeup, gatewayConfig(), ingress, egress, status -> {});
    private final Evicting evicting = new Evicting(egress);
    private final SimProgram program = new SimProgram(scheduler, this::work);
    private final PipelinedClient client =
            SteppedClients.pipelined(clientConfig(), new Nobody(), scheduler::nowNs, network.join("10.0.1.1", program));

    @Test
    void shouldOpenANewSessionWhenThereWasNoRoomToAskForOne() throws IOException {
        connect();
        client.offerCommand(nothing, 0, 0);
        program.run();
        while (!evicting.hasEvicted) {
            step();
        }
        gateway.doWork(scheduler.nowNs());

        fill();
        scheduler.runUntil(scheduler.nowNs() + PASS_NS);
        assertThat(client.isConnected()).isFalse();

        for (int i = 0; i < QUERIES && !client.isConnected(); i++) {
            step();
        }
        assertThat(client.isConnected()).isTrue();
    }

    /** {@link SimProgram} detects a client that runs in an endless loop. */
    @Test
    void shouldWaitWhenTheNodeReadsAgainButIsNoLongerTheLeader() throws IOException {
        connect();
        fill();
        egress.leaderChanged(0, false);
        gateway.doWork(scheduler.nowNs());
        scheduler.runUntil(scheduler.nowNs() + PASS_NS);

        assertThat(client.isConnected()).isFalse();
        assertThatCode(() -> {
                    step();
                    step();
                })
                .doesNotThrowAnyException();
    }

    private void connect() throws IOException {
        egress.leaderChanged(1, true);
        program.run();
        while (!client.isConnected()) {
            step();
        }
    }

    /** More bytes than fit in the buffer and the connection together. */
    private void fill() {
        for (int i = 0; i < QUERIES; i++) {
            client.offerQuery(nothing, 0, 0);
        }
        program.run();
    }

    private void work() {
        client.poll(Long.MAX_VALUE >> 1);
    }

    private void step() throws IOException {
        scheduler.runUntil(scheduler.nowNs() + PASS_NS);
        selector.selectNow(ReadyKeys::dispatch);
        gateway.doWork(scheduler.nowNs());
        ingress.poll(evicting, QUERIES);
    }

    private static GatewayConfig gatewayConfig() {
        return GatewayConfig.builder(ADDRESS, 1, 1, 1)
                .maxCommandBytes(1 << 10)
                .maxResponseBytes(1 << 10)
                .connectionBufferBytes(BUFFER_BYTES)
                .build();
    }

    private static ClientConfig clientConfig() {
        return ClientConfig.builder()
                .members("10.0.0.1:8000")
                .maxOutstanding(QUERIES)
                .connectionBufferBytes(BUFFER_BYTES)
                .build();
    }

    /** A cluster that has forgotten the session when the first command arrives, and answers no query. */
    private static final class Evicting implements IngressHandler {
        private final EgressRing egress;
        private final SessionOpenEntryDecoder sessionOpen = new SessionOpenEntryDecoder();
        private long sessions;
        private boolean hasEvicted;

        private Evicting(final EgressRing egress) {
            this.egress = egress;
        }

        @Override
        public boolean onCommand(
                final long connectionId,
                final long sessionId,
                final long sequence,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            hasEvicted = true;
            return egress.offerCommandReply(
                    sessionId, sequence, ResponseStatus.SESSION_UNKNOWN.code(), buffer, offset, 0);
        }

        @Override
        public boolean onSessionOpen(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            sessionOpen.wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return egress.offerSessionOpened(
                    sessionOpen.gatewayId(), connectionId, correlationId, ++sessions, sessionOpen.window());
        }

        @Override
        public boolean onSessionClose(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            return true;
        }

        @Override
        public boolean onQuery(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            return true;
        }

        @Override
        public boolean onTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
            return true;
        }

        @Override
        public boolean onChangeCluster(
                final long connectionId,
                final long correlationId,
                final int operation,
                final int nodeId,
                final byte[] credentials) {
            return true;
        }
    }

    /** Ignores the results. */
    private static final class Nobody implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            // The result is not needed.
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            // See above.
        }
    }
}
