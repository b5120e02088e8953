package io.balsa.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A small snapshot that a shared log stores instead of a file.
 *
 * @param index index of the last entry that the snapshot covers
 * @param term term of that entry
 * @param bytes the content that the file would have; never changed
 */
public record SnapshotRecord(long index, long term, byte[] bytes) {
    /** The end of the name of a snapshot's file. */
    public static final String SUFFIX = ".snapshot";
    /** Number of digits of the numbers in that name, enough for the largest index. */
    public static final int DIGITS = 20;

    /** Returns the name of a snapshot's file without its suffix. Files sorted by name are also sorted by index. */
    public static String name(final long index, final long term) {
        return FileNumber.of(index, DIGITS) + "-" + FileNumber.of(term, DIGITS);
    }

    /** Returns the bytes as a file, which names {@code place} in its errors. */
    public DiskFile asFile(final Path place) {
        return new ReadOnlyFile() {
            @Override
            public Path path() {
                return place;
            }

            @Override
            public long size() {
                return bytes.length;
            }

            @Override
            public void read(final long position, final ByteBuffer destination) throws IOException {
                if (position + destination.remaining() > bytes.length) {
                    throw new IOException("the snapshot ends early: file=" + place + ", offset=" + position);
                }
                destination.put(bytes, (int) position, destination.remaining());
            }

            @Override
            public void close() {}
        };
    }
}
