package io.balsa.kv.tools.nodes;

import io.balsa.client.FreePorts;
import io.balsa.disk.OwnerOnly;
import io.balsa.kv.tools.ClusterEtcd;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterTls;
import io.balsa.tools.PropertyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of a cluster on this machine. Each node is a process, and listens on loopback.
 *
 * <pre>
 *   FOLDER/cluster.properties   cluster id, current and initial members, id of the joining node, monitoring ports
 *   FOLDER/tls/                 see {@link io.balsa.tools.TestAuthority}; missing if connections are plain
 *   FOLDER/etcd.properties      see {@link ClusterEtcd}; missing if the nodes do not serve clients of etcd
 *   FOLDER/node-1/              see {@link NodeProcess}
 *   FOLDER/node-2/
 * </pre>
 *
 * <p>Threading: one thread.
 */
public final class ClusterProcesses extends ClusterFolder {
    /** Maximum number of nodes of a cluster on one machine. */
    public static final int MAX_SIZE = 9;

    static final String FILE = "cluster.properties";

    private static final int NO_NODE = 0;
    private static final String HOST = "127.0.0.1";

    private final String firstMembers;
    private final int joiningId;
    private final MonitoringPorts monitoringPorts;

    private ClusterProcesses(
            final Path folder,
            final long clusterId,
            final String firstMembers,
            final int joiningId,
            final List<Member> members,
            final MonitoringPorts monitoringPorts) {
        super(
                folder,
                clusterId,
                members.stream()
                        .map(member -> new NodeProcess(
                                member, monitoringPorts.of(member.nodeId()), nodeFolder(folder, member.nodeId())))
                        .toList());
        this.firstMembers = firstMembers;
        this.joiningId = joiningId;
        this.monitoringPorts = monitoringPorts;
        ClusterTls.useFor(folder);
    }

