package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.peers.balsa.BadGroup;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableInteger;

/** Measures the {@link GroupCase}s on a warm cluster. Threading: one thread. */
record GroupMeter(PeerSystem system, PeerSetup setup, NodeProcesses nodes, TrialPlan plan) {
    /** Time in which groups come to rest, and a new process finishes its start. */
    private static final double SETTLE_SECONDS = 5;
    /** Rate at which the groups of a host report their last commits to the other members. */
    private static final double REPORTS_PER_SECOND = 1_000;

    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Measures a case on the running cluster, which is whole again afterwards. */
    LoadFigures measure(final PeerLoad load, final int round, final LoadMeter meter)
            throws IOException, InterruptedException {
        if (load.groupCase() == GroupCase.IDLE) {
            return idle(load, meter.port());
        }
        if (load.groupCase() == GroupCase.KILL) {
            // A restarted host leads nothing, so each round kills another one.
            return kill(load, (round - 1) % setup.nodes(), meter.port());
        }
        try (BadGroup bad = new BadGroup(setup, load.commandBytes(), load.groupCase() == GroupCase.SLOW)) {
            final LoadFigures figures = meter.measure(load, round);
            bad.check();
            return figures;
        }
    }

    private LoadFigures idle(final PeerLoad load, final CommandPort port) throws IOException, InterruptedException {
        final long bytes = nodes.liveBytes() / setup.nodes();
        sleep(SETTLE_SECONDS + setup.groupCount() / REPORTS_PER_SECOND);
        final long beforeNs = nodes.processorNs();
        sleep(plan.seconds());
        final double micros = (nodes.processorNs() - beforeNs) / 1e3 / plan.seconds() / setup.nodes();
        return LoadFigures.ofIdle(load, everyGroupNs(port), micros, bytes);
    }

    private LoadFigures kill(final PeerLoad load, final int node, final CommandPort port)
            throws IOException, InterruptedException {
        nodes.kill(node);
        final long lengthNs = everyGroupNs(port);
        nodes.revive(node, system.nodeCommand(setup, node));
        sleep(2 * SETTLE_SECONDS);
        nodes.check();
        return LoadFigures.ofRecovery(load, lengthNs, 0);
    }

    /** Sends one command to each group, and returns the time until the last answer. */
    private long everyGroupNs(final CommandPort port) {
        final long startNs = System.nanoTime();
        final MutableInteger missing = new MutableInteger(setup.groupCount());
        int sent = 0;
        while (missing.get() > 0) {
            while (sent < setup.groupCount() && port.offer(sent)) {
                sent++;
            }
            port.poll(
                    (tag, failure) -> {
                        if (failure != null) {
                            throw new IllegalStateException("a command to a group failed: " + failure);
                        }
                        missing.decrement();
                    },
                    MAX_WAIT_NS);
            if (System.nanoTime() - startNs > PeerSetup.CONNECT_TIMEOUT.toNanos()) {
                throw new IllegalStateException("timed out waiting for the groups: unanswered=" + missing);
            }
        }
        return System.nanoTime() - startNs;
    }

    private static void sleep(final double seconds) throws InterruptedException {
        Thread.sleep(Math.round(seconds * 1e3));
    }
}
