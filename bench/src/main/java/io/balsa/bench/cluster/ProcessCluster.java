package io.balsa.bench.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterInit;
import io.balsa.client.StatusReport;
import io.balsa.disk.FileDisk;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.StageFile;
import io.balsa.node.StageSample;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.Machine;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.tools.ClusterException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Nodes of Balsa as {@link NodeProcesses}, with their data in temporary directories. Several such clusters can run side by side. If this
 * process dies, each node exits by itself.
 */
public final class ProcessCluster implements BenchCluster {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final ClusterSpec spec;
    private final Path logs;
    private final NodeProcesses processes;
    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final List<List<String>> commands = new ArrayList<>();
    private final Map<Integer, String> memberLists = new HashMap<>();
    /** Empty unless the nodes come from {@link #launch}. */
    private final List<Worker> jvms = new ArrayList<>();

    private ClusterKeys keys = new ClusterKeys(clusterId, null);

    private interface Step<T> {
        T run() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private ProcessCluster(final Path place, final Path logs, final ClusterSpec spec) throws IOException {
        this.spec = spec;
        this.logs = logs;
        processes = new NodeProcesses(place, node -> logs.resolve("node-" + (node + 1) + ".log"));
    }

    /**
     * Prepares a cluster; {@link #start} starts it.
     *
     * @param place parent of the temporary data directory; it must be on the disk that you want to measure
     * @param logs directory for the nodes' output
     * @throws IOException if the directory cannot be created
     */
    public static ProcessCluster create(final Path place, final Path logs, final ClusterSpec spec) throws IOException {
        return new ProcessCluster(place, logs, spec);
    }

    @Override
    public void start() {
        perform(() -> {
            connect();
            for (final Member member : members) {
                commands.add(configure(member.nodeId()));
            }
            for (int node = 0; node < commands.size(); node++) {
                processes.start(node, commands.get(node));
            }
        });
        awaitLeader();
    }

    private void connect() throws IOException {
        final Topology topology = spec.topology();
        processes.connect(topology.hosts(), topology.loadHosts(), spec.ssh());
        if (spec.hasTls()) {
            keys = new ClusterKeys(clusterId, Path.of(processes.local().folder(), "tls"));
        }
        for (int nodeId = 1; nodeId <= topology.nodes(); nodeId++) {
            final Machine machine = machine(nodeId);
            members.add(new Member(nodeId, machine.address(), machine.freePort(), machine.freePort()));
        }
    }

    /**
     * Launches nodes with empty data, instead of {@link #start}. After {@link #stopNodes}, a further call uses the same JVMs.
     *
     * @param nodes the settings; the JVM flags are always those of the cluster
     */
    public void launch(final NodeProfile nodes) throws IOException, InterruptedException {
        if (jvms.isEmpty()) {
            connect();
            final JavaProgram program = JavaProgram.of(
                            NodeJvm.class, spec.program().arguments())
                    .withJava(spec.program().java())
                    .withClassPath(spec.program().classPath());
            final List<String> flags = new ArrayList<>(spec.nodes().jvmArguments());
            // The collection between two nodes must run, or their direct buffers pile up.
            flags.remove("-XX:+DisableExplicitGC");
            for (int nodeId = 1; nodeId <= members.size(); nodeId++) {
                final List<String> command = machine(nodeId).command(program, flags);
                jvms.add(new Worker(
                        "node " + nodeId, machine(nodeId), command, logs.resolve("node-" + nodeId + ".log"), () -> {}));
            }
        }
        for (int nodeId = 1; nodeId <= jvms.size(); nodeId++) {
            final Properties settings = settingsOf(nodeId, nodes);
            if (isLedByFirst()) {
                settings.setProperty("leader.preferred", "1");
            }
            if (isLedByFirst() && nodeId > 1) {
                // Node 1 then wins the first election, which saves a transfer.
                settings.setProperty(
                        NodeSetting.ELECTION_TICKS.key(),
                        Long.toString(3 * NodeSetting.ELECTION_TICKS.valueIn(settings)));
            }
            jvms.get(nodeId - 1).tell(new NodeJvm.Request(write(nodeId, settings)));
        }
        await(jvms);
        awaitLeader();
    }

