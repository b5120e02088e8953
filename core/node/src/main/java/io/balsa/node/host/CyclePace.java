package io.balsa.node.host;

import io.balsa.node.Arrivals;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.node.events.FlightEvents;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;

/**
 * Decides when the next duty cycle begins, and whether a tick is due in it.
 *
 * <p>After a cycle without work, the thread waits in the selector. It wakes up for an input, for work from another thread, or for the next
 * tick. So an idle node uses no CPU core, but still handles each message at once. If there are free cores, {@link NodeSetting#IDLE_SPIN_US}
 * lets the thread spin for some time before it waits in the selector.
 *
 * <p>A {@linkplain HostRest resting} node sleeps through several ticks, and runs them when it wakes up, before any input. So the core sees
 * ticks and inputs in the same order as without sleep. Leases depend on this order: see {@link io.balsa.consensus.RaftStatus#quietTicks}.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class CyclePace {
    private final int nodeId;
    private final NanoClock clock;
    private final Arrivals arrivals;
    private final TickSource ticks;
    private final boolean waitsWhenIdle;
    private final long spinNs;

    private LongUnaryOperator quietTicks = nowNs -> 0;
    private LongConsumer lateTick = tickNs -> {};
    private boolean wasIdle;
    private long idleSinceNs;
    /** Opaque, because the probes read it, and nothing that it would publish. */
    private final AtomicLong cycleStartNs = new AtomicLong();

    CyclePace(final NodeConfig config, final NanoClock clock, final Arrivals arrivals) {
        nodeId = config.nodeId();
        this.clock = clock;
        this.arrivals = arrivals;
        ticks = new TickSource(PartSettings.timing(config).tickNs(), clock.nanoTime());
        waitsWhenIdle = config.threadingMode() != ThreadingMode.INVOKER;
        spinNs = TimeUnit.MICROSECONDS.toNanos(config.get(NodeSetting.IDLE_SPIN_US));
    }

    /**
     * Allows the thread to sleep through ticks.
     *
     * @param ticksAt returns through how many ticks after a given time the thread can sleep
     * @param tick runs such a tick afterwards, and gets the time at which it was due
     */
    void allowSleep(final LongUnaryOperator ticksAt, final LongConsumer tick) {
        if (arrivals.tryRunBeforeInputs(this::endSleep)) {
            quietTicks = ticksAt;
            lateTick = tick;
        }
    }

    /** Plans a sleep, and returns its length in nanoseconds. */
    long beginSleep() {
        final long nowNs = clock.nanoTime();
        return ticks.beginSleep(quietTicks.applyAsLong(nowNs), nowNs);
    }

    private void endSleep() {
        if (ticks.isSleeping()) {
            ticks.endSleep(clock.nanoTime(), lateTick);
        }
    }

    /** Returns whether a tick is due. If so, schedules the next tick. */
    boolean takeTick(final long nowNs) {
        return ticks.take(nowNs);
    }

    /** See {@link TickSource#missedTicks}. */
    long missedTicks() {
        return ticks.missedTicks();
    }

    /** Returns whether the last cycle had no work. */
    boolean wasIdle() {
        return wasIdle;
    }

    /** Sleeps until a time after the start of the last cycle. No input ends this sleep, so no input costs a wake-up. */
    void pause(final long afterStartNs) {
        if (waitsWhenIdle) {
            LockSupport.parkNanos(this, leftNs(afterStartNs));
            wasIdle = false;
        }
    }

    /** Returns the nanoseconds from now until a time after the start of the last cycle. */
    long leftNs(final long afterStartNs) {
        return cycleStartNs.getPlain() + afterStartNs - clock.nanoTime();
    }

    /**
     * Reads the inputs. If the last cycle had no work, waits for inputs first.
     *
     * @param isPending whether another thread has new work for the cycle; if so, this method does not wait
     * @param mostWaitNs longest time to wait
     */
    int takeInArrivals(final BooleanSupplier isPending, final long mostWaitNs) {
        if (!wasIdle || !waitsWhenIdle || spins()) {
            endSleep();
            return arrivals.poll();
        }
        arrivals.prepareToWait();
        if (isPending.getAsBoolean()) {
            arrivals.cancelWait();
            return arrivals.poll();
        }
        final int inputs = arrivals.await(Math.min(beginSleep(), mostWaitNs));
        endSleep();
        return inputs;
    }

    /** Returns the start time of this cycle in nanoseconds. If the previous cycle took too long, reports a stall to the Flight Recorder. */
    long beginCycle() {
        final long nowNs = clock.nanoTime();
        final long lastNs = cycleStartNs.getPlain();
        if (!wasIdle && nowNs - lastNs >= FlightEvents.STALL_NS && lastNs != 0) {
            FlightEvents.stalled(nodeId, "cycle", nowNs - lastNs);
        }
        cycleStartNs.setOpaque(nowNs);
        return nowNs;
    }

    /** Returns when the last cycle began, 0 before the first one. Any thread may call this. */
    long cycleStartNs() {
        return cycleStartNs.getOpaque();
    }

    void endCycle(final int workCount) {
        if (workCount == 0 && !wasIdle && spinNs > 0) {
            idleSinceNs = clock.nanoTime();
        }
        wasIdle = workCount == 0;
    }

    /** Returns the nanoseconds from now until the next tick, at least 0. */
    long untilNextTickNs() {
        return ticks.untilNextNs(clock.nanoTime());
    }

    /** Returns whether the thread spins instead of blocking. The thread spins only for {@code spinNs} after its last work. */
    private boolean spins() {
        return spinNs > 0 && clock.nanoTime() - idleSinceNs < spinNs;
    }
}
