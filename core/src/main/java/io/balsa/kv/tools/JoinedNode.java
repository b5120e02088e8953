package io.balsa.kv.tools;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The folder of a node that has joined a cluster whose other nodes are elsewhere.
 *
 * <pre>
 *   FOLDER/joined.properties    the checked settings of the last start
 *   FOLDER/node-4/              see {@link NodeProcess}
 * </pre>
 *
 * <p>The settings of the node are the only description of the cluster here, so the operator can change all of them. Commands use
 * those of the last start, so they can still stop a node whose settings have changed or contain a mistake.
 *
 * @param folder absolute path
 */
record JoinedNode(Path folder, int nodeId) {
    private static final String FILE = "joined.properties";
    private static final String NODE_ID = "node.id";
    private static final String ADVICE = """
        # The cluster command writes this file at each start. It keeps your settings, but not your comments.
        """;

    /**
     * Returns the node in a folder; empty if the folder has no node that has joined.
     *
     * @throws ClusterException when its description cannot be read
     */
    static Optional<JoinedNode> find(final Path folder) {
        final Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new JoinedNode(
                    folder, Integer.parseInt(PropertyFiles.load(file).getProperty(NODE_ID, ""))));
        } catch (final IOException | NumberFormatException e) {
            throw new ClusterException("the node's description cannot be read: file=" + file + ", cause=" + e, e);
        }
    }

    /** Writes the files of a new node. The settings contain everything except the data directory. */
    static JoinedNode create(final Path folder, final Properties settings, final List<String> jvmArguments)
            throws IOException {
        final JoinedNode node = new JoinedNode(folder, Integer.parseInt(settings.getProperty(NODE_ID)));
        NodeProcess.configure(node.nodeFolder(), ADVICE, settings, jvmArguments);
        node.takeOverSettings();
        return node;
    }

    Path settingsFile() {
        return NodeProcess.settingsFile(nodeFolder());
    }

    /** Returns the settings of the last start. */
    NodeConfig config() {
        return ServerProgram.configOf(ServerProgram.read(folder.resolve(FILE)));
    }

    /** Returns the client addresses of the nodes in the settings. */
    String clientAddresses() {
        return config().members().stream().map(Member::clientAddress).collect(Collectors.joining(","));
    }

    /**
     * Checks the settings for the next start. Updates the path of the data directory, because the folder may have been moved.
     *
     * @throws IllegalArgumentException when a setting is invalid
     */
    void takeOverSettings() {
        final Properties settings = ServerProgram.read(settingsFile());
        settings.setProperty(NODE_ID, Integer.toString(nodeId));
        settings.setProperty("data.dir", NodeConfig.settingOf(NodeProcess.dataDirectory(nodeFolder())));
        ServerProgram.configOf(settings);
        try {
            PropertyFiles.store(settingsFile(), ADVICE, settings);
            PropertyFiles.store(
                    folder.resolve(FILE), "# Do not edit; the settings are in node-" + nodeId + "/.\n", settings);
        } catch (final IOException e) {
            throw new ClusterException("the settings cannot be written: folder=" + folder + ", cause=" + e, e);
        }
    }

    private Path nodeFolder() {
        return ClusterProcesses.nodeFolder(folder, nodeId);
    }
}
