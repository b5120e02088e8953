package io.balsa.network;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.TermStart;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import io.balsa.log.LogStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Detects a term that had two leaders, and removes the entries of the leader that the cluster has not followed.
 *
 * <p>A node with an old copy of its disk has forgotten its newest votes. So it can vote a second time in a term. Together with nodes that
 * have not voted in that term, it can elect a second leader. No rule can prevent this. To these nodes, the situation looks like a normal
 * restart while the other nodes are down. Raft must allow an election in that case. After a term with two leaders, two logs have different
 * entries with the same index and term. Raft treats these entries as equal.
 *
 * <p>So the first entry of each term contains a random number, the stamp of the term. That entry also repeats the stamp of the previous
 * term ({@link TermStart}). A follower must store the first entry of its leader's term before the leader can count that follower for a
 * commit. When the follower receives this entry, it compares both stamps with its own log. If the stamp of the current term differs, the
 * current term has two leaders. If the repeated stamp differs, the previous term had two leaders.
 *
 * <p>A stamp is not compared if a leader with an older release started the term, or if a log no longer has the term's first entry. If that
 * entry is damaged but committed, the node treats it as missing and continues, because it may never need the entry again. If the entry is
 * damaged and not committed, the node stops. If the node continued, it could receive entries from one leader and acknowledge them to the
 * other leader.
 *
 * <p>Threading: the consensus duty cycle. Reads the log only at the start of a term.
 */
public final class TermStamps {
    private static final Logger LOGGER = System.getLogger("io.balsa.network");
    private static final int UNKNOWN = -1;

    private final Raft raft;
    private final RaftStatus status;
    private final LogStore log;
    private final char ownStamp;
    private final LogRange range = new LogRange();
    private long reportedDamageIndex;

    /**
     * Chooses the stamp that this node writes as leader. The stamp is derived from the random seed of the core. So this seed must be
     * random, and must change with each restart.
     */
    public TermStamps(final Raft raft, final LogStore log) {
        this.raft = raft;
        this.log = log;
        status = raft.status();
        ownStamp = (char) (1 + Math.floorMod(status.config().seed(), (int) Character.MAX_VALUE));
    }

    /**
     * Writes the payload of the first entry of this leader's term.
     *
     * @return length of the payload in bytes; 0 at index 1, because any payload there would be read as the log's origin (its random id)
     */
    public int write(final long index, final MutableDirectBuffer payload) {
        if (index == 1) {
            return 0;
        }
        final long previousStart = status.termStartIndex(index - 1, status.termAt(index - 1));
        final int previous = stampAt(previousStart);
        TermStart.encodeStamps(ownStamp, previous == UNKNOWN ? TermStart.NO_STAMP : (char) previous, payload, 0);
        return TermStart.STAMPS_LENGTH;
    }

    /**
     * Compares the stamps in the first entry of an append with the stamps in this node's log. If a term's stamp differs, removes the
     * entries of that term and all later entries.
     *
     * @param term term of the leader
     * @param prevTerm term of the preceding entry in the leader's log
     * @return first index that was removed, 0 for none
     */
    long removeOtherTerm(
            final int leaderId, final long term, final long prevTerm, final DirectBuffer frame, final int offset) {
        final long index = EntryFrame.index(frame, offset);
        long fromIndex = startIfOther(index - 1, prevTerm, TermStart.previousStampOf(frame, offset));
        if (fromIndex == 0) {
            fromIndex = startIfOther(index, EntryFrame.term(frame, offset), TermStart.stampOf(frame, offset));
        }
        if (fromIndex == 0 || !raft.discardEntries(leaderId, term, fromIndex)) {
            return 0;
        }
        LOGGER.log(
                Level.WARNING,
                "a term had two leaders, so this node removes the entries of the other leader: node="
                        + status.config().nodeId() + ", fromIndex=" + fromIndex + ", lastIndex=" + log.lastIndex()
                        + ", leaderId=" + leaderId + "; a disk was replaced by an old copy:"
                        + " see the section 'Lost entries' in docs/guarantees.md");
        log.truncateSuffix(fromIndex);
        return fromIndex;
    }

    /**
     * Checks whether the log has {@code term} at {@code index}, but with a different stamp. If so, returns the index of the term's first
     * entry; otherwise returns 0.
     */
    private long startIfOther(final long index, final long term, final char stamp) {
        final long start = stamp == TermStart.NO_STAMP ? 0 : status.termStartIndex(index, term);
        final int held = stampAt(start);
        return held != UNKNOWN && held != stamp ? start : 0;
    }

    /** Returns the stamp of an entry, or {@link #UNKNOWN} if the index is 0 or a committed entry is damaged. */
    private int stampAt(final long index) {
        if (index == 0) {
            return UNKNOWN;
        }
        try {
            log.map(index, 1, 1, range);
            return TermStart.stampOf(range.buffer(), range.offset());
        } catch (final StorageException e) {
            if (!e.isDamage() || index > status.commitIndex()) {
                throw e;
            }
            reportDamage(index, e);
            return UNKNOWN;
        }
    }

    private void reportDamage(final long index, final StorageException damage) {
        if (index != reportedDamageIndex) {
            reportedDamageIndex = index;
            LOGGER.log(
                    Level.WARNING,
                    damage.finding() + "; node " + status.config().nodeId()
                            + " continues until it needs this entry or restarts:"
                            + " see the section 'Damage and lost disks' in docs/failures.md");
        }
    }
}
