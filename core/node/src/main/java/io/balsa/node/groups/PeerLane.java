package io.balsa.node.groups;

import io.balsa.pool.BufferPool;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;

/**
 * Carries the messages of one connection between the first loop, which owns the socket, and one further loop. A new connection gets new
 * lanes, so a message for an old connection never enters the next one.
 *
 * <p>Threading: these two loops.
 */
final class PeerLane {
    /** Type of a record with a whole message. */
    static final int MESSAGE = 1;
    /** Type of a record with the template id and the group id of a message that is still arriving. */
    static final int PART = 2;

    /** One direction. The writer fills one queue while the reader empties the other, so neither waits for the other's work. */
    static final class Pipe {
        private RecordQueue filling;
        private RecordQueue emptying;
        private volatile int filledBytes;

        Pipe(final BufferPool pool) {
            filling = new RecordQueue(pool);
            emptying = new RecordQueue(pool);
        }

        /** Returns the length of the records that the reader has not seen yet. */
        int filledBytes() {
            return filledBytes;
        }

        synchronized void add(
                final int type, final DirectBuffer head, final int offset, final int length, final ByteBuffer body) {
            final int at = filling.claim(type, length + body.remaining());
            filling.buffer().putBytes(at, head, offset, length);
            filling.buffer().putBytes(at + length, body, body.position(), body.remaining());
            filledBytes = filling.bytes();
        }

        /** Returns the oldest records. The reader removes those that it has handled. */
        RecordQueue read() {
            if (emptying.isEmpty() && filledBytes > 0) {
                swap();
            }
            return emptying;
        }

        private synchronized void swap() {
            final RecordQueue filled = filling;
            filling = emptying;
            emptying = filled;
            filledBytes = 0;
        }
    }

    final int peerId;
    final int version;
    final Pipe inbound;
    final Pipe outbound;
    /** Bytes that the first loop has read from {@link #outbound} or queued itself, but not written to the socket. */
    volatile int unsentBytes;
    /** Whether the connection has ended, or must end because of an invalid message. */
    volatile boolean isClosed;

    PeerLane(final int peerId, final int version, final BufferPool pool) {
        this.peerId = peerId;
        this.version = version;
        inbound = new Pipe(pool);
        outbound = new Pipe(pool);
    }
}
