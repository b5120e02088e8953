package io.balsa.etcd.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts more entries than fit into memory, by an unsigned number. Entries with equal numbers keep their order.
 *
 * <p>This is an external merge sort: sorted runs go to a file, and are then merged in one pass. In the file, an entry is its number (8
 * bytes), the length of its value (4), and the value.
 *
 * <p>Threading: one thread. Ownership: values must not change; the caller closes the file. Several sorters can share a file.
 */
public final class EntrySorter {
    private static final int HEADER_LENGTH = Long.BYTES + Integer.BYTES;
    /** Heap for an entry besides its value: the record, the header of the array, and the slot in the list. */
    private static final int OVERHEAD_BYTES = 56;

    private final ScratchFile file;
    private final int memoryBytes;
    private final List<Entry> unsorted = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private final Queue<Run> merging = new PriorityQueue<>((one, other) -> one.number == other.number
            ? Long.compare(one.offset, other.offset)
            : Long.compareUnsigned(one.number, other.number));
    private int valueBytes;

    /** A value, with the number that decides its place. */
    public record Entry(long number, byte[] value) {}

    /** @param memoryBytes heap for unsorted entries, and later for the buffers of all runs together */
    public EntrySorter(final ScratchFile file, final int memoryBytes) {
        this.file = file;
        this.memoryBytes = memoryBytes;
    }

    /** Adds an entry. */
    public void add(final long number, final byte[] value) throws IOException {
        unsorted.add(new Entry(number, value));
        valueBytes += value.length;
        if (valueBytes + unsorted.size() * OVERHEAD_BYTES >= memoryBytes) {
            writeRun();
        }
    }

    /** Ends the input. Call this method once, before {@link #next}. */
    public void sort() throws IOException {
        writeRun();
        for (final Run run : runs) {
            run.enqueue();
        }
    }

    /** Returns the next entry in order, or null after the last one. */
    public @Nullable Entry next() throws IOException {
        final Run run = merging.poll();
        if (run == null) {
            return null;
        }
        final Entry entry = new Entry(run.number, run.take(run.valueLength));
        run.enqueue();
        return entry;
    }

    private void writeRun() throws IOException {
        unsorted.sort((one, other) -> Long.compareUnsigned(one.number, other.number));
        final ByteBuffer bytes = ByteBuffer.allocate(valueBytes + unsorted.size() * HEADER_LENGTH);
        for (final Entry entry : unsorted) {
            bytes.putLong(entry.number).putInt(entry.value.length).put(entry.value);
        }
        unsorted.clear();
        valueBytes = 0;
        final long start = file.length();
        file.write(start, bytes.array());
        runs.add(new Run(start, file.length()));
    }

    /** The unread part of a sorted run. Only the header of its first entry has to be in memory. */
    private final class Run {
        private final long end;
        private long offset;
        private ByteBuffer buffer = ByteBuffer.allocate(0);
        private long number;
        private int valueLength;

        Run(final long offset, final long end) {
            this.offset = offset;
            this.end = end;
        }

        /** Reads the next header and joins the merge, unless the run has ended. */
        void enqueue() throws IOException {
            if (offset < end) {
                final ByteBuffer header = ByteBuffer.wrap(take(HEADER_LENGTH));
                number = header.getLong();
                valueLength = header.getInt();
                merging.add(this);
            }
        }

        byte[] take(final int count) throws IOException {
            final long start = offset;
            offset += count;
            if (count > buffer.remaining()) {
                buffer = ByteBuffer.wrap(file.read(offset, (int) Math.min(memoryBytes / runs.size(), end - offset)));
                return file.read(start, count);
            }
            final byte[] bytes = new byte[count];
            buffer.get(bytes);
            return bytes;
        }
    }
}