    /** In kept JVMs, node 1 leads, so that only one JVM must compile the code of a leader. But hosts share the leaders of their groups. */
    private boolean isLedByFirst() {
        return !jvms.isEmpty() && !spec.runsHosts();
    }

    /** Stops the nodes of {@link #launch}, and deletes their data. */
    public Leftovers stopNodes() throws IOException, InterruptedException {
        Leftovers left = Leftovers.NONE;
        // The leader stops last, so that it hands over to no other node.
        for (final List<Worker> part : List.of(jvms.subList(1, jvms.size()), jvms.subList(0, 1))) {
            for (final Worker jvm : part) {
                jvm.tell(new NodeJvm.Request(null));
            }
            left = left.plus(await(part));
        }
        for (final Member member : members) {
            machine(member.nodeId()).delete(folderOf(member.nodeId()));
        }
        return left;
    }

    private static Leftovers await(final List<Worker> jvms) throws IOException, InterruptedException {
        Leftovers left = Leftovers.NONE;
        for (final Worker jvm : jvms) {
            left = left.plus(jvm.await(Leftovers.class, (double) START_TIMEOUT.toSeconds()));
        }
        return left;
    }

    private String write(final int nodeId, final Properties settings) throws IOException {
        final String file = folderOf(nodeId) + ".properties";
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        settings.store(text, null);
        machine(nodeId).write(file, text.toByteArray());
        return file;
    }

    /** Copies the settings and the program of a node to its machine, and returns its command. */
    private List<String> configure(final int nodeId) throws IOException {
        final Machine machine = machine(nodeId);
        final List<String> flags = new ArrayList<>(spec.nodes().jvmArguments());
        flags.add("-D" + KvServer.PARENT_PROPERTY + "=" + machine.parentPid());
        final List<String> command = new ArrayList<>(machine.command(spec.program(), flags));
        command.addAll(List.of("--config", write(nodeId, settingsOf(nodeId, spec.nodes()))));
        return command;
    }

    private String folderOf(final int nodeId) {
        return machine(nodeId).folder() + "/node-" + nodeId;
    }

    /**
     * Each node gets its own list of members, which leads through the relays of its links. No node sets {@code advertise}: an announced
     * address would replace the entries of these lists, and bypass the relays.
     */
    private String membersOf(final int nodeId) throws IOException {
        final Topology topology = spec.topology();
        final StringJoiner list = new StringJoiner(",");
        for (final Member other : members) {
            final long delayNs = topology.delayNs(nodeId, other.nodeId());
            final int port =
                    delayNs == 0 ? other.peerPort() : machine(other.nodeId()).relay(other.peerPort(), delayNs);
            list.add(new Member(other.nodeId(), other.host(), port, other.clientPort()).toString());
        }
        return list.toString();
    }

    private Properties settingsOf(final int nodeId, final NodeProfile nodes) throws IOException {
        final Topology topology = spec.topology();
        final Properties settings = topology.applyTo(nodes).nodeProperties();
        settings.setProperty("members", memberLists.computeIfAbsent(nodeId, id -> call(() -> membersOf(id))));
        settings.setProperty("cluster.id", Long.toString(clusterId));
        settings.setProperty("node.id", Integer.toString(nodeId));
        settings.setProperty("data.dir", NodeConfig.settingOf(Path.of(folderOf(nodeId))));
        settings.putAll(keys.ofNode(nodeId, machine(nodeId)));
        if (spec.hasTls()) {
            settings.putIfAbsent("admin.users", "client");
        } else if (!processes.isLocal()) {
            // The nodes hold only generated data, and end with the run.
            settings.putIfAbsent(NodeSetting.NETWORK_TRUSTED.key(), "1");
        }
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
        return members.stream().map(Member::clientAddress).collect(Collectors.joining(","));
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
        return processes.loadMachines();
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
                members.stream()
                        .filter(member -> !jvms.isEmpty() || pid(member.nodeId()) != 0)
                        .map(Member::clientAddress)
                        .toList(),
                false,
                keys::probe);
    }

