package io.balsa.apply;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The bytes of the events of one replica. An event is stored once, and freed when the last {@link EventQueue} has released it.
 *
 * <p>Consecutive events form a {@link Run}. A queue names its events in a run by the bits of one long. So an event for many sessions costs
 * each of them less than two bits.
 *
 * <p>Threading: the owner of the state. Allocates only while it grows or shrinks.
 */
final class EventStore {
    /** An event is compared with this many of the newest ones. So a service may send a few events to each session in turn. */
    private static final int COMPARED_COUNT = 8;

    private static final int MAX_ADDED_RUNS = 256;
    /** The heap that a run takes: two arrays, and the headers. */
    private static final int RUN_BYTES = 2 * Long.SIZE * Integer.BYTES + 64;

    /** Up to 64 events, in the order in which they were stored. */
    static final class Run {
        private final int[] ids = new int[Long.SIZE];
        private final int[] queueCounts = new int[Long.SIZE];
        /** One bit for each event that a queue holds. */
        private long held;
    }

    private final List<Run> runs = new ArrayList<>();
    private final List<Run> spare = new ArrayList<>();
    /** Other threads read only its size. */
    private ReplyStore bytes;

    private Run newest = new Run();
    private int newestCount;
    private long queueBytes;
    private long addedBytes;

    EventStore(final ReplyPages pages) {
        bytes = new ReplyStore(pages, 0);
        runs.add(newest);
    }

    /** Returns the run of the slot that {@link #add} has returned last. */
    Run newest() {
        return newest;
    }

    /**
     * Finds an event among the newest ones, or stores it. The caller must {@link #hold} it next.
     *
     * @param fromSlot the lowest slot of the {@link #newest} run that may be returned
     */
    int add(final int fromSlot, final DirectBuffer buffer, final int offset, final int length) {
        for (int slot = Math.max(fromSlot, newestCount - COMPARED_COUNT); slot < newestCount; slot++) {
            if (newest.queueCounts[slot] > 0 && bytes.matches(newest.ids[slot], buffer, offset, length)) {
                return slot;
            }
        }
        if (newest.held == 0) {
            newestCount = 0;
        } else if (newestCount == Long.SIZE) {
            if (spare.isEmpty()) {
                addRuns();
            }
            newest = spare.removeLast();
            newestCount = 0;
        }
        newest.ids[newestCount] = bytes.store(0, buffer, offset, length);
        addedBytes += ReplyStore.storedBytes(length);
        return newestCount++;
    }

    /** Grows in steps, so that most cycles of a growing store allocate nothing. */
    private void addRuns() {
        for (int left = Math.min(runs.size(), MAX_ADDED_RUNS); left > 0; left--) {
            runs.add(new Run());
            spare.add(runs.getLast());
        }
    }

    void hold(final Run run, final int slot) {
        run.queueCounts[slot]++;
        run.held |= 1L << slot;
    }

    void release(final Run run, final int slot) {
        if (--run.queueCounts[slot] == 0) {
            bytes.free(run.ids[slot]);
            run.held &= ~(1L << slot);
            if (run.held == 0 && run != newest) {
                spare.add(run);
            }
        }
    }

    int length(final Run run, final int slot) {
        return bytes.length(run.ids[slot]);
    }

    void copyTo(final Run run, final int slot, final MutableDirectBuffer target, final int offset) {
        bytes.copyTo(run.ids[slot], target, offset);
    }

    /** Counts a change in the heap that the queues take. */
    void onQueueBytes(final long difference) {
        queueBytes += difference;
    }

    /** Returns the part of {@link #usedBytes} that is on the heap. */
    long heapBytes() {
        return queueBytes + (long) (runs.size() - spare.size() - 1) * RUN_BYTES;
    }

    long usedBytes() {
        return bytes.usedBytes() + heapBytes();
    }

    /** Returns the memory that all events so far have taken. */
    long addedBytes() {
        return addedBytes;
    }

    /** Returns the memory that is taken from the pages. Any thread may call this. */
    long reservedBytes() {
        return bytes.reservedBytes();
    }

    /** Gives the memory of a past burst to the other groups, or to the disk. */
    void shrinkIfSparse() {
        if (bytes.isSparse()) {
            spare.clear();
            runs.removeIf(run -> run.held == 0 && run != newest);
            bytes = bytes.moveTo(target -> runs.forEach(run -> move(run, target)));
        }
    }

    private void move(final Run run, final ReplyStore target) {
        for (long left = run.held; left != 0; left &= left - 1) {
            final int slot = Long.numberOfTrailingZeros(left);
            run.ids[slot] = target.storeFrom(bytes, run.ids[slot]);
        }
    }

    /** Gives all memory back. */
    void close() {
        bytes = bytes.moveTo(_ -> {});
    }
}
