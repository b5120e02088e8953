package io.balsa.tls;

import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the bytes of one socket. No method blocks.
 *
 * <p>The buffers are always ready for reading: their content is between position and limit. They are heap memory, which is freed with the
 * connection. Direct memory is not used, because any client can open many connections. Freeing the direct memory of so many connections
 * would cause long pauses.
 *
 * <p>Threading: one thread.
 */
final class TlsStream {
    private static final ByteBuffer[] NOTHING = {ByteBuffer.allocate(0)};
    private static final int NO_ROOM = -1;
    /** A buffer holds two TLS records, so that one system call can transfer more than one record. */
    private static final int RECORDS = 2;

    private final SSLEngine engine;
    private final SocketChannel socket;
    /** Received bytes that are not decrypted yet. */
    private final ByteBuffer in;
    /** Decrypted bytes that are not read yet. */
    private final ByteBuffer decrypted;
    /** Encrypted bytes that the socket has not accepted yet. */
    private final ByteBuffer out;

    private boolean isOpen;
    private boolean hasEnded;
    private boolean hasReceived;
    private boolean hasMessage;
    /** Whether the owner has shut down the output, and so sends no more bytes. */
    private boolean isShut;

    private boolean isEndSent;
    private boolean hasFailed;

    /**
     * Creates a stream.
     *
     * @param engine an engine that has begun the handshake
     * @param first bytes that were already read from the socket
     */
    TlsStream(final SSLEngine engine, final SocketChannel socket, final ByteBuffer first) {
        this.engine = engine;
        this.socket = socket;
        final int recordLength = engine.getSession().getPacketBufferSize();
        in = ByteBuffer.allocate(RECORDS * recordLength).put(first).flip();
        out = ByteBuffer.allocate(RECORDS * recordLength).limit(0);
        decrypted = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
    }

    /**
     * Continues the handshake. Returns whether it is complete. An incomplete handshake waits either for the other side, or for a slow step
     * on this side, such as checking a certificate; see {@link #hasTasks}.
     */
    boolean shakeHands() throws IOException {
        try {
            return tryShakeHands();
        } catch (final SSLException e) {
            hasFailed = true;
            throw e;
        }
    }

