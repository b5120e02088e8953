package io.balsa.counters;

import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.cluster.RequestAlarm;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the agents of one node in simulated time. The duty cycle runs when something has arrived, and syncs run in parallel. The meter runs
 * during both.
 *
 * <p>Threading: one thread.
 */
final class ReplayNode {
    private static final long CYCLES_NS = 20_000;
    private static final long LEAST_SYNC_NS = 200_000;
    private static final int SYNC_JITTER_NS = 100_000;
    /** Number of ticks after which the log thread also runs without a request. */
    private static final int TICKS_PER_LOOK = 10;

    private final SimScheduler scheduler;
    private final SplittableRandom random;
    private final Counts counts;
    private final Runnable step = this::step;
    private final Runnable sync = this::sync;
    private final Runnable tick = this::onTick;
    private @Nullable SteppedNode node;
    private @Nullable IntSupplier cycle;
    private @Nullable IntSupplier diskWork;
    private boolean stepPlanned;
    private boolean syncPlanned;
    private boolean tickPlanned;
    private long ticks;
    private long busyUntilNs;

    ReplayNode(final SimScheduler scheduler, final SplittableRandom random, final Counts counts) {
        this.scheduler = scheduler;
        this.random = random;
        this.counts = counts;
    }

    void start(final Environment environment, final NodeConfig config) {
        final SteppedNode started = SteppedNode.launch(environment, config, new FixedReplies(), (nodeId, reason) -> {
            throw new IllegalStateException("a node of the replay stopped: nodeId=" + nodeId, reason);
        });
        node = started;
        cycle = started::doConsensusWork;
        diskWork = () -> started.doSyncWork() + started.doSnapshotWork();
        wakeUp();
    }

    /** Lets the node run, because it has work. */
    void wakeUp() {
        if (!stepPlanned && node != null) {
            stepPlanned = true;
            final boolean inAgent = Meter.stop();
            scheduler.at(busyUntilNs, step);
            Meter.goOn(inAgent);
        }
    }

    private static int metered(final @Nullable IntSupplier work) {
        Meter.start();
        final int count = Objects.requireNonNull(work).getAsInt();
        Meter.stop();
        return count;
    }

    private void step() {
        stepPlanned = false;
        do {
            counts.add(Counter.CYCLES, 1);
        } while (metered(cycle) > 0);
        busyUntilNs = scheduler.nowNs() + CYCLES_NS;
        final SteppedNode running = Objects.requireNonNull(node);
        if (running.isSyncRequested()) {
            planSync();
        }
        RequestAlarm.set(scheduler, running, ns -> ns, this::wakeUp);
        if (!tickPlanned) {
            tickPlanned = true;
            scheduler.after(running.untilNextTickNs() + 1, tick);
        }
    }

    private void planSync() {
        if (!syncPlanned) {
            syncPlanned = true;
            scheduler.after(LEAST_SYNC_NS + random.nextInt(SYNC_JITTER_NS), sync);
        }
    }

    private void sync() {
        syncPlanned = false;
        while (metered(diskWork) > 0) {
            // Repeats until there is no more work.
        }
        wakeUp();
    }

    private void onTick() {
        tickPlanned = false;
        wakeUp();
        if (++ticks % TICKS_PER_LOOK == 0) {
            planSync();
        }
    }

    /** Closes the node after the replay. */
    void close() {
        Objects.requireNonNull(node).node().close();
    }
}
