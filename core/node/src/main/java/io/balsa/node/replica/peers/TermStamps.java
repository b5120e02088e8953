package io.balsa.node.replica.peers;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.TermStart;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Stamps;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import io.balsa.log.LogStore;
import io.balsa.monitoring.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Reads and writes the {@link Stamps} of terms, in the layout of {@link TermStart}.
 *
 * <p>If the first entry of a term is damaged but committed, the node treats it as missing and continues, because it may never need the
 * entry again. If the entry is damaged and not committed, the node stops. If the node continued, it could receive entries from one leader
 * and acknowledge them to the other leader.
 *
 * <p>Threading: the consensus duty cycle. The core remembers the newest stamps, because their entries are usually too old to be in
 * memory when the next term starts. Reads the log only for older ones.
 */
public final class TermStamps implements Stamps {
    private static final Logger LOGGER = Logs.named("io.balsa.network");

    private final Raft raft;
    private final RaftStatus status;
    private final LogStore log;
    private final char ownStamp;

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
        // Recovery has just read these entries.
        raft.history().readStarts(this);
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
        final long previousTerm = status.termAt(index - 1);
        final long previousStart = status.termStartIndex(index - 1, previousTerm);
        final int previous = previousStart == 0 ? raft.history().stampOf(previousTerm) : stampAt(previousStart);
        TermStart.encodeStamps(ownStamp, previous == UNKNOWN ? TermStart.NO_STAMP : (char) previous, payload, 0);
        return TermStart.STAMPS_LENGTH;
    }

    /** Notes that the first entry of this leader's term was appended, with or without the payload of {@link #write}. */
    public void onOwnTermStart(final long index, final boolean hasStamps) {
        raft.history().onTermStart(index, hasStamps ? ownStamp : TermStart.NO_STAMP);
    }

    /** Notes that the first entry of another leader's term was appended. */
    void onTermStart(final DirectBuffer frame, final int offset) {
        raft.history().onTermStart(EntryFrame.index(frame, offset), TermStart.stampOf(frame, offset));
    }

    /**
     * Passes the stamps in the first entry of an append to the core, and removes the entries that the core has discarded.
     *
     * @param term term of the leader
     * @param prevTerm term of the preceding entry in the leader's log
     * @return first index that was removed, 0 for none
     */
    long removeOtherTerm(
            final int leaderId,
            final long term,
            final long prevTerm,
            final int entryCount,
            final DirectBuffer frame,
            final int offset) {
        final long fromIndex = raft.onTermStamps(
                leaderId,
                term,
                EntryFrame.index(frame, offset) - 1,
                prevTerm,
                EntryFrame.term(frame, offset),
                entryCount,
                TermStart.previousStampOf(frame, offset),
                TermStart.stampOf(frame, offset),
                this);
        return remove(leaderId, fromIndex);
    }

    /** Removes the entries that the core has discarded, unless their first index is 0. Returns that index. */
    long remove(final int leaderId, final long fromIndex) {
        if (fromIndex == 0) {
            return 0;
        }
        LOGGER.log(
                Level.WARNING,
                "a term had two leaders, so this node removes the entries of the other leader: node="
                        + status.config().nodeId() + ", fromIndex=" + fromIndex + ", lastIndex=" + log.lastIndex()
                        + ", leaderId=" + leaderId + "; a disk was replaced by an old copy:"
                        + " see docs/operate/failures.md#an-old-copy-of-a-disk");
        log.truncateSuffix(fromIndex);
        return fromIndex;
    }

    @Override
    public int stampAt(final long index) {
        final int remembered = raft.history().stampOf(status.termAt(index));
        if (remembered != UNKNOWN) {
            return remembered;
        }
        try {
            final LogRange range = new LogRange();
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
                            + " see the section 'Damage and lost disks' in docs/operate/failures.md");
        }
    }
}
