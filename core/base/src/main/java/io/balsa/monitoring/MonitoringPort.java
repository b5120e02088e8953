package io.balsa.monitoring;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * A small HTTP server for monitoring systems. It only answers GET requests, and each connection has one request.
 *
 * <p>The server limits the number of connections, and the length and duration of each request. If there are too many connections, a new one
 * replaces the oldest. So clients that send or read nothing cannot block the others, such as health checks.
 *
 * <p>Threading: the server has one thread of its own. Any thread may close the server.
 */
public final class MonitoringPort implements AutoCloseable {
    private static final System.Logger LOGGER = Logs.named(MonitoringPort.class.getName());
    private static final int MAX_CONNECTIONS = 32;
    private static final int TRANSFER_BYTES = 16 << 10;
    private static final long CONNECTION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CHECK_MS = 1_000;

    private final Map<String, Supplier<HttpPage>> pages;
    private final Selector selector;
    private final InetSocketAddress address;
    private final ServerSocketChannel listener;
    private final SelectionKey listenerKey;
    private final ByteBuffer transfer;
    /** Open connections, oldest first. */
    private final Deque<HttpConnection> connections = new ArrayDeque<>();

    private final Thread thread;
    private volatile boolean closed;

    /**
     * Opens the port and starts its thread.
     *
     * @param name name of the thread
     * @param pages creates the page for each path, on the thread of the port
     * @throws IllegalStateException if the port cannot be opened; the message says why
     */
    public MonitoringPort(
            final InetSocketAddress address, final String name, final Map<String, Supplier<HttpPage>> pages) {
        this(address, name, pages, e -> {
            throw e;
        });
    }

    /** @param onTaken gets the error if the address cannot be bound now. Unless it throws, the thread tries again each second */
    public MonitoringPort(
            final InetSocketAddress address,
            final String name,
            final Map<String, Supplier<HttpPage>> pages,
            final Consumer<IllegalStateException> onTaken) {
        this.address = address;
        this.pages = new TreeMap<>(pages);
        final Deque<AutoCloseable> opened = new ArrayDeque<>();
        try {
            transfer = ByteBuffer.allocateDirect(TRANSFER_BYTES);
            selector = Selector.open();
            opened.push(selector);
            listener = ServerSocketChannel.open();
            opened.push(listener);
            listener.configureBlocking(false);
            listenerKey = listener.register(selector, 0);
            bind(e -> onTaken.accept(notOpened(e)));
        } catch (final IOException | RuntimeException | OutOfMemoryError e) {
            CloseHelper.quietCloseAll(opened);
            throw e instanceof IllegalStateException described ? described : notOpened(e);
        }
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
        try {
            thread.start();
        } catch (final OutOfMemoryError e) {
            // The operating system cannot create another thread.
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    private IllegalStateException notOpened(final Throwable cause) {
        return new IllegalStateException(
                "monitoring port cannot be opened: address=" + address + ", reason=" + cause
                        + "; choose another monitoring.port, or 0 for none",
                cause);
    }

    /** Accepts connections from now on. Binds the address first, if that is still to do. */
    private void bind(final Consumer<BindException> onTaken) throws IOException {
        try {
            if (!listener.socket().isBound()) {
                listener.bind(address);
            }
            listenerKey.interestOps(SelectionKey.OP_ACCEPT);
        } catch (final BindException e) {
            onTaken.accept(e);
        }
    }

    /** Returns the number of the port. */
    public int port() {
        return listener.socket().getLocalPort();
    }

    /** Closes the port and waits until its thread has ended. After that, no page is created any more. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!closed) {
                if (selector.select(this::onReady, CHECK_MS) == 0) {
                    bind(e -> {});
                }
                endOverdue(System.nanoTime());
            }
        } catch (final IOException e) {
            LOGGER.log(Level.WARNING, "monitoring port has stopped: reason={0}", e.toString());
        } finally {
            CloseHelper.quietCloseAll(connections);
            CloseHelper.quietCloseAll(listener, selector);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void onReady(final SelectionKey key) {
        if (key == listenerKey) {
            accept();
        } else if (key.attachment() instanceof HttpConnection connection && !proceed(connection)) {
            end(connection);
        }
    }

    private void accept() {
        SocketChannel channel = null;
        try {
            channel = listener.accept();
            if (channel != null) {
                open(channel);
            }
        } catch (final IOException | OutOfMemoryError e) {
            // The process has probably run out of file descriptors. Stop accepting connections for a while. Otherwise
            // the selector would report the listening socket again at once, and waste CPU time.
            CloseHelper.quietClose(channel);
            listenerKey.interestOps(0);
        }
    }

    private void open(final SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        final SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
        final HttpConnection connection =
                new HttpConnection(channel, key, transfer, System.nanoTime() + CONNECTION_TIMEOUT_NS);
        key.attach(connection);
        connections.add(connection);
        if (connections.size() > MAX_CONNECTIONS) {
            end(connections.element());
        }
    }

    private boolean proceed(final HttpConnection connection) {
        try {
            return connection.proceed(this::page);
        } catch (final IOException | OutOfMemoryError e) {
            // The client has closed the connection, or there is no memory for this page. Later requests for shorter
            // pages may succeed.
            return false;
        }
    }

    private HttpPage page(final String path) {
        final Supplier<HttpPage> page = pages.get(path);
        if (page == null) {
            return HttpPage.plain(404, "no such page: path=" + path + "; use one of " + pages.keySet());
        }
        try {
            return page.get();
        } catch (final RuntimeException e) {
            LOGGER.log(Level.WARNING, "page cannot be created: path=" + path, e);
            return HttpPage.plain(500, "page cannot be created: path=" + path + ", reason=" + e);
        }
    }

    private void endOverdue(final long nowNs) {
        while (!connections.isEmpty() && connections.element().isOverdue(nowNs)) {
            end(connections.element());
        }
    }

    private void end(final HttpConnection connection) {
        connections.remove(connection);
        connection.close();
    }
}
