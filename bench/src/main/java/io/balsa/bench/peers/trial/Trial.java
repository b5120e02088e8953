package io.balsa.bench.peers.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import io.balsa.rig.machine.ProcessUse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Main class of the process that owns the nodes and the clients of one system. It reads a {@link Request} from each line of its input, and
 * prints a {@link Reply}. It ends after a failure, or when its input ends.
 */
public final class Trial {
    private static final double FIRST_LOAD_SECONDS = 1;

    private final TrialPlan plan;
    private final PeerSystem system;
    private final NodeProcesses nodes;
    private final PeerSetup setup;
    private final NodeLinks links;
    private final Path logs;
    private final NewHosts newHosts;
    private final MemoryLimit memory;
    /** Knows the transfers of all client processes. A system with one client process has its own bank. */
    private final Bank bank = new Bank();

    private @Nullable Connected connected;

    /**
     * One turn under one load.
     *
     * @param round number of the round to measure; 0 to warm up
     * @param warmupSeconds length of the load if it warms up
     */
    public record Request(PeerLoad load, int round, double warmupSeconds) {
        static final Schema<Request> SCHEMA = new Schema<>(Request.class, "request to a trial", 1);
    }

    /**
     * The result of a request. The first reply has no request: it reports that the cluster has started.
     *
     * @param use what nodes and clients have used so far
     * @param warmupRate commands per second, if the request was to warm up
     * @param figures the results, if the request was to measure
     */
    public record Reply(
            String title,
            @Nullable String failure,
            ProcessUse use,
            double warmupRate,
            @Nullable LoadFigures figures) {
        /** The JSON format of this record. */
        public static final Schema<Reply> SCHEMA = new Schema<>(Reply.class, "reply of a trial", 1);
    }

    private record Connected(
            PeerLoad load,
            List<PeerClient> clients,
            @Nullable ClientProcesses processes,
            LoadMeter meter) {}

    private Trial(final TrialPlan plan, final PeerSystem system, final NodeProcesses nodes) throws IOException {
        this.plan = plan;
        this.system = system;
        this.nodes = nodes;
        logs = Path.of(plan.output(), "nodes");
        final StoreLoad store = plan.loads().get(0).store();
        setup = PeerSetup.withFreePorts(
                        plan.nodes(),
                        plan.clients(),
                        plan.durable(),
                        plan.loads().stream().anyMatch(load -> load.kills() && load.groupCase() == null),
                        plan.loads().stream().anyMatch(load -> load.delayMs() > 0),
                        Path.of(plan.folder()),
                        Path.of(plan.buffers()))
                .withGroups(Contender.of(plan.system()))
                .withSizes(
                        plan.memoryMegabytes(),
                        store != null && store.kind() == StoreLoad.Kind.TRANSFER ? store.keys() : 0);
        links = new NodeLinks(setup);
        memory = new MemoryLimit(setup, nodes);
        newHosts = new NewHosts(system, setup.in("new"), nodes, plan);
    }

