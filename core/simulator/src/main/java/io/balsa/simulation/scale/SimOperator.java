package io.balsa.simulation.scale;

import io.balsa.client.ClientException;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.tcp.SimSelector;
import io.balsa.simulation.tcp.SimTcp;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The machine of an operator, who runs the real {@code HostAdmin} and {@code GroupBackups}. While such a call blocks, the simulation goes on.
 *
 * <p>Threading: one thread, outside the events of the simulation.
 */
final class SimOperator implements ToolEnvironment, SimSelector.Owner {
    private static final String MACHINE = "operator";
    private static final long STEP_NS = 200_000;

    private final SimDisk disk = new SimDisk();
    private final SimScheduler scheduler;
    private final SimTcp tcp;
    private final SimRandom random;
    private boolean isReady;
    private long killNs;
    /** A tool may catch any exception, so this keeps what the simulation has thrown. */
    private @Nullable SimViolation violation;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    SimOperator(final SimScheduler scheduler, final SimTcp tcp, final SimRandom random) {
        this.scheduler = scheduler;
        this.tcp = tcp;
        this.random = random;
    }

    /**
     * Runs a command in a process of its own.
     *
     * @param limitMs the process is killed after this time
     * @return why the command has failed, or null
     */
    @Nullable
    String run(final long limitMs, final Runnable command) {
        killNs = scheduler.nowNs() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        tcp.join(MACHINE, this);
        String failure = null;
        try {
            ScopedValue.where(BOUND, this).run(command);
        } catch (final ClientException | IllegalArgumentException e) {
            failure = String.valueOf(e.getMessage());
        } catch (final Killed | RuntimeException e) {
            if (!isKilled()) {
                throw e;
            }
            failure = "killed";
        }
        tcp.leave(MACHINE);
        if (violation != null) {
            throw violation;
        }
        return failure;
    }

    private boolean isKilled() {
        return violation != null || scheduler.nowNs() >= killNs;
    }

    private void pass(final long ns, final boolean endsWhenReady) {
        final long untilNs = scheduler.nowNs() + ns;
        isReady = false;
        try {
            while (scheduler.nowNs() < untilNs && !(endsWhenReady && isReady) && !isKilled()) {
                scheduler.runUntil(Math.min(untilNs, scheduler.nowNs() + STEP_NS));
            }
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException e) {
            violation = SimViolation.unexpected(e);
        }
        if (isKilled()) {
            throw new Killed();
        }
    }

    @Override
    public void onReady() {
        isReady = true;
    }

    @Override
    public void onWait(final long timeoutMs) {
        pass(TimeUnit.MILLISECONDS.toNanos(timeoutMs), true);
    }

    @Override
    public void sleep(final long ns) {
        pass(ns, false);
    }

    @Override
    public long nanoTime() {
        return scheduler.nowNs();
    }

    /** A restore tells a time from a term by its size. */
    @Override
    public long timeMs() {
        return (1L << 40) + TimeUnit.NANOSECONDS.toMillis(scheduler.nowNs());
    }

    @Override
    public long nextRandom() {
        return random.nextLong();
    }

    @Override
    public Thread newThread(final Runnable task, final String name) {
        return new Thread(name) {
            @Override
            public synchronized void start() {
                task.run();
            }
        };
    }

    @Override
    public ExecutorService newThreads(final int count) {
        return new CallerThread();
    }

    @Override
    public SelectorProvider sockets() {
        return tcp.socketsOf(MACHINE);
    }

    Disk disk() {
        return disk;
    }
}