    /**
     * Creates the folder of a cluster, without starting any node. If the folder already holds a stopped cluster, this method rewrites the
     * settings of its nodes and keeps their data.
     *
     * @param size number of nodes, 1 to {@link #MAX_SIZE}
     * @param firstPort port at which the search for free ports starts; each node gets two ports
     * @throws ClusterException when the folder holds a running cluster or a cluster of another size, or when the folder cannot be written
     * @throws IllegalArgumentException for a size or a setting of the profile that is out of range
     */
    public static ClusterProcesses create(
            final Path folder, final int size, final int firstPort, final NodeProfile profile) {
        checkSize(size);
        final Optional<ClusterProcesses> existing = find(folder);
        if (existing.isEmpty()) {
            return describe(folder, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), size, firstPort, profile);
        }
        final ClusterProcesses cluster = existing.get();
        cluster.checkReplaceable(size);
        final IntStream nodeIds =
                cluster.nodes().stream().mapToInt(node -> node.member().nodeId());
        final List<Member> members = members(nodeIds, firstPort);
        // The whole cluster is stopped, and gets its ports from this command. Some of them may stay the same.
        cluster.nodes().stream()
                .filter(node -> !members.contains(node.member()))
                .forEach(NodeProcess::allowMove);
        return cluster.with(cluster.joiningId, members, MonitoringPorts.NONE, profile);
    }

    /** @throws IllegalArgumentException when the size is not 1 to {@link #MAX_SIZE} */
    public static void checkSize(final int size) {
        if (size < 1 || size > MAX_SIZE) {
            throw new IllegalArgumentException(
                    "a cluster on one machine has 1 to " + MAX_SIZE + " nodes: wanted=" + size);
        }
    }

    /**
     * Writes the description and settings of a cluster. Its data directories may already exist, as after a restore.
     *
     * @param clusterId id of the cluster; existing data directories must have the same id
     */
    public static ClusterProcesses describe(
            final Path folder, final long clusterId, final int size, final int firstPort, final NodeProfile profile) {
        final List<Member> members = members(IntStream.rangeClosed(1, size), firstPort);
        return new ClusterProcesses(
                        folder, clusterId, ids(members), NO_NODE, members, MonitoringPorts.NONE.with(members))
                .write(profile);
    }

    /**
     * Finds the cluster in a folder, whether it is running or not.
     *
     * @throws ClusterException when the cluster's description cannot be read, or the folder holds only a node that has joined another
     *     cluster
     */
    public static Optional<ClusterProcesses> find(final Path folder) {
        return in(folder).map(ClusterFolder::whole);
    }

    static Optional<ClusterProcesses> findWhole(final Path folder) {
        final Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            final Properties properties = PropertyFiles.load(file);
            final List<Member> members = Stream.of(
                            properties.getProperty("members", "").split(",", -1))
                    .map(Member::parse)
                    .toList();
            return Optional.of(new ClusterProcesses(
                    folder,
                    Long.parseLong(properties.getProperty("cluster.id", "")),
                    properties.getProperty("first.members", ids(members)),
                    Integer.parseInt(properties.getProperty("joining", Integer.toString(NO_NODE))),
                    members,
                    MonitoringPorts.parse(properties.getProperty("monitoring.ports", ""))));
        } catch (final IOException | IllegalArgumentException e) {
            throw new ClusterException("the cluster's description cannot be read: file=" + file + ", cause=" + e, e);
        }
    }

    /** Returns the id of the new node that is not a voter yet; 0 if there is none. */
    public int joiningId() {
        return joiningId;
    }

    /** Adds a new node to {@code cluster.properties}, and marks it as joining. Changes nothing if there is a joining node already. */
    public ClusterProcesses withJoining(final int leastId, final boolean isWitness) {
        if (joiningId != NO_NODE) {
            if (node(joiningId).isWitness() != isWitness) {
                throw new ClusterException("an earlier 'cluster add' was interrupted: node=" + joiningId
                        + "; repeat it " + (isWitness ? "without" : "with") + " --witness, or run: cluster remove "
                        + joiningId);
            }
            return this;
        }
        if (nodes().size() == MAX_SIZE) {
            throw new ClusterException("a cluster on one machine has at most " + MAX_SIZE + " nodes: dir=" + folder()
                    + "; remove one first");
        }
        // Skip ids that have a folder. A removed node keeps its data directory, which a new node must not use.
        int nodeId = leastId;
        while (Files.exists(nodeFolder(folder(), nodeId))) {
            nodeId++;
        }
        final int highestPort = nodes().stream()
                .mapToInt(
                        node -> Math.max(node.member().peerPort(), node.member().clientPort()))
                .max()
                .orElse(0);
        final List<Member> members = new ArrayList<>(members());
        members.addAll(members(IntStream.of(nodeId), Math.max(highestPort, monitoringPorts.highest()) + 1));
        if (isWitness) {
            NodeProcess.createWitness(nodeFolder(folder(), nodeId));
        }
        return with(nodeId, members, monitoringPorts, profile());
    }

    /** Turns on TLS for the next start, with certificates from a {@link io.balsa.tools.TestAuthority}. All nodes must be stopped. */
    public ClusterProcesses withTls() {
        ClusterTls.create(folder());
        return with(joiningId, members(), monitoringPorts, profile());
    }

    /** Changes the profile of all nodes. Each node uses the new profile after its next start. */
    public ClusterProcesses withProfile(final NodeProfile profile) {
        return with(joiningId, members(), monitoringPorts, profile);
    }

    /** Marks the joining node as a regular member in {@code cluster.properties}. */
    public ClusterProcesses withJoined() {
        return with(NO_NODE, members(), monitoringPorts, profile());
    }

    /** Removes a node from {@code cluster.properties}. The node's data is not deleted. */
    public ClusterProcesses without(final int nodeId) {
        final List<Member> members =
                members().stream().filter(member -> member.nodeId() != nodeId).toList();
        return with(joiningId == nodeId ? NO_NODE : joiningId, members, monitoringPorts, profile());
    }

    @Override
    public void onRemoved(final int nodeId) {
        without(nodeId);
    }

    @Override
    public String clientAddresses() {
        return members().stream().map(Member::clientAddress).collect(Collectors.joining(","));
    }

    @Override
    public void checkReachable() {
        if (!isRunning()) {
            throw new ClusterException("no node is running: dir=" + folder() + "; start them with: cluster start");
        }
    }

    @Override
    public ClusterProcesses whole() {
        return this;
    }

    /**
     * Returns whether any node is running. A node also counts as running if it answers a status request. Its process may be in another
     * container, and so be invisible here.
     */
    public boolean isRunning() {
        return nodes().stream().anyMatch(NodeProcess::isRunning)
                || nodes().stream().anyMatch(node -> status(node).isPresent());
    }

    /** Starts all nodes that are not running, except a joining node. */
    public void start() {
        nodes().stream().filter(node -> !node.isRunning() && !isJoining(node)).forEach(this::start);
    }

    private void start(final NodeProcess node) {
        rewriteSettings(node);
        node.start();
    }

    /** Checks the settings of a node, and updates the paths in them, because the folder may have been moved or copied. */
    private void rewriteSettings(final NodeProcess node) {
        try {
            configure(node, node.profile());
        } catch (final IOException e) {
            throw new ClusterException(
                    "the settings of a node cannot be written: folder=" + folder() + ", cause=" + e, e);
        }
    }

    /**
     * Waits until all running members answer and report the same leader, and that leader has applied an entry.
     *
     * @return the leader's node id
     * @throws ClusterException on timeout, or when a node stops; the message includes the last lines of a node's log
     */
    public int awaitLeader(final Duration timeout) {
        final List<NodeProcess> awaited = nodes().stream()
                .filter(node -> node.isRunning() && !isJoining(node))
                .toList();
        return answers().awaitLeader(awaited, nodes(), timeout);
    }

    @Override
    public NodeProcess restart(final int nodeId, final Duration timeout) {
        final NodeProcess node = node(nodeId);
        // Check the settings before the node is stopped. With invalid settings, the node could not start again.
        rewriteSettings(node);
        stop(List.of(node));
        node.start(isJoining(node));
        awaitAnswer(node, timeout);
        return node;
    }

    private void checkReplaceable(final int size) {
        final List<Integer> running = nodes().stream()
                .filter(NodeProcess::isRunning)
                .map(node -> node.member().nodeId())
                .toList();
        if (!running.isEmpty()) {
            throw new ClusterException("a cluster of " + nodes().size() + " nodes is already running: folder="
                    + folder()
                    + ", running=" + running + "; to start one of its nodes, run 'cluster restart I'."
                    + " For a new cluster, stop this one, or use another folder with --dir");
        }
        new NodesElsewhere(this).checkNone();
        if (size != nodes().size()) {
            throw new ClusterException("the folder contains a cluster of another size: folder=" + folder()
                    + ", nodes=" + nodes().size() + ", wanted=" + size
                    + "; run 'cluster start' without the number of nodes. Then change the size with 'cluster add' or"
                    + " 'cluster remove I'. For a new cluster, use another folder with --dir");
        }
    }

    private boolean isJoining(final NodeProcess node) {
        return node.member().nodeId() == joiningId;
    }

    private List<Member> members() {
        return nodes().stream().map(NodeProcess::member).toList();
    }

    private static String ids(final List<Member> members) {
        return members.stream().map(member -> Integer.toString(member.nodeId())).collect(Collectors.joining(","));
    }

    private static List<Member> members(final IntStream nodeIds, final int firstPort) {
        final int[] ids = nodeIds.toArray();
        final List<Integer> ports;
        try {
            ports = FreePorts.find(firstPort, 2 * ids.length);
        } catch (final IllegalStateException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
        final List<Member> members = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            members.add(new Member(ids[i], HOST, ports.get(2 * i), ports.get(2 * i + 1)));
        }
        return members;
    }

    /** Returns the profile, which is the same for all nodes. */
    public NodeProfile profile() {
        try {
            return fullNodes().findFirst().orElse(nodes().get(0)).profile();
        } catch (final IOException e) {
            throw new ClusterException("the settings of a node cannot be read: folder=" + folder() + ", cause=" + e, e);
        }
    }

    /** @param ports ports to keep; members without a port get new ports */
    private ClusterProcesses with(
            final int newJoiningId,
            final List<Member> members,
            final MonitoringPorts ports,
            final NodeProfile profile) {
        return new ClusterProcesses(folder(), clusterId(), firstMembers, newJoiningId, members, ports.with(members))
                .write(profile);
    }

    private ClusterProcesses write(final NodeProfile profile) {
        try {
            writeFiles(profile);
            return this;
        } catch (final IOException e) {
            throw new ClusterException(
                    "the cluster's folder cannot be written: folder=" + folder() + ", cause=" + e
                            + "; use another folder with --dir",
                    e);
        }
    }

    private void writeFiles(final NodeProfile profile) throws IOException {
        OwnerOnly.createDirectories(folder());
        for (final NodeProcess node : nodes()) {
            configure(node, profile);
        }
        final Properties description = new Properties();
        description.setProperty("cluster.id", Long.toString(clusterId()));
        description.setProperty("members", membersText());
        description.setProperty("first.members", firstMembers);
        description.setProperty("joining", Integer.toString(joiningId));
        description.setProperty("monitoring.ports", monitoringPorts.toString());
        PropertyFiles.store(folder().resolve(FILE), description);
    }

    private void configure(final NodeProcess node, final NodeProfile profile) throws IOException {
        final Properties settings = new Properties();
        settings.putAll(profile.nodeProperties());
        node.keepOwn(settings);
        if (node.isWitness()) {
            WitnessSettings.applyTo(settings);
        }
        ClusterTls.addTo(settings, folder(), clusterId(), node.member().nodeId());
        settings.setProperty("cluster.id", Long.toString(clusterId()));
        settings.setProperty("node.id", Integer.toString(node.member().nodeId()));
        settings.setProperty("members", membersText());
        settings.setProperty("first.members", firstMembers);
        settings.setProperty("data.dir", NodeConfig.settingOf(node.dataDirectory()));
        // Parse the settings only to check them. The parsed settings are not stored, because they include defaults that
        // an older release might not be able to read.
        NodeConfig.fromProperties(settings);
        if (!node.isWitness()) {
            settings.putAll(ClusterEtcd.ofNode(
                    folder(),
                    members(),
                    fullNodes().map(NodeProcess::member).toList(),
                    node.member().nodeId()));
        }
        node.configure(settings, profile.jvmArguments());
        final List<String> firstIds = List.of(firstMembers.split(",", -1));
        if (nodes().stream()
                .anyMatch(each -> !isJoining(each)
                        && !firstIds.contains(Integer.toString(each.member().nodeId())))) {
            node.growthMark().set();
        } else if (!Files.exists(folder().resolve(FILE))) {
            node.growthMark().clear();
        }
    }

    private Stream<NodeProcess> fullNodes() {
        return nodes().stream().filter(node -> !node.isWitness());
    }

    private String membersText() {
        return members().stream().map(Member::toString).collect(Collectors.joining(","));
    }
}
