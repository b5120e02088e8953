package overgrpc;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts three nodes, kills the leader, restarts it, and checks that all nodes end with the expected state. */
public final class ThreeProcesses {
    private static final String USAGE = """
            Usage: overgrpc.ThreeProcesses
            Starts three nodes on free ports of the loopback address, with their logs in a temporary directory.
            Writes keys, kills the leader, writes more, and restarts it. Fails unless all nodes end with all keys.
            To run the nodes yourself, see overgrpc.Node --help.""";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY = Duration.ofSeconds(3);

    private final Map<Integer, NodeProcess> nodes = new TreeMap<>();
    private final Store expected = new Store();
    private final List<Integer> ports = freePorts();
    private final Path root;
    private final PrintStream out;

    ThreeProcesses(final Path root, final PrintStream out) {
        this.root = root;
        this.out = out;
    }

    /** Runs the example; see {@code --help}. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        if (List.of(args).contains("--help")) {
            System.out.println(USAGE);
            return;
        }
        if (args.length > 0) {
            System.err.println("expected no arguments: found=" + List.of(args) + "\n" + USAGE);
            System.exit(2);
        }
        final Path root = Files.createTempDirectory("three-processes");
        new ThreeProcesses(root, System.out).run();
        try (Stream<Path> paths = Files.walk(root)) {
            for (final Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    void run() throws IOException, InterruptedException {
        try {
            for (int id = 1; id <= 3; id++) {
                start(id);
            }
            final int leaderId = write(1, 70);
            Objects.requireNonNull(nodes.remove(leaderId)).kill();
            out.println("killed node " + leaderId);
            // The others delete the entries that the killed node needs next, so it will get a snapshot.
            write(71, 270);
            start(leaderId);
            write(271, 300);
        } finally {
            nodes.values().forEach(NodeProcess::kill);
        }
    }

    private void start(final int id) throws IOException {
        nodes.put(id, new NodeProcess(id, Files.createDirectories(root.resolve("node-" + id)), ports, out));
        out.println("started node " + id + " on port " + ports.get(id - 1));
    }

    /** Writes keys, and waits until all running nodes have the expected state. Returns the id of their leader. */
    private int write(final int firstKey, final int lastKey) throws IOException, InterruptedException {
        final List<String> commands = IntStream.rangeClosed(firstKey, lastKey)
                .mapToObj(key -> "key" + key + "=" + key * key)
                .toList();
        commands.forEach(expected::apply);
        final long startNs = System.nanoTime();
        long nextProposalNs = startNs;
        while (System.nanoTime() - startNs < TIMEOUT.toNanos()) {
            final List<NodeProcess.State> states = states();
            final NodeProcess.State state = states.get(0);
            if (states.stream().allMatch(state::equals) && nodes.containsKey(state.leaderId())) {
                if (state.summary().equals(expected.summary())) {
                    out.println(
                            "nodes " + nodes.keySet() + " agree: leader=" + state.leaderId() + " " + state.summary());
                    return state.leaderId();
                }
                // An election can lose proposals. A repetition is harmless here, because each key gets only one value.
                if (System.nanoTime() - nextProposalNs >= 0) {
                    nodes.get(state.leaderId()).propose(commands);
                    nextProposalNs = System.nanoTime() + RETRY.toNanos();
                }
            }
            Thread.sleep(20);
        }
        throw new IOException("the nodes do not agree: expected=" + expected.summary() + ", found=" + states()
                + "; their logs are in " + root);
    }

    private List<NodeProcess.State> states() throws IOException {
        final List<NodeProcess.State> states = new ArrayList<>();
        for (final NodeProcess node : nodes.values()) {
            states.add(node.state());
        }
        return states;
    }

    /** Stays below the ports of outgoing connections. One of those could take the port of the killed node. */
    static List<Integer> freePorts() {
        final int first = 10_000 + 10 * (int) (ProcessHandle.current().pid() % 199);
        return IntStream.range(first, 32_768)
                .filter(ThreeProcesses::isFree)
                .limit(3)
                .boxed()
                .toList();
    }

    private static boolean isFree(final int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }
}
