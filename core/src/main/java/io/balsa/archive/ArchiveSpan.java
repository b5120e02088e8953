package io.balsa.archive;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of an archive that has no gap. It can restore each state from its first base to its last entry. A base is a state from which entries
 * can be replayed. Times are milliseconds since 1970.
 *
 * @param bases the bases, at least one, oldest first
 * @param lastIndex index of the last entry
 * @param lastTerm term of the last entry
 * @param untilMs the span has all entries that were committed before this time; 0 if not known
 * @param firstClockMs the time stored in the span's first entry that sets the cluster's clock, or {@link Long#MAX_VALUE} if there is none
 */
public record ArchiveSpan(List<Base> bases, long lastIndex, long lastTerm, long untilMs, long firstClockMs) {
    /**
     * A state from which entries can be replayed.
     *
     * @param snapshot the snapshot file with this state, or null for the empty state
     * @param index index of the last entry that this state includes
     * @param timeMs a time at which this state already existed, {@link Long#MAX_VALUE} if none is known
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
