package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreSystem;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.result.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Main class of the process of one trial. It prints one line for each load. */
public final class Trial {
    private static final double NS_PER_US = 1e3;
    private static final double NS_PER_MS = 1e6;

    private final TrialPlan plan;
    private final PrintStream out;
    private final List<LoadFigures> loads = new ArrayList<>();
    private final NodeProcesses nodes = new NodeProcesses();
    private final LoadMeter meter;

    private Trial(final TrialPlan plan, final PrintStream out) {
        this.plan = plan;
        this.out = out;
        meter = new LoadMeter(nodes, plan);
    }

    /**
     * Runs a plan and then exits, even after an error. The explicit exit is needed because the clients of some systems leave threads
     * running.
     *
     * @param arguments two paths: the file that contains the plan, and the file for the results
     */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        });
        final TrialPlan plan = Json.read(Path.of(arguments[0]), TrialPlan.SCHEMA);
        Json.write(Path.of(arguments[1]), run(plan, System.out));
        Runtime.getRuntime().halt(0);
    }

    /**
     * Runs a plan in this process.
     *
     * @return the results, even if the system failed
     * @throws InterruptedException if the thread is interrupted
     */
    public static PeerTrial run(final TrialPlan plan, final PrintStream out) throws InterruptedException {
        final PeerSystem system = find(plan.system());
        final String title;
        try {
            title = system.title();
        } catch (final IllegalStateException e) {
            return new PeerTrial(plan.system(), plan.system(), plan.round(), e.getMessage(), List.of(), null);
        }
        final Trial trial = new Trial(plan, out);
        return new PeerTrial(
                plan.system(), title, plan.round(), trial.measure(system), trial.loads, trial.meter.warmup());
    }

    private static PeerSystem find(final String name) {
        for (final PeerSystem system : ServiceLoader.load(PeerSystem.class)) {
            if (system.name().equals(name)) {
                return system;
            }
        }
        throw new IllegalArgumentException("no such system on the class path: name=" + name);
    }

    /** Measures a system. Returns the error, or null if there was none. */
    private @Nullable String measure(final PeerSystem system) throws InterruptedException {
        final Thread hook = new Thread(nodes::close, "end-nodes");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            runLoads(system);
            return null;
        } catch (final IOException | RuntimeException e) {
            return nodes.explain(e);
        } finally {
            nodes.close();
            removeHook(hook);
        }
    }

    private void runLoads(final PeerSystem system) throws IOException, InterruptedException {
        final Path output = Path.of(plan.output());
        final PeerSetup setup = PeerSetup.withFreePorts(
                plan.nodes(),
                plan.clients(),
                plan.durable(),
                plan.loads().stream().anyMatch(PeerLoad::kills),
                Path.of(plan.folder()),
                Path.of(plan.buffers()));
        nodes.start(system, setup, output.resolve("nodes"), plan.key());
        if (system instanceof StoreSystem store && plan.loads().get(0).store() != null) {
            new StoreMeter(store, nodes, plan).run(setup, meter, this::report);
            return;
        }
        for (int next = 0; next < plan.loads().size(); ) {
            final PeerLoad first = plan.loads().get(next);
            final List<PeerLoad> group = first.kills()
                    ? List.of(first)
                    : plan.loads().stream()
                            .skip(next)
                            .takeWhile(load -> !load.kills() && load.commandBytes() == first.commandBytes())
                            .toList();
            next += group.size();
            if (first.logMegabytes() > 0) {
                report(new RecoveryMeter(system, setup, nodes, output.resolve("nodes"), plan.key()).run(first));
            } else if (!first.killsLeader() || meter.warmup() == null) {
                try (OpenClients clients = new OpenClients(system, setup, first.commandBytes())) {
                    meter.run(group, clients.all(), this::report);
                }
            }
            if (first.killsLeader()) {
                try (OpenClients clients = new OpenClients(system, setup, first.commandBytes())) {
                    report(new FailoverMeter(nodes, clients.all().get(0)).run(first, plan.warmupSeconds()));
                }
            }
        }
    }

    private void report(final LoadFigures figures) {
        loads.add(figures);
        out.println(words(figures));
    }

    private static void removeHook(final Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The process is already shutting down, and the shutdown hook is running.
            return;
        }
    }

    private static String words(final LoadFigures figures) {
        final LatencySummary latency = figures.latency();
        if (figures.load().kills()) {
            return latency == null
                    ? String.valueOf(figures.failure())
                    : "%s, next answer after %,.0f ms"
                            .formatted(
                                    figures.load().killsLeader() ? "leader killed" : "all nodes started again",
                                    latency.maxNs() / NS_PER_MS);
        }
        return "%s: %,.0f/s, %s%.1f us of node CPU time per command%s"
                .formatted(
                        figures.load().words(),
                        figures.commandsPerSecond(),
                        latency == null
                                ? ""
                                : "p50 %,.0f us, p99 %,.0f us, "
                                        .formatted(latency.p50Ns() / NS_PER_US, latency.p99Ns() / NS_PER_US),
                        figures.nodeMicrosPerCommand(),
                        figures.failure() == null ? "" : "; " + figures.failure());
    }
}
