package io.balsa.bench.peers.trial;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.ClosedLoop;
import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.OpenLoop;
import io.balsa.bench.load.Pacer;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.probe.ProcessorTime;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Runs loads on a cluster, and reads the counters of processor time at the start and the end of the measured part. */
final class LoadMeter {
    private static final double NS_PER_SECOND = 1e9;
    private static final double NS_PER_US = 1e3;
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(5);
    static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final NodeProcesses nodes;
    private final TrialPlan plan;
    private final List<PeerClient> clients;
    private final List<ReusedPort> ports;
    private final @Nullable ClientProcesses processes;

    /** @param processes if not null, they send the loads, and the clients only check the data */
    LoadMeter(
            final NodeProcesses nodes,
            final TrialPlan plan,
            final List<PeerClient> clients,
            final @Nullable ClientProcesses processes) {
        this.processes = processes;
        this.nodes = nodes;
        this.plan = plan;
        this.clients = clients;
        ports = ports(clients);
        nodes.findDescendants();
    }

    /** The number of answered commands and the processor times, at one moment. */
    private record Reading(
            long completed, long nodesNs, long clientNs, ProcessUse all, Optional<ProcessorTime> machine) {}

    private static LoadWindow window(final double leadSeconds, final double seconds) {
        return LoadWindow.of(
                System.nanoTime(),
                Math.round(leadSeconds * NS_PER_SECOND),
                Math.round(seconds * NS_PER_SECOND),
                DRAIN_NS);
    }

    /** Runs a load without recording it, and returns its rate. */
    double send(final PeerLoad load, final double seconds) {
        final LoadWindow window = window(seconds / 5, seconds * 4 / 5);
        final List<Pacer> pacers = new ArrayList<>();
        try {
            return generator(load, window, pacers).run().answeredPerSecond();
        } finally {
            pacers.forEach(Pacer::close);
        }
    }

    /** Returns a client, whose tags start at 0. */
    CommandPort port() {
        ports.get(0).begin();
        return ports.get(0);
    }

    LoadFigures measure(final PeerLoad load, final int round) throws IOException, InterruptedException {
        return measure(load, round, () -> {});
    }

    /** @param fault runs when the measured part begins */
    LoadFigures measure(final PeerLoad load, final int round, final Runnable fault)
            throws IOException, InterruptedException {
        final LoadWindow window = window(plan.warmupSeconds(), plan.seconds());
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        final List<Pacer> pacers = new ArrayList<>();
        try {
            final LoadGenerator generator = generator(load, window, pacers);
            final Future<LoadResult> result = thread.submit((Callable<LoadResult>) generator::run);
            await(result, window.measureFromNs());
            final Reading before = read(generator);
            fault.run();
            await(result, window.endNs());
            final Reading after = read(generator);
            final LoadResult done = result.get();
            clients.forEach(PeerClient::check);
            return figures(load, done, before, after, plan.system() + "-" + round + "-" + load.key());
        } catch (final ExecutionException e) {
            throw new IllegalStateException("the load failed: load=" + load.key() + ", cause=" + e.getCause(), e);
        } finally {
            pacers.forEach(Pacer::close);
            thread.shutdownNow();
        }
    }

    /**
     * Divides the load and the clients among the threads. If the rate or the number of outstanding commands is below the number of threads,
     * some threads stay unused.
     */
    private LoadGenerator generator(final PeerLoad load, final LoadWindow window, final List<Pacer> pacers) {
        if (processes != null) {
            return processes.generator(load.outstanding(), window, () -> track(load, window));
        }
        final List<LoadGenerator> parts = new ArrayList<>();
        final int whole = load.hasRate() ? load.ratePerSecond() : load.outstanding();
        ports.forEach(ReusedPort::begin);
        for (int i = 0; i < Math.min(whole, ports.size()); i++) {
            final CommandPort port = ports.get(i);
            final int share = share(whole, ports.size(), i);
            final LatencyTrack response = track(load, window);
            if (load.hasRate()) {
                // With several threads, use random gaps. With equal gaps, all threads would send at the same moments.
                final Arrivals arrivals = ports.size() == 1 ? Arrivals.constant(share) : Arrivals.poisson(share, i);
                pacers.add(new Pacer(port, window.startNs(), arrivals));
                parts.add(
                        new OpenLoop(port, arrivals, SystemNanoClock.INSTANCE, window, response, track(load, window)));
            } else {
                parts.add(new ClosedLoop(port, share, SystemNanoClock.INSTANCE, window, response));
            }
        }
        return parts.size() == 1 ? parts.get(0) : new JointLoad(parts);
    }

    /** Returns one of several nearly equal shares, which add up to the whole. */
    static int share(final int whole, final int parts, final int index) {
        return whole / parts + (index < whole % parts ? 1 : 0);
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

    private static LatencyTrack track(final PeerLoad load, final LoadWindow window) {
        final long untilMeasuredMs = TimeUnit.NANOSECONDS.toMillis(window.measureFromNs() - System.nanoTime());
        return new LatencyTrack(
                load.key(),
                window.measureFromNs(),
                window.measuredNs(),
                INTERVAL_NS,
                System.currentTimeMillis() + untilMeasuredMs);
    }

    /** Waits until a given time, or until the load fails. */
    private static void await(final Future<?> load, final long untilNs)
            throws InterruptedException, ExecutionException {
        try {
            load.get(Math.max(0, untilNs - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (final TimeoutException e) {
            return;
        }
    }

    private Reading read(final LoadGenerator generator) {
        return new Reading(
                generator.completed(),
                nodes.processorNs(),
                NodeProcesses.processorNs(ProcessHandle.current()) + (processes == null ? 0 : processes.processorNs()),
                nodes.useWithClient(),
                ProcessorTime.read());
    }

    private LoadFigures figures(
            final PeerLoad load, final LoadResult result, final Reading before, final Reading after, final String name)
            throws IOException {
        final String hlog = "hlog/" + name + ".hlog";
        HistogramLog.write(Path.of(plan.output(), hlog), result.response().intervals());
        final Histogram latencies = result.response().total();
        final double commands = Math.max(1, processes == null ? after.completed - before.completed : result.answered());
        final long nodesNs = after.nodesNs - before.nodesNs;
        final long clientNs = after.clientNs - before.clientNs;
        final Optional<ProcessorTime> machine = after.machine;
        final Optional<Double> refused =
                before.machine.flatMap(earlier -> machine.map(now -> now.refusedSince(earlier)));
        final Optional<Double> others =
                before.machine.flatMap(earlier -> machine.map(now -> now.othersSince(earlier, nodesNs + clientNs)));
        return new LoadFigures(
                load,
                result.failure(load.ratePerSecond()),
                result.answeredPerSecond(),
                latencies.getTotalCount() == 0 ? null : LatencySummary.of(latencies),
                nodesNs / NS_PER_US / commands,
                clientNs / NS_PER_US / commands,
                refused.orElse(0.0),
                others.orElse(0.0),
                0,
                hlog,
                after.all.since(before.all).compilerShare(),
                null);
    }
}
