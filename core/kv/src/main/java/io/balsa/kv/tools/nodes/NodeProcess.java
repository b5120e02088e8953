package io.balsa.kv.tools.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.OwnerOnly;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.GrowthMark;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.log.directory.LocationMark;
import io.balsa.node.Member;
import io.balsa.node.NodeSetting;
import io.balsa.tools.ClusterException;
import io.balsa.tools.DetachedProcess;
import io.balsa.tools.PropertyFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * One node of a local cluster: its {@link io.balsa.kv.tools.server.ServerProgram} process, and its folder. Beside the files of a
 * {@link DetachedProcess}, the folder has:
 *
 * <pre>
 *   node-1/node.properties      settings of the node
 *   node-1/jvm.args             flags of its JVM
 *   node-1/data/                log, hard state and snapshots
 * </pre>
 *
 * <p>Threading: one thread.
 */
public final class NodeProcess extends DetachedProcess {
    private static final String JVM_ARGUMENTS = "jvm.args";
    /** Comment at the start of the files that users may edit. */
    private static final String ADVICE = """
        # The cluster command writes this file at each start. It keeps your settings, but not your comments.
        # When the whole cluster starts, all nodes get the settings of the first node, except 'zone' and 'witness'.
        # To keep comments, write the settings into profiles/NAME, and use: cluster start --profile NAME
        """;

    private final Member member;
    private final int monitoringPort;
    private final Path folder;

    /** @param monitoringPort port for monitoring, 0 for none */
    public NodeProcess(final Member member, final int monitoringPort, final Path folder) {
        super(member.nodeId(), folder);
        this.member = member;
        this.monitoringPort = monitoringPort;
        this.folder = folder;
    }

    /** Returns the node's id and addresses. */
    public Member member() {
        return member;
    }

    /** Returns the port for Prometheus and health checks, 0 for none. */
    public int monitoringPort() {
        return monitoringPort;
    }

    /** Returns the data directory, which contains the log, the hard state and snapshots. */
    public Path dataDirectory() {
        return dataDirectory(folder);
    }

    /** Returns the data directory in the folder of a node. */
    public static Path dataDirectory(final Path nodeFolder) {
        return nodeFolder.resolve("data");
    }

    /**
     * Starts the process, and does not wait until the node answers.
     *
     * @throws ClusterException when the process is already running or cannot be started
     */
    public void start() {
        start(false);
    }

    /** @param isNew true if the running nodes do not know this node's address yet, so that it must announce the address */
    void start(final boolean isNew) {
        start(ClassArchive.ownClassPath(), classPath -> arguments(classPath, isNew));
    }

    /** Lets the data directory start at another address. */
    void allowMove() {
        try {
            Files.deleteIfExists(LocationMark.pathIn(dataDirectory()));
        } catch (final IOException e) {
            throw new ClusterException("the node cannot get other ports: folder=" + folder + ", cause=" + e, e);
        }
    }

    /** Writes the settings and JVM flags for the next start. */
    void configure(final Properties settings, final List<String> jvmArguments) throws IOException {
        configure(folder, ADVICE, settings, jvmArguments);
    }

    /** @param advice comments to write at the top of the node's settings files */
    static void configure(
            final Path nodeFolder, final String advice, final Properties settings, final List<String> jvmArguments)
            throws IOException {
        OwnerOnly.createDirectories(nodeFolder);
        PropertyFiles.store(settingsFile(nodeFolder), advice, settings);
        try (OutputStream out = OwnerOnly.replace(nodeFolder.resolve(JVM_ARGUMENTS))) {
            out.write((advice + String.join("\n", jvmArguments) + "\n").getBytes(UTF_8));
        }
    }

    /**
     * Copies this node's {@code zone} and {@code witness} into new settings. The other settings come from a profile or from another node.
     */
    void keepOwn(final Properties settings) {
        final Properties own = ownSettings();
        for (final NodeSetting setting : List.of(NodeSetting.ZONE, NodeSetting.WITNESS)) {
            settings.compute(setting.key(), (same, other) -> own.getProperty(setting.key()));
        }
    }

    /** Returns whether the settings make the node a witness. */
    public boolean isWitness() {
        return NodeSetting.WITNESS.valueIn(ownSettings()) != 0;
    }

    /** Configures the node in a new folder as a witness. Its other settings are written later. */
    static void createWitness(final Path nodeFolder) {
        final Properties settings = new Properties();
        WitnessSettings.applyTo(settings);
        try {
            configure(nodeFolder, ADVICE, settings, List.of());
        } catch (final IOException e) {
            throw new ClusterException(
                    "the settings of a node cannot be written: folder=" + nodeFolder + ", cause=" + e, e);
        }
    }

    private Properties ownSettings() {
        try {
            return Files.exists(settingsFile()) ? PropertyFiles.load(settingsFile()) : new Properties();
        } catch (final IOException e) {
            throw new ClusterException("the settings of a node cannot be read: folder=" + folder + ", cause=" + e, e);
        }
    }

    /** Returns the profile of the node: its JVM flags and its settings. Identity and addresses are omitted. */
    NodeProfile profile() throws IOException {
        final Properties settings = PropertyFiles.load(settingsFile());
        NodeProfile.OWN_KEYS.forEach(settings::remove);
        return new NodeProfile(NodeProfile.readJvmArguments(jvmArgumentsFile()), settings);
    }

    private List<String> arguments(final String classPath, final boolean isNew) throws IOException {
        final List<String> flags = NodeProfile.readJvmArguments(jvmArgumentsFile());
        final List<String> command = new ArrayList<>(flags);
        command.addAll(ClassArchive.arguments(classPath, flags));
        command.add("-D" + GrowthMark.PROPERTY + "=" + folder.toAbsolutePath());
        command.add(KvServer.class.getName());
        command.add("--config");
        command.add(settingsFile().toAbsolutePath().toString());
        if (monitoringPort != 0) {
            // Pass the port as an argument, not in the settings file. An older release does not know this setting, and
            // would reject a file that contains it.
            command.add("--set");
            command.add(NodeSetting.MONITORING_PORT.key() + "=" + monitoringPort);
        }
        if (growthMark().isSet()) {
            command.add("--set");
            command.add(NodeSetting.CLUSTER_EXISTS.key() + "=1");
        }
        if (isNew) {
            command.add("--set");
            command.add("advertise=" + member.address());
        }
        return command;
    }

    public GrowthMark growthMark() {
        return new GrowthMark(folder);
    }

    /** Returns the file with the settings of the node. */
    public Path settingsFile() {
        return settingsFile(folder);
    }

    static Path settingsFile(final Path nodeFolder) {
        return nodeFolder.resolve("node.properties");
    }

    private Path jvmArgumentsFile() {
        return folder.resolve(JVM_ARGUMENTS);
    }
}
