package io.balsa.apply;

import io.balsa.statemachine.StateHash;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/**
 * The state of one client session on a replica: the applied commands and their replies.
 *
 * <pre>
 *   sequences    1 ... acked | acked + 1 ............ acked + window | ...
 *                forgotten   | applied with reply, or not yet seen   | rejected
 * </pre>
 *
 * <p>Commands may arrive in any order. The session accepts only a window of sequence numbers, which limits its memory. A command in the
 * window was applied if and only if its reply is stored here. See section 6.3 of the dissertation.
 *
 * <p>Threading: the apply thread.
 */
final class Session {
    private static final int LEAST_SLOTS = 4;
    private static final int[] NO_REPLIES = {};

    /**
     * Neighbours of this session in the session table's list, which is ordered by last use. {@link SessionTable}
     * maintains them.
     */
    Session older = this;

    Session newer = this;

    private long id;
    private int window;
    /** See {@link SessionUsers}. */
    private @Nullable String owner;

    private long ackedSequence;
    /** Highest applied sequence number. No reply is stored for a higher sequence number. */
    private long newestSequence;
    /**
     * Ids of the replies. The low bits of a sequence number are its index in this array. The array grows until it has an
     * element for each sequence number after the acknowledged one, up to the newest.
     */
    private int[] replies = NO_REPLIES;

    private int mask;
    /** Memory of the stored replies in bytes. */
    private long replyBytes;

    /** Starts a session. The object may be reused after {@link #clear}. */
    void open(final long sessionId, final int sessionWindow) {
        id = sessionId;
        window = sessionWindow;
        owner = null;
        ackedSequence = 0;
        newestSequence = 0;
    }

    /** Makes room for the replies to this many commands after the acknowledged one. */
    void reserve(final int count) {
        if (count <= replies.length) {
            return;
        }
        final int[] larger = new int[BitUtil.findNextPositivePowerOfTwo(Math.max(LEAST_SLOTS, count))];
        forEachReply((sequence, reply) -> larger[(int) sequence & (larger.length - 1)] = reply);
        replies = larger;
        mask = larger.length - 1;
    }

    long id() {
        return id;
    }

    @Nullable
    String owner() {
        return owner;
    }

    void owner(final @Nullable String name) {
        owner = name;
    }

    int window() {
        return window;
    }

    long ackedSequence() {
        return ackedSequence;
    }

    /** Returns the highest sequence number that was applied or acknowledged, 0 for none. */
    long lastSequence() {
        return Math.max(newestSequence, ackedSequence);
    }

    long replyBytes() {
        return replyBytes;
    }

    /** Estimates the memory of the replies after a sequence number, as if all replies had the same length. */
    long replyBytesAfter(final long sequence) {
        final long storedCount = newestSequence - ackedSequence;
        final long laterCount = newestSequence - Math.max(sequence, ackedSequence);
        return laterCount <= 0 ? 0 : replyBytes * laterCount / storedCount;
    }

    /** Returns whether the reply of a command was deleted, because the client has acknowledged it. */
    boolean isForgotten(final long sequence) {
        return sequence <= ackedSequence;
    }

    /**
     * Returns whether a command is beyond the window of sequence numbers that the session accepts. Call this only for a command that the
     * client has not acknowledged. Uses a subtraction, because an addition could overflow.
     */
    boolean isBeyondWindow(final long sequence) {
        return sequence - ackedSequence > window;
    }

    /** Returns the id of the reply to a command in the window, or {@link ReplyStore#NONE} if the command was not applied. */
    int reply(final long sequence) {
        return sequence > newestSequence ? ReplyStore.NONE : replies[slot(sequence)];
    }

    /** Stores the reply of an applied command. The sequence number must be in the session's window. */
    void keep(final long sequence, final int reply, final ReplyStore store) {
        replyBytes += store.usedBytes(reply);
        reserve((int) (sequence - ackedSequence));
        replies[slot(sequence)] = reply;
        newestSequence = Math.max(newestSequence, sequence);
    }

    /**
     * Deletes the replies up to {@code sequence}, which the client has received, and moves the window. Does nothing if
     * this sequence number was already acknowledged.
     */
    void acknowledge(final long sequence, final ReplyStore store) {
        if (sequence > ackedSequence) {
            freeUntil(Math.min(sequence, newestSequence), store);
            ackedSequence = sequence;
        }
    }

    /** Copies the replies to another store, and uses them there from now on. */
    void move(final ReplyStore source, final ReplyStore target) {
        forEachReply((sequence, reply) -> replies[slot(sequence)] = target.storeFrom(source, reply));
    }

    /** Deletes all replies. */
    void clear(final ReplyStore store) {
        freeUntil(newestSequence, store);
    }

    /**
     * Sets the acknowledged sequence number while this session is loaded from a snapshot. The caller adds the replies
     * next.
     */
    void restore(final long lastAckedSequence) {
        ackedSequence = lastAckedSequence;
    }

    /** Returns the number of stored replies. */
    int replyCount() {
        final long count = newestSequence - ackedSequence;
        int kept = 0;
        for (int i = 1; i <= count; i++) {
            kept += reply(ackedSequence + i) == ReplyStore.NONE ? 0 : 1;
        }
        return kept;
    }

    /** Calls the visitor for each stored reply, in the order of sequence numbers. */
    void forEachReply(final ReplyVisitor visitor) {
        final long count = newestSequence - ackedSequence;
        for (int i = 1; i <= count; i++) {
            final int reply = reply(ackedSequence + i);
            if (reply != ReplyStore.NONE) {
                visitor.onReply(ackedSequence + i, reply);
            }
        }
    }

    /** Receives the ids of replies. */
    @FunctionalInterface
    interface ReplyVisitor {
        void onReply(long sequence, int reply);
    }

    /**
     * Returns a hash of this session, combined with the hash {@code seed}. The replies are hashed in the order of their sequence numbers.
     */
    long hash(final long seed, final ReplyStore store) {
        long hash = StateHash.mix(StateHash.mix(StateHash.mix(seed, id), window), ackedSequence);
        if (owner != null) {
            hash = StateHash.mix(hash, owner.hashCode());
        }
        final long count = newestSequence - ackedSequence;
        for (int i = 1; i <= count; i++) {
            final int reply = reply(ackedSequence + i);
            if (reply != ReplyStore.NONE) {
                hash = store.hash(reply, StateHash.mix(hash, ackedSequence + i));
            }
        }
        return hash;
    }

    /** Frees the replies up to {@code lastSequence}. The loop uses a separate counter, because a sequence number could overflow. */
    private void freeUntil(final long lastSequence, final ReplyStore store) {
        final long count = lastSequence - ackedSequence;
        final long usedBefore = store.usedBytes();
        for (int i = 1; i <= count; i++) {
            final int slot = slot(ackedSequence + i);
            if (replies[slot] != ReplyStore.NONE) {
                store.free(replies[slot]);
                replies[slot] = ReplyStore.NONE;
            }
        }
        replyBytes -= usedBefore - store.usedBytes();
    }

    private int slot(final long sequence) {
        return (int) sequence & mask;
    }
}
