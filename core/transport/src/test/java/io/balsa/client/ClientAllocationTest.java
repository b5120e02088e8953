package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.gateway.ClientGateway;
import io.balsa.gateway.GatewayConfig;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.link.MemberAddress;
import io.balsa.network.ReadyKeys;
import io.balsa.rig.Ports;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Commands and queries pass through client, socket or memory, gateway and both rings on one thread. After a warm-up, they allocate nothing.
 */
@Slow
class ClientAllocationTest {
    private static final int COMMANDS_PER_ROUND = 20_000;
    private static final int OUTSTANDING = 64;

    private final String address = "127.0.0.1:" + Ports.free();
    private final IngressRing ingress = new IngressRing(1 << 20);
    private final EgressRing egress = new EgressRing(1 << 20);
    private final Selector selector = Selector.open();
    private final ClientGateway gateway = new ClientGateway(
            selector,
            selector::wakeup,
            GatewayConfig.builder(MemberAddress.parse(address).resolve(), 1, 1, 1)
                    .clientAddress(1, address)
                    .build(),
            ingress,
            egress,
            status -> {});
    private final Echo echo = new Echo(egress);
    private final Counter counter = new Counter();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[256]);
    private final Consumer<SelectionKey> callAttachment = ReadyKeys::dispatch;

    ClientAllocationTest() throws IOException {
        egress.leaderChanged(1, true);
    }

    @AfterEach
    void close() throws IOException {
        gateway.close();
        selector.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAllocateNothingWhenCommandsAndQueriesFlow(final boolean throughMemory) throws Exception {
        final ClientConfig config = throughMemory ? ClientConfig.of(gateway::localPort) : ClientConfig.of(address);
        try (PipelinedClient client = new PipelinedClient(config, counter)) {
            while (!client.isConnected()) {
                stepNode();
                client.poll();
            }

            final long fewestBytes = Allocation.leastBytesPerRound(() -> runRound(client));

            assertThat(fewestBytes).isZero();
        }
        assertThat(selector.keys()).hasSize(throughMemory ? 1 : 2);
        assertThat(counter.answered).isPositive().isEqualTo(counter.told);
        assertThat(gateway.counters().replies()).isEqualTo(counter.answered);
    }

    /** The test's thread does the work of the caller, the client and the node. */
    @Test
    void shouldAllocateNothingWhenRequestsCallBack() throws Exception {
        final ClientConfig config = ClientConfig.of(gateway::localPort);
        final RequestPump pump = new RequestPump(config, false, SystemNanoClock.INSTANCE, SelectorProvider.provider());
        final BalsaClient client = new BalsaClient(config, pump, SystemNanoClock.INSTANCE);

        final long fewestBytes = Allocation.leastBytesPerRound(() -> {
            final long goal = counter.answered + 2L * COMMANDS_PER_ROUND;
            while (counter.answered < goal) {
                for (int i = 0; i < OUTSTANDING; i++) {
                    client.offerCommand(command, 0, command.capacity(), i, counter);
                    client.offerQuery(command, 0, 16, i, counter);
                }
                pump.step();
                stepNode();
            }
        });
        pump.close();
        pump.step();

        assertThat(fewestBytes).isZero();
    }

    private void runRound(final PipelinedClient client) throws IOException {
        final long goal = counter.answered + 2L * COMMANDS_PER_ROUND;
        int offered = 0;
        while (counter.answered < goal) {
            for (int i = 0; i < OUTSTANDING && offered < COMMANDS_PER_ROUND; i++) {
                if (client.offerCommand(command, 0, command.capacity()) > 0) {
                    offered++;
                    assertOffered(client.offerQuery(command, 0, 16));
                }
            }
            client.poll();
            stepNode();
            client.poll(1);
        }
    }

    private static void assertOffered(final long sequence) {
        if (sequence < 0) {
            throw new AssertionError("query not taken: " + sequence);
        }
    }

    private void stepNode() throws IOException {
        selector.selectNow(callAttachment);
        gateway.takeIn();
        ingress.poll(echo, 1024);
        gateway.doWork(System.nanoTime());
    }

    private static final class Counter implements ReplyHandler {
        long told;
        long answered;

        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            told++;
            answered += status == ResponseStatus.OK ? 1 : 0;
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            told++;
            answered += status == ResponseStatus.OK ? 1 : 0;
        }
    }

    /** Answers each request with its own bytes. */
    private record Echo(EgressRing egress) implements IngressHandler {
        @Override
        public boolean onCommand(
                final long connectionId,
                final long sessionId,
                final long sequence,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            return egress.offerCommandReply(sessionId, sequence, ResponseStatus.OK.code(), buffer, offset, length);
        }

        @Override
        public boolean onSessionOpen(
                final long connectionId,
                final long correlationId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            return egress.offerSessionOpened(1, connectionId, correlationId, 1, 1024);
        }

        @Override
        public boolean onTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
            throw new AssertionError("no snapshot was asked for");
        }

        @Override
        public boolean onChangeCluster(
                final long connectionId,
                final long correlationId,
                final int operation,
                final int nodeId,
                final byte[] credentials) {
            throw new AssertionError("no change was asked for");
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
            return egress.offerReply(connectionId, correlationId, ResponseStatus.OK.code(), buffer, offset, length);
        }
    }
}