    private boolean tryShakeHands() throws IOException {
        while (!isOpen) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> {
                    hasMessage = true;
                    flush();
                    return false;
                }
                case NEED_WRAP -> {
                    hasMessage = true;
                    if (encrypt(NOTHING, 0, 1) == NO_ROOM && (!flush() || engine.isOutboundDone())) {
                        return false;
                    }
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    flush();
                    if (!decrypt() && fill() <= 0) {
                        return false;
                    }
                }
                default -> isOpen = true;
            }
            if (hasEnded) {
                isOpen = false;
                return false;
            }
        }
        flush();
        return true;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Returns whether the other side has sent anything. */
    boolean hasReceived() {
        return hasReceived;
    }

    /**
     * Returns whether a whole message of the handshake has arrived. The result is valid only on the accepting side. There, a task to run or
     * an answer to send shows that the engine has read a whole message. Both are checked, because some TLS providers never use tasks.
     */
    boolean hasMessage() {
        return hasMessage;
    }

    /** Returns whether no more bytes will arrive. */
    boolean hasEnded() {
        return hasEnded;
    }

    /** Returns whether encrypted bytes wait for the socket. */
    boolean isWritePending() {
        return out.hasRemaining();
    }

    /** Returns whether the buffers contain decrypted bytes or a complete record. These can be read even if the socket has no new bytes. */
    boolean hasUnread() {
        return decrypted.hasRemaining() || TlsRecord.isComplete(in);
    }

    /** Returns the certificate of the other side, or null before the handshake is complete. */
    @Nullable
    X509Certificate peerCertificate() {
        try {
            final Certificate[] chain = engine.getSession().getPeerCertificates();
            return chain[0] instanceof X509Certificate certificate ? certificate : null;
        } catch (final SSLException e) {
            return null;
        }
    }

    /** Reads decrypted bytes; returns their number, or -1 at the end of the stream. */
    int read(final ByteBuffer target) throws IOException {
        final int begin = target.position();
        boolean mayHaveMore = true;
        while (target.hasRemaining()) {
            if (decrypted.hasRemaining()) {
                move(decrypted, target);
            } else if (!decrypt()) {
                if (!mayHaveMore || fill() <= 0) {
                    break;
                }
                // If a read did not fill the buffer, the socket has no more bytes.
                mayHaveMore = in.limit() == in.capacity();
            }
        }
        flush();
        final int count = target.position() - begin;
        return count == 0 && hasEnded && target.hasRemaining() ? -1 : count;
    }

    private static void move(final ByteBuffer source, final ByteBuffer target) {
        final int count = Math.min(source.remaining(), target.remaining());
        target.put(target.position(), source, source.position(), count);
        target.position(target.position() + count);
        source.position(source.position() + count);
    }

    /**
     * Encrypts and writes as many bytes as the socket accepts. Encrypted bytes that the socket does not accept stay in the buffer. Returns
     * the number of bytes that were taken from {@code sources}.
     */
    long write(final ByteBuffer[] sources, final int offset, final int length) throws IOException {
        long written = 0;
        boolean hasRoom = flush();
        while (hasRoom && hasRemaining(sources, offset, length)) {
            final int count = encrypt(sources, offset, length);
            if (count == NO_ROOM) {
                hasRoom = flush();
                if (engine.isOutboundDone()) {
                    // The engine's output is closed permanently. The JDK may close it automatically after the other
                    // side has closed its own output.
                    throw new ClosedChannelException();
                }
            } else {
                written += count;
                answer();
            }
        }
        flush();
        return written;
    }

    private static boolean hasRemaining(final ByteBuffer[] sources, final int offset, final int length) {
        for (int i = offset; i < offset + length; i++) {
            if (sources[i].hasRemaining()) {
                return true;
            }
        }
        return false;
    }

    /** Writes the encrypted bytes. Returns whether the socket accepted all of them. */
    boolean flush() throws IOException {
        if (out.hasRemaining()) {
            socket.write(out);
        }
        if (isShut && !out.hasRemaining() && !isEndSent) {
            isEndSent = true;
            socket.shutdownOutput();
        }
        return !out.hasRemaining();
    }

    /** Tells the other side that no more bytes follow. */
    void shutdownOutput() throws IOException {
        if (!isShut) {
            engine.closeOutbound();
            encrypt(NOTHING, 0, 1);
            isShut = true;
            flush();
        }
    }

    /**
     * Sends a last TLS record, if the socket accepts it at once. The record marks the end of the stream, or says why the handshake failed.
     * Nothing is sent if the owner closes the connection during a handshake that has not failed. At that point, the other side would be
     * unable to decrypt the record, and would report an error.
     */
    void sendLast() {
        try {
            if (isOpen || hasFailed) {
                shutdownOutput();
            }
        } catch (final IOException e) {
            Logs.named("io.balsa.tls").log(System.Logger.Level.DEBUG, "the other side is gone", e);
        }
    }

    /** Reads from the socket. Returns the number of bytes, or -1 at the end of the stream. */
    private int fill() throws IOException {
        in.compact();
        final int count;
        try {
            count = socket.read(in);
        } finally {
            in.flip();
        }
        hasReceived |= count > 0;
        hasEnded |= count < 0;
        return count;
    }

    /** Decrypts one record. Returns false if there is no complete record. */
    private boolean decrypt() throws SSLException {
        if (!in.hasRemaining() || hasEnded) {
            return false;
        }
        decrypted.compact();
        final SSLEngineResult result;
        try {
            result = engine.unwrap(in, decrypted);
        } catch (final RuntimeException e) {
            throw checked(e);
        } finally {
            decrypted.flip();
        }
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            throw new SSLException("a record is longer than the protocol allows");
        }
        hasEnded |= result.getStatus() == Status.CLOSED;
        answer();
        return result.getStatus() == Status.OK;
    }

    /** Encrypts one record. Returns how many bytes it took from {@code sources}, or {@link #NO_ROOM}. */
    private int encrypt(final ByteBuffer[] sources, final int offset, final int length) throws SSLException {
        out.compact();
        final SSLEngineResult result;
        try {
            result = engine.wrap(sources, offset, length, out);
        } catch (final RuntimeException e) {
            throw checked(e);
        } finally {
            out.flip();
        }
        return result.getStatus() == Status.OK ? result.bytesConsumed() : NO_ROOM;
    }

    /** An engine may pass on unchecked exceptions of key and trust managers. They must end only this connection, not the node. */
    private static SSLException checked(final RuntimeException e) {
        return new SSLException(e.toString(), e);
    }

    /** Handles protocol messages on an open connection, such as a key update. */
    private void answer() throws SSLException {
        if (isOpen) {
            runTasks();
            while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && encrypt(NOTHING, 0, 1) != NO_ROOM) {
                runTasks();
            }
        }
    }

    /** Returns whether the handshake waits for {@link #runTasks}. */
    boolean hasTasks() {
        return !hasEnded && engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK;
    }

    /**
     * Does the slow steps of the handshake. Another thread may call this method. Meanwhile, no other method except {@link #flush} may be
     * called.
     */
    void runTasks() {
        Runnable task = engine.getDelegatedTask();
        while (task != null) {
            task.run();
            task = engine.getDelegatedTask();
        }
    }
}
