package io.balsa.simulation.run;

import io.balsa.codec.EntryType;
import io.balsa.log.LogCursor;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.DurabilityChecker;
import io.balsa.statemachine.StateHash;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A model of the entries that a log may have, and those that it must have, when it is reopened.
 *
 * <p>If a cut or a reset is interrupted, the log must be either as before the call or as after it.
 *
 * <p>Threading: one thread.
 */
final class LogModel {
    private record Entry(long term, int length) {}

    /**
     * @param base index of the entry before the first of {@code entries}
     * @param first highest possible first index: the log may have removed the entries before it
     * @param durable last entry that the log must have
     */
    private record State(long base, long baseTerm, List<Entry> entries, long first, long durable) {
        long last() {
            return base + entries.size();
        }

        long termOf(final long index) {
            return index == base
                    ? baseTerm
                    : entries.get((int) (index - base - 1)).term();
        }

        State withFirst(final long index) {
            return new State(base, baseTerm, entries, index, durable);
        }

        State withDurable(final long index) {
            return new State(base, baseTerm, entries, first, index);
        }

        State until(final long index) {
            final List<Entry> kept = new ArrayList<>(entries.subList(0, (int) (index - base)));
            return new State(base, baseTerm, kept, Math.min(first, index + 1), Math.min(durable, index));
        }

        boolean allows(final SegmentedLog log) {
            return log.baseIndex() >= base
                    && log.baseIndex() < first
                    && log.lastIndex() >= durable
                    && log.lastIndex() <= last()
                    && log.baseTerm() == termOf(log.baseIndex())
                    && holds(log);
        }

        private boolean holds(final SegmentedLog log) {
            final LogCursor cursor = log.newCursor();
            cursor.seek(log.firstIndex());
            while (cursor.next(log.lastIndex())) {
                final Entry entry = entries.get((int) (cursor.index() - base - 1));
                if (entry.term() != cursor.term()
                        || entry.length() != cursor.payloadLength()
                        || StateHash.mix(0, cursor.buffer(), cursor.payloadOffset(), entry.length())
                                != StateHash.mix(0, payload(cursor.index(), entry), 0, entry.length())) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public String toString() {
            return "first=" + (base + 1) + ".." + first + ", last=" + durable + ".." + last();
        }
    }

    private State state = new State(0, 0, new ArrayList<>(), 1, 0);
    private State before = state;
    private NewestSnapshot snapshot = NewestSnapshot.NONE;

    /** Every third payload is all zeroes, like sectors that were never written. */
    private static UnsafeBuffer payload(final long index, final Entry entry) {
        final byte[] bytes = new byte[entry.length()];
        for (int i = 0; i < bytes.length && index % 3 != 0; i++) {
            bytes[i] = (byte) (index * 31 + entry.term() * 17 + i * 7L);
        }
        return new UnsafeBuffer(bytes);
    }

    long lastIndex() {
        return state.last();
    }

    long lastTerm() {
        return state.termOf(state.last());
    }

    /** Returns the newest snapshot. Snapshots are durable at once. */
    NewestSnapshot snapshot() {
        return snapshot;
    }

    /** Returns whether the snapshot contains all that is durable. */
    boolean isCovered() {
        return snapshot.reaches(state.durable());
    }

    /** The node has applied more entries. They are committed, but may not be durable on this node. */
    void takeSnapshot(final SimRandom random) {
        final long index = random.between(snapshot.index(), state.last());
        snapshot = new NewestSnapshot(index, state.termOf(index));
    }

    /** A snapshot from another node has arrived. This log does not contain its last entry, or has a different one with this index. */
    void receiveSnapshot(final SegmentedLog log, final SimRandom random) {
        snapshot = new NewestSnapshot(random.between(snapshot.index() + 1, state.last() + 50), lastTerm() + 1);
        state = new State(snapshot.index(), snapshot.term(), new ArrayList<>(), snapshot.index() + 1, snapshot.index());
        before = state;
        log.reset(snapshot.index(), snapshot.term());
    }

    void append(final SegmentedLog log, final long term, final int length) {
        final Entry entry = new Entry(term, length);
        // If the call is interrupted, the change may already be there.
        state.entries().add(entry);
        before = state;
        log.append(state.last(), term, EntryType.COMMAND, payload(state.last(), entry), 0, length);
    }

    void cut(final SegmentedLog log, final long fromIndex) {
        before = state;
        state = state.until(fromIndex - 1);
        log.truncateSuffix(fromIndex);
        before = state;
    }

    void compact(final SegmentedLog log, final SimRandom random) {
        final long firstIndex = log.compactPrefix(random.between(log.baseIndex(), snapshot.index()) + 1);
        state = state.withFirst(firstIndex);
        before = state;
    }

    void onForced() {
        state = state.withDurable(state.last());
        before = state;
    }

    /** The entries after an index may be gone, and so may the entries in the snapshot. */
    void onDamaged(final long keptIndex) {
        state = state.withDurable(Math.min(state.durable(), keptIndex)).withFirst(snapshot.index() + 1);
        before = before.withDurable(Math.min(before.durable(), keptIndex)).withFirst(snapshot.index() + 1);
    }

    /**
     * Compares a log with the model, after the log was made to continue from the snapshot. The model then continues with the entries found,
     * because the node reports them to others. If the log did not reach the snapshot, it may be empty.
     */
    void onOpened(final SegmentedLog log) {
        final boolean isEmpty = log.lastIndex() == log.baseIndex();
        if (isEmpty && log.lastIndex() == snapshot.index() && state.durable() <= snapshot.index()) {
            state = new State(
                    snapshot.index(), snapshot.term(), new ArrayList<>(), snapshot.index() + 1, snapshot.index());
        }
        final State found = state.allows(log) ? state : before;
        SimViolation.require(
                found.allows(log),
                DurabilityChecker.PROPERTY,
                "a log holds what it should not, or not what it should: firstIndex=%d, lastIndex=%d, allowed: %s; or"
                        + " %s",
                log.firstIndex(),
                log.lastIndex(),
                before,
                state);
        state = found.until(log.lastIndex()).withFirst(log.firstIndex()).withDurable(log.lastIndex());
        before = state;
    }
}
