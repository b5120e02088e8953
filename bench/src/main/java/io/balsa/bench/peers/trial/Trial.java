package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.NodeProcesses;
import io.balsa.bench.cluster.Worker;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.rig.machine.ProcessUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Worker} that owns the nodes and the clients of one system. Its first request is a {@link TrialPlan}, and each further one a
 * {@link Request}. It answers each with a {@link Reply}, and ends after a failure.
 */
public final class Trial {
    private static final double FIRST_LOAD_SECONDS = 1;

    private final TrialPlan plan;
    private final PeerSystem system;
    private final TrialNodes nodes;
    private final TrialClients clients;
    private final Events events;

    /**
     * One turn under one load.
     *
     * @param round number of the round to measure; 0 to warm up
     * @param warmupSeconds length of the load if it warms up
     */
    public record Request(PeerLoad load, int round, double warmupSeconds) {}

    /**
     * The result of a request.
     *
     * @param use what nodes and clients have used so far
     * @param warmupRate commands per second, if the request was to warm up
     * @param figures the results, if the request was to measure
     */
    public record Reply(
            String title,
            ProcessUse use,
            double warmupRate,
            @Nullable LoadFigures figures) {}

    private Trial(final TrialPlan plan, final PeerSystem system, final TrialNodes nodes, final TrialClients clients) {
        this.plan = plan;
        this.system = system;
        this.nodes = nodes;
        this.clients = clients;
        events = new Events(system, nodes, clients, plan);
    }

    /** Serves requests. SIGTERM ends all nodes and clients. */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            final TrialPlan plan = caller.take(TrialPlan.class);
            final PeerSystem system = find(plan.system());
            // This fails if the system is not installed.
            System.err.println("starting " + system.title());
            try (NodeProcesses processes = new NodeProcesses(Path.of(plan.folder()), plan::nodeLog)) {
                final TrialNodes nodes = new TrialNodes(system, plan, processes);
                try {
                    new Trial(plan, system, nodes, new TrialClients(system, nodes, plan)).serve(caller);
                } catch (final IOException | RuntimeException e) {
                    // A failed node or host explains more than the request that noticed it.
                    nodes.check();
                    throw e;
                }
            }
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

    private void serve(final Worker.Caller caller) throws IOException, InterruptedException {
        final PeerLoad first = plan.loads().get(0);
        events.start();
        if (!first.kills() && first.sends()) {
            // A cluster must not rest in the middle of its first election.
            clients.warmUp(first, FIRST_LOAD_SECONDS);
        }
        caller.answer(reply(0, null));
        while (true) {
            final Request request = caller.take(Request.class);
            final PeerLoad load = request.load();
            nodes.delayMs(load.delayMs());
            caller.answer(
                    request.round() == 0
                            ? reply(clients.warmUp(load, request.warmupSeconds()), null)
                            : reply(0, events.measure(load, request.round())));
        }
    }

    private Reply reply(final double rate, final @Nullable LoadFigures figures) throws IOException {
        events.check();
        return new Reply(system.title() + Contender.of(plan.system()).suffix(), clients.use(), rate, figures);
    }
}
