package io.balsa.etcd;

import io.balsa.disk.PathText;
import io.balsa.monitoring.Metric;
import io.balsa.node.RaftNode;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the port of the gateway. The certificate must contain the name or address that clients use, like the certificate of an etcd
 * server. If the files change, new connections use the new content.
 *
 * <p>Threading: any thread.
 */
final class ServerTls {
    private static final String CERTIFICATE = EtcdSettings.PREFIX + "tls.certificate";
    private static final String KEY = EtcdSettings.PREFIX + "tls.key";
    static final String AUTHORITIES = EtcdSettings.PREFIX + "tls.authorities";

    static final String EXPIRY_METRIC = "balsa_etcd_certificate_expiry_timestamp_seconds";

    static final List<String> KEYS = List.of(CERTIFICATE, KEY, AUTHORITIES);

    /** The server chooses the first protocol in this list that the client also offers. Clients of gRPC offer only HTTP/2. */
    private static final ApplicationProtocolConfig PROTOCOLS = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_1_1,
            ApplicationProtocolNames.HTTP_2);

    private static final String NODE_AUTHORITIES = "tls.authorities";

    private final Path certificate;
    private final Path key;
    private final Path authorities;
    private final ClientAuth clientAuth;
    private final boolean isTlsRequired;
    private final Supplier<SSLContext> contexts;
    private JdkSslContext context;

    private ServerTls(final Properties properties, final TlsConfig node) {
        certificate = file(properties, CERTIFICATE);
        key = file(properties, KEY);
        isTlsRequired = node.mode() == TlsMode.REQUIRED;
        if (properties.containsKey(AUTHORITIES)) {
            clientAuth = ClientAuth.REQUIRE;
            authorities = file(properties, AUTHORITIES);
        } else if (isTlsRequired && node.toProperties().containsKey(NODE_AUTHORITIES)) {
            clientAuth = ClientAuth.OPTIONAL;
            authorities = file(node.toProperties(), NODE_AUTHORITIES);
        } else {
            // No client is asked for a certificate, so the server's own one is an unused placeholder.
            clientAuth = ClientAuth.NONE;
            authorities = certificate;
        }
        try {
            contexts = TlsConfig.contextsOf(certificate, key, authorities);
            context = forNetty(contexts.get(), clientAuth);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the files in " + EtcdSettings.PREFIX + "tls.* are not usable: " + e.getMessage(), e);
        }
    }

    /**
     * Reads the PEM files that the settings name. If the settings name certificate authorities, each client needs a certificate from one of
     * them. Otherwise, if the node requires TLS, each client needs a certificate from the node's authorities, or a login.
     *
     * @return null if there are no such settings
     * @throws IllegalArgumentException if a setting is missing, or a file is not usable; the message names it
     */
    static @Nullable ServerTls of(final Properties properties, final TlsConfig node) {
        return KEYS.stream().anyMatch(properties::containsKey) ? new ServerTls(properties, node) : null;
    }

    /** @throws IllegalArgumentException if no client could connect because of the dates of the certificate or the authorities */
    void checkDates() {
        TlsConfig.checkDates(certificate, key, authorities);
    }

    /** Adds the expiry to the metrics of a node, unless an earlier gateway of that node has. */
    void addMetricTo(final RaftNode node) {
        if (node.metrics().stream().noneMatch(metric -> metric.name().equals(EXPIRY_METRIC))) {
            node.addMetrics(List.of(new Metric.Gauge(
                    EXPIRY_METRIC,
                    "When the certificate of etcd.port or its authority expires, in seconds since 1970.",
                    () -> TlsConfig.expirySeconds(contexts))));
        }
    }

    /** Returns whether clients are asked for a certificate. */
    boolean checksClients() {
        return clientAuth != ClientAuth.NONE;
    }

    /** Returns whether the port serves only clients that have a certificate or a login. */
    boolean authenticates() {
        return isTlsRequired || clientAuth == ClientAuth.REQUIRE;
    }

    /** Returns whether the handshake lets clients pass that the {@link LoginGate} must check. */
    boolean needsLoginGate() {
        return isTlsRequired && clientAuth != ClientAuth.REQUIRE;
    }

    /** Returns the setting that names the authorities of clients. */
    String authoritiesKey() {
        return clientAuth == ClientAuth.OPTIONAL ? NODE_AUTHORITIES : AUTHORITIES;
    }

    /** Returns the context for a new connection. */
    synchronized SslContext context() {
        final SSLContext current = contexts.get();
        if (!current.equals(context.context())) {
            context = forNetty(current, clientAuth);
        }
        return context;
    }

    private static JdkSslContext forNetty(final SSLContext context, final ClientAuth clientAuth) {
        return new JdkSslContext(
                context, false, null, IdentityCipherSuiteFilter.INSTANCE, PROTOCOLS, clientAuth, null, false);
    }

    private static Path file(final Properties properties, final String key) {
        final String path = properties.getProperty(key, "").strip();
        if (path.isEmpty()) {
            throw new IllegalArgumentException("setting missing: " + key + "; set it to the path of a PEM file");
        }
        return PathText.parse(path);
    }
}
