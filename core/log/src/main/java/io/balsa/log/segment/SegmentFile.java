package io.balsa.log.segment;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskMapping;
import io.balsa.disk.TwoDescriptorFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The file of a segment, and its memory while the file is open.
 *
 * <p>Threading: {@link OpenSegments} opens and closes the file and counts its pins, while it holds its own monitor. A thread that has
 * pinned the file reads and writes it, as {@link LogSegment} describes. The memory of a closed file has length 0.
 */
final class SegmentFile {
    private static final ByteBuffer NOTHING = ByteBuffer.allocateDirect(0);

    private final Disk disk;
    private final Path path;
    private final int capacity;
    private final OffsetIndex index;
    private final UnsafeBuffer buffer = new UnsafeBuffer(NOTHING);

    private @Nullable DiskFile file;
    private @Nullable DiskMapping mapping;
    private ByteBuffer bytes = NOTHING;

    private int pins;
    private long lastUse;
    private volatile boolean discarded;

    /** Creates an object for a file of {@code capacity} bytes, without opening the file. */
    SegmentFile(final Disk disk, final Path path, final int capacity) {
        this.disk = disk;
        this.path = path;
        this.capacity = capacity;
        index = new OffsetIndex(capacity);
    }

    void open() throws IOException {
        final DiskFile opened = TwoDescriptorFile.open(disk, path);
        boolean done = false;
        try {
            final DiskMapping mapped = opened.map(capacity);
            // The appender changes the position and limit, so it gets a duplicate. The original buffer must not change,
            // because other threads make their duplicates from it.
            bytes = mapped.buffer().duplicate();
            buffer.wrap(mapped.buffer());
            mapping = mapped;
            file = opened;
            done = true;
        } finally {
            if (!done) {
                opened.close();
            }
        }
    }

    /** See {@link Disk#tryOpenDirect}. The caller closes the result. */
    @Nullable
    DiskFile tryOpenDirect() {
        return disk.tryOpenDirect(path);
    }

    void close() {
        buffer.wrap(NOTHING);
        bytes = NOTHING;
        Objects.requireNonNull(mapping).close();
        mapping = null;
        final DiskFile opened = file();
        file = null;
        try {
            opened.close();
        } catch (final IOException e) {
            // Ignore the error. No data is lost, because a file is closed only if its bytes are durable or no longer
            // needed.
            return;
        }
    }

    boolean isOpen() {
        return file != null;
    }

    void pinned(final long use) {
        pins++;
        lastUse = use;
    }

    /** Removes a pin; returns whether that was the file's last pin. */
    boolean unpinned() {
        if (pins == 0) {
            throw new IllegalStateException("segment is not pinned: file=" + path);
        }
        pins--;
        return pins == 0;
    }

    boolean isPinned() {
        return pins > 0;
    }

    long lastUse() {
        return lastUse;
    }

    /** Marks the file as discarded, so that it cannot be pinned again. Returns true if this is the first call and no pin is left. */
    boolean discarded() {
        final boolean before = discarded;
        discarded = true;
        return !before && pins == 0;
    }

    boolean isDiscarded() {
        return discarded;
    }

    Path path() {
        return path;
    }

    int capacity() {
        return capacity;
    }

    /** Returns the index of entry offsets. It remains when the file is closed, until the file is discarded. */
    OffsetIndex index() {
        return index;
    }

    /** Returns the memory-mapped content of the file. The file must be pinned. */
    UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the memory-mapped content of the file as a {@code ByteBuffer}, for channel I/O. The file must be pinned. */
    ByteBuffer bytes() {
        return bytes;
    }

    /** Returns the mapping of the file, which must be pinned. */
    DiskMapping mapping() {
        return Objects.requireNonNull(mapping, "segment is not open");
    }

    /** Returns the open file, which must be pinned. */
    DiskFile file() {
        return Objects.requireNonNull(file, "segment is not open");
    }
}
