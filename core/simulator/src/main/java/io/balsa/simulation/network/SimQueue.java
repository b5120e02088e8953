package io.balsa.simulation.network;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/** The messages in flight from one node to another: accepted by the transport, but not yet handled by the other node's duty cycle. */
final class SimQueue {
    private final int mostBytes;
    private final ArrayDeque<SimMessage> held = new ArrayDeque<>();
    private int clogs;
    private int messages;
    private int bytes;
    private boolean hasRefused;

    SimQueue(final int mostBytes) {
        this.mostBytes = mostBytes;
    }

    /**
     * Returns whether a message can be accepted. This is always true if the queue is empty, because some messages are longer than a small
     * queue.
     */
    boolean hasRoomFor(final int length) {
        final boolean hasRoom = messages == 0 || bytes + length <= mostBytes;
        hasRefused |= !hasRoom;
        return hasRoom;
    }

    void add(final int length) {
        messages++;
        bytes += length;
    }

    /** Removes a message. Returns whether the sender waits for room. */
    boolean remove(final int length) {
        messages--;
        bytes -= length;
        final boolean isAwaited = hasRefused;
        hasRefused = false;
        return isAwaited;
    }

    /** Starts or ends a delay of new messages. After the last delay has ended, {@code release} gets all delayed messages. */
    void clog(final boolean begins, final Consumer<SimMessage> release) {
        clogs += begins ? 1 : -1;
        while (clogs == 0 && !held.isEmpty()) {
            release.accept(held.remove());
        }
    }

    /** Keeps a message that is delayed; returns false if there is no delay. */
    boolean hold(final SimMessage message) {
        return clogs > 0 && held.add(message);
    }

    int messages() {
        return messages;
    }
}
