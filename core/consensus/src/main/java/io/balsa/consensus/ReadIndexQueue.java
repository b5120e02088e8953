package io.balsa.consensus;

/**
 * Confirms linearizable reads without a log entry (dissertation, section 6.4).
 *
 * <p>Reads are numbered in the order of arrival. On a leader, reads are confirmed in <em>rounds</em>. When a round starts, it takes all
 * waiting reads and stores the current commit index. The round is confirmed when a quorum has answered a message that was sent after the
 * round started. This proves that no leader of a later term had committed anything before the round started. So the stored index includes
 * all writes that were acknowledged before the reads were requested.
 *
 * <p>A new read never joins a round that has already started, because its client may have seen a commit above the round's stored index. An
 * answer for one round also counts for all earlier rounds. A follower asks its leader to confirm its reads, and repeats the request until
 * it gets an answer.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class ReadIndexQueue {
    private static final long[] NONE = {};

    /** Maximum number of unconfirmed read rounds, a power of two. Further reads wait and share the next round. */
    private static final int MAX_ROUNDS = 32;

    // To save memory, these arrays get one slot for the first round, and all slots when two rounds overlap. In a
    // process with many Raft groups, few groups get many reads.
    private long[] rounds = NONE;
    private long[] lastReadIds = NONE;
    private long[] indexes = NONE;
    private int firstRound;
    private int roundCount;

    private long newestReadId;
    private long begunReadId;
    private long endedReadId;
    private long readyReadId;
    private long readyIndex;
    private boolean refusalDue;

    /** @param firstReadId number of the first read */
    ReadIndexQueue(final long firstReadId) {
        newestReadId = firstReadId - 1;
        begunReadId = newestReadId;
        endedReadId = newestReadId;
        readyReadId = newestReadId;
    }

    /** Adds a read and returns its number. */
    long add() {
        return ++newestReadId;
    }

    /** Returns whether reads are waiting and a new round may start. */
    boolean isWaiting() {
        return begunReadId < newestReadId && roundCount < MAX_ROUNDS;
    }

    /** Starts a round with all waiting reads. */
    void onRoundBegun(final long round, final long commitIndex) {
        if (!isWaiting()) {
            return;
        }
        if (roundCount == rounds.length) {
            rounds = grown(rounds);
            lastReadIds = grown(lastReadIds);
            indexes = grown(indexes);
        }
        final int slot = (firstRound + roundCount) & (rounds.length - 1);
        rounds[slot] = round;
        lastReadIds[slot] = newestReadId;
        indexes[slot] = commitIndex;
        roundCount++;
        begunReadId = newestReadId;
    }

    private static long[] grown(final long[] slots) {
        final long[] longer = new long[slots.length == 0 ? 1 : MAX_ROUNDS];
        System.arraycopy(slots, 0, longer, 0, slots.length);
        return longer;
    }

    boolean hasUnconfirmedRound() {
        return roundCount > 0;
    }

    /** Records that a quorum has confirmed all rounds up to the given one. */
    void onConfirmed(final long round) {
        while (roundCount > 0 && rounds[firstRound] <= round) {
            readyReadId = lastReadIds[firstRound];
            readyIndex = indexes[firstRound];
            firstRound = (firstRound + 1) & (rounds.length - 1);
            roundCount--;
        }
    }

    /** Confirms all reads. The caller must know that no later leader has committed anything. */
    void confirmAll(final long commitIndex) {
        roundCount = 0;
        begunReadId = newestReadId;
        readyReadId = newestReadId;
        readyIndex = commitIndex;
    }

    /** Rejects all reads that are not confirmed yet. This is needed when the term, the leader or this node's role changes. */
    void refuseAll() {
        roundCount = 0;
        begunReadId = newestReadId;
        refusalDue = refusalDue || readyReadId < newestReadId;
    }

    /** Returns whether the next {@link #drain} rejects all reads, including reads that are added now. */
    boolean isRefusalDue() {
        return refusalDue;
    }

    // ---- Reads of a follower

    /** Returns the newest read that the leader must confirm, 0 for none. */
    long unansweredReadId() {
        return !refusalDue && readyReadId < newestReadId ? newestReadId : 0;
    }

    /** Returns whether there are reads that this node has not yet asked the leader to confirm. */
    boolean isUnasked() {
        return begunReadId < newestReadId;
    }

    /** Records that the leader was asked to confirm all reads. */
    void onAsked() {
        begunReadId = newestReadId;
    }

    /** Asks the leader again to confirm the reads, because the previous request may be lost. */
    void askAgain() {
        begunReadId = Math.min(begunReadId, readyReadId);
    }

    /**
     * Handles the leader's confirmation of all reads up to the given id.
     *
     * @return false if the confirmation does not match any waiting read
     */
    boolean onLeaderConfirmed(final long readId, final long index) {
        if (refusalDue || readId <= readyReadId || readId > newestReadId) {
            return false;
        }
        readyReadId = readId;
        readyIndex = index;
        return true;
    }

    // ---- Output

    /** Reports the outcome of reads that were confirmed or rejected. */
    boolean drain(final RaftOutput output) {
        if (endedReadId == newestReadId) {
            return false;
        }
        boolean told = false;
        if (readyReadId > endedReadId) {
            endedReadId = readyReadId;
            output.onReadReady(endedReadId, readyIndex);
            told = true;
        }
        if (refusalDue) {
            refusalDue = false;
            if (endedReadId < newestReadId) {
                endedReadId = newestReadId;
                readyReadId = newestReadId;
                begunReadId = newestReadId;
                output.onReadRefused(endedReadId);
                told = true;
            }
        }
        return told;
    }
}
