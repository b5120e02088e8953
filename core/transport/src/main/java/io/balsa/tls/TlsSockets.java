package io.balsa.tls;

import io.balsa.monitoring.LoggedReasons;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.security.PublicKey;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Provides sockets with TLS 1.3. They wrap the sockets of another {@code SelectorProvider}.
 *
 * <p>Threading: any thread creates sockets. A socket and its selector belong to one thread.
 */
final class TlsSockets extends SelectorProvider {
    private static final Logger LOGGER = Logs.named("io.balsa.tls");
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final SelectorProvider sockets;
    private final TlsMode mode;
    private final Supplier<SSLContext> contexts;
    private final LoggedReasons rejections = new LoggedReasons();
    /**
     * Addresses at which the last attempt to connect with TLS failed. The next attempt uses a plain connection. Used only in
     * {@link TlsMode#OPTIONAL}.
     */
    private final Set<SocketAddress> plainNext = ConcurrentHashMap.newKeySet();

    TlsSockets(final SelectorProvider sockets, final TlsMode mode, final Supplier<SSLContext> contexts) {
        this.sockets = sockets;
        this.mode = mode;
        this.contexts = contexts;
    }

    boolean isOptional() {
        return mode == TlsMode.OPTIONAL;
    }

    /** Logs why a connection was rejected, once for each host and reason. */
    void onRejected(final @Nullable SocketAddress address, final String reason) {
        final Object host = address instanceof InetSocketAddress internet ? internet.getHostString() : address;
        if (rejections.add(host + reason)) {
            LOGGER.log(Level.WARNING, "rejected a connection: address=" + address + ", reason=" + reason);
        }
    }

    /** Runs a step of a handshake. Simulated sockets execute it themselves, because a real thread would make each run different. */
    void runSlowStep(final Runnable step) {
        if (sockets instanceof Executor executor) {
            executor.execute(step);
        } else {
            HandshakeThread.run(step);
        }
    }

    /** Creates the engine of a connection. May take long, because changed certificates are read first. */
    SSLEngine newEngine(final boolean isClient) {
        return newEngine(contexts.get(), isClient);
    }

    static SSLEngine newEngine(final SSLContext context, final boolean isClient) {
        final SSLEngine engine = context.createSSLEngine();
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setNeedClientAuth(true);
        engine.setSSLParameters(parameters);
        engine.setUseClientMode(isClient);
        return engine;
    }

    /** Returns whether the next connection to an address must be plain (without TLS). The connection after that tries TLS again. */
    boolean takePlain(final SocketAddress address) {
        return isOptional() && plainNext.remove(address);
    }

    /** See {@link PemContexts#removedKeys}. */
    List<PublicKey> removedKeys() {
        return contexts instanceof PemContexts files ? files.removedKeys() : List.of();
    }

    /** Logs, once for each address, that this side has opened a plain connection. */
    void onPlain(final @Nullable SocketAddress address) {
        if (rejections.add("plain " + address)) {
            LOGGER.log(
                    Level.WARNING,
                    "connected without TLS, because the other side has closed the handshake: address=" + address
                            + "; turn on TLS there, and then set tls.mode=REQUIRED");
        }
    }

    /** Called when a server has closed the connection instead of answering the handshake, as a node without TLS does. */
    void onNoAnswer(final SocketAddress address) {
        if (isOptional()) {
            plainNext.add(address);
        }
    }

    @Override
    public AbstractSelector openSelector() throws IOException {
        return new TlsSelector(this, sockets.openSelector());
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() throws IOException {
        return new TlsListener(this, sockets.openServerSocketChannel());
    }

    @Override
    public SocketChannel openSocketChannel() throws IOException {
        return new TlsSocket(this, sockets.openSocketChannel(), true);
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        throw new UnsupportedOperationException();
    }

    @Override
    public DatagramChannel openDatagramChannel(final ProtocolFamily family) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Pipe openPipe() {
        throw new UnsupportedOperationException();
    }
}
