package io.balsa.etcd.protobuf;

import io.balsa.etcd.memory.CallMemory;
import io.balsa.etcd.memory.Spool;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * The value of a repeated field that may be larger than the heap. The elements are in a spool, each as its length and its binary format.
 *
 * <p>The list can be read only once, from its start: reading removes the elements. So sorting or encoding it needs no memory for a copy.
 *
 * <p>Threading: one thread at a time. Errors: those of {@link CallMemory}.
 *
 * @param <T> type of the elements
 */
public final class SpooledList<T> extends AbstractList<T> {
    /** A sort first orders runs of this size on the heap. */
    private static final int RUN_BYTES = 4 << 20;

    /** Heap that a decoded element needs in addition to its bytes. */
    private static final int OBJECT_BYTES = 128;

    /** Number of runs that are merged at a time. One element of each is on the heap. */
    private static final int MERGED_RUNS = 6;

    private final CallMemory memory;
    private final Function<T, byte[]> encoder;
    private final Function<byte[], T> decoder;
    private final Spool spool;
    private int size;
    private long prefixedBytes;

    private SpooledList(final CallMemory memory, final Function<T, byte[]> encoder, final Function<byte[], T> decoder) {
        this.memory = memory;
        this.encoder = encoder;
        this.decoder = decoder;
        spool = memory.newSpool();
    }

    /** Creates an empty list of messages. */
    public static <T extends Record> SpooledList<T> of(final Class<T> elements, final CallMemory memory) {
        final MessageType<T> type = MessageType.of(elements);
        return new SpooledList<>(
                memory, each -> BinaryWriter.toBytes(type, each), bytes -> BinaryReader.read(type, bytes));
    }

    /** Creates an empty list of byte strings. */
    public static SpooledList<byte[]> ofBytes(final CallMemory memory) {
        return new SpooledList<>(memory, Function.identity(), Function.identity());
    }

    @Override
    public boolean add(final T element) {
        final byte[] bytes = encoder.apply(element);
        spool.write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        spool.write(bytes);
        size++;
        prefixedBytes += BinaryWriter.varintLength(bytes.length) + bytes.length;
        return true;
    }

    /** Removes and returns the first element. */
    public T take() {
        return decoder.apply(takeEncoded());
    }

    byte[] takeEncoded() {
        if (size == 0) {
            throw new NoSuchElementException();
        }
        final int length = ByteBuffer.wrap(spool.take(Integer.BYTES)).getInt();
        size--;
        prefixedBytes -= BinaryWriter.varintLength(length) + length;
        return spool.take(length);
    }

    /** Returns the length of all elements in the binary format, with their length prefixes but without tags. */
    long prefixedBytes() {
        return prefixedBytes;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public T get(final int index) {
        throw new UnsupportedOperationException("a spooled list has no random access; use its iterator");
    }

    /** Returns an iterator that removes the elements. */
    @Override
    public Iterator<T> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return size > 0;
            }

            @Override
            public T next() {
                return take();
            }
        };
    }

    /** Moves the elements to a sorted list, with a merge sort. Equal elements keep their order. */
    public SpooledList<T> sorted(final Comparator<? super T> order) {
        List<SpooledList<T>> runs = new ArrayList<>();
        do {
            runs.add(takeRun(order));
        } while (size > 0);
        while (runs.size() > 1) {
            final List<SpooledList<T>> longer = new ArrayList<>();
            for (int i = 0; i < runs.size(); i += MERGED_RUNS) {
                longer.add(merge(new ArrayList<>(runs.subList(i, Math.min(runs.size(), i + MERGED_RUNS))), order));
            }
            runs = longer;
        }
        return runs.get(0);
    }

    private SpooledList<T> takeRun(final Comparator<? super T> order) {
        final List<T> elements = new ArrayList<>();
        final long startBytes = prefixedBytes;
        while (size > 0 && startBytes - prefixedBytes + (long) OBJECT_BYTES * elements.size() < RUN_BYTES) {
            elements.add(take());
        }
        elements.sort(order);
        final SpooledList<T> run = new SpooledList<>(memory, encoder, decoder);
        run.addAll(elements);
        return run;
    }

    private SpooledList<T> merge(final List<SpooledList<T>> runs, final Comparator<? super T> order) {
        final SpooledList<T> merged = new SpooledList<>(memory, encoder, decoder);
        final List<T> heads = new ArrayList<>();
        runs.forEach(run -> heads.add(run.take()));
        while (!heads.isEmpty()) {
            int least = 0;
            for (int i = 1; i < heads.size(); i++) {
                least = order.compare(heads.get(i), heads.get(least)) < 0 ? i : least;
            }
            merged.add(heads.get(least));
            if (runs.get(least).isEmpty()) {
                runs.remove(least);
                heads.remove(least);
            } else {
                heads.set(least, runs.get(least).take());
            }
        }
        return merged;
    }

    /** Describes the list without reading it. */
    @Override
    public String toString() {
        return "SpooledList[size=" + size + "]";
    }
}
