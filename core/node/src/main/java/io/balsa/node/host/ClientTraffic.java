package io.balsa.node.host;

import io.balsa.client.request.WaitReason;
import io.balsa.client.request.WaitTimes;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.monitoring.TimeHistogram;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Receives the requests of clients, and sends the answers.
 *
 * <p>For each request, this class measures how long the request may have waited. That is the time since the last cycle that emptied the
 * ingress ring. {@link RoundPace} decides when requests leave that ring.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ClientTraffic {
    /** A batch of this length takes longer to copy and to write than to begin. */
    private static final int LONG_BATCH_BYTES = 256 << 10;

    private final @Nullable ClientPort port;
    private final @Nullable IntSupplier queues;
    private final IngressRing ingress;
    private final int batch;
    private final int fullBytes;
    private final TimeHistogram queueTimes;
    private final Replicas replicas;
    private final RoundPace rounds;
    private final WaitTimes.Timer roundTimer;
    private final ToIntFunction<IngressHandler> batchSource = this::takeBatch;
    /** The requests that are waiting arrived at this time or later. */
    private long waitingSinceNs;

    private long cycleNs;
    private boolean hasBacklog;

    // At the start of this cycle.
    private boolean isOverlapping;
    private int offeredBytes;

    /**
     * @param port null on a loop without sockets
     * @param queues moves the requests from the ring into the queues of their groups, and returns their number; null for a sole replica, whose
     *     requests wait in the ring
     * @param batch maximum number of requests per cycle
     */
    ClientTraffic(
            final @Nullable ClientPort port,
            final IngressRing ingress,
            final @Nullable IntSupplier queues,
            final int batch,
            final TimeHistogram queueTimes,
            final Replicas replicas,
            final RoundPace rounds,
            final WaitTimes.Timer roundTimer) {
        this.roundTimer = roundTimer;
        this.replicas = replicas;
        this.rounds = rounds;
        this.queues = queues;
        this.queueTimes = queueTimes;
        this.port = port;
        this.ingress = ingress;
        this.batch = batch;
        fullBytes = Math.min(LONG_BATCH_BYTES, ingress.capacityBytes() / 2);
    }

    /**
     * Reads the requests from clients that run in the same process as the node. Requests from other processes arrive through the selector.
     */
    int receive() {
        return port == null ? 0 : port.takeIn();
    }

    /** Returns whether another thread has submitted a request that is still waiting. */
    boolean isPending() {
        return port != null && port.isPending();
    }

    /**
     * Begins a cycle. Returns the amount of work.
     *
     * @param wasIdle whether the node was idle before this cycle; new requests then had no waiting time
     */
    int beginCycle(final long nowNs, final boolean wasIdle) {
        if (wasIdle && !hasBacklog) {
            waitingSinceNs = nowNs;
        }
        cycleNs = nowNs;
        if (ingress.takeQueryMark()) {
            rounds.onQuery(nowNs);
        }
        offeredBytes = ingress.waitingBytes();
        isOverlapping = offeredBytes > 0 && replicas.hasOpenCommands();
        return queues == null ? 0 : measure(rounds.holdNs(nowNs) > 0 ? 0 : queues.getAsInt());
    }

    /** Returns what passes a batch of requests from the ring to a handler, and returns their number. */
    ToIntFunction<IngressHandler> batchSource() {
        return batchSource;
    }

    private int takeBatch(final IngressHandler requests) {
        return measure(rounds.holdNs(cycleNs) > 0 ? 0 : ingress.poll(requests, batch));
    }

    private int measure(final int taken) {
        hasBacklog = !ingress.isEmpty();
        roundTimer.set(dueInNs() == Long.MAX_VALUE ? null : WaitReason.ROUND, cycleNs);
        if (taken > 0) {
            queueTimes.record(cycleNs - waitingSinceNs, taken);
            // With queues, a backlog in the ring only means that another thread has added to it.
            final boolean isFull = (hasBacklog && queues == null) || offeredBytes >= fullBytes;
            rounds.onBatch(taken, offeredBytes, isFull, isOverlapping, cycleNs);
        }
        if (!hasBacklog) {
            waitingSinceNs = cycleNs;
        }
        return taken;
    }

    /** Sends the waiting answers, and ends a round that is complete. */
    int answer(final long nowNs) {
        final int work = port == null ? 0 : port.doWork(nowNs);
        if (!rounds.isInRound() || replicas.hasOpenCommands()) {
            return work;
        }
        rounds.onAnswered(ingress.waitingBytes(), nowNs);
        // The waiting requests may be due at once.
        return work + 1;
    }

    /** Returns the nanoseconds from the start of the last cycle until waiting requests may be taken, {@link Long#MAX_VALUE} if none is held. */
    long dueInNs() {
        final long holdNs = rounds.holdNs(cycleNs);
        return holdNs > 0 && hasBacklog ? holdNs : Long.MAX_VALUE;
    }

    /** Returns whether the loop may ignore all inputs until the held requests are due. */
    boolean mayPause() {
        return rounds.isPausing() && dueInNs() != Long.MAX_VALUE && replicas.mayPause();
    }

    /** Disconnects the clients, so that they look for another node. */
    void close() {
        CloseHelper.close(port);
    }
}
