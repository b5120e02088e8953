package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.NodeProcesses;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.EventNotes;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.run.LoadMeter;
import io.balsa.bench.run.LoadProcesses;
import io.balsa.bench.run.LoadSender;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.run.SentLoad;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.rig.machine.ProcessMeter;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Connects the clients of a system, measures a load and its event with a {@link LoadMeter}, and turns the result into {@link LoadFigures}.
 * It keeps the clients for as long as possible, because the compiler works again when a client connects.
 */
final class TrialLoads {
    private static final double NS_PER_US = 1e3;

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

    /** Knows the transfers of all client processes. A system with one client process has its own bank. */
    private final Bank bank = new Bank();

    private @Nullable PeerLoad connectedFor;
    private List<PeerClient> clients = List.of();
    private PeerSender local = new PeerSender(List.of(), 0);

    /** If not null, they send the loads, and the clients only check the data. */
    private @Nullable LoadProcesses generators;

    /** Connected from the first load with a greedy client on. It is the last of the clients. */
    private @Nullable ReusedPort greedy;

    /** What happens to the cluster. It begins with the measured part. */
    @FunctionalInterface
    interface Event {
        void cause(EventNotes notes) throws IOException, InterruptedException;
    }

    /** A time, and the processor times of the nodes and of the clients. */
    private record Times(long wallNs, long nodesNs, long clientsNs) {}

    TrialLoads(final PeerSystem system, final TrialNodes nodes, final TrialPlan plan) {
        this.system = system;
        this.nodes = nodes;
        this.plan = plan;
        processes = nodes.processes();
        meter = new LoadMeter(this::use, processes.isLocal(), () -> {});
    }

    private void connect(final PeerLoad load) throws IOException, InterruptedException {
        if (connectedFor != null && connectedFor.sharesClients(load)) {
            return;
        }
        disconnect();
        final PeerSetup setup = nodes.setup();
        final StoreLoad store = load.store();
        final int count = Contender.of(plan.system()).processes();
        if (store == null || !(system instanceof StoreSystem storeSystem)) {
            clients = new OpenClients(system, setup, load.commandBytes()).all();
        } else if (count == 1) {
            clients = List.of(storeSystem.connect(setup, store, load.commandBytes()));
        } else {
            clients = List.of(bank.client(store, ((TransferSystem) system).accounts(setup)));
            generators = startGenerators(store, count);
        }
        local = new PeerSender(clients, plan.seconds());
        connectedFor = load;
        processes.findDescendants();
    }

    private LoadProcesses startGenerators(final StoreLoad store, final int count)
            throws IOException, InterruptedException {
        final String heap = HEAP_MEGABYTES / count + "m";
        final List<String> command = nodes.setup().java(PeerSender.class, 0, "-Xms" + heap, "-Xmx" + heap);
        final LoadProcesses started = new LoadProcesses(
                Collections.nCopies(count, processes.local()), machine -> command, number -> plan.log(), () -> {});
        started.connect(i -> new PeerSender.Setup(plan.system(), store, i), PeerSender.Setup.class, CONNECT_SECONDS);
        return started;
    }

    void disconnect() {
        clients.forEach(PeerClient::close);
        CloseHelper.close(generators);
        clients = List.of();
        generators = null;
        greedy = null;
        connectedFor = null;
    }

    /** Returns a client, whose tags start at 0. */
    CommandPort port(final PeerLoad load) throws IOException, InterruptedException {
        connect(load);
        local.ports().get(0).begin();
        return local.ports().get(0);
    }

    /** Returns what the nodes, the client processes and this process have used. */
    ProcessUse use() throws IOException {
        return processes.use().plus(own.readOwn());
    }

    /** Runs a load without recording it, and returns its rate. */
    double send(final PeerLoad load, final double seconds) throws IOException, InterruptedException {
        connect(load);
        return senderOf(load, new EventNotes(seconds))
                .send(specOf(load).slice(seconds), null, new CompletableFuture<>())
                .commandsPerSecond();
    }

    /** The sender of a load with a greedy client runs that client for as long as the load, and notes its rate. Its failures fail the load. */
    private LoadSender senderOf(final PeerLoad load, final EventNotes notes) {
        if (!load.hasGreedyClient()) {
            return this::send;
        }
        if (greedy == null) {
            final PeerClient client = system.connect(nodes.setup(), load.commandBytes());
            clients = Stream.concat(clients.stream(), Stream.of(client)).toList();
            greedy = new ReusedPort(client);
        }
        final ReusedPort port = greedy;
        return (spec, hlog, end) -> {
            port.begin();
            final LoadWindow window = spec.startingAt(System.nanoTime());
            try (RunningLoad greed = new RunningLoad(
                    List.of(LoadGenerator.of(port, load.outstanding(), null, window, LatencyTrack.unread(), null)))) {
                final SentLoad sent = send(spec, hlog, end);
                final LoadResult result = greed.result();
                notes.fact(PeerLoad.GREEDY_RATE, result.answeredPerSecond());
                final String failure = result.failure(0);
                return failure == null ? sent : sent.failed("greedy client: " + failure);
            }
        };
    }

