package io.balsa.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Runs a TLS handshake in memory, with the same SSL context on both sides.
 *
 * <p>The first handshake of a JVM takes up to a second, because it loads hundreds of classes. A real connection would time out meanwhile, so
 * this trial loads the classes in advance. The trial also shows whether the certificate of this process has expired.
 */
final class TlsTrial {
    /** Limit for the number of steps. A handshake needs about twenty steps on each side. */
    private static final int MOST_STEPS = 1000;

    private final SSLEngine client;
    private final SSLEngine server;
    private final ByteBuffer toServer;
    private final ByteBuffer toClient;
    private final ByteBuffer content;

    private TlsTrial(final SSLContext context) {
        client = TlsSockets.newEngine(context, true);
        server = TlsSockets.newEngine(context, false);
        final int length = 2 * client.getSession().getPacketBufferSize();
        toServer = ByteBuffer.allocate(length);
        toClient = ByteBuffer.allocate(length);
        content = ByteBuffer.allocate(client.getSession().getApplicationBufferSize());
    }

    /**
     * Runs the handshake, and returns the certificate that the SSL context presents.
     *
     * @throws IOException if the connection fails; the message says why
     */
    static X509Certificate run(final SSLContext context) throws IOException {
        try {
            final TlsTrial trial = new TlsTrial(context);
            trial.shakeHands();
            return (X509Certificate) trial.client.getSession().getPeerCertificates()[0];
        } catch (final SSLException e) {
            throw new IOException(
                    "this process does not accept its own certificate, so others may reject it, too: reason="
                            + TlsFailure.reason(e, "it"),
                    e);
        }
    }

    private void shakeHands() throws SSLException {
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < MOST_STEPS && !(isDone(client) && isDone(server)); i++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
    }

    private static boolean isDone(final SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private void step(final SSLEngine engine, final ByteBuffer in, final ByteBuffer out) throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                in.flip();
                engine.unwrap(in, content);
                in.compact();
            }
            default -> {}
        }
    }
}
