package io.balsa.bench.cluster;

import io.balsa.rig.Child;
import io.balsa.rig.machine.LocalMachine;
import io.balsa.rig.machine.Machine;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.rig.machine.RemoteMachine;
import io.balsa.rig.machine.SshSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;

/**
 * The processes of one cluster of any system, and the machines of its nodes and its load. Nodes are numbered from 0.
 *
 * <p>No process survives the run. {@link #close}, which also runs after Ctrl-C, kills them and deletes their data. Threading: one thread
 * connects, starts and kills; any thread may call the other methods.
 */
public final class NodeProcesses implements AutoCloseable {
    private final Path place;
    private final LocalMachine local;
    private final IntFunction<Path> logs;
    private final List<Machine> machines = new CopyOnWriteArrayList<>();
    private final List<Machine> nodeMachines = new CopyOnWriteArrayList<>();
    private final List<Machine> loadMachines = new CopyOnWriteArrayList<>();
    private final Map<String, Machine> hosts = new ConcurrentHashMap<>();

    /** 0 for a node that was killed. */
    private final Map<Integer, Long> pids = new ConcurrentHashMap<>();

    private final Thread hook = new Thread(() -> CloseHelper.quietClose(this::stop), "bench-cluster-shutdown");
    private boolean isClosed;

    /**
     * @param place parent of the temporary folders on this machine; it must be on the disk that you want to measure
     * @param logs the file on this machine for the output of each node. A node on a host gets it when the cluster is closed
     */
    public NodeProcesses(final Path place, final IntFunction<Path> logs) throws IOException {
        this.place = place;
        this.logs = logs;
        local = new LocalMachine(place);
        machines.add(local);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Connects to the hosts. The nodes take their hosts in turn. An empty list stands for this machine. */
    public void connect(final List<String> nodeHosts, final List<String> loadHosts, final SshSettings ssh)
            throws IOException {
        // The rig meters each machine as a whole, so the local nodes do not share one with the load.
        nodeMachines.addAll(nodeHosts.isEmpty() ? List.of(keep(new LocalMachine(place))) : open(nodeHosts, ssh));
        loadMachines.addAll(loadHosts.isEmpty() ? List.of(local) : open(loadHosts, ssh));
        for (final Machine machine : nodeMachines) {
            if (machine instanceof RemoteMachine host) {
                host.checkReachable();
            }
            if (isLoopback(machine) && !machines.stream().allMatch(NodeProcesses::isLoopback)) {
                throw new IOException("other hosts cannot reach a node on loopback: address=" + machine.address()
                        + "; write HOST=ADDRESS");
            }
        }
    }

    private List<Machine> open(final List<String> names, final SshSettings ssh) throws IOException {
        for (final String name : names) {
            if (!hosts.containsKey(name)) {
                hosts.put(name, keep(new RemoteMachine(name, ssh)));
            }
        }
        return names.stream()
                .map(name -> Objects.requireNonNull(hosts.get(name)))
                .toList();
    }

    private synchronized Machine keep(final Machine machine) throws IOException {
        if (isClosed) {
            machine.close();
            throw new IOException("the measurement is being stopped");
        }
        machines.add(machine);
        return machine;
    }

    private static boolean isLoopback(final Machine machine) {
        return machine.address().startsWith("127.") || machine.address().equals("[::1]");
    }

    /** Returns whether the nodes run on this machine. */
    public boolean isLocal() {
        return machine(0) instanceof LocalMachine;
    }

    /** Returns this machine, whose folder takes temporary files. */
    public Machine local() {
        return local;
    }

    /** Returns the machine of a node. */
    public Machine machine(final int node) {
        return nodeMachines.get(node % nodeMachines.size());
    }

    /** Returns the machines for processes that send the load, at least one. */
    public List<Machine> loadMachines() {
        return loadMachines;
    }

    /** Starts a node, without waiting until it serves. */
    public void start(final int node, final List<String> command) throws IOException {
        pids.put(node, machine(node).start(command, output(node)));
    }

    /** Kills a node with SIGKILL, and waits until its process has ended. */
    public void kill(final int node) throws IOException {
        final long pid = pid(node);
        pids.replace(node, 0L);
        machine(node).kill(pid);
    }

    /** Returns the process id of a node on its machine; 0 if the node does not run. */
    public long pid(final int node) {
        return pids.getOrDefault(node, 0L);
    }

    /** Fails if a node has ended by itself, or a host has failed. */
    public void check() throws IOException {
        for (final int node : pids.keySet()) {
            if (pid(node) != 0 && !machine(node).isRunning(pid(node))) {
                final Path log = saveLog(node);
                throw new IOException("a node has stopped: log=" + log + ", last lines=" + Child.lastLines(log));
            }
        }
        for (final Machine machine : loadMachines) {
            // Any call shows whether a host without nodes still answers.
            machine.parentPid();
        }
    }

    /** Stops (SIGSTOP) or continues the nodes and the processes of the load. */
    public void pause(final boolean isPaused) throws IOException {
        for (final Machine machine : machines) {
            machine.pause(isPaused);
        }
    }

    /** Stops or continues one node, on its own machine. */
    public void pause(final int node, final boolean isPaused) throws IOException {
        machine(node).pauseOne(pid(node), isPaused);
    }

    /** See {@link Machine#findDescendants}. */
    public void findDescendants() throws IOException {
        for (final Machine machine : machines) {
            machine.findDescendants();
        }
    }

    /** Returns what the nodes and the processes of the load have used. */
    public ProcessUse use() throws IOException {
        ProcessUse sum = ProcessUse.NONE;
        for (final Machine machine : machines) {
            sum = sum.plus(machine.use());
        }
        return sum;
    }

    /** Returns the processor time of all nodes, if no load runs on their hosts. A process that has ended counts with its last reading. */
    public long processorNs() throws IOException {
        long sumNs = 0;
        for (final Machine machine : nodeMachines.stream().distinct().toList()) {
            sumNs += machine.processorNs();
        }
        return sumNs;
    }

    private String output(final int node) {
        final Path log = logs.apply(node);
        return isLocal() ? log.toString() : machine(node).folder() + "/" + log.getFileName();
    }

    private Path saveLog(final int node) throws IOException {
        if (!isLocal()) {
            machine(node).fetch(output(node), logs.apply(node));
        }
        return logs.apply(node);
    }

    /** Saves the output of the nodes, kills all processes and deletes their data. A host that has failed cleans up by itself. */
    @Override
    public void close() throws IOException {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down.
            return;
        }
    }

    /** After Ctrl-C, two threads may call this method at the same time. The second thread waits for the first. */
    private synchronized void stop() throws IOException {
        if (!isClosed) {
            isClosed = true;
            // A log that cannot be saved, for example from a failed host, must not keep the other nodes running.
            pids.keySet().forEach(node -> CloseHelper.quietClose(() -> saveLog(node)));
            try {
                CloseHelper.closeAll(machines);
            } catch (final Exception e) {
                throw new IOException("cannot delete the nodes' data: folder=" + place + ", cause=" + e, e);
            }
        }
    }
}
