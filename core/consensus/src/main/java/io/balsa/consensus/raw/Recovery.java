package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;

/** Creates the core from what a {@link Storage} contains. */
final class Recovery {
    private Recovery() {}

    static RecoveredState stateOf(final Storage storage, final Aliases ids) {
        final HardState hard = storage.hardState();
        final TermTable terms = termsOf(storage);
        final long appliedIndex = storage.appliedIndex();
        if (appliedIndex > terms.lastIndex()) {
            throw new IllegalStateException("the state machine is ahead of the log: appliedIndex=" + appliedIndex
                    + ", lastIndex=" + terms.lastIndex()
                    + "; make a state durable only after its entries or its snapshot, also with maxApplyAheadEntries");
        }
        if (!terms.contains(appliedIndex) || hard.commit() > terms.lastIndex()) {
            throw EntryLog.broken("the storage has lost entries: firstIndex=" + storage.firstIndex() + ", lastIndex="
                    + terms.lastIndex() + ", appliedIndex=" + appliedIndex + ", commit=" + hard.commit());
        }
        return new RecoveredState(
                ids.toCore(Snapshot.checked(storage.membership())),
                hard.term(),
                ids.toCore(hard.voteId()),
                terms,
                Math.max(hard.commit(), appliedIndex),
                appliedIndex);
    }

    /** Finds the end of each term by bisection, so that the applied part of a long log is not read. */
    private static TermTable termsOf(final Storage storage) {
        final long baseIndex = storage.firstIndex() - 1;
        final long lastIndex = storage.lastIndex();
        if (baseIndex < 0 || lastIndex < baseIndex) {
            throw EntryLog.broken(
                    "the stored log has no valid range: firstIndex=" + (baseIndex + 1) + ", lastIndex=" + lastIndex);
        }
        final TermTable terms = new TermTable(baseIndex, storage.term(baseIndex));
        while (terms.lastIndex() < lastIndex) {
            long low = terms.lastIndex() + 1;
            final long term = storage.term(low);
            if (term < terms.lastTerm()) {
                throw EntryLog.broken("the stored terms decrease: index=" + low + ", term=" + term + ", previousTerm="
                        + terms.lastTerm());
            }
            for (long high = lastIndex; low < high; ) {
                final long middle = (low + high + 1) >>> 1;
                if (storage.term(middle) == term) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            terms.append(low - terms.lastIndex(), term);
        }
        return terms;
    }

    /** Reports the sizes of the unapplied entries, and their changes of the members, to the core. */
    static ChangeReports reportEntries(
            final Raft raft, final EntryLog log, final Aliases ids, final long appliedIndex, final long batchBytes) {
        final ChangeReports changes = new ChangeReports(raft, ids);
        for (long index = appliedIndex; index < raft.lastIndex(); ) {
            for (final Entry entry : log.readAtStart(index + 1, raft.lastIndex(), batchBytes)) {
                index++;
                raft.onEntryBytes(index, index, entry.proposedBytes());
                changes.onEntry(entry);
            }
        }
        return changes;
    }
}
