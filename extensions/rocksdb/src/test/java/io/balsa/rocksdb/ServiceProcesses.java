package io.balsa.rocksdb;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three nodes of a service, each in a process of its own. Node N keeps its data in {@code N/data}, and prints to {@code N.log}. */
final class ServiceProcesses implements AutoCloseable {
    static final List<Integer> IDS = List.of(1, 2, 3);

    private final List<Integer> ports = Stream.generate(Ports::free).limit(6).toList();
    private final Child[] processes = new Child[4];
    private final Path folder;
    private final Class<?> service;
    private final Duration patience;
    private final List<String> flags;

    /** The flags are for the JVM. A flag {@code -Dnode.KEY=VALUE} is a setting of the nodes. */
    ServiceProcesses(final Path folder, final Class<?> service, final Duration patience, final List<String> flags) {
        this.folder = folder;
        this.service = service;
        this.patience = patience;
        this.flags = flags;
    }

    /** Runs one node, until it fails or its parent ends. */
    public static void main(final String[] arguments) throws Exception {
        final Properties settings = new Properties();
        System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("node."))
                .forEach(key -> settings.put(key.substring("node.".length()), System.getProperty(key)));
        final StateMachine machine = (StateMachine)
                Class.forName(arguments[0]).getDeclaredConstructor().newInstance();
        final RaftNode node = RaftNode.launch(NodeConfig.fromProperties(settings), machine, (id, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        System.in.readAllBytes();
        node.close();
    }

    void start(final int id) throws IOException {
        final List<String> allFlags = new ArrayList<>(List.of(
                "-Dnode.cluster.id=7",
                "-Dnode.node.id=" + id,
                "-Dnode.data.dir=" + data(id),
                "-Dnode.members="
                        + IDS.stream()
                                .map(each -> each + "=127.0.0.1:" + ports.get(each + 2) + ":" + ports.get(each - 1))
                                .collect(Collectors.joining(","))));
        allFlags.addAll(flags);
        processes[id] = Child.start(
                JavaProgram.of(ServiceProcesses.class, service.getName()).command(allFlags),
                folder.resolve(id + ".log"));
    }

    void startAll() throws IOException {
        for (final int id : IDS) {
            start(id);
        }
    }

    void kill(final int id) {
        if (processes[id] != null) {
            processes[id].close();
            processes[id] = null;
        }
    }

    Path data(final int id) {
        return folder.resolve(id + "/data");
    }

    ClientConfig.Builder clients() {
        return ClientConfig.builder()
                .members(IDS.stream().map(this::address).collect(Collectors.joining(",")))
                .requestTimeout(patience);
    }

    String address(final int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    StatusReport status(final int id) {
        return StatusProbe.ask(address(id), 7, Duration.ofSeconds(5));
    }

    int leader() {
        final int[] leader = {0};
        await("a leader", () -> (leader[0] = status(1).leaderId()) > 0);
        return leader[0];
    }

    /** Waits for a condition, which may ask nodes that do not answer yet. Fails if a node has stopped by itself. */
    void await(final String what, final BooleanSupplier condition) {
        Spin.poll(what + "; see the logs in " + folder, patience, ClientException.class, () -> {
            if (!Stream.of(processes).allMatch(each -> each == null || each.isRunning())) {
                throw new AssertionError("a node has stopped: waitingFor=" + what + "; see the logs in " + folder);
            }
            return condition.getAsBoolean();
        });
    }

    @Override
    public void close() {
        IDS.forEach(this::kill);
    }
}
