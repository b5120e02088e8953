package io.balsa.node;

import io.balsa.client.ClientPort;
import io.balsa.client.IngressRing;
import io.balsa.consensus.Raft;
import io.balsa.monitoring.TimeHistogram;

/**
 * Receives the requests of clients and operators, and sends the answers.
 *
 * <p>For each request, this class measures how long the request may have waited. That is the time since the last cycle that emptied the
 * ingress ring.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ClientTraffic {
    private final ClientPort port;
    private final IngressRing ingress;
    private final ClientRequests requests;
    private final ChangeRequests changes;
    private final AdminRequests adminRequests;
    private final Raft raft;
    private final StageRecorder stageTimes;
    private final int batch;
    private final TimeHistogram queueTimes = new TimeHistogram();
    /** The requests that are waiting arrived at this time or later. */
    private long waitingSinceNs;

    private boolean hasBacklog;

    /** @param batch maximum number of requests per cycle */
    ClientTraffic(
            final ClientPort port,
            final IngressRing ingress,
            final ClientRequests requests,
            final ChangeRequests changes,
            final AdminRequests adminRequests,
            final Raft raft,
            final StageRecorder stageTimes,
            final int batch) {
        this.port = port;
        this.ingress = ingress;
        this.requests = requests;
        this.changes = changes;
        this.adminRequests = adminRequests;
        this.raft = raft;
        this.stageTimes = stageTimes;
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
        return port.isPending() || adminRequests.isPending();
    }

    /**
     * Passes a batch of client requests to the core, and then the requests of operators. Returns the amount of work.
     *
     * @param wasIdle whether the node was idle before this cycle; new requests then had no waiting time
     */
    int submit(final long nowNs, final boolean wasIdle) {
        final long lastIndex = raft.lastIndex();
        final int taken = takeBatch(nowNs, wasIdle);
        stageTimes.begin(lastIndex + 1, raft.lastIndex(), nowNs);
        return taken + adminRequests.doWork();
    }

    /** Takes a batch from the ingress ring. If a timer has expired, first appends an entry that sets the cluster's clock. */
    private int takeBatch(final long nowNs, final boolean wasIdle) {
        if (wasIdle && !hasBacklog) {
            waitingSinceNs = nowNs;
        }
        final int timeEntries = requests.startCycle();
        final int taken = ingress.poll(requests, batch);
        if (taken > 0) {
            queueTimes.record(nowNs - waitingSinceNs, taken);
        }
        hasBacklog = !ingress.isEmpty();
        if (!hasBacklog) {
            waitingSinceNs = nowNs;
        }
        return taken + timeEntries;
    }

    /** Returns a histogram of how long requests waited until the core accepted them. */
    TimeHistogram queueTimes() {
        return queueTimes;
    }

    /** Sends the waiting answers. Then records that all commands up to {@code appliedIndex} are answered. */
    int answer(final long nowNs, final long appliedIndex) {
        final int answered = changes.doWork() + port.doWork(nowNs);
        stageTimes.reach(CommandStage.ANSWERED, appliedIndex);
        return answered;
    }

    /** Fails the requests of operators. Disconnects the clients, so that they look for another node. */
    void close() {
        adminRequests.close();
        port.close();
    }
}