    @Override
    public Optional<StageFile> stageTimes(final int nodeId) {
        final Machine machine = machine(nodeId);
        final Path copy = Path.of(processes.local().folder(), StageFile.NAME);
        return call(() -> {
            if (!machine.fetch(folderOf(nodeId) + "/" + StageFile.NAME, copy)) {
                return Optional.empty();
            }
            final StageFile times = StageFile.read(new FileDisk(), copy);
            // Delete the copy before the kernel writes it back, which would disturb the next load.
            Files.delete(copy);
            final long aheadNs = machine.clockAheadNs();
            return Optional.of(new StageFile(
                    times.nodeId(),
                    times.every(),
                    times.samples().stream()
                            .map(sample -> earlier(sample, aheadNs))
                            .toList()));
        });
    }

    private static StageSample earlier(final StageSample sample, final long byNs) {
        return new StageSample(
                sample.index(),
                sample.receivedNs() - byNs,
                sample.appendedNs() - byNs,
                sample.sentNs() == StageSample.NEVER ? StageSample.NEVER : sample.sentNs() - byNs,
                sample.durableNs() - byNs,
                sample.committedNs() - byNs,
                sample.appliedNs() - byNs,
                sample.answeredNs() - byNs);
    }

    @Override
    public ProcessUse use() {
        return call(processes::use);
    }

    /** Stops (SIGSTOP) or continues the nodes and the spawned clients. */
    public void pause(final boolean isPaused) throws IOException {
        processes.pause(isPaused);
    }

    @Override
    public void check() {
        perform(processes::check);
        jvms.forEach(Worker::check);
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
                        && (isLedByFirst()
                                ? first.leaderId() == 1
                                : first.leaderId() != spec.topology().slowNodeId())) {
                    return first.leaderId();
                }
                if (System.nanoTime() - startNs > START_TIMEOUT.toNanos()) {
                    throw new ClusterException(problem.orElse(
                                    isLedByFirst() ? "node 1 does not become leader" : "the slow follower stays leader")
                            + "; see the logs in " + logs);
                }
                if (members.size() == 1 && !processes.isLocal()) {
                    orderFounding();
                }
                ClusterWatch.pause();
            }
        }
    }

    /** A single node beyond loopback waits for this order. */
    private void orderFounding() {
        try {
            new ClusterInit(clientConfig().requestTimeout(Duration.ofSeconds(1)).build()).run(reason -> {});
        } catch (final ClientException e) {
            // The node may still be starting. The caller tries again, and reports a node that has ended.
            return;
        }
    }

    /** Returns the machine of a node. */
    public Machine machine(final int nodeId) {
        return processes.machine(nodeId - 1);
    }

    /** Returns the topology. */
    public Topology topology() {
        return spec.topology();
    }

    /** Returns the process id of a node on its machine; 0 if the node was killed. */
    public long pid(final int nodeId) {
        return processes.pid(nodeId - 1);
    }

    /** Kills a node with SIGKILL and waits until its process has ended. */
    public void kill(final int nodeId) {
        perform(() -> processes.kill(nodeId - 1));
    }

    /** Starts a killed node again and waits until it follows the leader. */
    public void restart(final int nodeId) {
        perform(() -> processes.start(nodeId - 1, commands.get(nodeId - 1)));
        awaitLeader();
    }

    private static void perform(final Action action) {
        call(() -> {
            action.run();
            return action;
        });
    }

    /** The message of a {@link FileSystemException} is only a path, so its type is added. */
    private static <T> T call(final Step<T> step) {
        try {
            return step.run();
        } catch (final IOException e) {
            throw new ClusterException(
                    e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()), e);
        }
    }

    /** Saves the output of all nodes, kills them and deletes their data. */
    @Override
    public void close() {
        perform(processes::close);
    }
}
