package io.balsa.node.host;

import io.balsa.client.ClientPort;
import io.balsa.client.IngressHandler;
import io.balsa.client.IngressRing;
import io.balsa.monitoring.TimeHistogram;
import io.balsa.node.replica.Replica;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Receives the requests of clients, and sends the answers.
 *
 * <p>For each request, this class measures how long the request may have waited. That is the time since the last cycle that emptied the
 * ingress ring.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ClientTraffic {
    private final @Nullable ClientPort port;
    private final @Nullable RequestQueues queues;
    private final IngressRing ingress;
    private final int batch;
    private final TimeHistogram queueTimes;
    private final ToIntFunction<IngressHandler> batchSource = this::takeBatch;
    /** The requests that are waiting arrived at this time or later. */
    private long waitingSinceNs;

    private long cycleNs;
    private boolean hasBacklog;

    /**
     * @param port null on a loop without sockets
     * @param queues null for a sole replica, whose requests wait in the ring
     * @param batch maximum number of requests per cycle
     */
    ClientTraffic(
            final @Nullable ClientPort port,
            final IngressRing ingress,
            final @Nullable RequestQueues queues,
            final int batch,
            final TimeHistogram queueTimes) {
        this.queues = queues;
        this.queueTimes = queueTimes;
        this.port = port;
        this.ingress = ingress;
        this.batch = batch;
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
        return queues == null ? 0 : measure(queues.takeIn());
    }

    /** Passes a batch of requests from the ring to the sole replica. Returns the amount of work. */
    int submit(final Replica replica, final long nowNs) {
        return replica.submit(batchSource, nowNs);
    }

    /** Passes a batch of requests from the queue of a group to its replica. Returns the amount of work. */
    int submitQueued(final Slot slot, final long nowNs) {
        return Objects.requireNonNull(queues).submit(slot, nowNs);
    }

    private int takeBatch(final IngressHandler requests) {
        return measure(ingress.poll(requests, batch));
    }

    private int measure(final int taken) {
        if (taken > 0) {
            queueTimes.record(cycleNs - waitingSinceNs, taken);
        }
        hasBacklog = !ingress.isEmpty();
        if (!hasBacklog) {
            waitingSinceNs = cycleNs;
        }
        return taken;
    }

    /** Sends the waiting answers. */
    int answer(final long nowNs) {
        return port == null ? 0 : port.doWork(nowNs);
    }

    /** Disconnects the clients, so that they look for another node. */
    void close() {
        CloseHelper.close(port);
    }
}
