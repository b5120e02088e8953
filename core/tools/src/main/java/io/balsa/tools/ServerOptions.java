package io.balsa.tools;

import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.DataDirectory;
import io.balsa.network.tcp.TcpTransport;
import io.balsa.node.ListenAddress;
import io.balsa.node.NodeConfig;
import io.balsa.node.SettingsFile;
import io.balsa.node.host.CopyGuard;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a program that runs a node or a host. */
public final class ServerOptions {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A properties file. Other options override its settings.")
    private @Nullable Path config;

    @Option(names = "--node-id", paramLabel = "ID", description = "Id of this node, one of the members; at least 1.")
    private @Nullable Integer nodeId;

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            description = "Id of the cluster, the same for all members; not 0. Default: the id in the data directory,"
                    + " or one that follows from the IP addresses of the first members.")
    private @Nullable Long clusterId;

    @Option(
            names = "--members",
            paramLabel = "LIST",
            description = "All members: ID=HOST:PEER_PORT:CLIENT_PORT,ID=... as in 1=127.0.0.1:7001:8001")
    private @Nullable String members;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for the log, the hard state and snapshots.")
    private @Nullable Path dataDirectory;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Any other setting; repeat the option for more.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--check",
            description =
                    "Check the settings, address, certificates and directories, and exit. Writes nothing, and opens none of the node's ports.")
    private boolean isCheck;

    /** Returns whether the program must only check its settings. */
    public boolean isCheck() {
        return isCheck;
    }

    /** Returns the settings of the file and of the options. */
    public Properties properties() {
        final Properties properties = config == null ? new Properties() : read(config);
        put(properties, "node.id", nodeId);
        put(properties, "cluster.id", clusterId);
        put(properties, "members", members);
        put(properties, "data.dir", dataDirectory);
        properties.putAll(settings);
        return properties;
    }

    /**
     * Returns the settings of a server, with an id for the cluster if they name none. Changes no file.
     *
     * @param parser reads settings that name the id
     * @throws IllegalArgumentException if a setting is wrong, or if the ports must not open
     */
    public static NodeConfig configOf(final Properties settings, final Function<Properties, NodeConfig> parser) {
        final Properties complete = (Properties) settings.clone();
        // The default follows from other settings. They are read with a placeholder.
        final boolean hasId = complete.putIfAbsent("cluster.id", "1") != null;
        final NodeConfig config = parser.apply(complete);
        final InetAddress listening = ListenAddress.of(config);
        if (hasId) {
            return config;
        }
        final long storedId =
                ServerProcess.started(() -> DataDirectory.clusterIdIn(new FileDisk(), config.dataDirectory()));
        put(complete, "cluster.id", storedId == 0 ? DefaultClusterId.of(config, listening) : storedId);
        return parser.apply(complete);
    }

    private static void put(final Properties properties, final String key, final @Nullable Object value) {
        if (value != null) {
            properties.setProperty(key, value.toString());
        }
    }

    /** @throws IllegalArgumentException when the file cannot be read */
    public static Properties read(final Path file) {
        try {
            return SettingsFile.read(file);
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "the settings cannot be read: file=" + file + ", cause=" + e
                            + "; name a file that this user may read",
                    e);
        }
    }

    /** @throws IllegalArgumentException when the node cannot use its address, its certificate or a directory on this machine */
    public static void checkMachine(final NodeConfig node) {
        checkAddress(node);
        final String flaw = node.tls().flaw(node.clusterId(), node.nodeId());
        if (flaw != null) {
            throw new IllegalArgumentException("tls.certificate is not usable: " + flaw);
        }
        // The node creates its data directory, but not the directory of the archive.
        Path existing = node.dataDirectory().toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        checkWritable("data.dir", node.dataDirectory(), existing);
        DataAccess.firstRefused(node.dataDirectory()).ifPresent(path -> {
            throw new IllegalArgumentException("no access to a part of data.dir: path=" + path + ", user="
                    + System.getProperty("user.name")
                    + "; give all files of the node to its user (chown -R), or run the check as that user");
        });
        final Path archive = node.archiveDirectory();
        if (archive != null) {
            checkWritable("archive.dir", archive, archive);
        }
        try {
            CopyGuard.check(new FileDisk(), node);
        } catch (final StorageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void checkAddress(final NodeConfig node) {
        final InetAddress address = ListenAddress.of(node);
        if (!TcpTransport.canListenOn(address)) {
            throw new IllegalArgumentException("not an address of this machine: node=" + node.nodeId() + ", address="
                    + address.getHostAddress() + "; these may be the settings of another machine."
                    + " If the address is mistyped, correct members on every node."
                    + " If the node has moved here, set advertise. Behind address translation, set bind");
        }
    }

    private static void checkWritable(final String key, final Path value, final Path directory) {
        if (!(Files.isDirectory(directory) && Files.isWritable(directory))) {
            throw new IllegalArgumentException("not a writable directory: " + key + "=" + value
                    + (value.toAbsolutePath().equals(directory.toAbsolutePath()) ? "" : ", parent=" + directory)
                    + ", user=" + System.getProperty("user.name")
                    + "; create the directory of that setting for this user, or run the check as the user of the node");
        }
    }

    /** Returns the line that reports a successful check. */
    public static String validLine(final NodeConfig node) {
        return "the settings are valid: node=" + node.self() + ", tls.mode="
                + node.tls().mode();
    }
}
