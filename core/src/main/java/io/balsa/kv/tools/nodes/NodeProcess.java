package io.balsa.kv.tools.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.OwnerOnly;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.PropertyFiles;
import io.balsa.node.Member;
import io.balsa.node.NodeSetting;
import io.balsa.tools.ClusterException;
import io.balsa.tools.Polling;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * One node of a local cluster: its {@link io.balsa.kv.tools.server.ServerProgram} process, and its folder.
 *
 * <pre>
 *   node-1/node.properties      settings of the node
 *   node-1/jvm.args             flags of its JVM
 *   node-1/process.properties   the process that was started last, see {@link ProcessMark}
 *   node-1/balsa.jar            copy of the jar that the node runs, if its class path is a single jar
 *   node-1/node.log             output of the process, from all starts
 *   node-1/data/                log, hard state and snapshots
 * </pre>
 *
 * <p>The process keeps running after the program that started it has ended. If another process later gets the same process id, this class
 * never sends a signal to it.
 *
 * <p>Threading: one thread.
 */
public final class NodeProcess {
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final String JAR = "balsa.jar";
    private static final String JVM_ARGUMENTS = "jvm.args";
    /**
     * The selector of the JDK boxes the descriptor of each ready socket. That allocates memory, unless the number is in the Integer cache.
     * This flag enlarges the cache.
     */
    private static final String CACHED_DESCRIPTORS = "-Djava.lang.Integer.IntegerCache.high=16384";
    /** Comment at the start of the files that users may edit. */
    private static final String ADVICE = """
        # The cluster command writes this file at each start. It keeps your settings, but not your comments.
        # When the whole cluster starts, all nodes get the settings of the first node, except 'zone' and 'witness'.
        # To keep comments, write the settings into profiles/NAME, and use: cluster start --profile NAME
        """;
    /**
     * Makes the node ignore Ctrl-C and the closing of the terminal. Both should end only the program that started the node. The shell prints
     * the process id and ends, because a JVM with a running child needs 0.3 seconds to exit.
     */
    private static final String DETACHED = "trap '' HUP INT; \"$@\" >&2 & echo $!";

    /** Held while a process is started and its id is written to a file. Without that file, the process could not be stopped later. */
    private static final ReentrantLock STARTING = new ReentrantLock();

    static {
        // On Ctrl-C, this hook waits for a node start in progress. It then keeps the lock, so no other node is started.
        Runtime.getRuntime().addShutdownHook(new Thread(STARTING::lock, "balsa-starts"));
    }

    private final Member member;
    private final int monitoringPort;
    private final Path folder;
    private long logLengthBeforeStart;

