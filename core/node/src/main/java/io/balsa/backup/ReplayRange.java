package io.balsa.backup;

import io.balsa.codec.ClockLag;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.log.EntryConsumer;
import io.balsa.node.restore.LogReplay;
import org.agrona.DirectBuffer;

/**
 * Applies the entries of a log until it reaches a given index or a given time. Ignores each entry that does not directly follow the last
 * applied entry. Threading: one owner.
 */
final class ReplayRange implements EntryConsumer {
    private final LogReplay replay;
    private final long lastIndex;
    private final long lastMs;
    /** Whether the next entry is after the time limit. */
    private boolean isEnded;

    /** @param lastMs the range ends before the first time entry that the leader wrote after this time of day */
    ReplayRange(final LogReplay replay, final long lastIndex, final long lastMs) {
        this.replay = replay;
        this.lastIndex = lastIndex;
        this.lastMs = lastMs;
    }

    @Override
    public void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        if (!wants(index)) {
            return;
        }
        if (type == EntryType.TIME) {
            isEnded = ClockLag.timeOfDayMs(buffer, frameOffset + EntryFrame.HEADER_LENGTH, payloadLength) > lastMs;
        }
        if (!isEnded) {
            replay.onEntry(index, term, type, buffer, frameOffset, payloadLength);
        }
    }

    /** Returns whether the entry at this index is in the range and is the next one to apply. */
    boolean wants(final long index) {
        return !isWhole() && index == replay.appliedIndex() + 1;
    }

    /** Ends the range before the next entry. */
    void end() {
        isEnded = true;
    }

    /** Returns whether all entries of the range have been applied. */
    boolean isWhole() {
        return isEnded || replay.appliedIndex() >= lastIndex;
    }
}
