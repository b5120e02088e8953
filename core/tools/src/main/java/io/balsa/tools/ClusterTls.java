package io.balsa.tools;

import io.balsa.disk.PathText;
import io.balsa.node.SettingsFile;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * The certificates that the commands of this package use to reach nodes with TLS. All clients that run in this process use the same
 * certificates.
 *
 * <p>A cluster on this machine uses TLS if its folder contains a {@link TestAuthority}. For other clusters, an environment variable names a
 * file with the settings.
 */
public final class ClusterTls {
    /** Environment variable: a properties file with {@link TlsConfig#KEYS}. */
    private static final String VARIABLE = "BALSA_TLS";

    private static final String FOLDER = "tls";

    /** The name in the certificate of {@link TestAuthority#client}. */
    private static final String CLIENT = "client";

    private ClusterTls() {}

    /**
     * Reads the settings from the file that {@code BALSA_TLS} names, if that variable is set.
     *
     * @throws IllegalArgumentException when the file is not usable
     */
    static void useEnvironment() {
        final String file = System.getenv(VARIABLE);
        if (file != null && !file.isBlank()) {
            use(read(PathText.parse(file)));
        }
    }

    /** @throws IllegalArgumentException when the file cannot be read, or does not say whether to use TLS */
    static TlsConfig read(final Path file) {
        try {
            final Properties properties = SettingsFile.read(file);
            if (TlsConfig.KEYS.stream().noneMatch(properties::containsKey)) {
                throw new IllegalArgumentException("no settings for TLS in this file: " + VARIABLE + "=" + file
                        + ", expected=" + String.join(", ", TlsConfig.KEYS));
            }
            return TlsConfig.ofProperties(properties);
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "the file with the TLS settings cannot be read: " + VARIABLE + "=" + file + ", cause=" + e, e);
        }
    }

    /** Creates the certificate authority of a cluster. Later starts of its nodes use TLS. */
    public static void create(final Path clusterFolder) {
        new TestAuthority(clusterFolder.resolve(FOLDER));
    }

    /**
     * Adds TLS to the settings of a node, if its cluster uses TLS. Issues the node's certificate if necessary. The certificate of the
     * commands becomes an administrator.
     */
    public static void addTo(
            final Properties settings, final Path clusterFolder, final long clusterId, final int nodeId) {
        if (exists(clusterFolder)) {
            settings.putAll(new TestAuthority(clusterFolder.resolve(FOLDER))
                    .node(TlsMode.REQUIRED, clusterId, nodeId)
                    .toProperties());
            final String named = settings.getProperty("admin.users", CLIENT);
            settings.setProperty(
                    "admin.users", List.of(named.split(",", -1)).contains(CLIENT) ? named : named + "," + CLIENT);
        }
    }

    /**
     * Returns the TLS settings of a port for third-party clients. These clients check that the certificate names the server's address. The
     * settings are empty if the cluster does not use TLS.
     *
     * @param name prefix for the keys of the returned settings, without the dot
     */
    public static Properties ofServer(final Path clusterFolder, final String name) {
        final Properties settings = new Properties();
        if (exists(clusterFolder)) {
            new TestAuthority(clusterFolder.resolve(FOLDER))
                    .issue(TlsMode.REQUIRED, name, "-ext", "san=ip:127.0.0.1,dns:localhost")
                    .toProperties()
                    .forEach((key, value) -> settings.put(name + "." + key, value));
            settings.remove(name + ".tls.mode");
        }
        return settings;
    }

    /** Prepares this process for requests to a cluster on this machine. Replaces the TLS settings that this process has used so far. */
    public static void useFor(final Path clusterFolder) {
        use(
                exists(clusterFolder)
                        ? new TestAuthority(clusterFolder.resolve(FOLDER)).client(TlsMode.REQUIRED)
                        : TlsConfig.OFF);
    }

    /**
     * Prepares this process for requests to the cluster that a node belongs to. The process uses the node's certificate, unless
     * {@code BALSA_TLS} names a file with other TLS settings.
     */
    public static void useForJoined(final TlsConfig ofNode) {
        final String file = System.getenv(VARIABLE);
        if (file == null || file.isBlank()) {
            use(ofNode);
        }
    }

    private static boolean exists(final Path clusterFolder) {
        return Files.isDirectory(clusterFolder.resolve(FOLDER));
    }

    private static void use(final TlsConfig config) {
        final Properties properties = config.toProperties();
        for (final String key : TlsConfig.KEYS) {
            final String value = properties.getProperty(key);
            if (value == null) {
                System.clearProperty(TlsConfig.SYSTEM_PREFIX + key);
            } else {
                System.setProperty(TlsConfig.SYSTEM_PREFIX + key, value);
            }
        }
    }
}
