package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * An open file that is read and written at given positions.
 *
 * <p>Threading: safe for all threads. {@link #force} covers all writes that returned before it started. Ownership: buffers are borrowed for
 * the call. Reads, writes and syncs allocate no memory if the buffer is direct.
 *
 * <p>If a thread is interrupted during a call, Java closes the file for all threads. So threads that use files of the log must never be
 * interrupted.
 *
 * <p>Errors: an {@link IOException} that names the file. After a failed write or sync, the content on the device is unknown. Another sync
 * that succeeds does not prove that the bytes are on the device.
 */
public interface DiskFile extends AutoCloseable {
    /** Returns the name of the file. */
    Path path();

    /** Returns the length of the file in bytes. */
    long size() throws IOException;

    /**
     * Reads from {@code position} until the buffer is full.
     *
     * @throws IOException if the read fails, or if the file ends before the buffer is full
     */
    void read(long position, ByteBuffer destination) throws IOException;

    /** Writes all remaining bytes of the buffer at {@code position}. Extends the file if necessary. */
    void write(long position, ByteBuffer source) throws IOException;

    /**
     * Writes the remaining bytes of the first {@code count} buffers, one after the other. Only one thread at a time may call this method.
     *
     * @hidden only the node uses it
     */
    default void write(final long position, final ByteBuffer[] sources, final int count) throws IOException {
        long to = position;
        for (int i = 0; i < count; i++) {
            final int length = sources[i].remaining();
            write(to, sources[i]);
            to += length;
        }
    }

    /**
     * Writes zeroes and allocates disk space for them. On most file systems, later writes to these bytes then cannot fail because of a full
     * disk. Those writes also do not change the metadata of the file.
     *
     * @param position offset of the first byte, at least 0
     * @param length number of bytes, at least 0
     */
    void writeZeroes(long position, long length) throws IOException;

    /** Syncs the file: makes all bytes durable that were written before this call. Blocks until the device has finished. */
    void force() throws IOException;

    /**
     * Maps the start of the file into memory for reading. The mapping also shows later writes to the file.
     *
     * @param length number of bytes, at most the length of the file
     */
    DiskMapping map(int length) throws IOException;

    /**
     * Returns an object that updates 8 bytes of the file cheaply, for a value that changes often.
     *
     * @param position offset of the word, a multiple of 8; the file must already contain these bytes
     */
    default DiskWord word(final long position) throws IOException {
        return new WrittenWord(this::write, position);
    }

    /** Closes the file without syncing it. Objects returned by {@code map} and {@code word} stay valid. */
    @Override
    void close() throws IOException;
}
