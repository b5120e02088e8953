package io.balsa.consensus.scenario;

import java.util.List;

/** The data that survives a restart: hard state, log, and the base of the log. */
final class Storage {
    private final EntryLog log = new EntryLog();
    private HardState hardState = HardState.NONE;

    EntryLog log() {
        return log;
    }

    HardState hardState() {
        return hardState;
    }

    void write(final HardState newState, final List<Entry> entries) {
        hardState = newState;
        log.write(entries);
    }

    /** Removes all entries after {@code index}, and returns the previous last index. */
    long lose(final long index) {
        final long lastIndex = log.lastIndex();
        log.truncate(index + 1);
        hardState = new HardState(hardState.term(), hardState.vote(), Math.min(hardState.commit(), index));
        return lastIndex;
    }

    void install(final AppliedState snapshot) {
        log.beginAfter(snapshot.index(), snapshot.term());
    }
}
