package io.balsa.archive;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of an archive that has no gap. A base is a state from which entries can be replayed. Each state from the span's first base to its
 * last entry can be restored. Times are milliseconds since 1970.
 *
 * @param bases the bases, at least one, oldest first
 * @param lastIndex index of the last entry
 * @param lastTerm term of the last entry
 * @param untilMs the span has all entries that were committed before this time; 0 if not known
 * @param firstClockMs the time in the span's first time entry (an entry that sets the cluster's clock), or {@link Long#MAX_VALUE} if there
 *     is none
 */
public record ArchiveSpan(List<Base> bases, long lastIndex, long lastTerm, long untilMs, long firstClockMs) {
    /**
     * A state from which entries can be replayed.
     *
     * @param snapshot the snapshot file with this state, or null for the empty state
     * @param index index of the last entry that this state includes
     * @param timeMs an upper bound for the time at which this state was reached; {@link Long#MAX_VALUE} if none is known
     */
    public record Base(@Nullable Path snapshot, long index, long timeMs) {}

    /** Copies the list. */
    public ArchiveSpan {
        bases = List.copyOf(bases);
    }

    /** Returns the lowest index at which the span can restore the state. */
    public long firstIndex() {
        return Math.max(1, bases.get(0).index());
    }

    /** Returns the earliest time for which the span can restore the state. */
    public long fromMs() {
        return bases.get(0).timeMs();
    }

    /** Returns whether a state in this span can be selected by time. Otherwise, it can be selected only by index. */
    public boolean hasTimes() {
        return fromMs() <= untilMs;
    }

    @Override
    public String toString() {
        final String times = Instant.ofEpochMilli(fromMs()) + " to " + Instant.ofEpochMilli(untilMs);
        return (hasTimes() ? times + ", " : "") + "index " + firstIndex() + " to " + lastIndex + ", last term "
                + lastTerm;
    }
}
