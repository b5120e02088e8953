package io.balsa.bench.peers.trial;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.compare.platform.ForeignText;
import io.balsa.rig.machine.ProcessMeter;
import io.balsa.rig.machine.ProcessUse;
import java.io.File;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * The nodes of one cluster. Threading: one thread, except {@link #pids} and {@link #close}.
 */
final class NodeProcesses implements AutoCloseable {
    private static final int TOLD_LINES = 5;
    private static final int CHILD_SECONDS = 10;

    private final List<Process> processes = new ArrayList<>();
    private final List<Path> logs = new ArrayList<>();
    private final ProcessMeter meter = new ProcessMeter();
    private final Map<Long, Long> usedNsByPid = new HashMap<>();
    private List<ProcessHandle> ofNodes = List.of();
    private List<ProcessHandle> ofTrial = List.of();
    private boolean closed;

    /**
     * Starts all nodes, without waiting until they accept commands.
     *
     * @param folder folder for the output of the nodes
     * @throws IOException if a node cannot be started
     */
    void start(final PeerSystem system, final PeerSetup setup, final Path folder, final String key) throws IOException {
        for (int node = 0; node < setup.nodes(); node++) {
            Files.createDirectories(setup.data(node));
            start(system.nodeCommand(setup, node), folder.resolve(key + "-node-" + node + ".log"));
        }
    }

    private synchronized void start(final List<String> nodeCommand, final Path log) throws IOException {
        if (closed) {
            throw new IOException("the trial is being stopped");
        }
        logs.add(log);
        processes.add(new ProcessBuilder(OwnedCommand.of(nodeCommand))
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
    }

    /** Finds the child processes of the nodes, and the client processes. This reads all of {@code /proc}, so call it before a load. */
    void findDescendants() {
        ofNodes = processes.stream().flatMap(Process::descendants).toList();
        ofTrial = ProcessHandle.current().descendants().toList();
    }

    /** Returns the processor time of all nodes, with their child processes. A process that has ended counts with its last reading. */
    long processorNs() {
        with(ofNodes).forEach(process -> usedNsByPid.merge(process.pid(), processorNs(process), Math::max));
        return usedNsByPid.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns what the nodes, the client processes and this process have used. */
    ProcessUse useWithClient() {
        return meter.read(Stream.concat(with(ofTrial), Stream.of(ProcessHandle.current()))
                .map(ProcessHandle::pid)
                .distinct()
                .toList());
    }

    private Stream<ProcessHandle> with(final List<ProcessHandle> others) {
        return Stream.concat(processes.stream().map(Process::toHandle), others.stream());
    }

    /** Returns the processor time of a process, in nanoseconds. */
    static long processorNs(final ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** Returns the resident memory of all nodes, or 0 on a system without {@code /proc}. */
    long residentBytes() {
        return pids().stream().mapToLong(pid -> counter(pid, "status", "VmRSS")).sum() << 10;
    }

    /** Returns the process ids, in the order of the nodes. */
    synchronized List<Long> pids() {
        return processes.stream().map(Process::pid).toList();
    }

    /** Returns a number from a file in {@code /proc}, or 0 if the process or the number does not exist. */
    static long counter(final long pid, final String file, final String name) {
        try {
            return ForeignText.lines(Path.of("/proc", Long.toString(pid), file)).stream()
                    .filter(line -> line.startsWith(name + ":"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (final IOException e) {
            return 0;
        }
    }

    /** Fails if a node has ended. The other nodes would continue with less work. */
    void check() {
        if (!processes.stream().allMatch(Process::isAlive)) {
            throw new IllegalStateException("a node ended");
        }
    }

    /** Kills a node, to simulate a crash. */
    void kill(final int node) {
        processes.get(node).destroyForcibly();
    }

    /** Starts a killed node again. */
    synchronized void revive(final int node, final List<String> nodeCommand) throws IOException {
        processes.get(node).onExit().join();
        start(nodeCommand, logs.get(node));
        processes.set(node, processes.remove(processes.size() - 1));
        logs.remove(logs.size() - 1);
    }

    /** Returns the heap after a collection, plus the direct buffers, of all nodes. They must be JVMs. */
    @SuppressWarnings("BanJNDI") // The address comes from a child of this process.
    long liveBytes() throws IOException {
        long bytes = 0;
        for (final Process process : processes) {
            try (JMXConnector connector = JMXConnectorFactory.connect(managementAddress(process))) {
                final MBeanServerConnection jvm = connector.getMBeanServerConnection();
                final MemoryMXBean heap = ManagementFactory.getPlatformMXBean(jvm, MemoryMXBean.class);
                heap.gc();
                bytes += heap.getHeapMemoryUsage().getUsed();
                bytes += ManagementFactory.newPlatformMXBeanProxy(
                                jvm, "java.nio:type=BufferPool,name=direct", BufferPoolMXBean.class)
                        .getMemoryUsed();
            }
        }
        return bytes;
    }

    private static JMXServiceURL managementAddress(final Process process) throws IOException {
        try {
            final VirtualMachine jvm = VirtualMachine.attach(Long.toString(process.pid()));
            try {
                return new JMXServiceURL(jvm.startLocalManagementAgent());
            } finally {
                jvm.detach();
            }
        } catch (final AttachNotSupportedException e) {
            throw new IOException("the memory of a node cannot be read: pid=" + process.pid() + ", cause=" + e, e);
        }
    }

    /** Kills all nodes and waits until their processes have ended. The nodes can start again with the same data. */
    synchronized void killAll() {
        final List<ProcessHandle> children =
                processes.stream().flatMap(Process::children).toList();
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
        // A child ends itself with its node, and must not write while its folder is deleted. If no process reaps it, it
        // seems to live on.
        CompletableFuture.allOf(children.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CHILD_SECONDS, TimeUnit.SECONDS)
                .join();
        processes.clear();
        logs.clear();
    }

    /**
     * Explains why a client got no answer. If a node has ended, returns the last lines of its output. Otherwise returns the message of the
     * given exception.
     */
    String explain(final Exception problem) {
        for (int node = 0; node < processes.size(); node++) {
            if (!processes.get(node).isAlive()) {
                return "a node ended: node=" + node + ", code="
                        + processes.get(node).exitValue() + ", output=" + lastLines(logs.get(node));
            }
        }
        return problem.getMessage() == null ? problem.toString() : problem.getMessage();
    }

    private static String lastLines(final Path log) {
        try {
            final List<String> lines = ForeignText.lines(log);
            return String.join(" | ", lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size()));
        } catch (final IOException e) {
            return "(" + e + ")";
        }
    }

    /** Kills all nodes and waits until their processes have ended. No further node is started. */
    @Override
    public synchronized void close() {
        closed = true;
        killAll();
    }
}
