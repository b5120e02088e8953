package io.balsa.tls;

import io.balsa.disk.PathText;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Settings for TLS, the same for nodes and clients. The certificates come from PEM files or from an {@link SSLContext}.
 *
 * <p>Threading: any thread.
 */
public final class TlsConfig {
    /** Only plain connections. */
    public static final TlsConfig OFF = new TlsConfig(TlsMode.OFF, null, null);

    /** The keys in a properties file. */
    public static final List<String> KEYS = List.of("tls.mode", "tls.certificate", "tls.key", "tls.authorities");

    /** Prefix that turns a key into the name of a system property. */
    public static final String SYSTEM_PREFIX = "balsa.";

    private static final Logger LOGGER = Logs.named("io.balsa.tls");

    /** The last result of {@link #ofSystemProperties}. It is kept so that the clients of a process share one SSL context. */
    private static TlsConfig ofSystem = OFF;

    private static Properties systemProperties = new Properties();

    private final TlsMode mode;
    private final @Nullable PemFiles files;
    /** Provides the SSL contexts. If the certificates come from files, this field is null until the first use. */
    private @Nullable Supplier<SSLContext> contexts;

    private boolean isTried;
    /** The certificate of this node or client, if the test handshake ({@link TlsTrial}) has succeeded. */
    private volatile @Nullable X509Certificate own;

    private TlsConfig(
            final TlsMode mode, final @Nullable PemFiles files, final @Nullable Supplier<SSLContext> contexts) {
        this.mode = mode;
        this.files = files;
        this.contexts = contexts;
    }

    /**
     * Creates settings with PEM files. {@link #over} reads the files, and they are read again when they change. New connections then use
     * the new content.
     *
     * @param certificate the certificate of this node or client, and intermediate certificates, in any order
     * @param key the private key of this certificate, in PKCS #8, PKCS #1 or SEC 1 form without a password
     * @param authorities the certificates of the trusted authorities
     */
    public static TlsConfig ofFiles(
            final TlsMode mode, final Path certificate, final Path key, final Path authorities) {
        return mode == TlsMode.OFF ? OFF : new TlsConfig(mode, new PemFiles(certificate, key, authorities), null);
    }

    /**
     * Creates settings with an SSL context of the application. The context must have a key and must trust the authorities of the other nodes and
     * clients. To renew certificates, update the key and trust managers of this context. Only they decide whether an expired authority is
     * trusted.
     */
    public static TlsConfig ofContext(final TlsMode mode, final SSLContext context) {
        Objects.requireNonNull(context);
        return mode == TlsMode.OFF ? OFF : new TlsConfig(mode, null, () -> context);
    }

    /**
     * Returns SSL contexts from PEM files, for a server that does not use Balsa's protocol. The supplier returns a new context after the
     * files have changed. The supplier keeps the previous context if the new files are not usable or do not match each other. Any thread
     * may call the supplier.
     *
     * @throws IllegalArgumentException if a file cannot be read or has the wrong content; the message names it
     */
    public static Supplier<SSLContext> contextsOf(final Path certificate, final Path key, final Path authorities) {
        return new PemContexts(new PemFiles(certificate, key, authorities));
    }

    /**
     * Reads the settings that {@link #KEYS} names. If all of them are missing, TLS is off.
     *
     * @throws IllegalArgumentException if a setting is missing or wrong; the message names it
     */
    public static TlsConfig ofProperties(final Properties properties) {
        final String modeText = properties.getProperty("tls.mode");
        if (modeText == null && KEYS.stream().anyMatch(properties::containsKey)) {
            throw new IllegalArgumentException(
                    "setting missing: tls.mode; without it, the other settings for TLS have no effect");
        }
        final TlsMode mode = modeText == null ? TlsMode.OFF : mode(modeText);
        return mode == TlsMode.OFF
                ? OFF
                : ofFiles(
                        mode,
                        file(properties, "tls.certificate"),
                        file(properties, "tls.key"),
                        file(properties, "tls.authorities"));
    }

    /**
     * Returns the default TLS settings for clients that run in this process. They come from system properties: {@code balsa.tls.mode} and
     * so on.
     *
     * @throws IllegalArgumentException if a setting is missing or wrong; the message names it
     */
    public static synchronized TlsConfig ofSystemProperties() {
        final Properties properties = new Properties();
        for (final String key : KEYS) {
            final String value = System.getProperty(SYSTEM_PREFIX + key);
            if (value != null) {
                properties.setProperty(key, value);
            }
        }
        if (!properties.equals(systemProperties)) {
            ofSystem = ofProperties(properties);
            systemProperties = properties;
        }
        return ofSystem;
    }

    private static TlsMode mode(final String text) {
        for (final TlsMode mode : TlsMode.values()) {
            if (mode.name().equals(text.trim().toUpperCase(Locale.ROOT))) {
                return mode;
            }
        }
        throw new IllegalArgumentException(
                "invalid value: tls.mode=" + text + "; use one of " + Arrays.toString(TlsMode.values()));
    }

