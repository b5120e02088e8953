package io.balsa.etcd.memory;

import io.balsa.etcd.call.Status;
import io.balsa.statemachine.StateMemory;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A queue of bytes. Each block is counted before it is allocated, and released as soon as it is read.
 *
 * <p>The blocks are in direct memory. Without free direct memory they are on the heap, so that clients can still read a full store.
 *
 * <p>Threading: any thread. Ownership: the owner takes all bytes, or calls {@link #release}. Errors: an exception with the status for the
 * client, if there is no memory or the spool was released.
 */
public final class Spool extends OutputStream {
    private static final int MIN_BLOCK_BYTES = 1 << 10;
    private static final int MAX_BLOCK_BYTES = 256 << 10;

    private final MessageMemory memory;
    private final Deque<Block> blocks = new ArrayDeque<>();
    private int lengthBytes;
    private int readOffset;
    private int unwrittenBytes;
    private boolean isReleased;

    /** @param direct null for a block on the heap */
    private record Block(UnsafeBuffer bytes, @Nullable StateMemory direct) {}

    /** Creates an empty spool. */
    public Spool(final MessageMemory memory) {
        this.memory = memory;
    }

    /** Returns the number of bytes that were written and not taken yet. */
    public synchronized int lengthBytes() {
        return lengthBytes;
    }

    @Override
    public void write(final int value) {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(final byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    @Override
    public synchronized void write(final byte[] bytes, final int offset, final int length) {
        checkNotReleased();
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length > Integer.MAX_VALUE - lengthBytes) {
            // Protobuf allows no longer message.
            throw MessageMemory.refusal();
        }
        int done = 0;
        while (done < length) {
            if (unwrittenBytes == 0) {
                blocks.add(allocate(Math.min(MAX_BLOCK_BYTES, Math.max(MIN_BLOCK_BYTES, lengthBytes + length - done))));
                unwrittenBytes = blocks.getLast().bytes.capacity();
            }
            final UnsafeBuffer last = blocks.getLast().bytes;
            final int part = Math.min(length - done, unwrittenBytes);
            last.putBytes(last.capacity() - unwrittenBytes, bytes, offset + done, part);
            unwrittenBytes -= part;
            lengthBytes += part;
            done += part;
        }
    }

    /** Removes and returns the first bytes: {@code mostBytes}, or all if there are fewer. */
    public synchronized byte[] take(final int mostBytes) {
        checkNotReleased();
        final byte[] bytes = new byte[Math.min(mostBytes, lengthBytes)];
        int done = 0;
        while (done < bytes.length) {
            final UnsafeBuffer first = blocks.getFirst().bytes;
            final int part = Math.min(bytes.length - done, first.capacity() - readOffset);
            first.getBytes(readOffset, bytes, done, part);
            readOffset += part;
            lengthBytes -= part;
            done += part;
            if (readOffset == first.capacity() || lengthBytes == 0) {
                releaseFirst();
            }
        }
        return bytes;
    }

    /** Discards all bytes. A thread that still uses the spool gets an exception. */
    public synchronized void release() {
        isReleased = true;
        while (!blocks.isEmpty()) {
            releaseFirst();
        }
    }

    private void checkNotReleased() {
        if (isReleased) {
            throw Status.CANCELLED.asRuntimeException();
        }
    }

    private Block allocate(final int bytes) {
        final boolean isDirect = memory.tryTakeDirect(bytes);
        if (!isDirect && !memory.unaryAnswers().tryAdd(bytes)) {
            throw MessageMemory.refusal();
        }
        try {
            final StateMemory direct = isDirect ? new StateMemory(bytes) : null;
            return new Block(direct == null ? new UnsafeBuffer(new byte[bytes]) : direct.buffer(), direct);
        } catch (final OutOfMemoryError e) {
            uncount(isDirect, bytes);
            throw e;
        }
    }

    private void releaseFirst() {
        final Block first = blocks.removeFirst();
        if (first.direct != null) {
            first.direct.close();
        }
        uncount(first.direct != null, first.bytes.capacity());
        readOffset = 0;
        if (blocks.isEmpty()) {
            unwrittenBytes = 0;
        }
    }

    private void uncount(final boolean isDirect, final int bytes) {
        if (isDirect) {
            memory.releaseDirect(bytes);
        } else {
            memory.unaryAnswers().add(-bytes);
        }
    }
}
