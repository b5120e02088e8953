package io.balsa.bench.jmh;

import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The client of one node, without a network. It sends the commands of one session, or queries, and counts the answers.
 *
 * <p>Threading: the thread that runs the node's duty cycles.
 */
final class RingClient implements ClientPort {
    private static final long CONNECTION = 1;
    private static final int WINDOW = 1024;
    private static final int HEAD_BYTES = 64;

    private final long gatewayId;
    private final IngressRing ingress;
    private final EgressRing egress;
    private final int payloadBytes;
    private final UnsafeBuffer entry;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandEntryEncoder command = new CommandEntryEncoder();
    private final AnswerCounter answers = new AnswerCounter();
    private final GatewayCounters counters = new GatewayCounters();
    private long sequence;

    RingClient(final long gatewayId, final IngressRing ingress, final EgressRing egress, final int payloadBytes) {
        this.gatewayId = gatewayId;
        this.ingress = ingress;
        this.egress = egress;
        this.payloadBytes = payloadBytes;
        entry = new UnsafeBuffer(new byte[payloadBytes + HEAD_BYTES]);
    }

    AnswerCounter answers() {
        return answers;
    }

    /** Requests a session. {@link AnswerCounter#sessionId} shows when it is open. */
    void openSession() {
        final SessionOpenEntryEncoder open = new SessionOpenEntryEncoder()
                .wrapAndApplyHeader(entry, 0, header)
                .gatewayId(gatewayId)
                .connectionId(CONNECTION)
                .correlationId(1)
                .window(WINDOW)
                .maxSessions(1)
                .maxReplyBytes(0)
                .maxResponseBytes(0);
        if (!ingress.offerSessionOpen(CONNECTION, 1, entry, 0, open.limit())) {
            throw new IllegalStateException("the ring is full before the first request");
        }
    }

    /** Sends the next command, unless the ring is full. The command also tells the node which answers the client has received so far. */
    boolean offerCommand() {
        command.wrapAndApplyHeader(entry, 0, header)
                .sessionId(answers.sessionId())
                .sequence(sequence + 1)
                // Subtract 1, because the count includes the answer to the request that opened the session.
                .ackedSequence(answers.count() - 1);
        if (!ingress.offerCommand(CONNECTION, entry, 0, command.limit() + payloadBytes)) {
            return false;
        }
        sequence++;
        return true;
    }

    /** Sends a query unless the ring is full. A majority must confirm the query. */
    boolean offerQuery() {
        return ingress.offerQuery(CONNECTION, 1, entry, 0, payloadBytes);
    }

    /**
     * Sends a query unless the ring is full. The node may answer the query without asking other nodes. See
     * {@link IngressRing#offerRelaxedQuery}.
     */
    boolean offerRelaxedQuery(final long maxAgeNs) {
        entry.putLong(0, maxAgeNs, ByteOrder.LITTLE_ENDIAN);
        return ingress.offerRelaxedQuery(CONNECTION, 1, entry, 0, Long.BYTES + payloadBytes);
    }

    @Override
    public int doWork(final long nowNs) {
        return egress.poll(answers, Integer.MAX_VALUE);
    }

    @Override
    public GatewayCounters counters() {
        return counters;
    }

    @Override
    public void close() {
        // Nothing to close: the node owns the rings.
    }
}
