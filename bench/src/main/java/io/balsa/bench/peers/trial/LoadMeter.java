package io.balsa.bench.peers.trial;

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
import io.balsa.bench.probe.ProcessorTime;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.rig.machine.LocalMachine;
import io.balsa.rig.machine.ProcessMeter;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Runs a load and its event on a cluster, and reads the counters of processor time at the start and the end of the measured part. It keeps
 * the clients for as long as possible, because the compiler works again when a client connects.
 */
final class LoadMeter {
    static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final double NS_PER_US = 1e3;
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** A load that ends with its event has at least this many intervals. The last one also takes all later latencies. */
    private static final long EVENT_INTERVALS = 256;

    private final PeerSystem system;
    private final NodeProcesses nodes;
    private final LocalMachine clientMachine;
    private final TrialPlan plan;
    private final ProcessMeter own = new ProcessMeter();

    /** Knows the transfers of all client processes. A system with one client process has its own bank. */
    private final Bank bank = new Bank();

    private @Nullable PeerLoad connectedFor;
    private List<PeerClient> clients = List.of();
    private List<ReusedPort> ports = List.of();

    /** If not null, they send the loads, and the clients only check the data. */
    private @Nullable ClientProcesses processes;

    /** What happens to the cluster. It begins with the measured part. */
    @FunctionalInterface
    interface Event {
        void cause(EventNotes notes) throws IOException, InterruptedException;
    }

    /** The number of answered commands and the processor times, at one moment. */
    private record Reading(
            long completed, long nodesNs, long clientNs, ProcessUse all, Optional<ProcessorTime> machine) {}

    /** @param clientMachine runs further client processes */
    LoadMeter(
            final PeerSystem system,
            final NodeProcesses nodes,
            final LocalMachine clientMachine,
            final TrialPlan plan) {
        this.system = system;
        this.nodes = nodes;
        this.clientMachine = clientMachine;
        this.plan = plan;
    }

    private void connect(final PeerLoad load) throws IOException, InterruptedException {
        if (connectedFor != null && connectedFor.sharesClients(load)) {
            return;
        }
        disconnect();
        final PeerSetup setup = nodes.setup();
        final StoreLoad store = load.store();
        if (store == null || !(system instanceof StoreSystem storeSystem)) {
            clients = new OpenClients(system, setup, load.commandBytes()).all();
        } else if (Contender.of(plan.system()).processes() == 1) {
            clients = List.of(storeSystem.connect(setup, store, load.commandBytes()));
        } else {
            clients = List.of(bank.client(store, ((TransferSystem) system).accounts(setup)));
            processes = new ClientProcesses(clientMachine, plan, setup, store, bank);
        }
        ports = ports(clients);
        connectedFor = load;
        nodes.findDescendants();
    }

    void disconnect() {
        clients.forEach(PeerClient::close);
        CloseHelper.close(processes);
        clients = List.of();
        processes = null;
        connectedFor = null;
    }

    /** Returns a client, whose tags start at 0. */
    CommandPort port(final PeerLoad load) throws IOException, InterruptedException {
        connect(load);
        ports.get(0).begin();
        return ports.get(0);
    }

    /** Returns what the nodes, the client processes and this process have used. */
    ProcessUse use() throws IOException {
        return nodes.use().plus(clientMachine.use()).plus(own.readOwn());
    }

    /** Runs a load without recording it, and returns its rate. */
    double send(final PeerLoad load, final double seconds) throws IOException, InterruptedException {
        connect(load);
        final LoadWindow window =
                LoadWindow.of(System.nanoTime(), nanos(seconds / 5), nanos(seconds * 4 / 5), DRAIN_NS);
        try (RunningLoad running = start(load, window, window.measuredNs())) {
            return running.result().answeredPerSecond();
        }
    }