    /**
     * Serves requests and then exits, even after an error. The explicit exit is needed because the clients of some systems leave threads
     * running.
     *
     * @param arguments the file that contains the plan
     */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        haltOnError();
        final TrialPlan plan = Json.read(Path.of(arguments[0]), TrialPlan.SCHEMA);
        final PrintStream replies = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        try (NodeProcesses nodes = new NodeProcesses()) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(nodes), "end-nodes"));
            try {
                new Trial(plan, find(plan.system()), nodes).serve(replies);
            } catch (final IOException | RuntimeException e) {
                replies.println(Json.line(new Reply(plan.system(), nodes.explain(e), ProcessUse.NONE, 0, null)));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    /** Kills the nodes, and then the client processes. */
    private static void end(final NodeProcesses nodes) {
        nodes.close();
        final List<ProcessHandle> clients = ProcessHandle.current().children().toList();
        clients.forEach(ProcessHandle::destroyForcibly);
        clients.forEach(client -> client.onExit().join());
    }

    /** Ends this process if the current thread fails, even if other threads still run. */
    static void haltOnError() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        });
    }

    /** Returns the system of a {@link Contender}. */
    static PeerSystem find(final String name) {
        final Contender contender = Contender.of(name);
        for (final PeerSystem system : ServiceLoader.load(PeerSystem.class)) {
            if (system.name().equals(contender.system())) {
                return contender.variant().isEmpty() ? system : system.variant(contender.variant());
            }
        }
        throw new IllegalArgumentException("no such system on the class path: name=" + name);
    }

    private void serve(final PrintStream replies) throws IOException, InterruptedException {
        // This fails if the system is not installed.
        System.err.println("starting " + title());
        final PeerLoad first = plan.loads().get(0);
        start(setup, plan.loads());
        memory.start();
        if (!first.kills()) {
            // A cluster must not rest in the middle of its first election.
            meter(first).send(first, FIRST_LOAD_SECONDS);
        }
        replies.println(Json.line(new Reply(title(), null, nodes.useWithClient(), 0, null)));
        final BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            final Request request = Json.parse(line, Request.SCHEMA, "standard input");
            final PeerLoad load = request.load();
            links.delayMs(load.delayMs());
            final double rate = request.round() == 0 ? meter(load).send(load, request.warmupSeconds()) : 0;
            final LoadFigures figures = request.round() == 0 ? null : measure(load, request.round());
            if (!load.kills()) {
                nodes.check();
            }
            memory.check();
            replies.println(Json.line(new Reply(title(), null, nodes.useWithClient(), rate, figures)));
        }
    }

    private String title() {
        return system.title() + Contender.of(plan.system()).suffix();
    }

    /** Fills a store once with accounts and once with other keys, for the first load that needs them. */
    private void start(final PeerSetup cluster, final List<PeerLoad> loads) throws IOException {
        nodes.start(system, cluster, logs, plan.key());
        final Set<Boolean> filled = new HashSet<>();
        for (final PeerLoad load : loads) {
            if (system instanceof StoreSystem store
                    && load.store() != null
                    && filled.add(load.isOn(StoreLoad.Kind.TRANSFER))) {
                store.fill(cluster, load.store(), load.commandBytes());
            }
        }
    }

    /** Keeps the clients for as long as possible, because the compiler works again when a client connects. */
    private LoadMeter meter(final PeerLoad load) throws IOException, InterruptedException {
        if (connected == null || !connected.load().sharesClients(load)) {
            disconnect();
            connected = connect(load);
        }
        return connected.meter();
    }

    private Connected connect(final PeerLoad load) throws IOException, InterruptedException {
        final Contender contender = Contender.of(plan.system());
        final StoreLoad store = load.store();
        final List<PeerClient> clients;
        ClientProcesses processes = null;
        if (store == null || !(system instanceof StoreSystem storeSystem)) {
            clients = new OpenClients(system, setup, load.commandBytes()).all();
        } else if (contender.processes() == 1) {
            clients = List.of(storeSystem.connect(setup, store, load.commandBytes()));
        } else {
            clients = List.of(bank.client(store, ((TransferSystem) system).accounts(setup)));
            processes = new ClientProcesses(contender, setup, store, bank);
        }
        return new Connected(load, clients, processes, new LoadMeter(nodes, plan, clients, processes));
    }

    private void disconnect() {
        if (connected != null) {
            connected.clients().forEach(PeerClient::close);
            CloseHelper.close(connected.processes());
            connected = null;
        }
    }

    private LoadFigures measure(final PeerLoad load, final int round) throws IOException, InterruptedException {
        if (NewHosts.measures(load)) {
            disconnect();
            return newHosts.measure(load);
        }
        if (load.groupCase() != null) {
            return new GroupMeter(system, setup, nodes, plan).measure(load, round, meter(load));
        }
        if (!load.kills()) {
            return meter(load).measure(load, round);
        }
        if (load.killsLeader() && load.store() != null) {
            return killInStore(load, round);
        }
        disconnect();
        if (load.killsLeader()) {
            try (OpenClients clients = new OpenClients(system, setup, load.commandBytes())) {
                return new FailoverMeter(nodes, clients.all().get(0)).run(load, plan.warmupSeconds());
            }
        }
        PeerSetup cluster = setup;
        if (load.isOn(StoreLoad.Kind.RECOVERY)) {
            // Use a new cluster. A faster system has written more during the earlier loads,
            // and so would have more to recover.
            cluster = setup.in(load.key());
            nodes.killAll();
            FileTree.delete(cluster.folder());
            start(cluster, List.of(load));
        }
        return new RecoveryMeter(system, cluster, nodes, logs, plan.key()).run(load, memory);
    }

    /** A store has many leaders. A restarted node may lead nothing, so each round kills another one. */
    private LoadFigures killInStore(final PeerLoad load, final int round) throws IOException, InterruptedException {
        final int node = (round - 1) % setup.nodes();
        final LoadFigures figures = meter(load).measure(load, round, () -> nodes.kill(node));
        nodes.revive(node, system.nodeCommand(setup, node));
        return figures;
    }
}
