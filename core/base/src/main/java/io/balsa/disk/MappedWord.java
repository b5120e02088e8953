package io.balsa.disk;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import org.agrona.BufferUtil;

/**
 * An 8-byte word in a memory-mapped file. A change of the word is a store to memory, so it needs no system call and does not wait for the
 * file system.
 *
 * <p>The store is a single instruction, so the process cannot end in the middle of it. The kernel writes the changed page to disk later, or
 * with the next sync of the file. The store fails only if the kernel has evicted the page and a device error prevents it from reloading the
 * page. The JVM then throws an {@link InternalError}.
 */
final class MappedWord implements DiskWord {
    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final ByteBuffer bytes;

    /** Creates a word from a buffer that maps 8 aligned bytes of a file. */
    MappedWord(final MappedByteBuffer bytes) {
        this.bytes = bytes;
    }

    @Override
    public void set(final long value) {
        // Store with release semantics: the value must not become visible before the earlier writes that it describes.
        LONG.setRelease(bytes, 0, value);
    }

    @Override
    public void close() {
        BufferUtil.free(bytes);
    }
}
