package io.balsa.tls;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A connection that uses TLS. With {@link TlsMode#OPTIONAL}, it may also be plain (unencrypted).
 *
 * <p>The handshake is a part of connecting: {@link #finishConnect} returns true when it is complete. On the accepting side, {@link #read}
 * returns 0 until the handshake is complete. So the owner's time limits for a new connection also apply to the handshake.
 *
 * <p>Threading: one thread. No method blocks.
 */
final class TlsSocket extends SocketChannel implements TlsChannel {
    /** Maximum number of bytes that a client or node without TLS sends before it waits for an answer. */
    private static final int PLAIN_GREETING_BYTES = 1024;

    private final TlsSockets sockets;
    private final SocketChannel inner;
    private final boolean isClient;
    /** The first bytes of an accepted connection. They show whether it uses TLS. */
    private final ByteBuffer first = ByteBuffer.allocate(TlsRecord.MARK_LENGTH);

    private final ByteBuffer[] single = new ByteBuffer[1];
    private @Nullable SocketAddress remote;
    private boolean isPlain;
    private boolean isEncrypted;

    private @Nullable SSLEngine engine;
    private @Nullable TlsStream stream;
    /** Whether the {@link HandshakeThread} is currently using the {@code SSLEngine}. */
    private volatile boolean isBusy;

    /** The removed authorities of which this connection has taken account. */
    private List<PublicKey> removedKeys;

    private volatile @Nullable TlsKey key;
    private volatile @Nullable IOException failure;

    TlsSocket(final TlsSockets sockets, final SocketChannel inner, final boolean isClient) {
        super(sockets);
        this.sockets = sockets;
        this.inner = inner;
        this.isClient = isClient;
        removedKeys = sockets.removedKeys();
        if (isClient) {
            first.limit(0);
        }
    }

    /** Returns the certificate of the other side, or null if there is none. */
    @Nullable
    X509Certificate peerCertificate() {
        return stream == null ? null : stream.peerCertificate();
    }

    /**
     * Returns whether the other side has sent at least one complete handshake message. If the connection uses TLS but has no
     * {@code SSLEngine} yet, the message cannot be checked, and the result is true.
     */
    boolean hasBegunHandshake() {
        return isEncrypted && (stream == null || stream.hasMessage());
    }

    // ---- connecting

    @Override
    public boolean connect(final SocketAddress address) throws IOException {
        remote = address;
        isPlain = sockets.takePlain(address);
        isEncrypted = !isPlain;
        return inner.connect(address) && isPlain && finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        if (!inner.finishConnect()) {
            return false;
        }
        if (isPlain) {
            sockets.onPlain(remote);
            return true;
        }
        throwFailure();
        try {
            final boolean isDone = shakeHands();
            if (!isDone && hasEnded()) {
                throw noAnswer(null);
            }
            return isDone;
        } catch (final SSLException e) {
            throw TlsFailure.explain(e);
        } catch (final SocketException e) {
            throw stream != null && !stream.hasReceived() ? noAnswer(e) : e;
        } finally {
            refresh();
        }
    }

    private IOException noAnswer(final @Nullable IOException cause) {
        if (remote != null && stream != null && !stream.hasReceived()) {
            sockets.onNoAnswer(remote);
        }
        return new IOException(
                "closed during the TLS handshake; TLS may be off on the other side, so check its tls.mode", cause);
    }

    @Override
    public boolean isConnected() {
        return inner.isConnected() && (isPlain || (stream != null && stream.isOpen()));
    }

    @Override
    public boolean isConnectionPending() {
        return !isConnected() && (inner.isConnectionPending() || inner.isConnected());
    }

    /** Finds out whether an accepted connection uses TLS or is plain. Returns false if the first bytes have not arrived. */
    private boolean isKnown() throws IOException {
        if (isPlain || isEncrypted) {
            return true;
        }
        final int count = inner.read(first);
        if (count >= 0 && first.hasRemaining()) {
            return false;
        }
        first.flip();
        if (count < 0) {
            isPlain = true;
        } else if (TlsRecord.isHandshake(first.getShort(0))) {
            isEncrypted = true;
        } else if (sockets.isOptional()) {
            isPlain = true;
        } else {
            final IOException reason = rejected(new IOException("the other side does not use TLS; set its tls.mode"));
            // Read the pending bytes first. A socket that is closed with unread bytes sends a reset, and the other side
            // may then miss the alert that says TLS is required.
            inner.read(ByteBuffer.allocate(PLAIN_GREETING_BYTES));
            inner.write(TlsRecord.rejection());
            throw reason;
        }
        return true;
    }

    // ---- the handshake

    /** Continues the handshake. Returns whether it is complete. */
    private boolean shakeHands() throws IOException {
        if (isBusy) {
            if (stream != null) {
                stream.flush();
            }
            return false;
        }
        if (engine == null) {
            runAside(this::createEngine);
            return false;
        }
        if (stream == null) {
            stream = new TlsStream(engine, inner, first);
        }
        final boolean isDone = stream.shakeHands();
        if (!isDone && stream.hasTasks()) {
            runAside(stream::runTasks);
        }
        return isDone;
    }

    private void createEngine() throws SSLException {
        final SSLEngine created = sockets.newEngine(isClient);
        created.beginHandshake();
        engine = created;
    }

    /** Lets the {@link HandshakeThread} do a slow step. The owner is notified when the step is done. */
    private void runAside(final SlowStep step) {
        isBusy = true;
        sockets.runSlowStep(() -> {
            try {
                // If the socket is closed, skip the step: other connections are waiting for this thread.
                if (isOpen()) {
                    step.run();
                }
            } catch (final SSLException | RuntimeException e) {
                failure = new IOException("no TLS connection: " + e, e);
            }
            // Clear isBusy before reading the selection key, because the owner may register the socket at this moment.
            // Then either the owner sees that the step is done, or this thread sees the key.
            isBusy = false;
            final TlsKey current = key;
            if (current != null) {
                current.resume();
            }
        });
    }

    /** A step of the handshake that takes long. */
    @FunctionalInterface
    private interface SlowStep {
        void run() throws SSLException;
    }

    /** Returns whether the other side has ended the connection. */
    private boolean hasEnded() {
        return stream != null && stream.hasEnded();
    }

    // ---- bytes

    @Override
    public int read(final ByteBuffer target) throws IOException {
        throwFailure();
        final boolean wasOpen = isConnected();
        try {
            if (!isKnown()) {
                return 0;
            }
            if (isPlain) {
                return readPlain(target);
            }
            if (!wasOpen && !shakeHands()) {
                return hasEnded() ? -1 : 0;
            }
            return Objects.requireNonNull(stream).read(target);
        } catch (final SSLException e) {
            final IOException explained = TlsFailure.explain(e);
            throw isClient || wasOpen ? explained : rejected(explained);
        } finally {
            refresh();
        }
    }

    private IOException rejected(final IOException reason) throws IOException {
        sockets.onRejected(getRemoteAddress(), String.valueOf(reason.getMessage()));
        return reason;
    }

    private int readPlain(final ByteBuffer target) throws IOException {
        if (first.hasRemaining()) {
            final int begin = target.position();
            while (first.hasRemaining() && target.hasRemaining()) {
                target.put(first.get());
            }
            return target.position() - begin;
        }
        return inner.read(target);
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        single[0] = source;
        try {
            return (int) write(single, 0, 1);
        } finally {
            single[0] = first;
        }
    }

    @Override
    public long write(final ByteBuffer[] sources, final int offset, final int length) throws IOException {
        throwFailure();
        if (isPlain) {
            return inner.write(sources, offset, length);
        }
        final TlsStream current = stream;
        if (current == null || !current.isOpen()) {
            return 0;
        }
        try {
            return current.write(sources, offset, length);
        } catch (final SSLException e) {
            throw TlsFailure.explain(e);
        } catch (final IOException e) {
            throw reasonOf(e, current);
        } finally {
            refresh();
        }
    }

    /**
     * Returns the error from an unread TLS alert if there is one, otherwise {@code failure}. A server checks the certificate only after the
     * client has completed its handshake. So a rejected client may see a write error before it reads the server's alert.
     */
    private static IOException reasonOf(final IOException failure, final TlsStream current) {
        try {
            current.read(ByteBuffer.allocate(1));
            return failure;
        } catch (final SSLException e) {
            return TlsFailure.explain(e);
        } catch (final IOException e) {
            return failure;
        }
    }

    /** Fails the connection if the authority of the other side has been removed. Checking signatures is slow. */
    private void checkAuthority() throws SSLException {
        final List<PublicKey> keys = sockets.removedKeys();
        if (!keys.equals(removedKeys) && engine != null && isConnected()) {
            removedKeys = keys;
            final List<Certificate> chain = List.of(engine.getSession().getPeerCertificates());
            sockets.runSlowStep(() -> {
                if (chain.stream().anyMatch(each -> keys.stream().anyMatch(old -> Authorities.dependsOn(each, old)))) {
                    failure = new IOException("the authority of the other side was removed from tls.authorities");
                }
            });
        }
    }

    private void throwFailure() throws IOException {
        checkAuthority();
        final IOException known = failure;
        if (known != null) {
            throw known;
        }
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        if (stream == null) {
            inner.shutdownOutput();
        } else {
            stream.shutdownOutput();
            refresh();
        }
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
        final TlsStream current = stream;
        if (current != null) {
            current.sendLast();
        }
        inner.close();
    }

    // ---- readiness

    @Override
    public SelectableChannel inner() {
        return inner;
    }

    @Override
    public void onRegistered(final TlsKey newKey) {
        key = newKey;
    }

    private void refresh() {
        final TlsKey current = key;
        if (current != null) {
            current.refresh();
        }
    }

    @Override
    public int innerInterest(final int interest) {
        if (!inner.isConnected()) {
            return interest & SelectionKey.OP_CONNECT;
        }
        final int pending = stream != null && stream.isWritePending() ? SelectionKey.OP_WRITE : 0;
        if (isBusy) {
            return pending;
        }
        if ((interest & SelectionKey.OP_CONNECT) != 0 && stream == null) {
            // The inner socket is connected. Select OP_WRITE, which wakes the owner so that it starts the handshake.
            return SelectionKey.OP_WRITE;
        }
        if (!isConnected()) {
            return SelectionKey.OP_READ | pending;
        }
        return (interest & (SelectionKey.OP_READ | SelectionKey.OP_WRITE)) | pending;
    }

    @Override
    public int onReady(final int innerReady, final int interest) {
        if ((interest & SelectionKey.OP_CONNECT) != 0) {
            // Report OP_CONNECT, so that the owner calls finishConnect, which continues the handshake.
            return SelectionKey.OP_CONNECT;
        }
        if (stream != null && (innerReady & SelectionKey.OP_WRITE) != 0) {
            try {
                if (!stream.flush()) {
                    return innerReady & interest & SelectionKey.OP_READ;
                }
            } catch (final IOException e) {
                // Save the exception. The next read or write throws it.
                failure = e;
                return interest;
            } finally {
                refresh();
            }
        }
        return innerReady & interest;
    }

    @Override
    public boolean hasUnread() {
        return stream == null ? isPlain && first.hasRemaining() : stream.isOpen() && stream.hasUnread();
    }

    // ---- methods that forward to the inner socket

    @Override
    protected void implConfigureBlocking(final boolean block) throws IOException {
        inner.configureBlocking(block);
    }

    @Override
    public <T> SocketChannel setOption(final SocketOption<T> name, final T value) throws IOException {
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
    public SocketChannel bind(final SocketAddress local) throws IOException {
        inner.bind(local);
        return this;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        return inner.getRemoteAddress();
    }

    @Override
    public SocketAddress getLocalAddress() throws IOException {
        return inner.getLocalAddress();
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        inner.shutdownInput();
        return this;
    }

    @Override
    public Socket socket() {
        return inner.socket();
    }

    @Override
    public long read(final ByteBuffer[] targets, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }
}
