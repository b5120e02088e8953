package io.balsa.tls;

import io.balsa.testing.Spin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.function.Consumer;

/** A server that sends back what it receives. */
final class Echo implements AutoCloseable {
    /** Only a failing test reaches this time limit. */
    private final Selector selector;

    private final ServerSocketChannel listener;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(100_000);
    private boolean rejectsTls;
    private int open;
    /** Whether a connection was readable before its handshake was complete. */
    private boolean isHandshakeSeen;

    Echo(final TlsConfig config) throws IOException {
        this(config.over(SelectorProvider.provider()));
    }

    Echo(final SelectorProvider sockets) throws IOException {
        selector = sockets.openSelector();
        listener = sockets.openServerSocketChannel();
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        listener.configureBlocking(false);
        listener.register(selector, SelectionKey.OP_ACCEPT, (Consumer<SelectionKey>) key -> accept());
    }

    /** From now on, closes each connection that begins with a TLS handshake. */
    void rejectTls() {
        rejectsTls = true;
    }

    boolean isHandshakeSeen() {
        return isHandshakeSeen;
    }

    InetSocketAddress address() throws IOException {
        return (InetSocketAddress) listener.getLocalAddress();
    }

    @SuppressWarnings("unchecked")
    void step() throws IOException {
        selector.select(key -> ((Consumer<SelectionKey>) key.attachment()).accept(key), 1);
    }

    void awaitEnd() throws IOException {
        Spin.stepUntil(this::step, () -> open <= 0);
    }

    private void accept() {
        try {
            while (true) {
                final SocketChannel socket = listener.accept();
                if (socket == null) {
                    return;
                }
                open++;
                socket.configureBlocking(false);
                final ByteBuffer unsent = ByteBuffer.allocate(bytes.capacity()).limit(0);
                socket.register(
                        selector, SelectionKey.OP_READ, (Consumer<SelectionKey>) key -> answer(socket, key, unsent));
            }
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Reads only when everything was sent, so that both directions fill up. */
    private void answer(final SocketChannel socket, final SelectionKey key, final ByteBuffer unsent) {
        try {
            final boolean wasConnected = socket.isConnected();
            if (!unsent.hasRemaining()) {
                unsent.clear();
                final int count = socket.read(unsent);
                isHandshakeSeen |= !wasConnected && !socket.isConnected();
                unsent.flip();
                if (count < 0 || (rejectsTls && count > 0 && unsent.get(0) == 22)) {
                    open--;
                    socket.close();
                    return;
                }
            }
            socket.write(unsent);
            key.interestOps(unsent.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        } catch (final IOException e) {
            open--;
            closeQuietly(socket);
        }
    }

    private static void closeQuietly(final SocketChannel socket) {
        try {
            socket.close();
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        selector.close();
    }
}
