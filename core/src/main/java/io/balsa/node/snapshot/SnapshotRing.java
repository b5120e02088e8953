package io.balsa.node.snapshot;

import io.balsa.snapshot.SnapshotId;
import io.balsa.statemachine.StateMemory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Passes messages between the consensus thread and the snapshot thread, in one direction. Each message has a kind, a node id and a snapshot
 * id. A message may also contain a part of a file.
 *
 * <p>A full ring rejects new messages. No data is lost, because the receiving node requests missing parts again. A message that
 * cannot be handled yet stays in the ring.
 *
 * <p>Most nodes rarely transfer snapshots. So the ring starts small. It grows only when a part of a file needs the space.
 *
 * <p>Threading: one thread offers messages. One other thread polls and checks for messages.
 */
final class SnapshotRing {
    /** Initial length of the ring in bytes. It is enough for about a thousand messages that contain no part of a file. */
    private static final int FIRST_LENGTH = 1 << 16;
    /** The longest message that the ring accepts is one eighth of the ring's length. */
    private static final int MESSAGES_PER_RING = 8;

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

    /** Handles messages from the ring. */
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

    private static final int NODE_OFFSET = 0;
    private static final int COUNT_OFFSET = 4;
    private static final int NUMBER_OFFSET = 8;
    private static final int INDEX_OFFSET = 16;
    private static final int TERM_OFFSET = 24;
    private static final int WRITER_OFFSET = 32;
    private static final int LENGTH_OFFSET = 40;
    private static final int BODY_OFFSET = 48;

    private static final Kind[] KINDS = Kind.values();

    /** A ring and its memory. */
    private record Ring(ByteBuffer memory, OneToOneRingBuffer messages) {
        static Ring of(final int length) {
            final ByteBuffer memory = ByteBuffer.allocateDirect(length + RingBufferDescriptor.TRAILER_LENGTH);
            return new Ring(memory, new OneToOneRingBuffer(new UnsafeBuffer(memory)));
        }

        boolean isEmpty() {
            return messages.consumerPosition() == messages.producerPosition();
        }
    }

    private final int fullLength;
    /** Whether an attempt to allocate the larger ring has failed. Only the larger ring has space for long parts of files. */
    private boolean isMemoryShort;

    /**
     * The ring for new messages. Only the sending thread sets this field. After it has replaced a ring, it adds no more messages to the old
     * ring.
     */
    private volatile Ring offered = Ring.of(FIRST_LENGTH);
    /** The ring that the other thread reads. That thread switches to the next ring after it has read all messages in this one. */
    private Ring polled = offered;

    private final ControlledMessageHandler decode = this::decode;
    private Handler taker = (kind, nodeId, id, number, count, buffer, offset, length) -> true;

    /** @param maxPartLength maximum length of a part in bytes */
    SnapshotRing(final int maxPartLength) {
        final int needed = Math.multiplyExact(maxPartLength + BODY_OFFSET + Long.BYTES, MESSAGES_PER_RING);
        fullLength = Math.max(2 * FIRST_LENGTH, Integer.highestOneBit(needed - 1) << 1);
    }

    /** Adds a message that contains no part of a file. */
    boolean offer(final Kind kind, final int nodeId, final SnapshotId id, final long number, final int count) {
        final int claimed = claim(kind, nodeId, id, number, count, 0);
        if (claimed < 0) {
            return false;
        }
        offered.messages().commit(claimed);
        return true;
    }

    /** Adds a message that contains a part of a file. */
    boolean offerPart(
            final int nodeId,
            final SnapshotId id,
            final int number,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final int claimed = claim(Kind.PART, nodeId, id, number, 0, length);
        if (claimed < 0) {
            return false;
        }
        final OneToOneRingBuffer ring = offered.messages();
        ring.buffer().putBytes(claimed + BODY_OFFSET, buffer, offset, length);
        ring.commit(claimed);
        return true;
    }

    /** Returns whether the ring is empty. */
    boolean isEmpty() {
        final Ring latest = offered;
        if (polled.messages() != latest.messages() && polled.isEmpty()) {
            polled = latest;
        }
        return polled.isEmpty();
    }

    /**
     * Reads messages, at most {@code limit}. Returns their number.
     *
     * @param handler handler, which must be the same in each call
     */
    int poll(final Handler handler, final int limit) {
        taker = handler;
        return isEmpty() ? 0 : polled.messages().controlledRead(decode, limit);
    }

    private Action decode(final int type, final MutableDirectBuffer buffer, final int offset, final int length) {
        final boolean taken = taker.onMessage(
                KINDS[type - 1],
                buffer.getInt(offset + NODE_OFFSET),
                new SnapshotId(
                        buffer.getLong(offset + INDEX_OFFSET),
                        buffer.getLong(offset + TERM_OFFSET),
                        buffer.getLong(offset + WRITER_OFFSET),
                        buffer.getLong(offset + LENGTH_OFFSET)),
                buffer.getLong(offset + NUMBER_OFFSET),
                buffer.getInt(offset + COUNT_OFFSET),
                polled.memory(),
                offset + BODY_OFFSET,
                length - BODY_OFFSET);
        return taken ? Action.CONTINUE : Action.ABORT;
    }

    private int claim(
            final Kind kind,
            final int nodeId,
            final SnapshotId id,
            final long number,
            final int count,
            final int bodyLength) {
        int at = tryClaim(kind, BODY_OFFSET + bodyLength);
        if (at < 0 && offered.messages().capacity() < fullLength && grow()) {
            at = tryClaim(kind, BODY_OFFSET + bodyLength);
        }
        if (at >= 0) {
            final UnsafeBuffer buffer = (UnsafeBuffer) offered.messages().buffer();
            buffer.putInt(at + NODE_OFFSET, nodeId);
            buffer.putLong(at + NUMBER_OFFSET, number);
            buffer.putInt(at + COUNT_OFFSET, count);
            buffer.putLong(at + INDEX_OFFSET, id.index(), ByteOrder.nativeOrder());
            buffer.putLong(at + TERM_OFFSET, id.term(), ByteOrder.nativeOrder());
            buffer.putLong(at + WRITER_OFFSET, id.writer(), ByteOrder.nativeOrder());
            buffer.putLong(at + LENGTH_OFFSET, id.length(), ByteOrder.nativeOrder());
        }
        return at;
    }

    /**
     * Replaces the ring with a larger one. Returns false if there is no memory. A failed allocation blocks the thread for half a second
     * while the JVM searches for free memory. So after a failure, this method tries again only if enough memory is free.
     */
    private boolean grow() {
        if (isMemoryShort && StateMemory.freeBytes() < fullLength + RingBufferDescriptor.TRAILER_LENGTH) {
            return false;
        }
        try {
            offered = Ring.of(fullLength);
            return true;
        } catch (final OutOfMemoryError e) {
            // Java also throws this error when only direct memory has run out. The heap is then intact, so the node can
            // continue.
            isMemoryShort = true;
            return false;
        }
    }

    private int tryClaim(final Kind kind, final int length) {
        final OneToOneRingBuffer ring = offered.messages();
        return length > ring.maxMsgLength()
                ? RingBuffer.INSUFFICIENT_CAPACITY
                : ring.tryClaim(kind.ordinal() + 1, length);
    }
}
