package io.balsa.node.host;

import io.balsa.client.ClientPort;
import io.balsa.client.IngressHandler;
import io.balsa.client.IngressRing;
import io.balsa.monitoring.TimeHistogram;
import java.util.function.ToIntFunction;

/**
 * Receives the requests of clients, and sends the answers.
 *
 * <p>For each request, this class measures how long the request may have waited. That is the time since the last cycle that emptied the
 * ingress ring.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ClientTraffic {
    private final ClientPort port;
    private final IngressRing ingress;
    private final int batch;
    private final TimeHistogram queueTimes = new TimeHistogram();
    private final ToIntFunction<IngressHandler> batchSource = this::takeBatch;
    /** The requests that are waiting arrived at this time or later. */
    private long waitingSinceNs;

    private long cycleNs;
    private boolean hasBacklog;

    /** @param batch maximum number of requests per cycle */
    ClientTraffic(final ClientPort port, final IngressRing ingress, final int batch) {
        this.port = port;
        this.ingress = ingress;
        this.batch = batch;
    }

    /**
     * Reads the requests from clients that run in the same process as the node. Requests from other processes arrive through the selector.
     */
    int receive() {
        return port.takeIn();
    }

    /** Returns whether another thread has submitted a request that is still waiting. */
    boolean isPending() {
        return port.isPending();
    }

    /**
     * Begins a cycle.
     *
     * @param wasIdle whether the node was idle before this cycle; new requests then had no waiting time
     */
    void beginCycle(final long nowNs, final boolean wasIdle) {
        if (wasIdle && !hasBacklog) {
            waitingSinceNs = nowNs;
        }
        cycleNs = nowNs;
    }

    /** Passes a batch of client requests to a replica. Returns the amount of work. */
    int submit(final Slot slot, final long nowNs) {
        return slot.replica().submit(batchSource, nowNs);
    }

    private int takeBatch(final IngressHandler requests) {
        final int taken = ingress.poll(requests, batch);
        if (taken > 0) {
            queueTimes.record(cycleNs - waitingSinceNs, taken);
        }
        hasBacklog = !ingress.isEmpty();
        if (!hasBacklog) {
            waitingSinceNs = cycleNs;
        }
        return taken;
    }

    /** Returns a histogram of how long requests waited until the core accepted them. */
    TimeHistogram queueTimes() {
        return queueTimes;
    }

    /** Sends the waiting answers. */
    int answer(final long nowNs) {
        return port.doWork(nowNs);
    }

    /** Disconnects the clients, so that they look for another node. */
    void close() {
        port.close();
    }
}
