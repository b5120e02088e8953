package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.cluster.NodeProcesses;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.measure.LoadMeter;
import io.balsa.bench.measure.LoadProcesses;
import io.balsa.bench.measure.LoadSender;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.LocalSender;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.Sending;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.measure.Usage;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.EventNotes;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.rig.machine.ProcessMeter;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The clients of any system, through which a {@link LoadMeter} measures it. They stay connected for as long as possible, because the
 * compiler works again when a client connects.
 */
final class TrialClients {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** Several clients connect at a time, because each mostly waits for the cluster. */
    private static final int MAX_CONNECTING = 32;

    /** Together, the client processes have the heap of a single client. */
    private static final int HEAP_MEGABYTES = 1_024;

    /** Time in which a client process connects. */
    private static final double CONNECT_SECONDS = 600;

    private final PeerSystem system;
    private final TrialNodes nodes;
    private final NodeProcesses processes;
    private final TrialPlan plan;
    private final ProcessMeter own = new ProcessMeter();
    private final LoadMeter meter;
    private final List<PeerClient> clients = new ArrayList<>();

    /** Knows the transfers of all client processes. A system with one client process has its own bank. */
    private final Bank bank = new Bank();

    private @Nullable PeerLoad connectedFor;
    private LocalSender local = senderOf(List.of());

    /** If not null, they send the loads, and the clients only check the data. */
    private @Nullable LoadProcesses generators;

    /** Connected from the first load with a greedy client on. It has the last of the clients. */
    private @Nullable LocalSender greedy;

    /** What happens to the cluster. It begins with the measured part. */
    @FunctionalInterface
    interface Event {
        void cause(EventNotes notes) throws IOException, InterruptedException;
    }

    TrialClients(final PeerSystem system, final TrialNodes nodes, final TrialPlan plan) {
        this.system = system;
        this.nodes = nodes;
        this.plan = plan;
        processes = nodes.processes();
        meter = new LoadMeter(this::usage, processes.isLocal(), () -> {});
    }

    /** Divides clients among threads. There are no more threads than processors, because each thread may poll all the time. */
    static LocalSender senderOf(final List<PeerClient> clients) {
        final List<CommandPort> ports = new ArrayList<>();
        final int threads = Math.min(clients.size(), Runtime.getRuntime().availableProcessors());
        for (int i = 0; i < threads; i++) {
            final List<PeerClient> group =
                    clients.subList(i * clients.size() / threads, (i + 1) * clients.size() / threads);
            ports.add(new ReusedPort(group.size() == 1 ? group.getFirst() : new ClientGroup(group)));
        }
        return new LocalSender(ports, INTERVAL_NS);
    }

    /** Connects the clients of a load unless they are connected, and returns the first. After a failure, the process must end. */
    PeerClient connect(final PeerLoad load) throws IOException, InterruptedException {
        if (connectedFor != null && connectedFor.sharesClients(load)) {
            return clients.getFirst();
        }
        disconnect();
        final PeerSetup setup = nodes.setup();
        final StoreLoad store = load.store();
        final int count = Contender.of(plan.system()).processes();
        if (store == null || !(system instanceof StoreSystem storeSystem)) {
            connectAll(setup, load.commandBytes());
        } else if (count == 1) {
            clients.add(storeSystem.connect(setup, store, load.commandBytes()));
        } else {
            clients.add(bank.client(store, ((TransferSystem) system).accounts(setup)));
            generators = startGenerators(store, count);
        }
        local = senderOf(clients);
        connectedFor = load;
        processes.findDescendants();
        return clients.getFirst();
    }

