package io.balsa.kv.tools.nodes;

import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterTls;
import io.balsa.tools.PropertyFiles;
import io.balsa.tools.ServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The folder of a node that has joined a cluster whose other nodes are elsewhere.
 *
 * <pre>
 *   FOLDER/joined.properties    the checked settings of the last start
 *   FOLDER/joining.properties   the request of a join whose settings are not stored yet
 *   FOLDER/node-4/              see {@link NodeProcess}
 * </pre>
 *
 * <p>This folder has no {@code cluster.properties}, so the operator can change all settings in the node's own file. Commands use the
 * settings of the last start. So a command can still stop the node if the current settings have changed or contain a mistake.
 */
public final class JoinedNode extends ClusterFolder {
    static final String FILE = "joined.properties";
    private static final String REQUEST_FILE = "joining.properties";
    private static final String REQUEST_ID = "request.id";
    private static final String ADVICE = """
        # The cluster command writes this file at each start. It keeps your settings, but not your comments.
        """;

    /** The settings of the last start. */
    private final NodeConfig config;

    private JoinedNode(final Path folder, final NodeConfig config) {
        super(
                folder,
                config.clusterId(),
                List.of(new NodeProcess(config.self(), 0, nodeFolder(folder, config.nodeId()))));
        this.config = config;
        ClusterTls.useForJoined(config.tls());
    }

    /**
     * Returns the node in a folder; empty if the folder has no node that has joined.
     *
     * @throws ClusterException when its description cannot be read
     */
    public static Optional<JoinedNode> find(final Path folder) {
        final Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new JoinedNode(folder, ServerProgram.configOf(PropertyFiles.load(file))));
        } catch (final IOException | IllegalArgumentException e) {
            throw new ClusterException("the node's description cannot be read: file=" + file + ", cause=" + e, e);
        }
    }

    /** Returns the number by which the cluster recognises a repeated join of this folder. The number is stored before its first use. */
    public static long requestId(final Path folder) throws IOException {
        final Path file = folder.resolve(REQUEST_FILE);
        if (!Files.exists(file)) {
            final Properties request = new Properties();
            request.setProperty(REQUEST_ID, Long.toString(new SecureRandom().nextLong()));
            PropertyFiles.store(file, request);
        }
        return Long.parseLong(PropertyFiles.load(file).getProperty(REQUEST_ID));
    }

    /** Writes the files of a new node. {@code settings} must contain every setting except the data directory. */
    public static JoinedNode create(final Path folder, final Properties settings, final List<String> jvmArguments)
            throws IOException {
        final int nodeId = Integer.parseInt(settings.getProperty("node.id"));
        NodeProcess.configure(nodeFolder(folder, nodeId), ADVICE, settings, jvmArguments);
        final JoinedNode node = takeOverSettings(folder, nodeId);
        Files.deleteIfExists(folder.resolve(REQUEST_FILE));
        return node;
    }

    public int nodeId() {
        return config.nodeId();
    }

    public NodeProcess node() {
        return node(nodeId());
    }

    public Path settingsFile() {
        return NodeProcess.settingsFile(nodeFolder(folder(), nodeId()));
    }

    /** @throws ClusterException when the node is running */
    public void checkStopped() {
        if (node().isRunning()) {
            throw new ClusterException("the node is already running: node=" + nodeId() + ", pid=" + node().pid());
        }
    }

    /**
     * If the node is running, returns only its own address: a client can ask it for the current members. Otherwise, returns the addresses
     * of the members in the node's settings. These members may have moved or left the cluster.
     */
    @Override
    public String clientAddresses() {
        return node().isRunning()
                ? config.self().clientAddress()
                : config.members().stream().map(Member::clientAddress).collect(Collectors.joining(","));
    }

    @Override
    public void checkReachable() {
        // Nothing to check: even if this node is stopped, the other members may be running.
    }

    @Override
    public ClusterProcesses whole() {
        throw new ClusterException("this folder contains only one node of a cluster: dir=" + folder()
                + "; change its settings in " + settingsFile() + ", and add nodes with: cluster join");
    }

    @Override
    public NodeProcess restart(final int nodeId, final Duration timeout) {
        final NodeProcess before = node(nodeId);
        // Check the settings before the node is stopped. With invalid settings, the node could not start again.
        final JoinedNode after = takeOverSettings(folder(), nodeId);
        stop(List.of(before));
        after.node().start();
        after.awaitAnswer(after.node(), timeout);
        return after.node();
    }

    @Override
    public void onRemoved(final int nodeId) {
        // Keep the node's files, so that the command "cluster join" can add the node again.
    }

    /**
     * Checks the settings for the next start. Updates the path of the data directory, because the folder may have been moved.
     *
     * @return the node with these settings; its address may have changed
     * @throws IllegalArgumentException when a setting is invalid
     */
    private static JoinedNode takeOverSettings(final Path folder, final int nodeId) {
        final Path nodeFolder = nodeFolder(folder, nodeId);
        final Properties settings = ServerOptions.read(NodeProcess.settingsFile(nodeFolder));
        settings.setProperty("node.id", Integer.toString(nodeId));
        settings.setProperty("data.dir", NodeConfig.settingOf(NodeProcess.dataDirectory(nodeFolder)));
        final NodeConfig config = ServerProgram.configToStart(settings);
        try {
            PropertyFiles.store(NodeProcess.settingsFile(nodeFolder), ADVICE, settings);
            PropertyFiles.store(
                    folder.resolve(FILE), "# Do not edit; the settings are in node-" + nodeId + "/.\n", settings);
        } catch (final IOException e) {
            throw new ClusterException("the settings cannot be written: folder=" + folder + ", cause=" + e, e);
        }
        return new JoinedNode(folder, config);
    }
}
