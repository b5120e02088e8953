package io.balsa.simulation.tcp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The listening socket of a simulated process. Methods that the gateway does not use are not supported.
 *
 * <p>Threading: one thread; nothing blocks.
 */
final class SimListener extends ServerSocketChannel implements SimChannel {
    private final SimSockets process;
    private final ArrayDeque<SimSocket> waiting = new ArrayDeque<>();
    private @Nullable InetSocketAddress address;
    private @Nullable SimKey key;

    SimListener(final SimSockets process) {
        super(process);
        this.process = process;
    }

    @Override
    public void onRegistered(final SimKey newKey) {
        key = newKey;
    }

    @Override
    public int readyOps() {
        return waiting.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
    }

    /** Returns the local end of a new connection with a client's host. */
    SimSocket newSocket(final String clientHost) {
        final SimSocket socket = process.openSocketChannel();
        socket.setRemote(InetSocketAddress.createUnresolved(clientHost, 0));
        return socket;
    }

    /** A connection was opened and waits to be accepted. */
    void onConnection(final SimSocket socket) {
        waiting.add(socket);
        if (key != null) {
            key.onReady();
        }
    }

    @Override
    public ServerSocketChannel bind(final SocketAddress local, final int backlog) throws IOException {
        final InetSocketAddress wanted = (InetSocketAddress) local;
        process.tcp().listen(wanted, this);
        address = wanted;
        return this;
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        process.takeDescriptor();
        final SimSocket socket = waiting.poll();
        if (socket != null) {
            socket.accept();
        }
        return socket;
    }

    @Override
    protected void implCloseSelectableChannel() {
        process.onClosed(this);
        process.tcp().unlisten(address, this);
        waiting.forEach(CloseHelper::quietClose);
    }

    @Override
    protected void implConfigureBlocking(final boolean block) {
        // No call ever blocks.
    }

    @Override
    public <T> ServerSocketChannel setOption(final SocketOption<T> name, final T value) {
        return this;
    }

    @Override
    public <T> T getOption(final SocketOption<T> name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ServerSocket socket() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketAddress getLocalAddress() {
        throw new UnsupportedOperationException();
    }
}
