package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Random;

/** A client that runs the server while it waits. */
final class Caller implements AutoCloseable {
    private final Echo echo;
    private final Selector selector;
    private final SocketChannel socket;
    private final SelectionKey key;

    Caller(final TlsConfig config, final Echo echo) throws IOException {
        this(config.over(SelectorProvider.provider()), echo);
    }

    Caller(final SelectorProvider sockets, final Echo echo) throws IOException {
        this.echo = echo;
        selector = sockets.openSelector();
        socket = sockets.openSocketChannel();
        socket.configureBlocking(false);
        key = socket.register(selector, SelectionKey.OP_CONNECT);
        socket.connect(echo.address());
        try {
            Spin.stepUntil(
                    () -> {
                        if (!socket.finishConnect()) {
                            step();
                        }
                    },
                    socket::isConnected);
        } catch (final IOException e) {
            close();
            throw e;
        }
    }

    SocketChannel socket() {
        return socket;
    }

    /** Sends random bytes in two pieces per call, and checks that the same ones come back. */
    void exchange(final Random random, final int length) throws IOException {
        final byte[] sent = new byte[length];
        random.nextBytes(sent);
        final ByteBuffer out = ByteBuffer.wrap(sent);
        final ByteBuffer in = ByteBuffer.allocate(length);
        final Spin.Step<IOException> transfer = () -> {
            final int size = Math.min(out.remaining(), 1 + random.nextInt(60_000));
            final ByteBuffer first = out.slice(out.position(), size / 2);
            final ByteBuffer second = out.slice(out.position() + size / 2, size - size / 2);
            out.position(out.position() + (int) socket.write(new ByteBuffer[] {first, second}, 0, 2));
            in.limit(Math.min(length, in.position() + 1 + random.nextInt(60_000)));
            final int count = socket.read(in);
            in.limit(length);
            if (count < 0) {
                throw new IOException("closed by the server");
            }
            key.interestOps(SelectionKey.OP_READ | (out.hasRemaining() ? SelectionKey.OP_WRITE : 0));
            step();
        };
        Spin.stepUntil(transfer, () -> !in.hasRemaining());
        assertThat(in.array()).isEqualTo(sent);
    }

    private void step() throws IOException {

        echo.step();
        selector.select(ready -> {}, 1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
        selector.close();
    }
}
