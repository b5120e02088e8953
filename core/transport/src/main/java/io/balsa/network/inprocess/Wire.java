package io.balsa.network.inprocess;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * The connection between two nodes: a ring buffer for each direction, and the state of the connection.
 *
 * <p>Each time the connection is restored, it gets a new session number. Every message contains this number. A session lasts until the
 * connection is interrupted. When a session ends, its messages are lost, even if they are still in the ring.
 *
 * <p>Threading: one node writes to each ring, and the other node reads from it. Any thread may call the methods of this class.
 */
final class Wire {
    /** The session number of a wire whose connection is interrupted. */
    static final int DOWN = 0;

    private final int lowId;
    private final OneToOneRingBuffer fromLow;
    private final OneToOneRingBuffer fromHigh;

    /** For each end of the wire, a function that wakes the node there; null if that node has not joined. */
    private volatile @Nullable Runnable lowWakeup;

    private volatile @Nullable Runnable highWakeup;
    private volatile int session = DOWN;
    private int sessionCount;
    private boolean isCut;

    Wire(final int lowId, final int ringCapacity) {
        this.lowId = lowId;
        fromLow = newRing(ringCapacity);
        fromHigh = newRing(ringCapacity);
    }

    private static OneToOneRingBuffer newRing(final int capacity) {
        return new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    OneToOneRingBuffer ringFrom(final int nodeId) {
        return nodeId == lowId ? fromLow : fromHigh;
    }

    OneToOneRingBuffer ringTo(final int nodeId) {
        return nodeId == lowId ? fromHigh : fromLow;
    }

    /** Returns the current session number, or {@link #DOWN}. */
    int session() {
        return session;
    }

    /** Wakes a node because there is work for it. Does nothing if the node has not joined. */
    void wake(final int nodeId) {
        final Runnable wakeup = nodeId == lowId ? lowWakeup : highWakeup;
        if (wakeup != null) {
            wakeup.run();
        }
    }

    /** Attaches a node to this wire, or detaches it if {@code wakeup} is null. */
    synchronized void attach(final int nodeId, final @Nullable Runnable wakeup) {
        if (nodeId == lowId) {
            lowWakeup = wakeup;
        } else {
            highWakeup = wakeup;
        }
        // Start a new session, so that the joining node gets no earlier messages.
        update(DOWN);
    }

    synchronized void setCut(final boolean newIsCut) {
        isCut = newIsCut;
        update(session);
    }

    /** Ends the given session and starts a new one, unless the given session has already ended. */
    synchronized void reset(final int endedSession) {
        update(session == endedSession ? DOWN : session);
    }

    private void update(final int before) {
        final Runnable low = lowWakeup;
        final Runnable high = highWakeup;
        int after = DOWN;
        if (low != null && high != null && !isCut) {
            after = before == DOWN ? ++sessionCount : before;
        }
        session = after;
        if (low != null) {
            low.run();
        }
        if (high != null) {
            high.run();
        }
    }
}
