package io.balsa.faults.run;

import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.faults.hard.Conditions;
import io.balsa.faults.hard.Judge;
import io.balsa.faults.hard.Term;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.limits.Container;
import io.balsa.rig.network.Network;
import io.balsa.rig.network.RelayedNetwork;
import io.balsa.rig.network.RoutedNetwork;
import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The machines of a run. The servers have the numbers from 1 on, and the machines of the clients follow them. */
public final class Site implements AutoCloseable {
    public static final long CLUSTER_ID = 42;

    private static final int CLIENT_MACHINES = 2;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private final Path folder;
    private final long seed;
    private final Network network;
    private final @Nullable Conditions conditions;
    private final Judge judge = new Judge();
    private final List<Server> servers = new ArrayList<>();
    private final Set<Server> retired = ConcurrentHashMap.newKeySet();

    /** Creates machines without limits. */
    public Site(final Path folder, final long seed, final int serverCount, final boolean isPrivileged)
            throws IOException {
        this(folder, seed, serverCount, isPrivileged, null);
    }

    /**
     * @param isPrivileged whether each machine has a network, a disk and a clock of its own; this needs root
     * @param conditions null for servers without limits
     */
    public Site(
            final Path folder,
            final long seed,
            final int serverCount,
            final boolean isPrivileged,
            final @Nullable Conditions conditions)
            throws IOException {
        this.conditions = conditions;
        this.folder = folder;
        this.seed = seed;
        network = isPrivileged ? new RoutedNetwork(serverCount + CLIENT_MACHINES, folder) : new RelayedNetwork();
        for (int id = 1; id <= serverCount; id++) {
            servers.add(new Server(
                    id,
                    this,
                    isPrivileged,
                    conditions == null ? null : Container.open(conditions.limits(serverCount))));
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

    /** Returns whether the run has hard conditions. */
    public boolean isHard() {
        return conditions != null;
    }

    /** Returns the judge of all calls. Only a run with hard conditions has calms, in which it judges. */
    public Judge judge() {
        return judge;
    }

    public SimRandom random(final String concern, final int number) {
        return SimRandom.of(seed, concern, number);
    }

    public Network network() {
        return network;
    }

    /** Returns the servers that have not been retired. */
    public List<Server> servers() {
        return servers.stream().filter(server -> !retired.contains(server)).toList();
    }

    /** Reports that a dead server never returns. */
    void retire(final Server server) throws IOException {
        server.requireNoDeathByMemory();
        retired.add(server);
    }

    /** Returns the numbers of all servers except some. */
    public List<Integer> serversExcept(final List<Integer> some) {
        return servers.stream().map(Server::id).filter(id -> !some.contains(id)).toList();
    }

    /** A retired server stays, as in the settings of a user. But behind relays, the hosts never learn this address, and cannot report it as gone. */
    public String clientAddresses() {
        return (network instanceof RelayedNetwork ? servers() : servers)
                .stream().map(server -> server.member().clientAddress()).collect(Collectors.joining(","));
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

    /** Returns the term of a cluster of nodes, as that of group 0. All nodes must answer. */
    public Map<Integer, Term> termOfNodes() {
        final List<StatusReport> reports = servers.stream()
                .map(server -> StatusProbe.ask(server.member().clientAddress(), CLUSTER_ID, STATUS_TIMEOUT))
                .toList();
        return Map.of(
                0,
                new Term(
                        reports.stream().mapToLong(StatusReport::term).max().orElseThrow(),
                        reports.stream().anyMatch(report -> report.leaderId() == report.nodeId())));
    }

    /** Under hard conditions, empties the page cache of all disks. So a server that returns must be served from the devices. */
    void coolDisks() throws IOException {
        for (final Server server : isHard() ? servers : List.<Server>of()) {
            server.disk().cool();
        }
    }

    /** Returns the command for a JVM in a container, with the flags of a user. Without one, the JVM is small and has all checks. */
    List<String> commandOf(final JavaProgram program, final @Nullable Container container) {
        // A killed host leaves its copy of the library of RocksDB in the temporary folder.
        final List<String> flags =
                new ArrayList<>(List.of("-XX:+ExitOnOutOfMemoryError", "-Xlog:disable", "-Djava.io.tmpdir=" + folder));
        if (conditions != null && container != null) {
            flags.addAll(conditions.jvmFlags(container));
            // The judge needs a line for each hand-over.
            flags.add("-Dbalsa.event.lines=" + Integer.MAX_VALUE);
            return program.command(flags);
        }
        flags.addAll(List.of("-Xmx256m", "-XX:MaxDirectMemorySize=1g", "-ea", "-Dbalsa.checks=true"));
        return program.lightCommand(flags.toArray(String[]::new));
    }

    /** Starts a client on its machine. */
    public Child startClient(final int machine, final JavaProgram program, final Predicate<String> listener)
            throws IOException {
        return Child.listenTo(
                network.on(machine, commandOf(program, null)),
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
