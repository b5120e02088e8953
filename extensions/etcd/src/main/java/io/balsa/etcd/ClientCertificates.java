package io.balsa.etcd;

import io.balsa.access.Caller;
import io.balsa.codec.PrintableText;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.monitoring.Logs;
import io.balsa.tls.CertificateUser;
import io.balsa.tls.TlsFailure;
import io.netty.channel.Channel;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Takes the user of a connection from the client's certificate, and logs failed handshakes.
 *
 * <p>Threading: any thread.
 */
final class ClientCertificates {
    private static final System.Logger LOGGER = Logs.named("io.balsa.tls");
    /** Set for a connection whose client has shown a certificate, as is {@link #TOKEN}. */
    private static final AttributeKey<Caller> CALLER = AttributeKey.valueOf(ClientCertificates.class, "caller");

    private static final AttributeKey<Supplier<byte @Nullable []>> TOKEN =
            AttributeKey.valueOf(ClientCertificates.class, "token");
    /** Set for a connection that is too new for retired tokens. */
    private static final AttributeKey<RetiredTokens> RETIRED =
            AttributeKey.valueOf(ClientCertificates.class, "retired");

    /** Anyone who reaches the port can fail a handshake, so the log gets a limited number of lines. */
    private static final int LINES_PER_PERIOD = 20;

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(20);

    private final ServerTls tls;
    private final KvStateMachine store;
    private final long clusterId;
    private long periodStartNs = System.nanoTime();
    private long failures;

    private ClientCertificates(final ServerTls tls, final KvStateMachine store, final long clusterId) {
        this.clusterId = clusterId;
        this.tls = tls;
        this.store = store;
    }

    /** Returns the step that prepares a new connection. It encrypts the connection unless {@code tls} is null. */
    static Consumer<Channel> securing(
            final @Nullable ServerTls tls,
            final KvStateMachine store,
            final RetiredTokens retired,
            final long clusterId) {
        final Consumer<Channel> dating =
                channel -> channel.attr(RETIRED).set(store.callers().hasOldTokens() ? null : retired);
        return tls == null ? dating : dating.andThen(new ClientCertificates(tls, store, clusterId)::secure);
    }

    /** Returns the token that the client has sent, or else the token for the user of its certificate. Returns null if there is neither. */
    static @Nullable String token(final Channel channel, final @Nullable CharSequence sent) {
        if (sent != null) {
            final byte[] bytes = Tokens.parse(sent.toString());
            final RetiredTokens retired = channel.attr(RETIRED).get();
            // An empty text is the token of no user.
            return KvLogins.isOfGateway(bytes) || (retired != null && retired.hasSuccessor(bytes))
                    ? ""
                    : sent.toString();
        }
        final byte[] token = channel.hasAttr(TOKEN) ? channel.attr(TOKEN).get().get() : null;
        return token == null ? null : HexFormat.of().formatHex(token);
    }

    /** See {@link ApiCall#certified}. */
    static @Nullable Caller certified(final Channel channel) {
        return channel.hasAttr(CALLER) ? channel.attr(CALLER).get() : null;
    }

    private void secure(final Channel channel) {
        final SslHandler handler = tls.context().newHandler(channel.alloc());
        final SocketAddress address = channel.remoteAddress();
        channel.pipeline().addLast(handler);
        final var unused = handler.handshakeFuture().addListener(handshake -> {
            if (handshake.cause() instanceof SSLException failure) {
                log(address, failure);
            } else if (handshake.isSuccess() && tls.checksClients()) {
                identify(channel, handler.engine().getSession());
            }
        });
    }

    private void identify(final Channel channel, final SSLSession session) {
        try {
            final Caller caller = Caller.of((X509Certificate) session.getPeerCertificates()[0], clusterId);
            final String user = caller.user();
            channel.attr(CALLER).set(caller);
            channel.attr(TOKEN)
                    .set(() -> user.equals(CertificateUser.NONE)
                            ? null
                            : store.callers().gatewayToken(user));
        } catch (final SSLPeerUnverifiedException e) {
            // The port also accepts a login in place of a certificate, see LoginGate.
        }
    }

    private synchronized void log(final SocketAddress address, final SSLException failure) {
        final long nowNs = System.nanoTime();
        if (nowNs - periodStartNs >= PERIOD_NS) {
            periodStartNs = nowNs;
            failures = 0;
        }
        if (++failures <= LINES_PER_PERIOD) {
            final String reason = failure instanceof NotSslRecordException
                    ? "the client does not use TLS"
                    : TlsFailure.reason(failure, "the certificate of the client")
                            .replace("tls.authorities", tls.authoritiesKey());
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "a connection to etcd.port is rejected: address=" + address + ", reason="
                            + PrintableText.name(reason)
                            + (failures == LINES_PER_PERIOD ? "; the next rejections may not be logged" : ""));
        }
    }
}
