package io.balsa.apply;

/**
 * Decides whether a leader has room for the reply to one more command. All replicas store a reply until a later command of its session
 * acknowledges it. If the replies exceeded the limit in the log, busy clients would lose their sessions.
 *
 * <p>The length of a reply is unknown until its command is applied. So there are three rules:
 *
 * <ul>
 *   <li>The unapplied commands must fit below the limit in the log, even if each gets the longest possible reply.
 *   <li>With replies as long as the recent ones, the unapplied commands must fit into one <em>share</em>.
 *   <li>The unacknowledged replies of a session must fit into one share.
 * </ul>
 *
 * <p>A share is a quarter of the room that is still free. So a single client gets much, and many clients together never take all.
 *
 * <p>These rules only choose what enters the log. They may therefore depend on the leader's memory.
 *
 * <p>Threading: the owner of the state.
 */
public final class ReplyRoom {
    /** Busy clients get this part of the limit in the log. The rest is for replies that are longer than expected. */
    private static final int BUSY_PART = 4;

    private static final int SHARES = 4;
    /** A share holds at least a default window of short replies, even if idle sessions have taken all room. */
    private static final int LEAST_SHARE_BYTES = 4096 * ReplyStore.BLOCK_LENGTH;
    /** With a low limit in the log, the least share is this part of it. */
    private static final int LEAST_SHARE_PART = 64;

    /** This many commands may always be unapplied. Fewer would slow a service with short replies down, if the limit in the log is low. */
    private static final int LEAST_UNAPPLIED = 256;
    /** The same for commands that are expected to get long replies. */
    private static final int LEAST_UNAPPLIED_LONG = 8;

    private ReplyRoom() {}

    /** Returns whether the next command must wait until more entries are applied. */
    public static boolean mustWait(final SessionTable sessions, final long unappliedCount) {
        if (unappliedCount < LEAST_UNAPPLIED_LONG || sessions.sessionCount() == 0) {
            return false;
        }
        final long expectedBytes = unappliedCount * sessions.meanReplyBytes();
        final long mostBytes = (unappliedCount + 1) * ReplyStore.storedBytes(sessions.maxResponseBytes());
        return !fitsShare(sessions, expectedBytes)
                || (unappliedCount >= LEAST_UNAPPLIED && mostBytes > sessions.maxReplyBytes() - sessions.replyBytes());
    }

    /**
     * Returns whether a client must read its replies before it sends this command. Waiting would not help, because the acknowledgement
     * could only arrive behind the command. A repeated command and the oldest command of a client are always accepted.
     *
     * @param ackedSequence the highest sequence number that the client has acknowledged, also in commands that are not applied yet
     */
    public static boolean isExceeded(
            final SessionTable sessions, final long sessionId, final long sequence, final long ackedSequence) {
        final Session session = sessions.find(sessionId);
        return session != null
                && !fitsShare(sessions, session.replyBytes())
                && sequence > Math.max(session.lastSequence(), ackedSequence + 1)
                && !fitsShare(sessions, session.replyBytesAfter(ackedSequence));
    }

    /** Returns the share of the events that subscribers have not read. What events have reserved counts as free. */
    static long eventShare(final SessionTable sessions, final long reservedBytes) {
        return Math.max(leastShare(sessions), freeShare(sessions, reservedBytes));
    }

    private static boolean fitsShare(final SessionTable sessions, final long bytes) {
        return bytes <= leastShare(sessions) || bytes <= freeShare(sessions, 0);
    }

    private static long leastShare(final SessionTable sessions) {
        return Math.min(LEAST_SHARE_BYTES, sessions.maxReplyBytes() / LEAST_SHARE_PART);
    }

    private static long freeShare(final SessionTable sessions, final long ownBytes) {
        final long busyBytes = sessions.maxReplyBytes() / BUSY_PART - sessions.replyBytes();
        return (Math.min(busyBytes - ownBytes, sessions.freeReplyBytes()) + ownBytes) / SHARES;
    }
}
