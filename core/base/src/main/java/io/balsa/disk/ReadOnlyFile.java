package io.balsa.disk;

import java.nio.ByteBuffer;

/** A file whose bytes come from elsewhere, so that it can only be read. */
public interface ReadOnlyFile extends DiskFile {
    @Override
    default void write(final long position, final ByteBuffer source) {
        throw readOnly();
    }

    @Override
    default void writeZeroes(final long position, final long length) {
        throw readOnly();
    }

    @Override
    default void force() {
        throw readOnly();
    }

    @Override
    default DiskMapping map(final int length) {
        throw readOnly();
    }

    private UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("the file cannot be written or mapped: file=" + path());
    }
}
