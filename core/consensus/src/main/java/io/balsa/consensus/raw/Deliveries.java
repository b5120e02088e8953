package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Delivers committed entries to the state machine, and takes its changes of the members back in the same order. */
final class Deliveries {
    private record Change(long index, MembershipChange change) {}

    private record Batch(long lastIndex, long bytes) {}

    private final ChangeReports changes;
    private final EntryLog log;
    private final MemberHistory history;
    private final Queue<Change> unapplied = new ArrayDeque<>(1);
    private final Removals removals;
    private final Aliases ids;
    private final long maxBatchBytes;
    private final long maxUnappliedBytes;
    /** The batches that wait for {@link RawNode#onApplied}. */
    private final Queue<Batch> deferred = new ArrayDeque<>(0);

    private long deferredBytes;
    private long appliedIndex;
    private long committedIndex;
    private long deliveredIndex;
    private long snapshotIndex;
    private boolean isPaused;

    Deliveries(
            final ChangeReports changes,
            final EntryLog log,
            final MemberHistory history,
            final Removals removals,
            final Aliases ids,
            final RawNodeBuilder settings) {
        this.changes = changes;
        this.log = log;
        this.history = history;
        this.removals = removals;
        this.ids = ids;
        maxBatchBytes = settings.maxCommittedBytesPerReady;
        maxUnappliedBytes = settings.maxUnappliedBytes;
        deliveredIndex = history.firstIndex();
        appliedIndex = deliveredIndex;
    }

    void onCommit(final long index) {
        committedIndex = index;
    }

    /** Sets whether the state machine must get no entries, because it waits for a snapshot. */
    void pause(final boolean pauses) {
        isPaused = pauses;
    }

    void onSnapshot(final Snapshot snapshot) {
        snapshotIndex = snapshot.index();
        deliveredIndex = snapshot.index();
        history.put(snapshotIndex, snapshot.membership());
        history.putTerm(snapshotIndex, snapshot.term());
        removals.onApplied(snapshotIndex);
    }

    void onSnapshotLoaded(final Snapshot snapshot) {
        release(snapshot.index());
    }

    /** Returns the highest index that the state machine can have applied. */
    long maxAppliedIndex() {
        return unapplied.isEmpty() ? deliveredIndex : unappliedIndex() - 1;
    }

    boolean hasNext() {
        return deliveredIndex < committedIndex
                && !isPaused
                && deferredBytes < maxUnappliedBytes
                && !removals.holds(deliveredIndex + 1)
                && !log.isAwaitedToApply(deliveredIndex + 1);
    }

    List<Entry> next() {
        if (!hasNext()) {
            return EntrySlice.EMPTY;
        }
        final long maxBytes = Math.min(maxBatchBytes, maxUnappliedBytes - deferredBytes);
        List<Entry> entries = log.readToApply(deliveredIndex + 1, committedIndex, maxBytes);
        for (final Entry entry : entries) {
            history.putTerm(entry.index(), entry.term());
            if (entry.confChange() != null) {
                final MembershipChange change = entry.confChange().change();
                if (removals.tryHold(entry.index(), ids.toCore(change))) {
                    entries = entries.subList(0, (int) (entry.index() - deliveredIndex - 1));
                    break;
                }
                unapplied.add(new Change(entry.index(), change));
            }
        }
        deliveredIndex += entries.size();
        return entries;
    }

    /** Handles the end of a {@link Ready} with these entries, at least one. */
    void onAdvanced(final List<Entry> entries, final boolean areApplied) {
        final long lastIndex = entries.get(entries.size() - 1).index();
        if (areApplied || maxUnappliedBytes == Long.MAX_VALUE) {
            release(lastIndex);
        } else if (lastIndex > appliedIndex) {
            final long bytes = EntryLog.sizeOf(entries);
            deferred.add(new Batch(lastIndex, bytes));
            deferredBytes += bytes;
        }
    }

    void onApplied(final long index) {
        if (index > maxAppliedIndex()) {
            throw new IllegalStateException("this entry cannot be applied yet: index=" + index + ", max="
                    + maxAppliedIndex() + "; report only delivered entries, and call applyConfChange first");
        }
        release(index);
    }

    private void release(final long index) {
        appliedIndex = Math.max(appliedIndex, index);
        while (!deferred.isEmpty() && deferred.element().lastIndex <= index) {
            deferredBytes -= deferred.remove().bytes;
        }
    }

    long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the index of the oldest change that was delivered but not applied, 0 for none. */
    long unappliedIndex() {
        return unapplied.isEmpty() ? 0 : unapplied.element().index;
    }

    Membership apply(final Entry entry, final boolean isAccepted) {
        if (unapplied.isEmpty() || entry.index() != unappliedIndex()) {
            throw new IllegalStateException("this is not the next change of the members: found=" + entry
                    + ", expected index=" + (unapplied.isEmpty() ? "none" : unappliedIndex())
                    + "; pass each change in committedEntries once, in order");
        }
        final Change next = unapplied.remove();
        final Membership before = history.at(next.index - 1);
        final Membership members = isAccepted ? MembershipChanger.applyIfAllowed(before, next.change) : before;
        history.put(next.index, members);
        // After a snapshot from the leader, the core is ahead of a slow state machine.
        if (next.index > snapshotIndex) {
            changes.onApplied(entry, members);
            removals.onApplied(next.index);
        }
        return members;
    }

    Snapshot createSnapshot(final long index, final byte[] data) {
        if (index < history.firstIndex() || index > maxAppliedIndex()) {
            throw new IllegalStateException("a snapshot must end at an applied entry: index=" + index + ", min="
                    + history.firstIndex() + ", max=" + maxAppliedIndex()
                    + "; pass the last entry that the state machine has applied");
        }
        return new Snapshot(index, history.termAt(index), history.at(index), data);
    }
}
