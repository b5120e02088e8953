package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import java.util.ArrayDeque;
import java.util.Queue;

/** The batches whose writes are not durable yet. Maps their numbers to the sequence numbers of the core. */
final class Writes {
    /** What the storage contains after a batch. */
    private record Write(long number, long sequence, HardState hardState, long lastIndex, long lastTerm) {}

    private final Storage storage;
    private final Queue<Write> open = new ArrayDeque<>(2);
    private Write newest;
    /** Number of the newest batch that removes entries. */
    private long cutNumber;

    Writes(final Storage storage, final RaftStatus status) {
        this.storage = storage;
        newest = new Write(0, 0, HardState.EMPTY, status.lastIndex(), status.lastTerm());
    }

    void add(final Ready ready, final long sequence, final RaftStatus status) {
        if (ready.snapshot() != null
                || status.lastIndex() != newest.lastIndex + ready.entries().size()) {
            cutNumber = ready.number();
        }
        final HardState hardState = ready.hardState() == null ? newest.hardState : ready.hardState();
        newest = new Write(ready.number(), sequence, hardState, status.lastIndex(), status.lastTerm());
        open.add(newest);
    }

    /** Returns the number of the oldest batch that is not durable, 0 for none. */
    long oldestNumber() {
        return open.isEmpty() ? 0 : open.element().number;
    }

    /** Ends the writes up to a batch, and returns their last sequence number, or 0 if there are none. */
    long complete(final long number) {
        Write last = null;
        for (final Write write : open) {
            if (write.number > number) {
                break;
            }
            last = write;
        }
        if (last == null) {
            return 0;
        }
        if (!hasHardState(last.hardState) || !hasLog(last)) {
            throw new IllegalStateException("the storage lacks the writes of a Ready: number=" + last.number
                    + ", expected lastIndex=" + last.lastIndex + " lastTerm=" + last.lastTerm + " " + last.hardState
                    + ", found lastIndex=" + storage.lastIndex() + " lastTerm=" + storage.term(storage.lastIndex())
                    + " "
                    + storage.hardState() + "; store its snapshot, entries and hard state first");
        }
        while (!open.isEmpty() && oldestNumber() <= number) {
            open.remove();
        }
        return last.sequence;
    }

    // Another thread may already have stored later batches. So these checks accept what those can have written.

    private boolean hasHardState(final HardState written) {
        final HardState stored = storage.hardState();
        final boolean hasVote =
                stored.term() == written.term() && (written.voteId() == 0 || stored.voteId() == written.voteId());
        return (hasVote || stored.term() > written.term()) && stored.commit() >= written.commit();
    }

    private boolean hasLog(final Write write) {
        if (write.number < cutNumber) {
            return true;
        }
        final long lastIndex = storage.lastIndex();
        return lastIndex >= write.lastIndex
                && lastIndex <= newest.lastIndex
                && (write.lastIndex < storage.firstIndex() - 1 || storage.term(write.lastIndex) == write.lastTerm);
    }
}
