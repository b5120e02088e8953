package io.balsa.bench.peers.system;

import io.balsa.client.FreePorts;
import java.net.DatagramSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster to start.
 *
 * @param nodes number of nodes, 3 or more
 * @param clients number of clients that are open at the same time
 * @param durable whether a node syncs a command to its disk before it acknowledges the command. If false, the folder is in memory, and nothing is
 *     synced to a disk.
 * @param killsNodes whether nodes will be killed. If so, the election timeout is {@link #ELECTION_TIMEOUT_MS}. Otherwise the cluster must keep its
 *     leader and its sessions when all its processes rest for {@link #LONGEST_REST}.
 * @param hasRelays whether the traffic between nodes passes relays that delay it
 * @param folder empty folder for the data of all nodes
 * @param buffers empty folder in memory, for buffers that processes on one machine share; its contents may be lost
 * @param firstPort first port in a block of free ports, with {@value #PORTS_PER_NODE} for each node and as many for its relays
 * @param groups see {@link Contender}; a client sends its commands to the groups in turn
 * @param machines see {@link Contender}; a client sends its commands to the state machines in turn
 * @param memoryMegabytes memory of a node, with its share of the page cache; 0 for no limit
 * @param accounts number of accounts, if the cluster is for transfers; otherwise 0
 */
public record PeerSetup(
        int nodes,
        int clients,
        boolean durable,
        boolean killsNodes,
        boolean hasRelays,
        Path folder,
        Path buffers,
        int firstPort,
        int groups,
        int machines,
        int memoryMegabytes,
        int accounts) {
    /** The address of all nodes and clients. */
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

    private static final int LOWEST_PORT = 21_000;
    private static final int PLACES = 1_000;

    /** Returns a setup with the first free block of ports. */
    public static PeerSetup withFreePorts(
            final int nodes,
            final int clients,
            final boolean durable,
            final boolean killsNodes,
            final boolean hasRelays,
            final Path folder,
            final Path buffers) {
        final int count = (hasRelays ? 2 : 1) * nodes * PORTS_PER_NODE;
        // Each process starts its search at a different block of ports. Otherwise, runs that start at the same moment
        // would choose the same ports.
        int first = LOWEST_PORT + (int) (ProcessHandle.current().pid() % PLACES) * PORTS_PER_NODE;
        while (true) {
            final List<Integer> ports = FreePorts.find(first, count);
            final boolean isBlock = ports.get(count - 1) - ports.get(0) == count - 1;
            if (isBlock && ports.stream().allMatch(PeerSetup::isFreeForDatagrams)) {
                return new PeerSetup(
                        nodes, clients, durable, killsNodes, hasRelays, folder, buffers, ports.get(0), 0, 0, 0, 0);
            }
            first = ports.get(count - 1);
        }
    }

    private static boolean isFreeForDatagrams(final int port) {
        try (DatagramSocket socket = new DatagramSocket(port)) {
            return socket.isBound();
        } catch (final SocketException e) {
            return false;
        }
    }

    /**
     * Returns a port of a node.
     *
     * @param node zero-based number of the node
     * @param number zero-based number of the port, less than {@link #PORTS_PER_NODE}
     */
    public int port(final int node, final int number) {
        return firstPort + node * PORTS_PER_NODE + number;
    }

    /** Returns the port through which other nodes reach {@link #port}, with TCP or UDP. Clients do not use it. */
    public int linkPort(final int node, final int number) {
        return port(hasRelays ? nodes + node : node, number);
    }

    /** Returns an address for the member list of the node {@code self}: where it listens, or how it reaches another node. */
    public String addressFor(final int self, final int node, final int number) {
        return self == node ? address(node, number) : HOST + ":" + linkPort(node, number);
    }

    /** Returns the address of a port. */
    public String address(final int node, final int number) {
        return HOST + ":" + port(node, number);
    }

    /** Returns one address for each node, separated by commas. {@code number} is the zero-based number of the port to use on each node. */
    public String addresses(final int number) {
        return IntStream.range(0, nodes).mapToObj(node -> address(node, number)).collect(Collectors.joining(","));
    }

    /** Returns a setup with the same ports, whose data is in a subfolder. */
    public PeerSetup in(final String name) {
        return new PeerSetup(
                nodes,
                clients,
                durable,
                killsNodes,
                hasRelays,
                folder.resolve(name),
                buffers,
                firstPort,
                groups,
                machines,
                memoryMegabytes,
                accounts);
    }

    /** Returns this setup with the groups and state machines of a contender. */
    public PeerSetup withGroups(final Contender contender) {
        return new PeerSetup(
                nodes,
                clients,
                durable,
                killsNodes,
                hasRelays,
                folder,
                buffers,
                firstPort,
                contender.groups(),
                contender.machines(),
                memoryMegabytes,
                accounts);
    }

    /** Returns this setup with the sizes of a store. */
    public PeerSetup withSizes(final int megabytes, final int accountCount) {
        return new PeerSetup(
                nodes,
                clients,
                durable,
                killsNodes,
                hasRelays,
                folder,
                buffers,
                firstPort,
                groups,
                machines,
                megabytes,
                accountCount);
    }

    /** Returns the number of groups that get commands, at least 1. */
    public int groupCount() {
        return Math.max(1, groups);
    }

    /** Returns the folder of a node's data. */
    public Path data(final int node) {
        return folder.resolve("node-" + node);
    }

    /**
     * Returns the command that runs a class in a new JVM with the same class path. The class reads this setup with {@link #parse}.
     *
     * @param main class with a main method
     * @param flags further flags of the JVM
     */
    public List<String> java(final Class<?> main, final int node, final String... flags) {
        return JvmCommand.of(
                System.getProperty("java.class.path"),
                List.of(flags),
                main,
                List.of(
                        Integer.toString(node),
                        Integer.toString(nodes),
                        Integer.toString(clients),
                        Boolean.toString(durable),
                        Boolean.toString(killsNodes),
                        Boolean.toString(hasRelays),
                        folder.toString(),
                        buffers.toString(),
                        Integer.toString(firstPort),
                        Integer.toString(groups),
                        Integer.toString(machines),
                        Integer.toString(memoryMegabytes),
                        Integer.toString(accounts)));
    }

    /**
     * Parses the setup from the arguments of a node's main method. {@link #java} passes the number of the node first, and then the setup.
     */
    public static PeerSetup parse(final String... arguments) {
        return new PeerSetup(
                Integer.parseInt(arguments[1]),
                Integer.parseInt(arguments[2]),
                Boolean.parseBoolean(arguments[3]),
                Boolean.parseBoolean(arguments[4]),
                Boolean.parseBoolean(arguments[5]),
                Path.of(arguments[6]),
                Path.of(arguments[7]),
                Integer.parseInt(arguments[8]),
                Integer.parseInt(arguments[9]),
                Integer.parseInt(arguments[10]),
                Integer.parseInt(arguments[11]),
                Integer.parseInt(arguments[12]));
    }
}
