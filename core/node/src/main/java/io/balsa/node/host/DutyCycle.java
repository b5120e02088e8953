package io.balsa.node.host;

import io.balsa.network.Transport;
import io.balsa.node.replica.Replica;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;

/**
 * The work of a {@link Loop}. {@link #cycle} shows the order of the steps.
 *
 * <p>A cycle reads all inputs, drains the core once, and sends all outputs. Under load, each cycle therefore handles a batch of requests,
 * and batching needs no timer. {@link CyclePace} decides when a cycle begins, and {@link RoundPace} when it takes requests.
 *
 * <p>Threading: one thread at a time. Errors: any exception ends the agent with an {@link AgentTerminationException}.
 */
public final class DutyCycle implements Agent {
    private final CyclePace pace;
    private final HostRest rest;
    private final Transport peers;
    private final Chores chores;
    private final ClientTraffic clients;
    private final DiskWork disk;
    private final Replicas replicas;
    private final BooleanSupplier isPending;

    private volatile @Nullable Throwable stopReason;

    DutyCycle(
            final CyclePace pace,
            final HostRest rest,
            final Transport peers,
            final Chores chores,
            final ClientTraffic clients,
            final DiskWork disk,
            final Replicas replicas) {
        this.pace = pace;
        this.rest = rest;
        this.peers = peers;
        this.chores = chores;
        this.clients = clients;
        this.disk = disk;
        this.replicas = replicas;
        pace.allowSleep(rest::quietTicks, tickNs -> tick(tickNs, 0));
        isPending = () -> disk.isPending() || clients.isPending() || replicas.isPending() || chores.isPending();
    }

    @Override
    public String roleName() {
        return "consensus";
    }

    @Override
    public int doWork() {
        final Throwable reason = stopReason;
        if (reason != null) {
            throw new AgentTerminationException(reason);
        }
        int workCount = 0;
        chores.enter();
        try {
            workCount = cycle();
            pace.endCycle(workCount);
            return workCount;
        } catch (final Throwable e) {
            throw new AgentTerminationException(e);
        } finally {
            chores.leave(workCount);
        }
    }

    private int cycle() {
        // Inputs
        if (clients.mayPause() && !isPending.getAsBoolean()) {
            pace.pause(clients.dueInNs());
        }
        int work = pace.takeInArrivals(isPending, drainDueInNs()) + clients.receive();
        final long nowNs = pace.beginCycle();
        work += chores.doWork();
        work += peers.doWork(nowNs);
        work += clients.beginCycle(nowNs, pace.wasIdle());
        work += disk.takeInSyncs();
        work += takeInTime(nowNs);
        rest.update(nowNs);

        // Outputs. First drain the core, which sends the new entries to the followers. Then start the local sync. A
        // commit waits for the followers, so they should get the entries as early as possible.
        work += replicas.drain(clients.batchSource(), nowNs);
        rest.endOn(replicas.submittedWork(), nowNs);
        peers.flush();
        work += disk.startSync();
        work += rest.endOn(replicas.apply(nowNs), nowNs);
        work += clients.answer(nowNs);
        replicas.endCycle();
        work += rest.endOn(disk.doWorkInline(), nowNs);
        peers.flush();
        return work;
    }

    private long drainDueInNs() {
        return replicas.isPending() ? 0 : Math.min(replicas.drainDueInNs(), clients.dueInNs());
    }

    private int takeInTime(final long nowNs) {
        if (!pace.takeTick(nowNs)) {
            return 0;
        }
        tick(nowNs, pace.missedTicks());
        return 1;
    }

    private void tick(final long nowNs, final long missedTicks) {
        replicas.tick(nowNs, missedTicks);
        chores.tick(nowNs);
        disk.tick(nowNs);
    }

    /**
     * Ends the duty cycle. This method also runs directly after a fatal error, so open requests fail without waiting for the node to be
     * closed.
     */
    @Override
    public void onClose() {
        rest.close();
        replicas.forEach(Replica::close);
        clients.close();
        disk.close();
        chores.close();
    }

    /**
     * Stops this agent after another agent of the node has failed. The node then sends no more votes or acknowledgements. Any thread may
     * call this.
     */
    public void stop(final Throwable reason) {
        stopReason = reason;
    }

    /** Returns the error that has stopped the node, or null. Any thread may call this. */
    @Nullable
    public Throwable stopReason() {
        return stopReason;
    }

    /** See {@link CyclePace#cycleStartNs}. */
    long cycleStartNs() {
        return pace.cycleStartNs();
    }

    /**
     * Lets a node without threads sleep after a cycle that had no work. Returns the nanoseconds until the next cycle is due, unless an input
     * arrives earlier.
     */
    public long beginSleep() {
        return chores.isPending() ? 0 : Math.min(pace.beginSleep(), drainDueInNs());
    }

    /** Returns the nanoseconds from now until the next tick, at least 0. Until then, only new inputs and held requests bring work. */
    public long untilNextTickNs() {
        return pace.untilNextTickNs();
    }

    /** Returns the nanoseconds from now until the requests that {@link RoundPace} holds are due, {@link Long#MAX_VALUE} if there are none. */
    public long untilRequestsDueNs() {
        final long dueInNs = clients.dueInNs();
        return dueInNs == Long.MAX_VALUE ? dueInNs : Math.max(0, pace.leftNs(dueInNs));
    }
}