    /** Measures a load. A load with a {@link PeerLoad#event} ends with that event, and any other load after the planned time. */
    LoadFigures measure(final PeerLoad load, final int round, final Event event)
            throws IOException, InterruptedException {
        final EventNotes notes = new EventNotes(plan.seconds());
        if (!load.sends()) {
            final long startNs = System.nanoTime();
            event.cause(notes);
            return LoadFigures.ofRecovery(load, System.nanoTime() - startNs, 0).with(notes.facts());
        }
        connect(load);
        final boolean endsWithEvent = load.event() != null;
        final long plannedNs = nanos(plan.seconds());
        final LoadWindow window = endsWithEvent
                ? LoadWindow.of(
                        System.nanoTime(),
                        nanos(plan.warmupSeconds()),
                        PeerSetup.LONGEST_REST.toNanos(),
                        PeerSetup.CONNECT_TIMEOUT.toNanos())
                : LoadWindow.of(System.nanoTime(), nanos(plan.warmupSeconds()), plannedNs, DRAIN_NS);
        try (RunningLoad running =
                start(load, window, Math.max(plannedNs, endsWithEvent ? EVENT_INTERVALS * INTERVAL_NS : 0))) {
            running.await(window.measureFromNs());
            final Reading before = read(running);
            event.cause(notes);
            if (endsWithEvent) {
                running.finish();
            } else {
                running.await(window.endNs());
            }
            final Reading after = read(running);
            final LoadResult result = running.result();
            clients.forEach(PeerClient::check);
            final List<Histogram> intervals = result.response().intervals();
            if (endsWithEvent) {
                final long originNs = window.measureFromNs() - intervals.get(0).getStartTimeStamp() * 1_000_000;
                intervals.removeIf(each -> each.getTotalCount() == 0
                        || !notes.counts(
                                originNs + each.getStartTimeStamp() * 1_000_000,
                                originNs + each.getEndTimeStamp() * 1_000_000));
            }
            return figures(load, round, result, intervals, before, after).with(notes.facts());
        }
    }

    private static long nanos(final double seconds) {
        return Math.round(seconds * 1e9);
    }

    /**
     * Divides the load and the clients among the threads. If the rate or the number of outstanding commands is below the number of threads,
     * some threads stay unused.
     */
    private RunningLoad start(final PeerLoad load, final LoadWindow window, final long trackedNs) {
        final Supplier<LatencyTrack> tracks =
                () -> LatencyTrack.from(load.key(), window.measureFromNs(), trackedNs, INTERVAL_NS);
        if (processes != null) {
            return new RunningLoad(processes.parts(load.outstanding(), window, tracks));
        }
        final List<LoadGenerator> parts = new ArrayList<>();
        final int whole = load.hasRate() ? load.ratePerSecond() : load.outstanding();
        ports.forEach(ReusedPort::begin);
        for (int i = 0; i < Math.min(whole, ports.size()); i++) {
            final int share = RunningLoad.share(whole, ports.size(), i);
            // With several threads, use random gaps. With equal gaps, all threads would send at the same moments.
            final Arrivals arrivals =
                    !load.hasRate() ? null : ports.size() == 1 ? Arrivals.constant(share) : Arrivals.poisson(share, i);
            parts.add(LoadGenerator.of(ports.get(i), share, arrivals, window, tracks.get(), null));
        }
        return new RunningLoad(parts);
    }

    /**
     * Returns one {@code CommandPort} for each thread of the load. The number of threads is limited to the number of processors, because
     * each thread may poll all the time.
     */
    private static List<ReusedPort> ports(final List<PeerClient> clients) {
        final int threads = Math.min(clients.size(), Runtime.getRuntime().availableProcessors());
        final List<ReusedPort> ports = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            final List<PeerClient> group =
                    clients.subList(i * clients.size() / threads, (i + 1) * clients.size() / threads);
            ports.add(new ReusedPort(group.size() == 1 ? group.get(0) : new ClientGroup(group)));
        }
        return ports;
    }

    private Reading read(final RunningLoad running) throws IOException {
        return new Reading(
                running.completed(),
                nodes.processorNs(),
                ProcessMeter.processorNs(ProcessHandle.current()) + clientMachine.processorNs(),
                use(),
                ProcessorTime.read().filter(time -> nodes.isLocal()));
    }

    private LoadFigures figures(
            final PeerLoad load,
            final int round,
            final LoadResult result,
            final List<Histogram> intervals,
            final Reading before,
            final Reading after)
            throws IOException {
        final String hlog = "hlog/" + plan.system() + "-" + round + "-" + load.key() + ".hlog";
        HistogramLog.write(Path.of(plan.output(), hlog), intervals);
        final Histogram latencies = HistogramLog.sum(intervals);
        final double commands = Math.max(1, processes == null ? after.completed - before.completed : result.answered());
        final long nodesNs = after.nodesNs - before.nodesNs;
        final long clientNs = after.clientNs - before.clientNs;
        final Disturbance disturbance = before.machine
                .flatMap(earlier -> after.machine.map(now -> Disturbance.between(earlier, now, nodesNs + clientNs)))
                .orElse(new Disturbance(0, 0));
        return new LoadFigures(
                load,
                result.failure(load.ratePerSecond()),
                result.answeredPerSecond(),
                latencies.getTotalCount() == 0 ? null : LatencySummary.of(latencies),
                nodesNs / NS_PER_US / commands,
                clientNs / NS_PER_US / commands,
                disturbance.refusedShare(),
                disturbance.othersShare(),
                0,
                hlog,
                after.all.since(before.all).compilerShare(),
                null,
                Map.of());
    }
}
