package io.balsa.disk;

import java.io.IOException;

/** An exclusive lock on a file. It is held until it is closed or the process ends. Threading: one owner. */
public interface DiskLock extends AutoCloseable {
    /** Releases the lock. */
    @Override
    void close() throws IOException;
}
