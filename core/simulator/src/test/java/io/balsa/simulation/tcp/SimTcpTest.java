package io.balsa.simulation.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated sockets behave like real ones. Each connection has different properties, so some tests use several. */
class SimTcpTest {
    private static final String NODE = "10.0.0.1";
    private static final String CLIENT = "10.0.1.1";
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(NODE, 8_000);
    private static final long PASS_NS = 10_000_000;
    private static final int FRAME_BYTES = 10_000;

    private final SimScheduler scheduler = new SimScheduler();
    private SimTcp network = new SimTcp(scheduler, SimRandom.of(1, "test", 0));
    private int wakeUps;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldDeliverAllBytesInOrderWhenTheyExceedTheWindow(final int seed) throws IOException {
        network = new SimTcp(scheduler, SimRandom.of(seed, "test", 0));
        final ServerSocketChannel listener = listen();
        final SocketChannel client = connect();
        final SocketChannel server = accept(listener);
        final ByteBuffer sent = frame();
        final ByteBuffer received = ByteBuffer.allocate(FRAME_BYTES);

        int writes = 0;
        while (received.hasRemaining()) {
            writes += client.write(sent) > 0 ? 1 : 0;
            pass();
            server.read(received);
        }

        assertThat(writes).isGreaterThan(1);
        assertThat(received.array()).isEqualTo(sent.array());
        assertThat(network.frameCount()).isEqualTo(1);
    }

    @Test
    void shouldRejectAConnectionWithoutAListener() {
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class).hasMessage("Connection refused");
    }

    @Test
    void shouldReportAPortAsInUseUntilItsProcessHasEnded() throws IOException {
        final SimSockets process = network.join(NODE, () -> {});
        process.openServerSocketChannel().bind(ADDRESS);
        assertThatThrownBy(() -> process.openServerSocketChannel().bind(ADDRESS))
                .isInstanceOf(BindException.class);

        network.leave(NODE);

        assertThat(listen().isOpen()).isTrue();
    }

    @Test
    void shouldDelayBytesAndTheEndOfTheStreamDuringACut() throws IOException {
        final ServerSocketChannel listener = listen();
        final SocketChannel client = connect();
        final SocketChannel server = accept(listener);
        final ByteBuffer received = ByteBuffer.allocate(2 * FRAME_BYTES);
        network.cut(CLIENT, NODE, true);
        final int written = client.write(frame());
        client.close();
        pass();
        assertThat(server.read(received)).isZero();

        network.cut(NODE, CLIENT, false);
        pass();

        assertThat(server.read(received)).isEqualTo(written);
        assertThat(server.read(received)).isEqualTo(-1);
    }

    /** The other end notices it at once or when it sends data, depending on how the process ends. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNotifyTheOtherEndWhenAProcessHasEnded(final int seed) throws IOException {
        network = new SimTcp(scheduler, SimRandom.of(seed, "test", 0));
        final ServerSocketChannel listener = listen();
        final SocketChannel client = connect();
        accept(listener);

        network.leave(NODE);
        pass();
        client.write(frame());
        pass();

        assertThatThrownBy(() -> client.read(ByteBuffer.allocate(1))).isInstanceOf(SocketException.class);
    }

    @Test
    void shouldWakeItsOwnerOnceAndSelectAgainWhenBytesAreLeft() throws IOException {
        final ServerSocketChannel listener = listen();
        final SocketChannel client = connect();
        final SocketChannel server = accept(listener);
        final Selector selector = server.provider().openSelector();
        final SelectionKey key = server.register(selector, SelectionKey.OP_READ);
        assertThat(selector.selectNow(ready -> {})).isZero();

        wakeUps = 0;
        client.write(frame());
        pass();

        assertThat(wakeUps).isEqualTo(1);
        assertThat(selector.selectNow(ready -> assertThat(ready).isSameAs(key))).isEqualTo(1);
        assertThat(selector.selectNow(ready -> {})).isEqualTo(1);
        server.read(ByteBuffer.allocate(FRAME_BYTES));
        assertThat(selector.selectNow(ready -> {})).isZero();
    }

    private ServerSocketChannel listen() throws IOException {
        final ServerSocketChannel listener = network.join(NODE, () -> wakeUps++).openServerSocketChannel();
        listener.configureBlocking(false);
        return listener.bind(ADDRESS);
    }

    private SocketChannel connect() throws IOException {
        final SocketChannel client = network.join(CLIENT, () -> wakeUps++).openSocketChannel();
        client.configureBlocking(false);
        assertThat(client.connect(ADDRESS)).isFalse();
        pass();
        assertThat(client.finishConnect()).isTrue();
        return client;
    }

    private static SocketChannel accept(final ServerSocketChannel listener) throws IOException {
        final SocketChannel server = Objects.requireNonNull(listener.accept());
        server.configureBlocking(false);
        return server;
    }

    private void pass() {
        scheduler.runUntil(scheduler.nowNs() + PASS_NS);
    }

    private static ByteBuffer frame() {
        final ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES);
        new Random(1).nextBytes(frame.array());
        return frame.order(ByteOrder.LITTLE_ENDIAN).putInt(0, FRAME_BYTES);
    }
}
