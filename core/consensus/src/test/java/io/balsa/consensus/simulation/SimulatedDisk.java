package io.balsa.consensus.simulation;

import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A node's hard state, log and snapshot, both as written and as durable. A snapshot is durable as soon as it is saved.
 *
 * <p>A sync makes everything durable that was written before it started. After a crash, any part of the later writes may be missing. Hard
 * state and log are separate files, so either may be newer than the other. The log may end anywhere after its unchanged entries.
 */
final class SimulatedDisk {
    private record HardState(long term, int votedFor) {}

    private record Copy(
            HardState hardState, SimulatedLog log, @Nullable Snapshot snapshot) {}

    private HardState hardState = new HardState(0, 0);
    private HardState syncingHardState = hardState;
    private HardState durableHardState = hardState;
    private SimulatedLog log = new SimulatedLog();
    private SimulatedLog syncingLog = log.copy();
    private SimulatedLog durableLog = log.copy();

    private @Nullable Snapshot snapshot;
    private Copy copy = new Copy(hardState, log.copy(), null);
    private long voteFromIndex;
    private boolean isFull;

    private long requestedSequence;
    private long syncingSequence;
    private long completedSequence;

    SimulatedLog log() {
        return log;
    }

    SimulatedLog durableLog() {
        return durableLog;
    }

    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    /** Saves a snapshot if it is newer than the existing one. */
    void save(final Snapshot newest) {
        if (snapshot == null || newest.index() > snapshot.index()) {
            snapshot = newest;
        }
    }

    /** Makes the log continue after a saved snapshot. */
    void installSnapshot(final Snapshot installed) {
        log = log.after(installed);
        syncingLog = syncingLog.after(installed);
        durableLog = durableLog.after(installed);
    }

    /** Removes the log up to {@code index}, which a snapshot contains. */
    void compact(final long index) {
        log.compact(index);
        // Entries that this log has not synced yet are in the snapshot.
        final SimulatedLog compacted = log.prefix((int) index);
        syncingLog = syncingLog.lastIndex() < index ? compacted.copy() : syncingLog;
        durableLog = durableLog.lastIndex() < index ? compacted.copy() : durableLog;
        syncingLog.compact(index);
        durableLog.compact(index);
    }

    long term() {
        return hardState.term;
    }

    int votedFor() {
        return hardState.votedFor;
    }

    /** Returns whether this vote, or a later term, would survive a crash. */
    boolean isVoteDurable(final long term, final int candidateId) {
        return durableHardState.term > term
                || (durableHardState.term == term && durableHardState.votedFor == candidateId);
    }

    boolean isTermDurable(final long term) {
        return durableHardState.term >= term;
    }

    void storeHardState(final long term, final int votedFor) {
        hardState = new HardState(term, votedFor);
    }

    /** Requests a sync of everything written so far. */
    void request(final long sequence) {
        requestedSequence = sequence;
    }

    boolean isSyncing() {
        return syncingSequence > completedSequence;
    }

    boolean needsSync() {
        return requestedSequence > completedSequence;
    }

    void beginSync() {
        syncingSequence = requestedSequence;
        syncingHardState = hardState;
        syncingLog = log.copy();
    }

    /** @return the newest durable sequence */
    long endSync() {
        completedSequence = syncingSequence;
        durableHardState = syncingHardState;
        durableLog = syncingLog;
        return completedSequence;
    }

    /** Makes a copy of the durable state, which may replace the disk later. */
    void copy() {
        copy = new Copy(durableHardState, durableLog.copy(), snapshot);
    }

    /** Replaces all data after a crash with the last copy, or with nothing. */
    void lose(final boolean everything) {
        final Copy left = everything ? new Copy(new HardState(0, 0), new SimulatedLog(), null) : copy;
        hardState = left.hardState;
        snapshot = left.snapshot;
        log = recovered(left.log.copy());
        durableHardState = hardState;
        durableLog = log.copy();
    }

    /** Returns whether followers have no room for new entries. */
    boolean isFull() {
        return isFull;
    }

    void fill(final boolean full) {
        isFull = full;
    }

    /** Returns the index that the node must reach again before it votes; 0 if it has lost nothing. */
    long voteFromIndex() {
        return voteFromIndex;
    }

    /** Durably records lost entries; 0 if the node has them again. */
    void voteFrom(final long index) {
        voteFromIndex = index;
    }

    /** Loses some of the unsynced writes. Recovery finds the rest and makes it durable. */
    void crash(final Random random) {
        final HardState[] hardStates = {durableHardState, syncingHardState, hardState};
        hardState = isSyncing() ? hardStates[random.nextInt(3)] : hardStates[random.nextInt(2) * 2];
        log = recovered(survivingLog(random));
        durableHardState = hardState;
        durableLog = log.copy();
        requestedSequence = 0;
        syncingSequence = 0;
        completedSequence = 0;
    }

    /** After a crash between saving the snapshot and changing the log, recovery makes the log continue after the snapshot. */
    private SimulatedLog recovered(final SimulatedLog found) {
        return snapshot == null || found.holds(snapshot.index(), snapshot.term()) ? found : found.after(snapshot);
    }

    private SimulatedLog survivingLog(final Random random) {
        final int choice = random.nextInt(3);
        if (choice == 0) {
            return durableLog;
        }
        if (choice == 1 && isSyncing()) {
            return syncingLog;
        }
        final int unchanged = log.commonPrefix(durableLog);
        return log.prefix(Math.max(unchanged + random.nextInt(log.lastIndex() - unchanged + 1), log.baseIndex()));
    }
}
