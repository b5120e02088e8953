package io.balsa.node.snapshot;

import io.balsa.pool.BufferPool;
import io.balsa.snapshot.SnapshotId;
import io.balsa.statemachine.StateMemory;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of one replica between its duty cycle and the snapshot thread, in one direction. Each message has a kind, a node id and
 * a snapshot id. A message may also contain a part of a file, in a buffer from the host's pool.
 *
 * <p>A full queue rejects new messages. No data is lost, because the receiving node requests missing parts again. A message that cannot be
 * handled yet stays in the queue, and delays no other replica.
 *
 * <p>Threading: one thread offers messages. One other thread polls and checks for messages.
 */
final class SnapshotQueue {
    private static final int MOST_MESSAGES = 1 << 14;
    private static final int MOST_PART_BYTES = 4 << 20;

    /** The kind of a message. */
    enum Kind {
        /**
         * This node should receive the snapshot that the given node offers. Any other snapshot is also acceptable if its index is at least
         * {@code number}. {@code count} is the value of {@code SnapshotStore.discardCount} at the time of the offer.
         */
        RECEIVE,
        /** A node requests {@code count} parts, starting with part {@code number}. */
        PULL,
        /** A part of a snapshot file. The field {@code number} identifies the part. */
        PART,
        /** A part from the given node is arriving, and is not complete yet. The snapshot field is not used. */
        ARRIVING,
        /**
         * The given node does not have the requested snapshot. The message contains the id of that node's newest snapshot, with index 0 for
         * none.
         */
        GONE,
        /** The node that should send parts is not connected, so there will be no answer. The snapshot field is not used. */
        AWAY,
        /** The given node has disconnected and gets no more parts. The snapshot field is not used. */
        LEFT,
        /** The newest snapshot of this node is damaged. */
        DAMAGED,
        /** This node has received the complete snapshot. */
        RECEIVED,
        /** This node could not receive the snapshot. */
        FAILED
    }

    /** Handles messages from the queue. */
    @FunctionalInterface
    interface Handler {
        /**
         * Handles a message. Ownership: the buffer with the bytes of a part is borrowed for the call.
         *
         * @return false if this message and all later ones must stay for the next {@link #poll}
         */
        boolean onMessage(
                Kind kind,
                int nodeId,
                SnapshotId id,
                long number,
                int count,
                ByteBuffer buffer,
                int offset,
                int length);
    }

    private record Message(
            Kind kind, int nodeId, SnapshotId id, long number, int count, UnsafeBuffer part, int length) {}

    private final BufferPool parts;

    /** Null while the queue is empty. */
    private volatile @Nullable ArrayDeque<Message> messages;

    private int partBytes;

    /** Whether an attempt to allocate the buffer for a part has failed. */
    private boolean isMemoryShort;

    /** @param parts result of {@link #newPartPool} */
    SnapshotQueue(final BufferPool parts) {
        this.parts = parts;
    }

    /** Creates the memory for all queues of one direction. It can fill eight of them. */
    static BufferPool newPartPool() {
        return new BufferPool(8L * MOST_PART_BYTES, length -> new UnsafeBuffer(ByteBuffer.allocateDirect(length)));
    }

    /** Adds a message that contains no part of a file. */
    boolean offer(final Kind kind, final int nodeId, final SnapshotId id, final long number, final int count) {
        return add(new Message(kind, nodeId, id, number, count, BufferPool.NONE, 0));
    }

    /** Adds a message that contains a part of a file. */
    boolean offerPart(
            final int nodeId,
            final SnapshotId id,
            final int number,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        // A failed allocation blocks the thread for half a second. So after a failure, try again only if enough is
        // free.
        if (parts.isExhausted() || (isMemoryShort && !parts.keeps(length) && StateMemory.freeBytes() < 2L * length)) {
            return false;
        }
        final UnsafeBuffer part;
        try {
            part = parts.take(length);
        } catch (final OutOfMemoryError e) {
            // Only direct memory has run out. The heap is intact, so the node can continue.
            isMemoryShort = true;
            return false;
        }
        part.putBytes(0, buffer, offset, length);
        return add(new Message(Kind.PART, nodeId, id, number, 0, part, length));
    }

    boolean isEmpty() {
        return messages == null;
    }

    /** Reads messages, at most {@code limit}. Returns their number. */
    int poll(final Handler handler, final int limit) {
        int count = 0;
        while (count < limit && !isEmpty()) {
            final Message next = first();
            if (!handler.onMessage(
                    next.kind, next.nodeId, next.id, next.number, next.count, next.part.byteBuffer(), 0, next.length)) {
                break;
            }
            removeFirst();
            count++;
        }
        return count;
    }

    /** Discards all messages. Neither thread may use the queue any more. */
    void clear() {
        while (!isEmpty()) {
            removeFirst();
        }
    }

    private synchronized boolean add(final Message message) {
        final ArrayDeque<Message> queue = Objects.requireNonNullElseGet(messages, ArrayDeque::new);
        if (queue.size() == MOST_MESSAGES || partBytes + message.part.capacity() > MOST_PART_BYTES) {
            parts.release(message.part);
            return false;
        }
        partBytes += message.part.capacity();
        queue.add(message);
        messages = queue;
        return true;
    }

    private synchronized Message first() {
        return Objects.requireNonNull(messages).element();
    }

    private synchronized void removeFirst() {
        final ArrayDeque<Message> queue = Objects.requireNonNull(messages);
        final UnsafeBuffer part = queue.remove().part;
        partBytes -= part.capacity();
        parts.release(part);
        messages = queue.isEmpty() ? null : queue;
    }
}
