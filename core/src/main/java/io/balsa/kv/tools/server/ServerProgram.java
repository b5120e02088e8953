package io.balsa.kv.tools.server;

import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageException;
import io.balsa.kv.KvGateways;
import io.balsa.kv.KvServer;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.StoreErrors;
import io.balsa.log.directory.DataDirectory;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.node.ThreadingMode;
import io.balsa.tools.ClusterException;
import io.balsa.tools.CommandLines;
import io.balsa.tools.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Main class of a process that runs one node of the replicated key-value store.
 *
 * <p>Prints one line when the node is ready. On SIGTERM or Ctrl-C, the node transfers its leadership, syncs its log, and stops. Exit codes:
 * 0 if the node was stopped on request. 1 if a fault stopped it. 2 if it cannot start with these settings.
 */
@Command(name = "KvServer", description = "Runs one node of a replicated key-value store.", sortOptions = false)
public final class ServerProgram implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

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
            description = "Id of the cluster, the same for all members; not 0.")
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
                    "Check the settings, certificates and directories, and exit. Writes nothing, and opens no port.")
    private boolean isCheck;

    private ServerProgram() {}

    /** Runs the node until it stops, and returns the exit code. */
    public static int run(final String... arguments) {
        return CommandLines.run(commandLine(), System.out, arguments);
    }

    public static CommandLine commandLine() {
        final CommandLine commandLine = StoreErrors.reportedBy(CommandLines.of(new ServerProgram()));
        commandLine.getCommandSpec().usageMessage().footerHeading("%nSettings, with their defaults:%n");
        commandLine.getCommandSpec().usageMessage().footer(settingsHelp());
        return commandLine;
    }

    @Override
    public Integer call() throws InterruptedException {
        final Properties properties = properties();
        final KvGateways gateways = KvGateways.of(properties);
        final NodeConfig nodeConfig = nodeConfig(properties);
        if (isCheck) {
            gateways.check(nodeConfig);
            check(nodeConfig);
            spec.commandLine()
                    .getOut()
                    .println("the settings are valid: node=" + nodeConfig.self() + ", tls.mode="
                            + nodeConfig.tls().mode());
            return CommandLine.ExitCode.OK;
        }
        final KvStateMachine store = started(KvStateMachine::new);
        final RaftNode node = started(() -> RaftNode.launch(nodeConfig, store));
        start(gateways, node, store);
        final AtomicBoolean asked = new AtomicBoolean();
        final Thread hook = new Thread(() -> closeOnRequest(node, gateways, asked), "balsa-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        endWithParent();
        final Member self = nodeConfig.self();
        System.out.println(servesLine(self)
                + ", peers=" + self.host() + ":" + self.peerPort() + ", data="
                + nodeConfig.dataDirectory().toAbsolutePath() + ", pid="
                + ProcessHandle.current().pid());
        node.awaitStop();
        if (asked.get()) {
            // The node was stopped by a signal. Wait for the shutdown hook, which ends the process.
            hook.join();
        }
        Runtime.getRuntime().removeShutdownHook(hook);
        final Throwable failure = node.failure();
        gateways.close();
        node.close();
        spec.commandLine()
                .getErr()
                .println("KvServer: node " + self.nodeId() + " stopped: "
                        + (failure == null ? "unknown cause" : failure.getMessage()));
        return CommandLine.ExitCode.SOFTWARE;
    }

    private static void check(final NodeConfig node) {
        final String flaw = node.tls().flaw(node.clusterId(), node.nodeId());
        if (flaw != null) {
            throw new IllegalArgumentException("tls.certificate is not usable: " + flaw);
        }
        // The node creates its data directory, but not the directory of the archive.
        Path existing = node.dataDirectory().toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        checkWritable("data.dir", existing);
        checkWritable("archive.dir", node.archiveDirectory());
        try {
            DataDirectory.check(
                    new FileDisk(),
                    node.dataDirectory(),
                    node.clusterId(),
                    node.nodeId(),
                    node.isOn(NodeSetting.WITNESS));
        } catch (final StorageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void checkWritable(final String key, final @Nullable Path directory) {
        if (directory != null && !(Files.isDirectory(directory) && Files.isWritable(directory))) {
            throw new IllegalArgumentException("not a writable directory: setting=" + key + ", path=" + directory
                    + ", user=" + System.getProperty("user.name")
                    + "; create it, or run the check as the user of the node");
        }
    }

    /** Returns the start of the line that a node prints when all its ports are open. */
    public static String servesLine(final Member node) {
        return "node " + node.nodeId() + " serves: clients=" + node.clientAddress();
    }

    private static void endWithParent() {
        final @Nullable Long parentPid = Long.getLong(KvServer.PARENT_PROPERTY);
        if (parentPid != null) {
            final Thread watch = new Thread(() -> awaitEnd(parentPid), "balsa-parent-watch");
            watch.setDaemon(true);
            watch.start();
        }
    }

    private static void awaitEnd(final long parentPid) {
        ProcessHandle.of(parentPid).ifPresent(parent -> parent.onExit().join());
        System.exit(CommandLine.ExitCode.OK);
    }

    /**
     * Stops the node and ends the process with exit code 0. By default, a JVM that received a signal exits with 128 plus the number of the
     * signal. That exit code would look like a failure.
     */
    private static void closeOnRequest(final RaftNode node, final KvGateways gateways, final AtomicBoolean asked) {
        asked.set(true);
        gateways.close();
        node.close();
        // The logger may not work here, because Java closes its handlers during a shutdown.
        System.out.println("node " + node.config().nodeId() + " stopped on request");
        System.out.flush();
        Runtime.getRuntime().halt(node.failure() == null ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE);
    }

    /** Runs one step of the node's start. Reports a failure without a stack trace. */
    private static <T> T started(final Supplier<T> part) {
        try {
            return part.get();
        } catch (final RuntimeException e) {
            // The message already says what to do, so no stack trace is needed.
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (final OutOfMemoryError e) {
            // Java also throws this error if it cannot create a thread.
            throw new ClusterException(
                    "the node cannot start: cause=" + e.getMessage()
                            + "; allow more memory (-XX:MaxDirectMemorySize, -Xmx), or more threads (ulimit -u, or pids.max of a container)",
                    e);
        }
    }

    private static void start(final KvGateways gateways, final RaftNode node, final KvStateMachine store) {
        try {
            gateways.start(node, store);
        } catch (final RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private Properties properties() {
        final Properties properties = config == null ? new Properties() : read(config);
        put(properties, "node.id", nodeId);
        put(properties, "cluster.id", clusterId);
        put(properties, "members", members);
        put(properties, "data.dir", dataDirectory);
        properties.putAll(settings);
        return properties;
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

    /**
     * Returns the settings that this program would give its node, without the settings of the gateways.
     *
     * @throws IllegalArgumentException when this program would reject the settings
     */
    public static NodeConfig configOf(final Properties settings) {
        final Properties copy = new Properties();
        copy.putAll(settings);
        KvGateways.of(copy).close();
        return nodeConfig(copy);
    }

    private static NodeConfig nodeConfig(final Properties properties) {
        final NodeConfig nodeConfig =
                NodeProfile.defaults().properties(properties).build();
        if (nodeConfig.threadingMode() == ThreadingMode.INVOKER) {
            throw new IllegalArgumentException(
                    "this setting is only for nodes embedded in a program: threading.mode=INVOKER; use "
                            + ThreadingMode.SHARED_ADAPTIVE_SYNC + ", " + ThreadingMode.SHARED + " or "
                            + ThreadingMode.SHARED_INLINE_SYNC);
        }
        final int responseBytes = nodeConfig.getInt(NodeSetting.MAX_RESPONSE_BYTES);
        if (responseBytes < KvResponseLayout.MIN_CAPACITY) {
            throw new IllegalArgumentException("a setting is too small for the store's responses: "
                    + NodeSetting.MAX_RESPONSE_BYTES.key() + "=" + responseBytes + "; use at least "
                    + KvResponseLayout.MIN_CAPACITY);
        }
        return nodeConfig;
    }

    private static void put(final Properties properties, final String key, final @Nullable Object value) {
        if (value != null) {
            properties.setProperty(key, value.toString());
        }
    }

    private static String[] settingsHelp() {
        final List<String> lines = new ArrayList<>(List.of(
                "  first.members=IDS                 ids of the first members, as in 1,2,3; default: all",
                "  advertise=HOST[:PEER_PORT:CLIENT_PORT]    address to announce, for a node that joins or has moved",
                "  bind=HOST[:PEER_PORT:CLIENT_PORT]         address to listen on, if others use a different address",
                "  leader.preferred=IDS              nodes that should lead, the highest priority first, as in 2,3",
                "  sync.policy=EVERY_BATCH           EVERY_BATCH: sync before acknowledging; NEVER: do not sync the log",
                "  threading.mode=SHARED_ADAPTIVE_SYNC       or SHARED: a separate thread does all syncs;"
                        + " SHARED_INLINE_SYNC: one thread does everything",
                "  tls.mode=OFF                      encrypt connections: OFF, OPTIONAL or REQUIRED",
                "  tls.certificate, tls.key, tls.authorities=FILE    PEM files, see docs/operate/security.md",
                "  etcd.port=PORT                    also serve clients of etcd, see docs/build/etcd.md"));
        for (final NodeSetting setting : NodeSetting.values()) {
            lines.add(String.format("  %-33s %s", setting.key() + "=" + setting.defaultValue(), setting.meaning()));
        }
        return lines.toArray(String[]::new);
    }
}
