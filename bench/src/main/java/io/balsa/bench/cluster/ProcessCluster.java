package io.balsa.bench.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.client.StatusReport;
import io.balsa.node.StageFile;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.LocalMachine;
import io.balsa.rig.machine.Machine;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.rig.machine.RemoteMachine;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Nodes in separate processes, with their data in temporary directories. Several such clusters can run side by side.
 *
 * <p>No node survives the run. {@link #close}, which also runs after Ctrl-C, kills the nodes and deletes their data. If this process dies,
 * each node exits by itself.
 */
public final class ProcessCluster implements BenchCluster {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final ClusterSpec spec;
    private final Path logs;
    private final LocalMachine local;
    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final List<ClusterNode> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, RemoteMachine> hosts = new ConcurrentHashMap<>();
    private final Thread hook = new Thread(this::stop, "bench-cluster-shutdown");
    private ClusterKeys keys = new ClusterKeys(clusterId, null);
    private boolean closed;

    private ProcessCluster(final ClusterSpec spec, final Path logs, final LocalMachine local) {
        this.spec = spec;
        this.logs = logs;
        this.local = local;
    }

    /**
     * Prepares a cluster; {@link #start} starts it.
     *
     * @param place parent of the temporary data directory; it must be on the disk that you want to measure
     * @param logs directory for the nodes' output, written when the cluster is closed
     * @throws IOException if the directory cannot be created
     */
    public static ProcessCluster create(final Path place, final Path logs, final ClusterSpec spec) throws IOException {
        final ProcessCluster cluster = new ProcessCluster(spec, logs, new LocalMachine(place));
        Runtime.getRuntime().addShutdownHook(cluster.hook);
        return cluster;
    }

    @Override
    public void start() {
        try {
            if (spec.hasTls()) {
                keys = new ClusterKeys(clusterId, Path.of(local.folder(), "tls"));
            }
            connect();
            final List<Machine> machines = machines(spec.topology().hosts());
            for (int i = 0; i < spec.topology().nodes(); i++) {
                nodes.add(new ClusterNode(i + 1, machines.get(i % machines.size())));
            }
            for (final ClusterNode node : nodes) {
                node.configure(spec, settingsOf(node));
            }
            for (final ClusterNode node : nodes) {
                node.start();
            }
        } catch (final IOException e) {
            throw failure(e);
        }
        awaitLeader();
    }

    private void connect() throws IOException {
        final Topology topology = spec.topology();
        for (final String host : Stream.concat(topology.hosts().stream(), topology.loadHosts().stream())
                .distinct()
                .toList()) {
            final RemoteMachine machine = new RemoteMachine(host, spec.ssh());
            hosts.put(host, machine);
            if (topology.hosts().contains(host)) {
                machine.checkReachable();
            }
        }
        for (final Machine machine : machines(topology.hosts())) {
            if (isLoopback(machine) && !hosts.values().stream().allMatch(ProcessCluster::isLoopback)) {
                throw new IOException("other hosts cannot reach a node on loopback: address=" + machine.address()
                        + "; write HOST=ADDRESS");
            }
        }
    }

    private static boolean isLoopback(final Machine machine) {
        return machine.address().startsWith("127.") || machine.address().equals("[::1]");
    }

    private List<Machine> machines(final List<String> names) {
        return names.isEmpty()
                ? List.of(local)
                : names.stream()
                        .<Machine>map(name -> Objects.requireNonNull(hosts.get(name)))
                        .toList();
    }

    /**
     * Each node gets its own list of members, which leads through the relays of its links. No node sets {@code advertise}: an announced
     * address would replace the entries of these lists, and bypass the relays.
     */
    private Properties settingsOf(final ClusterNode node) throws IOException {
        final Topology topology = spec.topology();
        final int nodeId = node.member().nodeId();
        final Properties settings = topology.applyTo(spec.nodes()).nodeProperties();
        final StringJoiner members = new StringJoiner(",");
        for (final ClusterNode other : nodes) {
            members.add(other.behind(topology.delayNs(nodeId, other.member().nodeId()))
                    .toString());
        }
        settings.setProperty("members", members.toString());
        settings.setProperty("cluster.id", Long.toString(clusterId));
        settings.putAll(keys.ofNode(nodeId, node.machine()));
        if (nodeId == topology.slowNodeId()) {
            // A leader follows only its own list. So this node hands over if it wins an election, and no other leader
            // does.
            settings.setProperty(
                    "leader.preferred",
                    IntStream.range(1, nodeId).mapToObj(Integer::toString).collect(Collectors.joining(",")));
        }
        return settings;
    }

    /** Returns the id of the cluster. */
    public long clusterId() {
        return clusterId;
    }

    /** Returns the client addresses of a started cluster, separated by commas. */
    public String clientAddresses() {
        return nodes.stream().map(node -> node.member().clientAddress()).collect(Collectors.joining(","));
    }

    @Override
    public ClientConfig.Builder clientConfig() {
        return ClientConfig.builder()
                .members(clientAddresses())
                .clusterId(clusterId)
                .tls(keys.client());
    }

    /** Returns the machines that send the load to a started cluster, at least one. */
    public List<Machine> loadMachines() {
        return machines(spec.topology().loadHosts());
    }

    /** Returns the command that runs a client program on a machine, with the cluster's TLS settings. */
    public List<String> clientCommand(final Machine machine, final JavaProgram program, final List<String> jvmFlags)
            throws IOException {
        final List<String> flags = new ArrayList<>(jvmFlags);
        flags.addAll(keys.clientFlags(machine));
        return machine.command(program, flags);
    }

    /** Watches the nodes that have not been killed. */
    @Override
    public ClusterWatch watch() {
        return new ClusterWatch(
                nodes.stream()
                        .filter(node -> node.pid() != 0)
                        .map(node -> node.member().clientAddress())
                        .toList(),
                false,
                keys::probe);
    }

    @Override
    public Optional<StageFile> stageTimes(final int nodeId) {
        try {
            return node(nodeId).stageTimes(Path.of(local.folder(), StageFile.NAME));
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    @Override
    public ProcessUse use() {
        try {
            ProcessUse use = local.use();
            for (final Machine host : hosts.values()) {
                use = use.plus(host.use());
            }
            return use;
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Stops (SIGSTOP) or continues the nodes and the spawned clients. */
    public void pause(final boolean isPaused) throws IOException {
        local.pause(isPaused);
        for (final Machine host : hosts.values()) {
            host.pause(isPaused);
        }
    }

    @Override
    public void check() {
        try {
            for (final ClusterNode node : nodes) {
                node.check(logs);
            }
            for (final Machine host : hosts.values()) {
                // Any call shows whether a host without nodes still answers.
                host.parentPid();
            }
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Waits until all running nodes follow one leader, and returns the leader. It is never the slow follower. */
    public int awaitLeader() {
        final long startNs = System.nanoTime();
        try (ClusterWatch watch = watch()) {
            while (true) {
                check();
                final List<NodeAnswer> answers = watch.askEach();
                final Optional<String> problem = LeaderCheck.problem(answers);
                final StatusReport first = answers.get(0).report();
                if (problem.isEmpty()
                        && first != null
                        && first.leaderId() != spec.topology().slowNodeId()) {
                    return first.leaderId();
                }
                if (System.nanoTime() - startNs > START_TIMEOUT.toNanos()) {
                    throw new ClusterException(
                            problem.orElse("the slow follower stays leader") + "; see the logs in " + logs);
                }
                ClusterWatch.pause();
            }
        }
    }

    /** Returns the machine of a node. */
    public Machine machine(final int nodeId) {
        return node(nodeId).machine();
    }

    /** Returns the topology. */
    public Topology topology() {
        return spec.topology();
    }

    /** Returns the process id of a node on its machine; 0 if the node was killed. */
    public long pid(final int nodeId) {
        return node(nodeId).pid();
    }

    /** Kills a node with SIGKILL and waits until its process has ended. */
    public void kill(final int nodeId) {
        try {
            node(nodeId).kill();
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Starts a killed node again and waits until it follows the leader. */
    public void restart(final int nodeId) {
        try {
            node(nodeId).start();
        } catch (final IOException e) {
            throw failure(e);
        }
        awaitLeader();
    }

    private ClusterNode node(final int nodeId) {
        return nodes.get(nodeId - 1);
    }

    /** The message of a {@link FileSystemException} is only a path, so its type is added. */
    private static ClusterException failure(final IOException e) {
        return new ClusterException(
                e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()), e);
    }

    /** Saves the output of all nodes, kills them and deletes their data. */
    @Override
    public void close() {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down.
            return;
        }
    }

    /** After Ctrl-C, two threads may call this method at the same time. The second thread waits for the first. */
    private synchronized void stop() {
        if (closed) {
            return;
        }
        closed = true;
        // A log that cannot be saved, for example from a failed host, must not keep the other nodes running.
        nodes.forEach(node -> CloseHelper.quietClose(() -> node.saveLog(logs)));
        hosts.values().forEach(RemoteMachine::close);
        try {
            local.close();
        } catch (final IOException e) {
            throw new ClusterException("cannot delete the nodes' data: folder=" + local.folder() + ", cause=" + e, e);
        }
    }
}
