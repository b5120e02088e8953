package io.balsa.consensus;

import org.jspecify.annotations.Nullable;

/**
 * Keeps a member from giving up committed entries for a history that does not continue them.
 *
 * <p>Raft never asks for that (paper, 5.4.3), unless a majority has started from old copies of its disks. This member may then have the
 * last copy of acknowledged commands. So appends and snapshots pass one rule, {@link #admits}: each entry that a leader names must fit
 * into one log with the entries that are committed here.
 *
 * <p>A snapshot names only its last entry. So each member also remembers where its last terms began, beyond the start of its log. A leader
 * sends these {@link TermStarts} before a snapshot, and while it searches for the end of a follower's log. Missing starts prove nothing,
 * because the follower may just have been away for long. The starts are optional, and so is a stored commit index.
 *
 * <p>Threading: the owner of the {@link Raft}. Allocates memory only for a new term, and for a member that must catch up. Ownership: no
 * caller may change an array of starts.
 *
 * @hidden only nodes and hosts use it
 */
public final class History {
    /** Longest list of starts. It fits into a sector, and holds about 40 terms. */
    public static final int MAX_BYTES = 432;

    /** Number of starts that are kept even if no member seems to need them. */
    private static final int LEAST_STARTS = 4;

    /** An output that can send the starts. */
    public interface Output {
        /** Sends the arguments of {@link Raft#onTermHistory}. Returns false if the core must try again. */
        boolean sendTermHistory(int peerId, long term, long commitIndex, byte[] starts);
    }

    /** @param offered the starts in the snapshot that this node has asked for last */
    private record Told(int leaderId, long term, byte[] starts, byte[] offered) {}

    private final RaftState state;
    private byte[] starts = TermStarts.NONE;
    private @Nullable Told told;
    private long storedIndex;
    /** The slots of the members to which this leader has sent its starts. */
    private long toldMask;

    private boolean isContradicted;

    History(final RaftState state) {
        this.state = state;
    }

    /**
     * Takes what the owner has stored, before any input. Whatever does not match the log is ignored, because the log may have been repaired.
     * The index only protects entries: they are applied when a leader reports them as committed.
     *
     * @param index an earlier {@link #committedIndex}
     * @param term term of that entry
     * @param storedStarts the {@link #starts} of that moment
     */
    public void recover(final long index, final long term, final byte[] storedStarts) {
        final TermTable terms = state.terms();
        storedIndex = terms.matches(index, term) ? index : 0;
        starts = TermStarts.until(storedStarts, Math.min(index, Math.max(storedIndex, terms.baseIndex())));
    }

    /** Adds the starts in the log that were not stored. */
    public void readStarts(final Stamps log) {
        final TermTable terms = state.terms();
        long index = terms.baseIndex() + 1;
        for (final TermStarts start = new TermStarts(starts); start.next(); ) {
            index = Math.max(index, start.index + 1);
        }
        for (; index <= terms.lastIndex(); index = terms.lastIndexOfRun(index) + 1) {
            final int stamp = terms.firstIndexOfTerm(index) == index ? log.stampAt(index) : Stamps.UNKNOWN;
            if (stamp != Stamps.UNKNOWN) {
                onTermStart(index, stamp);
            }
        }
    }

    /** Reports that the owner has appended the first entry of a term. */
    public void onTermStart(final long index, final int stamp) {
        final TermTable terms = state.terms();
        onTruncated(index);
        starts = TermStarts.with(starts, index, terms.termAt(index), terms.termAt(index - 1), stamp);
    }

    /** Returns the stamp of a term in this log, or {@link Stamps#UNKNOWN}. */
    public int stampOf(final long term) {
        final TermStarts start = TermStarts.find(starts, term);
        return start.index > 0 ? start.stamp : Stamps.UNKNOWN;
    }

    /** Returns the starts. The result is the same object until they change. */
    public byte[] starts() {
        return starts;
    }

    /** Forgets the starts that no member needs, because all have committed this index. */
    public void forgetBefore(final long index) {
        starts = TermStarts.from(starts, index, LEAST_STARTS);
    }

    /** Returns the highest index that this node knows to be committed, also from before its restart. */
    public long committedIndex() {
        return Math.max(storedIndex, state.commitIndex());
    }

    /** Returns whether the core has thrown an {@link InvariantViolation} to keep committed entries. An operator must then decide. */
    public boolean isContradicted() {
        return isContradicted;
    }

    /** Returns whether the committed parts of two logs are proven to differ. Each is given by its last entry and its starts. */
    public static boolean differ(
            final long index,
            final long term,
            final byte[] starts,
            final long otherIndex,
            final long otherTerm,
            final byte[] otherStarts) {
        final byte[] others = TermStarts.until(otherStarts, otherIndex);
        boolean differ = exclude(index, term, otherIndex, otherTerm)
                || startOfOtherLeader(TermStarts.until(starts, index), others, term) != 0;
        for (final TermStarts other = new TermStarts(others); other.next(); ) {
            differ |= exclude(index, term, other.index, other.term)
                    || exclude(index, term, other.index - 1, other.termBefore);
        }
        return differ && index > 0;
    }

