package io.balsa.network.tcp;

import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.tls.TlsRecord;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An incoming connection whose handshake is not complete. There is a fixed number of these objects, each with space for one handshake
 * message (Hello or Introduction).
 *
 * <p>Threading: the transport's thread.
 */
final class InboundHandshake implements Consumer<SelectionKey> {
    /** While other connections wait for a free handshake object, the time limit is divided by this number. */
    private static final int SHORT_PART = 20;

    private final HelloJudge judge;
    private final long timeoutNs;
    private final NetworkCounters counters;
    private final HandshakeReader hello = new HandshakeReader(
            length -> length == Handshake.HELLO_LENGTH || length == Handshake.INTRODUCTION_LENGTH,
            Handshake.INTRODUCTION_LENGTH);

    private @Nullable SocketChannel channel;
    private boolean isTimed;
    private long startedAtNs;

    InboundHandshake(final HelloJudge judge, final long timeoutNs, final NetworkCounters counters) {
        this.judge = judge;
        this.timeoutNs = timeoutNs;
        this.counters = counters;
    }

    boolean isFree() {
        return channel == null;
    }

    /** Starts the handshake of a new connection. */
    void begin(final SocketChannel newChannel) {
        channel = newChannel;
        isTimed = false;
        hello.clear();
    }

    @Override
    public void accept(final SelectionKey key) {
        final SocketChannel current = channel;
        if (current == null || !key.isValid()) {
            return;
        }
        try {
            switch (hello.readFrom(current)) {
                case INCOMPLETE -> {}
                case ENDED, MALFORMED -> {
                    judge.onNoHello(current, hello);
                    countBad();
                    end();
                }
                case COMPLETE -> {
                    channel = null;
                    judge.onHello(current, key, hello);
                }
            }
        } catch (final IOException e) {
            countBad();
            channel = null;
            PeerSockets.close(current);
        }
    }

    /**
     * Counts an invalid handshake. A connection that ends without any byte is not counted. It may come from a health
     * check, or from a member that has stopped.
     */
    private void countBad() {
        if (!hello.isEmpty()) {
            counters.increment(NetworkCounter.BAD_HANDSHAKES);
        }
    }

    /** Returns whether the connection has sent the first message of a TLS handshake. */
    boolean hasBegunTls() {
        final SocketChannel current = channel;
        return current != null && TlsRecord.hasBegunHandshake(current);
    }

    /**
     * Ends the handshake if it takes too long. Returns 1 if it has ended the handshake, otherwise 0.
     *
     * @param isInTheWay whether other connections may be waiting for a free handshake object; the time limit is then shorter
     */
    int doWork(final long nowNs, final boolean isInTheWay) {
        if (isFree()) {
            return 0;
        }
        if (!isTimed) {
            isTimed = true;
            startedAtNs = nowNs;
        }
        if (nowNs - startedAtNs < (isInTheWay ? timeoutNs / SHORT_PART : timeoutNs)) {
            return 0;
        }
        counters.increment(NetworkCounter.HANDSHAKE_TIMEOUTS);
        end();
        return 1;
    }

    /** Closes the connection, if there is one. */
    void end() {
        final SocketChannel current = channel;
        if (current != null) {
            channel = null;
            PeerSockets.close(current);
        }
    }
}
