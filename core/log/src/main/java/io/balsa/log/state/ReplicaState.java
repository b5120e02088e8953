package io.balsa.log.state;

import io.balsa.disk.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What a replica stores beside its log and its snapshots: term and vote, four marks, and the log indexes of its peers.
 *
 * <p>Threading: in {@link ReplicaFiles}, the methods named {@code read...} and {@code write...} wait for the disk, so the duty cycle calls
 * only the others. Each value has one writing thread. In a shared log, the duty cycle calls all methods, and a write is durable after the
 * next sync. Errors: {@link StorageException}.
 */
public interface ReplicaState {
    /** Returns the newest stored term, at least 0. */
    long term();

    /** Returns the candidate voted for in {@link #term}, 0 for none. */
    int votedFor();

    /** Stores term and vote in memory. The term must not decrease, and a vote cannot change within a term (paper, figure 2). */
    void store(long term, int votedFor);

    /** Checks the arguments of {@link #store}. */
    default void requireLater(final long term, final int votedFor) {
        if (term < term() || votedFor < 0 || (term == term() && votedFor() != 0 && votedFor != votedFor())) {
            throw new IllegalArgumentException(
                    "the term must not decrease, and a vote must not change within a term: term=" + term + ", votedFor="
                            + votedFor + ", storedTerm=" + term() + ", storedVotedFor=" + votedFor());
        }
    }

    /** Returns the loss mark: the last index that the node may have acknowledged and lost, 0 for none. */
    long mustCatchUpTo();

    /** Durably sets the loss mark, or clears it with 0. A marked node does not vote. */
    void writeLoss(long index);

    /** Returns the membership mark: a committed index at or after each membership change that may have taken effect, 0 for none. */
    long membershipIndex();

    /** Returns the term of the entry at {@link #membershipIndex}, 0 if unknown. */
    long membershipTerm();

    /** Durably sets the membership mark to a committed entry. */
    void writeMembership(long index, long term);

    /** Reads the commit mark. Damage counts as no mark. */
    CommitMark readCommit();

    /** Stores the values of a {@link CommitMark} in memory, without allocation. They are durable after a few seconds, or after the close. */
    void storeCommit(long index, long term, byte[] termStarts);

    /** Reads the stored origin of the log. Damage counts as no origin. */
    OriginMark readOrigin();

    /** Durably stores the origin. After a failure, the old or the new mark is stored. */
    void writeOrigin(OriginMark mark);

    /** Returns whether {@link #writeOrigin} has returned, but a shared log has not synced the mark yet. Any thread. */
    default boolean isOriginPending() {
        return false;
    }

    /**
     * Reads the highest index that each other member has reported, by node id. Damaged records are left out and reported. Under its own id, a
     * host stores the index up to which it may have carried out the group's splits.
     */
    Map<Integer, Long> readPeers(Consumer<Path> onDamage);

    /** Stores the index of a member, after {@link #readPeers}. Unless the write is synced, a power cut may leave an earlier index. */
    void writePeer(int peerId, long index, boolean isSynced) throws IOException;
}
