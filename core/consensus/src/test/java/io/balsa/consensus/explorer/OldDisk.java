package io.balsa.consensus.explorer;

import io.balsa.consensus.OriginReport;
import io.balsa.consensus.simulation.SimulatedLog;

/** Disks from which a plan can start its nodes. Each entry is written as its term and a letter for its leader: a for node 1. */
enum OldDisk {
    EMPTY(0, ""),
    COMMITTED(2, "1a 2a"),
    FIRST_TERM(1, "1a"),
    FIRST_LEADER(1, "1a 2a"),
    SECOND_LEADER(1, "1a 2b"),
    OTHER_FIRST_TERM(0, "1b"),
    /** From a second start of the cluster. Entry 2 has the same term as in the first start. */
    SECOND_START(0, "2b 2b");

    private final int commitIndex;

    private final String entries;

    OldDisk(final int commitIndex, final String entries) {
        this.commitIndex = commitIndex;
        this.entries = entries;
    }

    static OldDisk of(final Event event) {
        return values()[event.argument()];
    }

    /** Returns whether the disk has entries of node 2, which compete with those of node 1. */
    boolean isFork() {
        return entries.contains("b");
    }

    int commitIndex() {
        return commitIndex;
    }

    SimulatedLog log() {
        final SimulatedLog log = SimulatedLog.empty();
        for (int at = 0; at < entries.length(); at += 3) {
            final int term = entries.charAt(at) - '0';
            log.append(term, Forks.valueAt(log, log.lastIndex() + 1, term, entries.charAt(at + 1) - 'a' + 1));
        }
        return log;
    }

    OriginReport origin() {
        return Forks.originOf(log(), commitIndex);
    }
}
