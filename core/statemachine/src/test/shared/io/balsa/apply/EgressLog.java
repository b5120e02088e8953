package io.balsa.apply;

import io.balsa.client.ResponseStatus;
import io.balsa.gateway.ring.EgressHandler;
import io.balsa.gateway.ring.EgressRing;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Records the answers in the egress ring, one line each. */
final class EgressLog implements EgressHandler {
    private final List<String> lines = new ArrayList<>();

    /** Empties the ring and returns its answers. A poll that only reaches the end of the ring returns nothing, so this reads twice. */
    List<String> take(final EgressRing egress) {
        lines.clear();
        int taken = Integer.MAX_VALUE;
        while (taken > 0) {
            taken = egress.poll(this, Integer.MAX_VALUE) + egress.poll(this, Integer.MAX_VALUE);
        }
        return List.copyOf(lines);
    }

    /** Reads one answer from the ring, or none. */
    List<String> takeOne(final EgressRing egress) {
        lines.clear();
        egress.poll(this, 1);
        return List.copyOf(lines);
    }

    @Override
    public void onCommandReply(
            final long sessionId,
            final long sequence,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        lines.add(sessionId + "/" + sequence + " " + text(status, buffer, offset, length));
    }

    @Override
    public void onCommandRefusal(final long connectionId, final long sessionId, final long sequence, final int status) {
        lines.add("refusal " + connectionId + " " + sessionId + "/" + sequence + " " + ResponseStatus.of(status));
    }

    @Override
    public void onSessionOpened(
            final long gatewayId,
            final long connectionId,
            final long correlationId,
            final long sessionId,
            final int window) {
        lines.add("opened " + sessionId + " for " + gatewayId + "," + connectionId + "," + correlationId + " window "
                + window);
    }

    @Override
    public void onReply(
            final long connectionId,
            final long correlationId,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        lines.add("reply " + connectionId + "," + correlationId + " " + text(status, buffer, offset, length));
    }

    @Override
    public void onLeaderChanged(final int leaderId, final boolean self) {
        lines.add("leader " + leaderId);
    }

    private static String text(final int status, final DirectBuffer buffer, final int offset, final int length) {
        return (ResponseStatus.of(status) + " " + buffer.getStringWithoutLengthUtf8(offset, length)).trim();
    }
}
