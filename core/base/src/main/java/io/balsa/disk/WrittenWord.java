package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** An 8-byte word in a file. It is updated with a write call, which also works for files that cannot be mapped into memory. */
final class WrittenWord implements DiskWord {
    /** Writes to the file. */
    interface Target {
        void write(long position, ByteBuffer bytes) throws IOException;
    }

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final Target file;
    private final long position;

    WrittenWord(final Target file, final long position) {
        this.file = file;
        this.position = position;
    }

    @Override
    public void set(final long value) throws IOException {
        bytes.clear().putLong(0, value);
        file.write(position, bytes);
    }

    @Override
    public void close() {
        // Nothing to release: the file belongs to the caller, which closes it.
    }
}
