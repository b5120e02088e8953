package io.balsa.protobuf.mixed;

import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.protobuf.WireFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;

/** Loses, repeats and delays messages. The receiver gets the bytes that the sender has encoded. */
final class Network {
    private record Packet(long number, int senderId, Message message, byte[] bytes, boolean isLost) {}

    private final Random random;
    private final History history;
    private final IntFunction<Peer> peers;
    private final Map<Long, List<Packet>> packetsByStep = new HashMap<>();
    private final Map<List<Integer>, Long> newestAppends = new HashMap<>();
    private Set<Integer> separated = Set.of();
    private int faultPercent;
    private long step;
    private long sentCount;

    Network(final Random random, final History history, final IntFunction<Peer> peers) {
        this.random = random;
        this.history = history;
        this.peers = peers;
    }

    /** Sets the chance of each of a loss, a repetition and a long delay. */
    void setFaultPercent(final int percent) {
        faultPercent = percent;
    }

    /** Cuts the links between these nodes and the others, and restores all other links. */
    void separate(final Integer... nodeIds) {
        history.trace("separated: " + List.of(nodeIds));
        separated = Set.copyOf(List.of(nodeIds));
    }

    void send(final int senderId, final byte[] bytes) {
        final Message message = WireFormat.RAFTPB.decode(bytes);
        sentCount++;
        do {
            final boolean isLost =
                    isFault() || separated.contains(senderId) != separated.contains(Ids.numberOf(message.toId()));
            final long delay = random.nextInt(1, isFault() ? 120 : 3);
            packetsByStep
                    .computeIfAbsent(step + delay, due -> new ArrayList<>())
                    .add(new Packet(sentCount, senderId, message, bytes, isLost));
        } while (isFault());
    }

    void deliverNext() {
        for (final Packet packet : Objects.requireNonNullElse(packetsByStep.remove(++step), List.<Packet>of())) {
            final Message message = packet.message;
            if (!packet.isLost) {
                history.onDelivered(message);
                peers.apply(Ids.numberOf(message.toId())).step(packet.bytes);
            }
            if (message.type() == MessageType.SNAPSHOT) {
                peers.apply(packet.senderId).reportSnapshot(Ids.numberOf(message.toId()), !packet.isLost);
            } else if (message.type() == MessageType.APPEND) {
                noteFault(packet, Ids.numberOf(message.fromId()), Ids.numberOf(message.toId()));
            }
        }
    }

    private void noteFault(final Packet append, final int from, final int to) {
        final long newest = newestAppends.getOrDefault(List.of(from, to), 0L);
        if (append.isLost) {
            history.saw(Situation.LOST_APPEND, from, to);
        } else if (append.number > newest) {
            newestAppends.put(List.of(from, to), append.number);
        } else {
            history.saw(append.number == newest ? Situation.REPEATED_APPEND : Situation.REORDERED_APPEND, from, to);
        }
    }

    private boolean isFault() {
        return random.nextInt(100) < faultPercent;
    }
}
