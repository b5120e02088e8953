package io.balsa.etcd;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the port of the gateway. The certificate must contain the name or address that clients use, like the certificate of an etcd
 * server.
 */
final class ServerTls {
    private static final String CERTIFICATE = EtcdSettings.PREFIX + "tls.certificate";
    private static final String KEY = EtcdSettings.PREFIX + "tls.key";
    private static final String AUTHORITIES = EtcdSettings.PREFIX + "tls.authorities";

    static final List<String> KEYS = List.of(CERTIFICATE, KEY, AUTHORITIES);

    private ServerTls() {}

    /**
     * Reads the PEM files that the settings name. If there are authorities, clients need a certificate from one of them.
     *
     * @return null if there are no such settings
     * @throws IllegalArgumentException if a setting is missing, or a file is not usable; the message names it
     */
    static @Nullable SslContext of(final Properties properties) {
        if (KEYS.stream().noneMatch(properties::containsKey)) {
            return null;
        }
        final File certificate = file(properties, CERTIFICATE);
        final File key = file(properties, KEY);
        try {
            final SslContextBuilder builder = SslContextBuilder.forServer(certificate, key)
                    .sslProvider(SslProvider.JDK)
                    .applicationProtocolConfig(new ApplicationProtocolConfig(
                            ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                            // The first protocol that the client offers is used. Clients of gRPC offer only HTTP/2.
                            ApplicationProtocolNames.HTTP_1_1,
                            ApplicationProtocolNames.HTTP_2));
            if (properties.containsKey(AUTHORITIES)) {
                builder.trustManager(file(properties, AUTHORITIES)).clientAuth(ClientAuth.REQUIRE);
            }
            return builder.build();
        } catch (final SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the certificate for clients of etcd is not usable: " + CERTIFICATE + "=" + certificate + ", " + KEY
                            + "=" + key + ", cause=" + e.getMessage() + "; use PEM files",
                    e);
        }
    }

    private static File file(final Properties properties, final String key) {
        final String path = properties.getProperty(key, "").strip();
        if (path.isEmpty()) {
            throw new IllegalArgumentException("setting missing: " + key + "; it names a PEM file");
        }
        return new File(path);
    }
}
