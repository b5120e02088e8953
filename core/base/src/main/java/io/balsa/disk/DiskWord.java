package io.balsa.disk;

import java.io.IOException;

/**
 * An 8-byte word in a file, which is updated atomically. It is for values that change often and must survive the end of the process. A
 * change costs almost nothing.
 *
 * <p>Readers of the file see the value that was set last. If the process ends during {@link #set}, they see the old or the new value, never
 * a mix. After a power cut, the word contains the value that it had at the last {@link DiskFile#force}, or any later value.
 *
 * <p>Threading: one caller at a time. Errors: an {@link IOException} that names the file.
 */
public interface DiskWord extends AutoCloseable {
    /** Sets the 8 bytes, in little-endian order. */
    void set(long value) throws IOException;

    /** Releases the memory of the word without syncing the file. */
    @Override
    void close();
}
