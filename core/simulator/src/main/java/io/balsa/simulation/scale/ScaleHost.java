package io.balsa.simulation.scale;

import io.balsa.disk.SimDisk;
import io.balsa.monitoring.Metric;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.network.tcp.TcpTransport;
import io.balsa.node.HeapUse;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.SteppedEnvironment;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.RequestAlarm;
import io.balsa.simulation.tcp.SimTcp;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One process of a host. Its duty cycle and its syncs take a fixed time, whatever their work. Threading: one thread. */
final class ScaleHost {
    static final long CYCLE_NS = 100_000;

    private static final long SYNC_NS = 1_000_000;

    private final SimScheduler scheduler;
    private final SimDisk disk;
    private final SteppedHost agents;
    private final HostFaults faults;
    private NetworkCounters counters = new NetworkCounters();
    private @Nullable TcpTransport transport;
    private @Nullable Throwable failure;
    private boolean isCyclePlanned;
    private boolean isSyncPlanned;
    private boolean hasEnded;

    ScaleHost(
            final NodeConfig config,
            final SimDisk disk,
            final SimScheduler scheduler,
            final SimTcp tcp,
            final SimRandom random,
            final HostFaults faults) {
        this.faults = faults;
        faults.onStart(disk);
        this.scheduler = scheduler;
        this.disk = disk;
        final SteppedEnvironment environment =
                new SteppedEnvironment(
                        disk,
                        scheduler::nowNs,
                        random::nextLong,
                        tcp.join(config.self().host(), this::wakeUp)) {
                    @Override
                    public long timeMs() {
                        return TimeUnit.NANOSECONDS.toMillis(scheduler.nowNs());
                    }

                    @Override
                    public ExecutorService newRestoreThreads() {
                        return new CallerThread();
                    }

                    @Override
                    public Executor after(final long delayMs) {
                        return task -> scheduler.after(TimeUnit.MILLISECONDS.toNanos(delayMs), () -> {
                            task.run();
                            wakeUp();
                        });
                    }

                    @Override
                    public HeapUse heap() {
                        return faults.heap();
                    }

                    @Override
                    public Transport openTransport(
                            final NodeConfig settings,
                            final NodeIdentity identity,
                            final FrameHandler handler,
                            final int maxMessageLength,
                            final NetworkCounters ownCounters) {
                        counters = ownCounters;
                        transport = (TcpTransport)
                                super.openTransport(settings, identity, handler, maxMessageLength, ownCounters);
                        return transport;
                    }
                };
        agents = new SteppedHost(
                RaftHost.launch(environment, config, faults::newMachine, (id, reason) -> failure = reason));
        tick();
    }

    SteppedHost agents() {
        return agents;
    }

    long count(final NetworkCounter counter) {
        return counters.get(counter);
    }

    /** Returns the value of a metric that counts. */
    long counter(final String name) {
        return (long) agents.host().metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(metric -> ((Metric.Counter) metric).value().getAsDouble())
                .sum();
    }

    long connections() {
        return count(NetworkCounter.CONNECTIONS_OPENED) - count(NetworkCounter.CONNECTIONS_LOST);
    }

    long bufferBytes() {
        return Objects.requireNonNull(transport).bufferBytes();
    }

    long syncs() {
        return disk.syncCount();
    }

    /** Ends the process without a word to its peers. Returns what remains on its disk. */
    SimDisk cutPower() {
        hasEnded = true;
        return disk.afterPowerCut(SimDisk.Survival.ANY, new Random(0));
    }

    private void tick() {
        if (!hasEnded) {
            if (!faults.holdsOtherThreads(agents)) {
                agents.doSnapshotWork();
            }
            work();
            scheduler.after(Math.max(CYCLE_NS, agents.untilNextTickNs()), this::tick);
        }
    }

    private void wakeUp() {
        if (!isCyclePlanned) {
            isCyclePlanned = true;
            scheduler.after(CYCLE_NS, () -> {
                isCyclePlanned = false;
                if (!hasEnded) {
                    work();
                }
            });
        }
    }

    private void work() {
        if (agents.doConsensusWork() > 0) {
            wakeUp();
        } else {
            RequestAlarm.set(scheduler, agents, ns -> ns, this::wakeUp);
        }
        if (failure != null) {
            throw SimViolation.unexpected(failure);
        }
        faults.afterCycle(agents);
        if (!isSyncPlanned && !faults.holdsSyncs() && agents.isSyncRequested()) {
            isSyncPlanned = true;
            scheduler.after(SYNC_NS, () -> {
                isSyncPlanned = false;
                if (!hasEnded) {
                    agents.doSyncWork();
                    wakeUp();
                }
            });
        }
    }
}