    /** @param monitoringPort port for monitoring, 0 for none */
    public NodeProcess(final Member member, final int monitoringPort, final Path folder) {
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

    /** Returns the file with the output of the process. */
    public Path logFile() {
        return folder.resolve("node.log");
    }

    /** Returns the process id, 0 if the process is not running. */
    public long pid() {
        return running().map(ProcessHandle::pid).orElse(0L);
    }

    /** Returns whether the process is running. */
    public boolean isRunning() {
        return running().isPresent();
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
        if (isRunning()) {
            throw new ClusterException("the node is already running: node=" + member.nodeId() + ", pid=" + pid());
        }
        STARTING.lock();
        try {
            OwnerOnly.createFile(logFile());
            logLengthBeforeStart = Files.size(logFile());
            final String classPath = classPath();
            final Process shell = new ProcessBuilder(command(classPath, isNew))
                    .directory(classPath.equals(JAR) ? folder.toFile() : null)
                    .redirectInput(new File("/dev/null"))
                    .redirectError(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                    .start();
            try (BufferedReader output = shell.inputReader(UTF_8)) {
                // A node that has already ended needs no mark.
                final Optional<ProcessHandle> process = Optional.ofNullable(output.readLine())
                        .map(Long::valueOf)
                        .flatMap(ProcessHandle::of);
                if (process.isPresent()) {
                    PropertyFiles.store(
                            processFile(),
                            ProcessMark.of(process.get(), folder.toRealPath()).toProperties());
                }
            }
        } catch (final IOException e) {
            throw new ClusterException("the node cannot be started: node=" + member.nodeId() + ", cause=" + e, e);
        } finally {
            STARTING.unlock();
        }
    }

    /**
     * Kills the process with SIGKILL to simulate a crash, and waits until it has ended.
     *
     * @return whether it was running
     */
    public boolean kill() {
        final Optional<ProcessHandle> process = signal(ProcessHandle::destroyForcibly);
        if (process.isPresent() && !awaitEnd(KILL_TIMEOUT)) {
            throw new ClusterException("the node does not stop: node=" + member.nodeId() + ", pid="
                    + process.get().pid() + "; check whether its disk hangs");
        }
        return process.isPresent();
    }

    /** Asks the process to shut down (SIGTERM), and does not wait. */
    public void terminate() {
        signal(ProcessHandle::destroy);
    }

    /**
     * Sends a signal to the process, and returns the process; empty if it is not running.
     *
     * @param request sends the signal, and returns whether the operating system has accepted it
     */
    private Optional<ProcessHandle> signal(final Predicate<ProcessHandle> request) {
        final Optional<ProcessHandle> process = running();
        if (process.isPresent() && !request.test(process.get()) && isRunning()) {
            throw new ClusterException("no permission to stop the node: node=" + member.nodeId() + ", pid="
                    + process.get().pid() + ", user of the node="
                    + process.get().info().user().orElse("unknown") + "; run this command as that user");
        }
        return process;
    }

    /** Waits until the process has ended. Returns false on timeout. */
    public boolean awaitEnd(final Duration timeout) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (isRunning()) {
            if (System.nanoTime() - deadlineNs >= 0) {
                return false;
            }
            Polling.pause();
        }
        return true;
    }

    /** Returns the last lines of the log. If this object started the process, omits the output of earlier starts. */
    public List<String> logTail(final int maxLines) {
        try {
            final byte[] log = Files.readAllBytes(logFile());
            final int from = (int) Math.min(logLengthBeforeStart, log.length);
            final List<String> lines =
                    new String(log, from, log.length - from, UTF_8).lines().toList();
            return lines.subList(Math.max(0, lines.size() - maxLines), lines.size());
        } catch (final IOException e) {
            return List.of("(the log cannot be read: " + e + ")");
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

    private List<String> command(final String classPath, final boolean isNew) throws IOException {
        final List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", DETACHED, "sh"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", CACHED_DESCRIPTORS));
        final List<String> flags = NodeProfile.readJvmArguments(jvmArgumentsFile());
        command.addAll(flags);
        command.addAll(ClassArchive.arguments(classPath, flags));
        command.add(KvServer.class.getName());
        command.add("--config");
        command.add(settingsFile().toAbsolutePath().toString());
        if (monitoringPort != 0) {
            // Pass the port as an argument, not in the settings file. An older release does not know this setting, and
            // would reject a file that contains it.
            command.add("--set");
            command.add(NodeSetting.MONITORING_PORT.key() + "=" + monitoringPort);
        }
        if (isNew) {
            command.add("--set");
            command.add("advertise=" + member.address());
        }
        return command;
    }

    /**
     * Returns the class path for the node, which is the class path of this process. A single jar that contains everything is copied to the
     * node's folder first. Otherwise a build could replace the jar while the node runs, and the node could load no more classes.
     *
     * <p>Colons separate the paths of a class path. So if the path of the node's folder contains a colon, this method returns only the file
     * name of the copy. The process must then run in that folder.
     */
    private String classPath() throws IOException {
        final String classPath = ClassArchive.ownClassPath();
        if (classPath.contains(File.pathSeparator) || !classPath.endsWith(".jar")) {
            return classPath;
        }
        try (JarFile jar = new JarFile(classPath)) {
            final Manifest manifest = jar.getManifest();
            if (manifest != null && manifest.getMainAttributes().containsKey(Attributes.Name.CLASS_PATH)) {
                return classPath;
            }
        }
        final Path copy = folder.resolve(JAR);
        Files.copy(Path.of(classPath), copy, StandardCopyOption.REPLACE_EXISTING);
        return copy.toString().contains(File.pathSeparator) ? JAR : copy.toString();
    }

    private Optional<ProcessHandle> running() {
        return mark().filter(mark -> !mark.isCopyIn(folder)).flatMap(ProcessMark::running);
    }

    /** Returns the process that was started last, running or not; empty if there was none. */
    private Optional<ProcessMark> mark() {
        if (!Files.exists(processFile())) {
            return Optional.empty();
        }
        try {
            return Optional.of(ProcessMark.read(PropertyFiles.load(processFile())));
        } catch (final IOException | IllegalArgumentException e) {
            throw new ClusterException(
                    "the node's process cannot be determined: file=" + processFile() + ", cause=" + e
                            + "; stop the node yourself and delete the file",
                    e);
        }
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

    private Path processFile() {
        return folder.resolve("process.properties");
    }
}
