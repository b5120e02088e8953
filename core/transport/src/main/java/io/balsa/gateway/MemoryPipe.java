package io.balsa.gateway;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Transfers bytes from one thread to another through a ring of memory.
 *
 * <pre>
 *   0          readPosition             writePosition    capacity
 *   |  free     |  written, not read     |  free          |          positions only grow; offset = position % capacity
 * </pre>
 *
 * <p>Threading: one thread writes and ends the stream, one reads. A position is published after its bytes were copied. Before a thread
 * waits, it first sets a flag and then checks the positions again. The other thread first changes its position and then checks the flag. So
 * at least one thread sees the change of the other, and no wake-up is lost.
 */
final class MemoryPipe {
    private final int capacity;
    private final ByteBuffer writerView;
    private final ByteBuffer readerView;
    private final AtomicLong writePosition = new AtomicLong();
    private final AtomicLong readPosition = new AtomicLong();
    private volatile boolean ended;
    private volatile boolean writerWaits;
    private volatile boolean readerWaits;

    MemoryPipe(final int capacityBytes) {
        capacity = capacityBytes;
        writerView = ByteBuffer.allocate(capacityBytes);
        readerView = writerView.duplicate();
    }

    /**
     * Copies as many bytes as there is room for. If some bytes do not fit, the reader learns from {@link #takeWaitingWriter} that the
     * writer waits.
     */
    int write(final ByteBuffer source) {
        int count = copyIn(source);
        if (source.hasRemaining()) {
            writerWaits = true;
            count += copyIn(source);
        }
        return count;
    }

    /** Returns the number of bytes read, 0 if there are none yet, or -1 at the end of the stream. */
    int read(final ByteBuffer target) {
        // Read the "ended" flag before the write position. If the flag is set, the position then includes all bytes.
        final boolean isLast = ended;
        final long position = readPosition.getPlain();
        final int available = (int) (writePosition.get() - position);
        if (available == 0) {
            return isLast ? -1 : 0;
        }
        final int length = Math.min(available, target.remaining());
        final int offset = (int) (position % capacity);
        final int first = Math.min(length, capacity - offset);
        target.put(readerView.limit(offset + first).position(offset));
        target.put(readerView.limit(length - first).position(0));
        readPosition.set(position + length);
        return length;
    }

    /** Returns whether there are bytes to read, or the stream has ended. */
    boolean isReadable() {
        return ended || writePosition.get() != readPosition.get();
    }

    boolean hasRoom() {
        return writePosition.get() - readPosition.get() < capacity;
    }

    /** Returns whether the reader must wake the writer, because the writer waits for room. Returns true only once per wait. */
    boolean takeWaitingWriter() {
        final boolean waits = writerWaits;
        if (waits) {
            writerWaits = false;
        }
        return waits;
    }

    /** Announces that the writer is about to wait for room. */
    void awaitRoom() {
        writerWaits = true;
    }

    /** Announces that the reader is about to wait for bytes. */
    void awaitBytes() {
        readerWaits = true;
    }

    /** Returns whether the writer must wake the waiting reader. Returns true only once for each wait of the reader. */
    boolean takeWaitingReader() {
        final boolean waits = readerWaits;
        if (waits) {
            readerWaits = false;
        }
        return waits;
    }

    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    private int copyIn(final ByteBuffer source) {
        final long position = writePosition.getPlain();
        final int room = capacity - (int) (position - readPosition.get());
        final int length = Math.min(room, source.remaining());
        final int end = source.limit();
        final int offset = (int) (position % capacity);
        final int first = Math.min(length, capacity - offset);
        writerView.limit(capacity).position(offset);
        writerView.put(source.limit(source.position() + first));
        writerView.position(0);
        writerView.put(source.limit(source.position() + length - first));
        source.limit(end);
        writePosition.set(position + length);
        return length;
    }
}
