package io.balsa.bench.peers.system;

import io.balsa.rig.JavaProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster to start. It consists of named values, which the process of a node gets as arguments of the form {@code NAME=VALUE}. A number
 * that was not set is 0, and a flag is false. Nodes are numbered from 0. Threading: immutable.
 */
public final class PeerSetup {
    /** The loopback address. Use it only in a system that cannot run on other machines; see {@link #host}. */
    public static final String HOST = "127.0.0.1";

    /** The election timeout for failover measurements. Leaders send ten heartbeats in this time. */
    public static final int ELECTION_TIMEOUT_MS = 1_000;

    /** The election timeout of other systems with many groups. It spares them most heartbeats, and elections under load. */
    public static final int GROUPS_ELECTION_TIMEOUT_MS = 10_000;

    /** Longest time for a client to find a leader. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(90);

    /** Longest time for which nodes and clients are stopped with SIGSTOP, while other systems have their turns. */
    public static final Duration LONGEST_REST = Duration.ofHours(6);

    /** Number of ports of each node. */
    public static final int PORTS_PER_NODE = 10;

    /** The flags of each client, and of each node that runs on a JVM. */
    public static final List<String> JVM_FLAGS = List.of(
            "-Xms1g",
            "-Xmx1g",
            // The collector that a JVM selects by default on a server.
            "-XX:+UseG1GC",
            // Without this flag, the JVM writes statistics to a memory-mapped file. That write can wait for the disk.
            "-XX:+PerfDisableSharedMem",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED");

    /** A setup without values. */
    public static final PeerSetup EMPTY = new PeerSetup(Map.of());

    private static final String SETTING = "SETTING.";

    private final Map<String, String> values;

    /** The names of the values. The methods that read them describe them. */
    public enum Key {
        NODES,
        CLIENTS,
        DURABLE,
        KILLS_NODES,
        BUFFERS,
        GROUPS,
        MACHINES,
        MEMORY_MEGABYTES,
        ACCOUNTS
    }

    private PeerSetup(final Map<String, String> values) {
        this.values = values;
    }

    /** Returns this setup with another value. */
    public PeerSetup with(final Key key, final Object value) {
        return with(key.name(), value);
    }

    private PeerSetup with(final String name, final Object value) {
        final Map<String, String> changed = new TreeMap<>(values);
        changed.put(name, value.toString());
        return new PeerSetup(changed);
    }

    /**
     * Returns this setup with the place of a node.
     *
     * @param folder folder on the node's machine that gets its {@link #data}
     * @param buffers see {@link #buffers}
     * @param ports {@value #PORTS_PER_NODE} ports, followed by as many ports of relays if the node has relays
     */
    public PeerSetup withNode(
            final int node, final String host, final String folder, final String buffers, final List<Integer> ports) {
        return with("HOST." + node, host)
                .with("FOLDER." + node, folder)
                .with("BUFFERS." + node, buffers)
                .with("PORTS." + node, ports.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    /** Returns this setup with one of the {@link #settings}. */
    public PeerSetup withSetting(final String key, final String value) {
        return with(SETTING + key, value);
    }

    /** Returns a setup with the same ports, whose data is in subfolders. */
    public PeerSetup in(final String name) {
        final Map<String, String> changed = new TreeMap<>(values);
        changed.replaceAll((key, value) -> key.startsWith("FOLDER.") ? value + "/" + name : value);
        return new PeerSetup(changed);
    }

    /** Returns the number of nodes, 3 or more. */
    public int nodes() {
        return number(Key.NODES);
    }

    /** Returns the number of clients that are open at the same time. */
    public int clients() {
        return number(Key.CLIENTS);
    }

    /** Returns whether a node syncs a command to its disk before it acknowledges the command. If not, its folder is in memory. */
    public boolean durable() {
        return Boolean.parseBoolean(values.get(Key.DURABLE.name()));
    }

    /**
     * Returns whether nodes will be killed. If so, the election timeout is {@link #ELECTION_TIMEOUT_MS}. Otherwise the cluster must keep its
     * leader and its sessions when all its processes rest for {@link #LONGEST_REST}.
     */
    public boolean killsNodes() {
        return Boolean.parseBoolean(values.get(Key.KILLS_NODES.name()));
    }

    /** Returns a folder in memory on the machine of this process, for buffers that processes share. Its contents may be lost. */
    public Path buffers() {
        return Path.of(text(Key.BUFFERS.name()));
    }

    /** See {@link Contender}. A client sends its commands to the groups in turn. */
    public int groups() {
        return number(Key.GROUPS);
    }

    /** Returns the number of groups that get commands, at least 1. */
    public int groupCount() {
        return Math.max(1, groups());
    }

    /** See {@link Contender}. A client sends its commands to the state machines in turn. */
    public int machines() {
        return number(Key.MACHINES);
    }

    /** Returns the memory of a node, with its share of the page cache; 0 for no limit. */
    public int memoryMegabytes() {
        return number(Key.MEMORY_MEGABYTES);
    }

    /** Returns the number of accounts, if the cluster is for transfers; otherwise 0. */
    public int accounts() {
        return number(Key.ACCOUNTS);
    }

    /** Returns the settings of Balsa's nodes that the user has given. */
    public Properties settings() {
        final Properties settings = new Properties();
        values.keySet().stream()
                .filter(key -> key.startsWith(SETTING))
                .forEach(key -> settings.setProperty(key.substring(SETTING.length()), text(key)));
        return settings;
    }

    /** Returns the address on which a node listens. */
    public String host(final int node) {
        return text("HOST." + node);
    }

    /** Returns a port of a node. The number is less than {@link #PORTS_PER_NODE}. */
    public int port(final int node, final int number) {
        return Integer.parseInt(ports(node)[number]);
    }

    /** Returns the port through which other nodes reach {@link #port}, with TCP or UDP. Clients do not use it. */
    public int linkPort(final int node, final int number) {
        return port(node, ports(node).length - PORTS_PER_NODE + number);
    }

    private String[] ports(final int node) {
        return text("PORTS." + node).split(",", -1);
    }

    /** Returns an address for the member list of the node {@code self}: where it listens, or how it reaches another node. */
    public String addressFor(final int self, final int node, final int number) {
        return self == node ? address(node, number) : host(node) + ":" + linkPort(node, number);
    }

    /** Returns the address of a port. */
    public String address(final int node, final int number) {
        return host(node) + ":" + port(node, number);
    }

    /** Returns the address of a port on each node, separated by commas. */
    public String addresses(final int number) {
        return IntStream.range(0, nodes())
                .mapToObj(node -> address(node, number))
                .collect(Collectors.joining(","));
    }

    /** Returns the folder of a node's data, on the node's machine. */
    public Path data(final int node) {
        return Path.of(text("FOLDER." + node), "node-" + node);
    }

    /**
     * Returns the command that runs a class in a new JVM with the same class path. The class gets the {@link #arguments}.
     *
     * @param flags further flags of the JVM, which override {@link #JVM_FLAGS}
     */
    public List<String> java(final Class<?> main, final int node, final String... flags) {
        return JavaProgram.of(main, arguments(node))
                .command(Stream.concat(JVM_FLAGS.stream(), Stream.of(flags)).toList());
    }

    /** Returns the arguments for the process of a node: its number, and then the values. */
    public List<String> arguments(final int node) {
        final List<String> arguments = new ArrayList<>(List.of(Integer.toString(node)));
        with(Key.BUFFERS, text("BUFFERS." + node)).values.forEach((name, value) -> arguments.add(name + "=" + value));
        return arguments;
    }

    /** Reverses {@link #arguments}. */
    public static PeerSetup parse(final String... arguments) {
        final Map<String, String> values = new TreeMap<>();
        for (int i = 1; i < arguments.length; i++) {
            final String[] parts = arguments[i].split("=", 2);
            values.put(parts[0], parts[1]);
        }
        return new PeerSetup(values);
    }

    private int number(final Key key) {
        return Integer.parseInt(values.getOrDefault(key.name(), "0"));
    }

    private String text(final String name) {
        return Objects.requireNonNull(values.get(name), name);
    }
}
