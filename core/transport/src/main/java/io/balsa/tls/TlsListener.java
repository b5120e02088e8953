package io.balsa.tls;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.SelectableChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A listening socket whose connections use TLS.
 *
 * <p>Threading: one thread.
 */
final class TlsListener extends ServerSocketChannel implements TlsChannel {
    private final TlsSockets sockets;
    private final ServerSocketChannel inner;

    TlsListener(final TlsSockets sockets, final ServerSocketChannel inner) {
        super(sockets);
        this.sockets = sockets;
        this.inner = inner;
    }

    @Override
    public SelectableChannel inner() {
        return inner;
    }

    @Override
    public void onRegistered(final TlsKey key) {
        // The key is not needed: a listener is ready exactly when its inner channel is ready.
    }

    @Override
    public int innerInterest(final int interest) {
        return interest;
    }

    @Override
    public int onReady(final int innerReady, final int interest) {
        return innerReady & interest;
    }

    @Override
    public boolean hasUnread() {
        return false;
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        final SocketChannel accepted = inner.accept();
        return accepted == null ? null : new TlsSocket(sockets, accepted, false);
    }

    @Override
    public ServerSocketChannel bind(final SocketAddress local, final int backlog) throws IOException {
        inner.bind(local, backlog);
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
        inner.close();
    }

    @Override
    protected void implConfigureBlocking(final boolean block) throws IOException {
        inner.configureBlocking(block);
    }

    @Override
    public <T> ServerSocketChannel setOption(final SocketOption<T> name, final T value) throws IOException {
        inner.setOption(name, value);
        return this;
    }

    @Override
    public <T> T getOption(final SocketOption<T> name) throws IOException {
        return inner.getOption(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return inner.supportedOptions();
    }

    @Override
    public ServerSocket socket() {
        return inner.socket();
    }

    @Override
    public SocketAddress getLocalAddress() throws IOException {
        return inner.getLocalAddress();
    }
}