    private SentLoad send(final LoadSpec load, final @Nullable Path hlog, final CompletableFuture<?> end)
            throws IOException, InterruptedException {
        if (generators == null) {
            return local.send(load, hlog, end);
        }
        final SentLoad sent = generators.send(load, hlog, end);
        bank.count(
                sent.outcomes().operations(),
                sent.outcomes().operations() - sent.outcomes().failed());
        return sent;
    }

    /** Several threads use random gaps. With equal gaps, they would all send at the same moments. */
    private LoadSpec specOf(final PeerLoad load) {
        final int rate = load.ratePerSecond();
        return new LoadSpec(
                load.key(),
                load.ownOutstanding(),
                !load.hasRate()
                        ? null
                        : local.ports().size() == 1 ? Arrivals.constant(rate) : Arrivals.poisson(rate, 0),
                load.isCold() ? 0 : plan.warmupSeconds(),
                load.endsWithEvent() ? PeerSender.UNTIL_FINISHED : plan.seconds());
    }

    /** Measures a load. It ends after the planned time, unless it {@linkplain PeerLoad#endsWithEvent ends with its event}. */
    LoadFigures measure(final PeerLoad load, final int round, final Event event)
            throws IOException, InterruptedException {
        final EventNotes notes = new EventNotes(plan.seconds());
        if (!load.sends()) {
            final long startNs = System.nanoTime();
            event.cause(notes);
            return LoadFigures.ofRecovery(load, System.nanoTime() - startNs, 0).with(notes.facts());
        }
        connect(load);
        final LoadSpec spec = specOf(load);
        final String hlog = "hlog/" + plan.system() + "-" + round + "-" + load.key() + ".hlog";
        final Path file = Path.of(plan.output(), hlog);
        final LoadMeter.Measured<Times> measured = meter.measure(senderOf(load, notes), spec, file, sending -> {
            final Times before = since(new Times(0, 0, 0));
            event.cause(notes);
            if (!load.endsWithEvent()) {
                sending.await(sending.window().endNs());
            } else {
                sending.finish();
            }
            return since(before);
        });
        clients.forEach(PeerClient::check);
        final SentLoad sent = measured.sent();
        final Histogram latencies = !load.endsWithEvent()
                ? sent.latencies(spec.name())
                : keepCounted(file, spec.name(), measured.window().measureFromNs(), notes);
        final Times used = measured.seen();
        final double commands = Math.max(1, sent.commandsPerSecond() * Math.min(spec.seconds(), used.wallNs / 1e9));
        final Disturbance disturbance = measured.disturbance();
        return new LoadFigures(
                load,
                sent.shortfall(),
                sent.commandsPerSecond(),
                latencies.getTotalCount() == 0 ? null : LatencySummary.of(latencies),
                used.nodesNs / NS_PER_US / commands,
                used.clientsNs / NS_PER_US / commands,
                disturbance == null ? null : disturbance.refusedShare(),
                disturbance == null ? null : disturbance.othersShare(),
                0,
                hlog,
                measured.use().compilerShare(),
                null,
                notes.facts());
    }

    private Times since(final Times earlier) throws IOException {
        final long clientsNs = ProcessMeter.processorNs(ProcessHandle.current())
                + processes.local().processorNs();
        return new Times(
                System.nanoTime() - earlier.wallNs,
                processes.processorNs() - earlier.nodesNs,
                clientsNs - earlier.clientsNs);
    }

    /** Removes the intervals that do not count for an event from a file, and returns the sum of the others. */
    private static Histogram keepCounted(final Path file, final String tag, final long fromNs, final EventNotes notes)
            throws IOException {
        final List<Histogram> intervals = HistogramLog.read(file, tag);
        final long originNs = fromNs - intervals.get(0).getStartTimeStamp() * 1_000_000;
        intervals.removeIf(each -> each.getTotalCount() == 0
                || !notes.counts(
                        originNs + each.getStartTimeStamp() * 1_000_000,
                        originNs + each.getEndTimeStamp() * 1_000_000));
        HistogramLog.write(file, intervals);
        return HistogramLog.sum(intervals);
    }
}
