package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import java.util.ArrayDeque;
import java.util.Deque;

/** The batches whose writes are not durable yet. Maps their numbers to the sequence numbers of the core. */
final class Writes {
    private record Write(Ready ready, long sequence, long lastIndex, long lastTerm) {}

    private final Storage storage;
    private final Deque<Write> open = new ArrayDeque<>(2);

    Writes(final Storage storage) {
        this.storage = storage;
    }

    void add(final Ready ready, final long sequence, final RaftStatus status) {
        open.add(new Write(ready, sequence, status.lastIndex(), status.lastTerm()));
    }

    /** Returns the number of the oldest batch that is not durable. There must be one. */
    long oldestNumber() {
        return open.element().ready.number();
    }

    /** Ends the writes up to a batch, and returns their last sequence number, or 0 if there are none. */
    long complete(final long number) {
        // While a later batch is open, the storage may already show that one.
        if (!open.isEmpty() && open.getLast().ready.number() <= number) {
            checkStored(open.getLast());
        }
        long sequence = 0;
        while (!open.isEmpty() && oldestNumber() <= number) {
            sequence = open.remove().sequence;
        }
        return sequence;
    }

    private void checkStored(final Write write) {
        final HardState hard = write.ready.hardState();
        if (storage.lastIndex() != write.lastIndex
                || storage.term(write.lastIndex) != write.lastTerm
                || (hard != null && !covers(storage.hardState(), hard))) {
            throw new IllegalStateException("the storage lacks the writes of a Ready: number=" + write.ready.number()
                    + ", expected lastIndex=" + write.lastIndex + " lastTerm=" + write.lastTerm
                    + (hard == null ? "" : " " + hard)
                    + ", found lastIndex=" + storage.lastIndex() + " lastTerm=" + storage.term(storage.lastIndex())
                    + " "
                    + storage.hardState() + "; store its snapshot, entries and hard state first");
        }
    }

    private static boolean covers(final HardState stored, final HardState written) {
        return stored.term() == written.term()
                && stored.vote() == written.vote()
                && stored.commit() >= written.commit();
    }
}
