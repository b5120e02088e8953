package io.balsa.faults.run;

import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.network.Network;
import io.balsa.rig.network.RelayedNetwork;
import io.balsa.rig.network.RoutedNetwork;
import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/** The machines of a run. The servers have the numbers from 1 on, and the machines of the clients follow them. */
public final class Site implements AutoCloseable {
    public static final long CLUSTER_ID = 42;

    private static final int CLIENT_MACHINES = 2;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private final Path folder;
    private final long seed;
    private final Network network;
    private final List<Server> servers = new ArrayList<>();

    /** @param isPrivileged whether each machine has a network, a disk and a clock of its own; this needs root */
    public Site(final Path folder, final long seed, final int serverCount, final boolean isPrivileged)
            throws IOException {
        this.folder = folder;
        this.seed = seed;
        network = isPrivileged ? new RoutedNetwork(serverCount + CLIENT_MACHINES, folder) : new RelayedNetwork();
        for (int id = 1; id <= serverCount; id++) {
            servers.add(new Server(id, this, isPrivileged));
        }
        for (final Server server : servers) {
            server.meet(servers);
        }
    }

    public Path folder() {
        return folder;
    }

    public long seed() {
        return seed;
    }

    public SimRandom random(final String concern, final int number) {
        return SimRandom.of(seed, concern, number);
    }

    public Network network() {
        return network;
    }

    public List<Server> servers() {
        return servers;
    }

    /** Returns the numbers of all servers except some. */
    public List<Integer> serversExcept(final List<Integer> some) {
        return servers.stream().map(Server::id).filter(id -> !some.contains(id)).toList();
    }

    public String clientAddresses() {
        return servers.stream().map(server -> server.member().clientAddress()).collect(Collectors.joining(","));
    }

    /** Returns the leader of a cluster of nodes, as the first server knows it; 0 if it knows none. */
    public int leaderOfNodes() {
        try {
            return StatusProbe.ask(servers.get(0).member().clientAddress(), CLUSTER_ID, STATUS_TIMEOUT)
                    .leaderId();
        } catch (final ClientException e) {
            return 0;
        }
    }

    /** Returns the command for a small JVM with all checks. */
    List<String> commandOf(final JavaProgram program) {
        // A killed host leaves its copy of the library of RocksDB in the temporary folder.
        return program.lightCommand(
                "-Xmx256m",
                "-XX:MaxDirectMemorySize=1g",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xlog:disable",
                "-ea",
                "-Dbalsa.checks=true",
                "-Djava.io.tmpdir=" + folder);
    }

    /** Starts a client on its machine. */
    public Child startClient(final int machine, final JavaProgram program, final Predicate<String> listener)
            throws IOException {
        return Child.listenTo(
                network.on(machine, commandOf(program)),
                folder.resolve("client-" + (machine - servers.size()) + ".txt"),
                listener);
    }

    @Override
    public void close() throws IOException {
        try (network) {
            CloseHelper.closeAll(servers);
        }
    }
}