    private void connectAll(final PeerSetup setup, final int commandBytes) throws InterruptedException {
        final ExecutorService threads = Executors.newFixedThreadPool(Math.min(MAX_CONNECTING, setup.clients()));
        try {
            final List<Future<PeerClient>> connecting = new ArrayList<>();
            for (int i = 0; i < setup.clients(); i++) {
                connecting.add(threads.submit(() -> system.connect(setup, commandBytes)));
            }
            for (final Future<PeerClient> client : connecting) {
                clients.add(client.get());
            }
        } catch (final ExecutionException e) {
            disconnect();
            throw new IllegalStateException("a client cannot connect: cause=" + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }

    private LoadProcesses startGenerators(final StoreLoad store, final int count)
            throws IOException, InterruptedException {
        final String heap = HEAP_MEGABYTES / count + "m";
        final List<String> command = nodes.setup().java(TransferSender.class, 0, "-Xms" + heap, "-Xmx" + heap);
        final LoadProcesses started = new LoadProcesses(
                Collections.nCopies(count, processes.local()), _ -> command, _ -> plan.log(), () -> {});
        started.connect(
                i -> new TransferSender.Setup(plan.system(), store, i), TransferSender.Setup.class, CONNECT_SECONDS);
        return started;
    }

    void disconnect() {
        clients.forEach(PeerClient::close);
        clients.clear();
        CloseHelper.close(generators);
        generators = null;
        greedy = null;
        connectedFor = null;
    }

    /** Returns a client, whose tags start at 0. */
    CommandPort port(final PeerLoad load) throws IOException, InterruptedException {
        connect(load);
        final CommandPort port = local.ports().getFirst();
        port.begin();
        return port;
    }

    /** Returns what the nodes, the client processes and this process have used. */
    ProcessUse use() throws IOException {
        return processes.use().plus(own.readOwn());
    }

    private Usage usage() throws IOException {
        final long clientsNs = ProcessMeter.processorNs(ProcessHandle.current())
                + processes.local().processorNs();
        return new Usage(new ClusterUsage(0, processes.processorNs(), Map.of(), 0, 0), use(), clientsNs);
    }

    /** Runs a load without recording it, and returns its rate. */
    double warmUp(final PeerLoad load, final double seconds) throws IOException, InterruptedException {
        return sender(load, new EventNotes(seconds))
                .send(plan.loadOf(load, local.ports().size()).slice(seconds), null)
                .commandsPerSecond();
    }

    /** Measures a load and its event. */
    LoadFigures measure(final PeerLoad load, final int round, final Event event)
            throws IOException, InterruptedException {
        final EventNotes notes = new EventNotes(plan.seconds());
        if (!load.sends()) {
            final long startNs = System.nanoTime();
            event.cause(notes);
            return LoadFigures.ofEvent(load, System.nanoTime() - startNs, notes.facts());
        }
        final String hlog = ResultDirectory.hlog(plan.system() + "-" + round + "-" + load.key());
        final Path file = Path.of(plan.output(), hlog);
        final LoadSender sender = sender(load, notes);
        final MeasuredLoad measured =
                meter.measure(sender, plan.loadOf(load, local.ports().size()), file, _ -> event.cause(notes));
        clients.forEach(PeerClient::check);
        final Histogram latencies = load.endsWithEvent() ? keepCounted(file, measured, notes) : measured.latencies();
        return LoadFigures.of(load, measured, latencies, hlog, notes.facts());
    }

    /** Connects the clients of a load. A greedy client runs for as long as the load. Its rate is noted, and its failures fail the load. */
    private LoadSender sender(final PeerLoad load, final EventNotes notes) throws IOException, InterruptedException {
        connect(load);
        if (!load.hasGreedyClient()) {
            return this::send;
        }
        if (greedy == null) {
            clients.add(system.connect(nodes.setup(), load.commandBytes()));
            greedy = senderOf(List.of(clients.getLast()));
        }
        final LoadSender other = greedy;
        return (spec, hlog, end) -> {
            final LoadSpec closed =
                    new LoadSpec("greedy", load.outstanding(), null, spec.warmupSeconds(), spec.seconds());
            final Sending sending = new Sending(other, closed, null, () -> {});
            try {
                final SentLoad sent = send(spec, hlog, end);
                final SentLoad beside = sending.result();
                notes.fact(PeerLoad.GREEDY_RATE, beside.commandsPerSecond());
                return beside.shortfall() == null ? sent : sent.failed("greedy client: " + beside.shortfall());
            } finally {
                sending.stop();
            }
        };
    }

    private SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
        if (generators == null) {
            return local.send(load, hlog, end);
        }
        final SentLoad sent = generators.send(load, hlog, end);
        final Outcomes outcomes = sent.outcomes();
        bank.count(outcomes.operations(), outcomes.operations() - outcomes.failed());
        return sent;
    }

    /** Removes the intervals that do not count for an event from a file, and returns the sum of the others. */
    private static Histogram keepCounted(final Path file, final MeasuredLoad measured, final EventNotes notes)
            throws IOException {
        final List<Histogram> intervals =
                HistogramLog.read(file, measured.load().name());
        final long originNs = measured.fromNs() - intervals.getFirst().getStartTimeStamp() * 1_000_000;
        intervals.removeIf(each -> each.getTotalCount() == 0
                || !notes.counts(
                        originNs + each.getStartTimeStamp() * 1_000_000,
                        originNs + each.getEndTimeStamp() * 1_000_000));
        HistogramLog.write(file, intervals);
        return HistogramLog.sum(intervals);
    }
}
