package io.balsa.log.directory;

import io.balsa.disk.DiskFile;
import io.balsa.disk.FilterFile;
import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Reads a file that may be partly unreadable. Pages that the disk cannot read are returned as zeroes.
 *
 * <p>Threading: one owner.
 */
final class SalvagedFile extends FilterFile {
    /** Value of {@link #unreadableFrom} while every read has succeeded. */
    static final long NOWHERE = Long.MAX_VALUE;

    private static final int PAGE_LENGTH = SegmentLayout.PAGE_LENGTH;

    private long unreadableFrom = NOWHERE;

    /** Wraps an open file. */
    SalvagedFile(final DiskFile file) {
        super(file);
    }

    /** Returns the offset of the first page that could not be read, or {@link #NOWHERE}. */
    long unreadableFrom() {
        return unreadableFrom;
    }

    @Override
    public void read(final long position, final ByteBuffer destination) {
        final int from = destination.position();
        final int to = destination.limit();
        try {
            super.read(position, destination);
        } catch (final IOException e) {
            if (to - from <= PAGE_LENGTH) {
                unreadableFrom = Math.min(unreadableFrom, position);
                destination.position(from).put(new byte[to - from]);
                return;
            }
            final int half = ((to - from) / 2 + PAGE_LENGTH - 1) / PAGE_LENGTH * PAGE_LENGTH;
            read(position, destination.position(from).limit(from + half));
            read(position + half, destination.limit(to));
        }
    }
}