    /** Returns whether no log can have both entries, because the terms in a log never decrease. */
    private static boolean exclude(final long index, final long term, final long otherIndex, final long otherTerm) {
        return (index <= otherIndex && term > otherTerm) || (index >= otherIndex && term < otherTerm);
    }

    /**
     * Returns whether a leader that has this entry may continue the committed entries of this node.
     *
     * <p>If not, they may have been committed in a later term than the leader's. A majority has then left the leader's term, so it is enough
     * to ignore the leader. But if they were committed earlier, or if the leader has committed its own entry, data was lost.
     *
     * @throws InvariantViolation if data was lost
     */
    boolean admits(final long index, final long term, final long leaderCommitIndex) {
        final TermTable terms = state.terms();
        final long sharedIndex = Math.min(index, committedIndex());
        final long ownIndex = Math.max(sharedIndex, terms.baseIndex());
        if (!exclude(ownIndex, terms.termAt(ownIndex), index, term)) {
            return true;
        }
        if (sharedIndex > Math.max(state.bindingCommitIndex(), leaderCommitIndex)) {
            return false;
        }
        throw conflict(
                "a committed entry must not be removed, but the leader has another history: own entry=" + ownIndex
                        + " of term " + terms.termAt(ownIndex) + ", leader's entry=" + index + " of term " + term
                        + ", fromIndex=" + sharedIndex);
    }

    /** Applies {@link #admits} to a snapshot of the current leader, and to all entries in it that the leader has named. */
    void checkSnapshot(final long index, final long term) {
        admits(index, term, index);
        check(leaderStarts(), index);
    }

    private void check(final byte[] leaderStarts, final long leaderCommitIndex) {
        for (final TermStarts start = new TermStarts(leaderStarts); start.next(); ) {
            admits(start.index - 1, start.termBefore, leaderCommitIndex);
            admits(start.index, start.term, leaderCommitIndex);
        }
    }

    /** Sends the starts to a member, unless it has them. Returns false if it must get nothing else yet. */
    boolean tell(final Output output, final int slot, final int peerId) {
        if ((toldMask >>> slot & 1) == 0
                && !output.sendTermHistory(peerId, state.term(), state.commitIndex(), starts)) {
            return false;
        }
        toldMask |= 1L << slot;
        return true;
    }

    void forgetTold() {
        toldMask = 0;
    }

    /** Handles the starts of a leader. Returns the first index of a term that has another leader in this log, or 0. */
    long onTold(final int leaderId, final long term, final long leaderCommitIndex, final byte[] leaderStarts) {
        told = new Told(leaderId, term, leaderStarts, told == null ? TermStarts.NONE : told.offered);
        if (!state.origins().isSame(leaderId)) {
            return 0;
        }
        check(leaderStarts, leaderCommitIndex);
        return startOfOtherLeader(starts, leaderStarts, state.terms().termAt(committedIndex()));
    }

    private static long startOfOtherLeader(final byte[] own, final byte[] others, final long fromTerm) {
        for (final TermStarts start = new TermStarts(own); start.next(); ) {
            final TermStarts other = TermStarts.find(others, start.term);
            if (start.term >= fromTerm
                    && other.index > 0
                    && (other.index != start.index || start.hasOtherStamp(other.stamp))) {
                return start.index;
            }
        }
        return 0;
    }

    /** Returns the first index of a term if it has another stamp here, otherwise 0. The log need not have that entry any more. */
    long startOfOtherLeader(final long term, final int stamp) {
        final TermStarts start = TermStarts.find(starts, term);
        return start.hasOtherStamp(stamp) ? start.index : 0;
    }

    /** Checks that the entries of a term's other leader may be removed. */
    void checkDiscard(final long fromIndex) {
        if (fromIndex <= committedIndex()) {
            final TermTable terms = state.terms();
            throw conflict("a term had two leaders, and this node has committed entries of the other leader: term="
                    + terms.termAt(Math.max(fromIndex, terms.baseIndex())) + ", fromIndex=" + fromIndex);
        }
    }

    InvariantViolation conflict(final String finding) {
        isContradicted = true;
        return new InvariantViolation(finding + ", commitIndex=" + committedIndex()
                + "; disks were replaced by old copies, and this member may have the last copy of acknowledged commands."
                + " Keep its data, and follow docs/operate/failures.md#an-old-copy-of-a-disk");
    }

    private byte[] leaderStarts() {
        return told != null && told.leaderId == state.leaderId() && told.term == state.term()
                ? told.starts
                : TermStarts.NONE;
    }

    void onSnapshotAwaited(final long index) {
        if (told != null) {
            told = new Told(told.leaderId, told.term, told.starts, TermStarts.until(leaderStarts(), index));
        }
    }

    /** Takes the starts of the snapshot that has replaced the log, so that this node can pass them on as leader. */
    void onLogReplaced(final long index) {
        starts = told == null ? TermStarts.NONE : TermStarts.until(told.offered, index);
        storedIndex = 0;
    }

    void onTruncated(final long fromIndex) {
        starts = starts.length == 0 ? starts : TermStarts.until(starts, fromIndex - 1);
    }
}