    private static Path file(final Properties properties, final String key) {
        final String value = properties.getProperty(key, "").trim();
        if (value.isEmpty()) {
            throw new IllegalArgumentException(
                    "setting missing: " + key + "; with this tls.mode, the setting must name a PEM file");
        }
        return PathText.parse(value);
    }

    /**
     * Throws an {@link IllegalArgumentException} if a certificate is not valid now, or none of the authorities is.
     *
     * @hidden only gateways use it
     */
    public static void checkDates(final Path certificate, final Path key, final Path authorities) {
        new PemFiles(certificate, key, authorities).checkDates();
    }

    /**
     * Returns when the certificate in use or its authority expires, in seconds since 1970.
     *
     * @param contexts a result of {@link #contextsOf}
     * @hidden only gateways use it
     */
    public static long expirySeconds(final Supplier<SSLContext> contexts) {
        return ((PemContexts) contexts).expiry().getEpochSecond();
    }

    /**
     * Returns when the certificate in use or its authority expires, in seconds since 1970; 0 if there is none. A context of the application
     * shows only its certificate, and only in a handshake.
     *
     * @hidden only the metrics use it
     */
    public long expirySeconds() {
        if (mode == TlsMode.OFF) {
            return 0;
        }
        if (files != null) {
            return expirySeconds(contexts());
        }
        try {
            own = TlsTrial.run(contexts().get());
        } catch (final IOException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "the metrics show the last certificate that worked: reason=" + e);
        }
        final X509Certificate known = own;
        return known == null ? 0 : known.getNotAfter().toInstant().getEpochSecond();
    }

    /** Returns the mode. */
    public TlsMode mode() {
        return mode;
    }

    /** Returns the settings in the form of a properties file. An SSL context of the application is not included. */
    public Properties toProperties() {
        final Properties properties = new Properties();
        if (files != null) {
            properties.setProperty("tls.mode", mode.name());
            properties.setProperty("tls.certificate", files.certificate().toString());
            properties.setProperty("tls.key", files.key().toString());
            properties.setProperty("tls.authorities", files.authorities().toString());
        }
        return properties;
    }

    /**
     * Wraps a socket provider in TLS with these settings. If TLS is off, returns the provider unchanged.
     *
     * @throws IllegalArgumentException if a file cannot be read or has the wrong content; the message names it
     */
    public SelectorProvider over(final SelectorProvider sockets) {
        return mode == TlsMode.OFF ? sockets : new TlsSockets(sockets, mode, contexts());
    }

    /**
     * Logs a warning if the certificate does not name this node. Other nodes and all clients would reject such a certificate. After this
     * call, renewed files are checked, too. If a new certificate does not work for this node, it does not replace a working certificate.
     */
    public void checkNode(final long clusterId, final int nodeId) {
        final String mismatch = mismatch(clusterId, nodeId);
        if (mismatch != null) {
            LOGGER.log(
                    Level.WARNING, "other nodes and clients will reject this node's certificate: reason=" + mismatch);
        }
        if (files != null && contexts() instanceof PemContexts renewed) {
            renewed.checkWith(context -> flaw(context, clusterId, nodeId));
        }
    }

    /**
     * Returns why other nodes and clients would reject a node with these settings, or null if they would accept it.
     *
     * @hidden only the command line uses it
     */
    public @Nullable String flaw(final long clusterId, final int nodeId) {
        return mode == TlsMode.OFF ? null : flaw(contexts().get(), clusterId, nodeId);
    }

    /** Returns why other nodes and clients would reject a node with this SSL context, or null if they would accept it. */
    private static @Nullable String flaw(final SSLContext context, final long clusterId, final int nodeId) {
        try {
            return NodeCertificate.mismatch(TlsTrial.run(context), clusterId, nodeId);
        } catch (final IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Returns why the certificate in these settings does not belong to the given node. Returns null if the certificate matches, if it is
     * not known, or if TLS is off.
     *
     * @throws IllegalArgumentException if a certificate or key cannot be used
     */
    public @Nullable String mismatch(final long clusterId, final int nodeId) {
        if (mode == TlsMode.OFF) {
            return null;
        }
        contexts();
        return NodeCertificate.mismatch(own, clusterId, nodeId);
    }

    private synchronized Supplier<SSLContext> contexts() {
        Supplier<SSLContext> known = contexts;
        if (known == null) {
            known = new PemContexts(Objects.requireNonNull(files));
            contexts = known;
        }
        if (!isTried) {
            isTried = true;
            try {
                own = TlsTrial.run(known.get());
            } catch (final IOException e) {
                LOGGER.log(Level.WARNING, String.valueOf(e.getMessage()));
            }
        }
        return known;
    }
}
