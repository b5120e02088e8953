package io.balsa.etcd;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the port of the gateway. The certificate must contain the name or address that clients use, like the certificate of an etcd
 * server. If the files change, new connections use the new content.
 *
 * <p>Threading: any thread.
 */
final class ServerTls {
    private static final Logger LOGGER = System.getLogger("io.balsa.tls");
    private static final String CERTIFICATE = EtcdSettings.PREFIX + "tls.certificate";
    private static final String KEY = EtcdSettings.PREFIX + "tls.key";
    private static final String AUTHORITIES = EtcdSettings.PREFIX + "tls.authorities";

    static final List<String> KEYS = List.of(CERTIFICATE, KEY, AUTHORITIES);

    private final File certificate;
    private final File key;
    private final @Nullable File authorities;
    /** The bytes of the files at the last attempt to use them. */
    private List<ByteBuffer> content;

    private SslContext context;

    private ServerTls(final File certificate, final File key, final @Nullable File authorities) {
        this.certificate = certificate;
        this.key = key;
        this.authorities = authorities;
        content = read();
        context = build();
    }

    /**
     * Reads the PEM files that the settings name. If there are authorities, clients need a certificate from one of them.
     *
     * @return null if there are no such settings
     * @throws IllegalArgumentException if a setting is missing, or a file is not usable; the message names it
     */
    static @Nullable ServerTls of(final Properties properties) {
        if (KEYS.stream().noneMatch(properties::containsKey)) {
            return null;
        }
        return new ServerTls(
                file(properties, CERTIFICATE),
                file(properties, KEY),
                properties.containsKey(AUTHORITIES) ? file(properties, AUTHORITIES) : null);
    }

    /** Returns the context for a new connection. Reads the files each time, which costs less than the handshake. */
    synchronized SslContext context() {
        final List<ByteBuffer> current = read();
        if (!current.equals(content)) {
            content = current;
            try {
                context = build();
                LOGGER.log(Level.INFO, "certificates renewed: " + CERTIFICATE + "=" + certificate);
            } catch (final IllegalArgumentException e) {
                LOGGER.log(Level.WARNING, "the previous certificates stay in use: " + e.getMessage());
            }
        }
        return context;
    }

    /** Returns the bytes of the files, up to the first one that cannot be read. */
    private List<ByteBuffer> read() {
        final List<ByteBuffer> bytes = new ArrayList<>();
        try {
            for (final File file :
                    authorities == null ? List.of(certificate, key) : List.of(certificate, key, authorities)) {
                bytes.add(ByteBuffer.wrap(Files.readAllBytes(file.toPath())));
            }
            return bytes;
        } catch (final IOException e) {
            // The attempt to use the file reports the reason.
            return bytes;
        }
    }

    private SslContext build() {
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
            if (authorities != null) {
                builder.trustManager(authorities).clientAuth(ClientAuth.REQUIRE);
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
