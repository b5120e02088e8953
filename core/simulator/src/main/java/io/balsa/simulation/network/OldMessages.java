package io.balsa.simulation.network;

import io.balsa.network.PeerMessage;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the last message of each kind that a node got from another one in each term. A faulty network may deliver them again.
 *
 * <p>Threading: one thread.
 */
final class OldMessages {
    private static final int TERM_OFFSET = PeerMessage.BLOCK_OFFSET + Long.BYTES;

    private record Kind(int from, int to, int templateId, long term) {}

    private final Map<Kind, SimMessage> kept = new LinkedHashMap<>();

    /** A message has arrived. */
    void keep(final SimMessage message) {
        final Kind kind = new Kind(
                message.from(),
                message.to(),
                PeerMessage.templateId(message.buffer(), 0),
                message.length() < TERM_OFFSET + Long.BYTES
                        ? 0
                        : message.buffer().getLong(TERM_OFFSET, ByteOrder.LITTLE_ENDIAN));
        kept.put(kind, message.copy());
    }

    /** Returns the messages that a node got on connections that are still open, oldest first. */
    List<SimMessage> to(final int nodeId) {
        final List<SimMessage> old = new ArrayList<>();
        for (final SimMessage message : kept.values()) {
            final SimConnection connection = message.connection();
            if (message.to() == nodeId && connection.isUp() && connection.session() == message.session()) {
                old.add(message);
            }
        }
        return old;
    }
}
