package io.balsa.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.OwnerOnly;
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
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * The JVM of a node or host on this machine, with its folder.
 *
 * <pre>
 *   process.properties   the process that was started last, see {@link ProcessMark}
 *   balsa.jar            copy of the jar that the process runs, if its class path is a single jar
 *   node.log             output of the process, from all starts
 * </pre>
 *
 * <p>The process keeps running after the program that started it has ended. If another process later gets the same process id, this class
 * never sends a signal to it.
 *
 * <p>Threading: one thread.
 */
public class DetachedProcess {
    /**
     * The selector of the JDK boxes the descriptor of each ready socket. That allocates memory, unless the number is in the Integer cache.
     * This flag enlarges the cache.
     */
    private static final String CACHED_DESCRIPTORS = "-Djava.lang.Integer.IntegerCache.high=16384";

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final String JAR = "balsa.jar";
    /**
     * Makes the node ignore Ctrl-C and the closing of the terminal. Both should end only the program that started the node. The shell prints
     * the process id and ends, because a JVM with a running child needs 0.3 seconds to exit. But first it waits for a line, which says that
     * the id is stored. Without that line it kills the node, which no later command could find.
     */
    private static final String DETACHED =
            "trap '' HUP INT; \"$@\" >&2 & trap '' PIPE; echo $!; read stored || kill -9 $!";

    /** Held while a process is started and its id is written to a file. Without that file, the process could not be stopped later. */
    private static final ReentrantLock STARTING = new ReentrantLock();

    static {
        // On Ctrl-C, this hook waits for a node start in progress. It then keeps the lock, so no other node is started.
        Runtime.getRuntime().addShutdownHook(new Thread(STARTING::lock, "balsa-starts"));
    }

    /** Creates the arguments of the JVM. */
    @FunctionalInterface
    public interface Arguments {
        /** Returns the flags, the given class path, the main class and its arguments. */
        List<String> of(String classPath) throws IOException;
    }

    private final int nodeId;
    private final Path folder;
    private long logLengthBeforeStart;

    /** @param folder must exist before the start */
    public DetachedProcess(final int nodeId, final Path folder) {
        this.nodeId = nodeId;
        this.folder = folder;
    }

    /** Returns the file with the output of the process. */
    public final Path logFile() {
        return folder.resolve("node.log");
    }

    /** Returns the process id, 0 if the process is not running. */
    public final long pid() {
        return running().map(ProcessHandle::pid).orElse(0L);
    }

    /** Returns whether the process is running. */
    public final boolean isRunning() {
        return running().isPresent();
    }

    /**
     * Starts the process, and does not wait until the node answers.
     *
     * @param ownClassPath class path of this process
     * @throws ClusterException when the process is already running or cannot be started
     */
    public final void start(final String ownClassPath, final Arguments arguments) {
        if (isRunning()) {
            throw new ClusterException("the node is already running: node=" + nodeId + ", pid=" + pid());
        }
        STARTING.lock();
        try {
            OwnerOnly.createFile(logFile());
            logLengthBeforeStart = Files.size(logFile());
            final String classPath = classPath(ownClassPath);
            final Process shell = new ProcessBuilder(command(arguments.of(classPath)))
                    .directory(classPath.equals(JAR) ? folder.toFile() : null)
                    .redirectError(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                    .start();
            try (BufferedReader output = shell.inputReader(UTF_8);
                    OutputStream input = shell.getOutputStream()) {
                // A node that has already ended needs no mark.
                final Optional<ProcessHandle> process = Optional.ofNullable(output.readLine())
                        .map(Long::valueOf)
                        .flatMap(ProcessHandle::of);
                if (process.isPresent()) {
                    PropertyFiles.store(
                            processFile(),
                            ProcessMark.of(process.get(), folder.toRealPath()).toProperties());
                    input.write('\n');
                }
            }
            shell.onExit().join();
        } catch (final IOException e) {
            throw new ClusterException("the node cannot be started: node=" + nodeId + ", cause=" + e, e);
        } finally {
            STARTING.unlock();
        }
    }

    /**
     * Kills the process with SIGKILL to simulate a crash, and waits until it has ended.
     *
     * @return whether it was running
     */
    public final boolean kill() {
        final Optional<ProcessHandle> process = signal(ProcessHandle::destroyForcibly);
        if (process.isPresent() && !awaitEnd(KILL_TIMEOUT)) {
            throw new ClusterException("the node does not stop: node=" + nodeId + ", pid="
                    + process.get().pid() + "; check whether its disk hangs");
        }
        return process.isPresent();
    }

    /** Asks the process to shut down (SIGTERM), and does not wait. */
    public final void terminate() {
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
            throw new ClusterException("no permission to stop the node: node=" + nodeId + ", pid="
                    + process.get().pid() + ", user of the node="
                    + process.get().info().user().orElse("unknown") + "; run this command as that user");
        }
        return process;
    }

    /** Waits until the process has ended. Returns false on timeout. */
    public final boolean awaitEnd(final Duration timeout) {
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
    public final List<String> logTail(final int maxLines) {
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

    private static List<String> command(final List<String> arguments) {
        final List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", DETACHED, "sh"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", CACHED_DESCRIPTORS));
        command.addAll(arguments);
        return command;
    }

    /**
     * Returns the class path for the node, which is the class path of this process. A single jar that contains everything is copied to the
     * node's folder first. Otherwise a build could replace the jar while the node runs, and the node could load no more classes.
     *
     * <p>Colons separate the paths of a class path. So if the path of the node's folder contains a colon, this method returns only the file
     * name of the copy. The process must then run in that folder.
     */
    private String classPath(final String classPath) throws IOException {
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

    private Path processFile() {
        return folder.resolve("process.properties");
    }
}
