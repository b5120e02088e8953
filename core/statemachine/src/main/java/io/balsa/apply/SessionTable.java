package io.balsa.apply;

import io.balsa.client.ResponseStatus;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionSummary;
import io.balsa.statemachine.StateHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Manages the client sessions of a replica. It ensures that each command takes effect exactly once, even if the log contains it several
 * times (dissertation, section 6.3).
 *
 * <p>The table is part of the replicated state. Each decision depends only on the log entries so far, so all replicas make the same
 * decisions. For this reason, the table's limits come from the log entries that open sessions. The least recently used session is the one
 * whose last entry has the lowest index.
 *
 * <p>The state is hashed and written in a fixed order: from the least to the most recently used session, and in each session by sequence
 * number.
 *
 * <p>Memory: each open session needs about 150 bytes, plus up to 4 bytes for each command of its window. In this calculation,
 * the window is rounded up to a power of two. Replies are in off-heap blocks of {@value ReplyStore#BLOCK_LENGTH} bytes.
 * All replies together use at most {@code maxReplyBytes}. This limit is exceeded only if the replies of a single
 * session need more. Memory is reused, and released only while it is scarce. So a table that has reached its full size allocates nothing.
 *
 * <p>Threading: the apply thread. Ownership: buffers are borrowed for the call.
 */
public final class SessionTable {
    /** Maximum window of a session, in sequence numbers. A larger window in the log is reduced to this value. */
    public static final int MAX_WINDOW = 1 << 16;

    /** A session grows beyond this many commands only when its client uses them, so a large window costs other clients nothing. */
    private static final int MOST_RESERVED_COMMANDS = 1024;
    /** The mean length of replies follows about this many of them. */
    private static final int MEAN_REPLIES = 16;
    /**
     * Highest limit that the log can set for the length of a response, in bytes. A higher limit is reduced to this
     * value.
     */
    public static final int MAX_RESPONSE_BYTES = 8 << 20;
    /** Number of bytes that the table uses to store a short reply (up to a few dozen bytes). */
    public static final int SHORT_REPLY_BYTES = ReplyStore.BLOCK_LENGTH;

    /** A listener is notified when a log entry opens or ends a session. Loading a snapshot causes no calls. */
    interface Listener {
        void onOpened(long sessionId);

        void onEnded(long sessionId, SessionEnd reason);
    }

    private static final Listener NO_LISTENER = new Listener() {
        @Override
        public void onOpened(final long sessionId) {}

        @Override
        public void onEnded(final long sessionId, final SessionEnd reason) {}
    };

    /** The empty list of all tables that never had a session. It never changes. */
    private static final Session NO_SESSIONS = new Session();

    /** Other threads read only its size, and may do so in a store that was just replaced. */
    private ReplyStore replies;

    private final boolean reservesWindows;
    /** Null while the table has had at most one session at a time, as most groups of a host do. */
    private @Nullable Long2ObjectHashMap<Session> sessionById;
    /** Objects of closed sessions, for reuse. They are linked through {@code newer}, up to {@link #ends}. */
    private Session spare = NO_SESSIONS;
    /**
     * Sentinel of the circular list of sessions, which is ordered by last use. The list wraps around here: {@code ends.newer} is the
     * least recently used session, and {@code ends.older} is the most recently used session.
     */
    private Session ends = NO_SESSIONS;

    private Listener listener = NO_LISTENER;
    private int sessionCount;
    private int maxSessions = 1;
    private long maxReplyBytes;
    private int maxResponseBytes;
    private long evictedCount;
    /** Not replicated: only {@link ReplyRoom} uses it. */
    private int meanReplyBytes;

    /** The session of the last command, while it is the most recently used one. Its next command then needs no search. */
    private @Nullable Session current;

    /** Whether the last {@link #admit} has accepted its command. */
    private boolean isAdmitted;

    private long currentSequence;

    /** Creates an empty table whose memory has no limit. */
    public SessionTable(final long initialReplyBytes) {
        this(ReplyPages.UNLIMITED, initialReplyBytes);
    }

    /**
     * Creates an empty table.
     *
     * @param initialReplyBytes memory to reserve for replies at the start, in bytes, at least 0; it grows if necessary. With
     *     0, sessions reserve no memory for their windows either
     */
    public SessionTable(final ReplyPages pages, final long initialReplyBytes) {
        replies = new ReplyStore(pages, initialReplyBytes);
        reservesWindows = initialReplyBytes > 0;
        sessionById = reservesWindows ? new Long2ObjectHashMap<>() : null;
    }

    /** Sets the only listener. */
    void report(final Listener newListener) {
        listener = newListener;
    }

    /**
     * Opens a session, and sets the limits that its log entry contains. Evicts the least recently used sessions that exceed these limits.
     *
     * @param sessionId index of the entry
     * @param window maximum number of commands whose replies the client has not acknowledged; clamped to the range from
     *     1 to {@link #MAX_WINDOW}
     * @param maxSessions maximum number of open sessions from now on, including this one; a value below 1 counts as 1
     * @param maxReplyBytes maximum memory for stored replies from now on; 0 or less: no limit
     * @return the window that is actually used
     */
    public int open(final long sessionId, final int window, final int maxSessions, final long maxReplyBytes) {
        final Session session = newSession(sessionId, Math.min(Math.max(window, 1), MAX_WINDOW));
        this.maxSessions = Math.max(maxSessions, 1);
        this.maxReplyBytes = maxReplyBytes > 0 ? maxReplyBytes : Long.MAX_VALUE;
        evictOldestBeyondLimits();
        listener.onOpened(sessionId);
        return session.window();
    }

    /**
     * Sets the maximum length of responses to later commands.
     *
     * @param bytes the new limit, which is reduced to at most {@link #MAX_RESPONSE_BYTES}. If {@code bytes} is negative, its absolute value
     *     becomes the limit, but only if a limit is already set. 0 changes nothing
     */
    void limitResponses(final int bytes) {
        if (bytes > 0) {
            maxResponseBytes = Math.min(bytes, MAX_RESPONSE_BYTES);
        } else if (bytes < 0 && maxResponseBytes > 0) {
            maxResponseBytes = -Math.max(bytes, -MAX_RESPONSE_BYTES);
        }
    }

    /** Returns the maximum length of a response to a command in bytes, or 0 if the log has not set this limit yet. */
    int maxResponseBytes() {
        return maxResponseBytes;
    }

    /**
     * Closes a session and deletes its replies.
     *
     * @return false if the session does not exist
     */
    public boolean close(final long sessionId) {
        final Session session = find(sessionId);
        if (session == null) {
            return false;
        }
        remove(session);
        shrinkIfSparse();
        listener.onEnded(sessionId, SessionEnd.CLOSED);
        return true;
    }

    /**
     * Decides whether a committed command is applied. Marks its session as the most recently used one and deletes the replies that the
     * command acknowledges.
     *
     * @param sequence number of the command in its session; the first command has number 1
     * @param ackedSequence the client has received the replies of all commands up to this sequence number
     */
    public Admission admit(final long sessionId, final long sequence, final long ackedSequence) {
        isAdmitted = false;
        final Session session = find(sessionId);
        if (session == null) {
            return Admission.SESSION_UNKNOWN;
        }
        if (session != current) {
            touch(session);
            current = session;
        }
        session.acknowledge(ackedSequence, replies);
        if (session.isForgotten(sequence)) {
            return Admission.REPLY_EVICTED;
        }
        if (session.isBeyondWindow(sequence)) {
            return Admission.WINDOW_EXCEEDED;
        }
        isAdmitted = true;
        currentSequence = sequence;
        return session.reply(sequence) == ReplyStore.NONE ? Admission.APPLY : Admission.DUPLICATE;
    }

    /**
     * Stores the reply of the last accepted command, which was just applied. If all replies use too much memory, evicts the least recently
     * used sessions, but never the session of this command.
     *
     * @param length length of the reply in bytes, at least 0
     */
    public void complete(final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        final Session session = isAdmitted ? current : null;
        if (session == null || session.reply(currentSequence) != ReplyStore.NONE) {
            throw new IllegalStateException(
                    "the command was not admitted, or already has a reply: last admitted sequence=" + currentSequence);
        }
        session.keep(currentSequence, replies.store(status.code(), buffer, offset, length), replies);
        meanReplyBytes += (length - meanReplyBytes) / MEAN_REPLIES;
        evictOldestBeyondLimits();
        shrinkIfSparse();
    }

    /** Returns the status of the stored reply. Call this only after {@link #admit} has returned {@link Admission#DUPLICATE}. */
    public ResponseStatus repeatStatus() {
        return ResponseStatus.of(replies.status(duplicate()));
    }

    /** Returns the length of the stored reply in bytes. Call this only after {@link #admit} has returned {@link Admission#DUPLICATE}. */
    public int repeatLength() {
        return replies.length(duplicate());
    }

    /**
     * Copies the stored reply. Call this only after {@link #admit} has returned {@link Admission#DUPLICATE}.
     *
     * @param target buffer with space for {@link #repeatLength} bytes from offset 0
     * @return length of the reply in bytes
     */
    public int repeatReply(final MutableDirectBuffer target) {
        final int reply = duplicate();
        replies.copyTo(reply, target, 0);
        return replies.length(reply);
    }

    /** Returns whether a session is open. */
    public boolean isOpen(final long sessionId) {
        return find(sessionId) != null;
    }

    /** Returns whether the id of any of this many least recently used sessions passes a test. */
    public boolean anyOfOldest(final long count, final LongPredicate test) {
        Session session = ends.newer;
        for (long left = count; left > 0 && session != ends; left--) {
            if (test.test(session.id())) {
                return true;
            }
            session = session.newer;
        }
        return false;
    }

    /** Returns whether one more reply could fill half of a limit in bytes. The other half is for the commands that are not applied yet. */
    public boolean isNear(final long limitBytes) {
        return limitBytes > 0 && replyBytes() + ReplyStore.storedBytes(maxResponseBytes) > limitBytes / 2;
    }

    /** Returns whether a session is open, and has applied no command with this or a later sequence number. */
    boolean isNew(final long sessionId, final long sequence) {
        final Session session = find(sessionId);
        return session != null && sequence > session.lastSequence();
    }

    /** Sets the owner of a session, if it is open. */
    void own(final long sessionId, final @Nullable String owner) {
        final Session session = find(sessionId);
        if (session != null) {
            session.owner(owner);
        }
    }

    /** Returns the owner of a session, or null if it has none or is not open. */
    @Nullable
    String ownerOf(final long sessionId) {
        final Session session = find(sessionId);
        return session == null ? null : session.owner();
    }

    /** Returns the number of open sessions. */
    public int sessionCount() {
        return sessionCount;
    }

    /** Returns the number of sessions evicted since the start. */
    public long evictedCount() {
        return evictedCount;
    }

    /** Returns the memory used by stored replies, in bytes. */
    public long replyBytes() {
        return replies.usedBytes();
    }

    /** Returns the memory that a recent reply has taken on average, in bytes. */
    int meanReplyBytes() {
        return ReplyStore.storedBytes(meanReplyBytes);
    }

    /** Returns how many more bytes of replies this member can keep in memory. */
    long freeReplyBytes() {
        final ReplyPages pages = replies.pages();
        // Unused blocks may be on the disk.
        return Math.max(pages.freeBytes(), pages.freeBytes() + unusedBytes() - pages.overflowBytes());
    }

    private long unusedBytes() {
        return replies.reservedBytes() - replies.usedBytes();
    }

    ReplyPages pages() {
        return replies.pages();
    }

    /** Deletes all sessions, and gives their memory back. */
    void free() {
        restart(maxSessions, maxReplyBytes);
        replies = replies.moveTo(target -> {});
    }

    /** Returns the memory reserved for replies, in bytes. Any thread may call this. */
    public long reservedReplyBytes() {
        return replies.reservedBytes();
    }

    /**
     * Returns a hash of the whole table. It is equal on replicas that have applied the same entries. The cost grows with the size of the
     * table.
     */
    public long stateHash() {
        long hash = StateHash.mix(StateHash.mix(StateHash.SEED, maxSessions), maxReplyBytes);
        if (maxResponseBytes > 0) {
            hash = StateHash.mix(hash, maxResponseBytes);
        }
        for (Session session = ends.newer; session != ends; session = session.newer) {
            hash = session.hash(hash, replies);
        }
        return hash;
    }

    int maxSessions() {
        return maxSessions;
    }

    /** Returns the limit for stored replies that the log has set, in bytes. */
    public long maxReplyBytes() {
        return maxReplyBytes;
    }

    /** Describes all sessions. This method allocates, so only tools should call it. */
    public List<SessionSummary> summaries() {
        final List<SessionSummary> all = new ArrayList<>();
        forEach((session, store) -> all.add(new SessionSummary(
                session.id(), Objects.requireNonNullElse(session.owner(), ""), session.lastSequence())));
        return all;
    }

    /** Calls the visitor for each session, from the least to the most recently used one. */
    void forEach(final BiConsumer<Session, ReplyStore> visitor) {
        for (Session session = ends.newer; session != ends; session = session.newer) {
            visitor.accept(session, replies);
        }
    }

    /** Removes all sessions and sets the limits from a snapshot. The caller restores the sessions next. */
    void restart(final int restoredMaxSessions, final long restoredMaxReplyBytes) {
        while (ends.newer != ends) {
            remove(ends.newer);
        }
        current = null;
        maxSessions = restoredMaxSessions;
        maxReplyBytes = restoredMaxReplyBytes;
        maxResponseBytes = 0;
    }

    /** Restores a session as the most recently used one. The caller restores its replies next. */
    void restore(final long sessionId, final int window, final long ackedSequence) {
        newSession(sessionId, window).restore(ackedSequence);
    }

    /** Adds a reply from a snapshot to the session that was restored last. */
    void restoreReply(final long sequence, final ResponseStatus status, final DirectBuffer buffer, final int length) {
        ends.older.keep(sequence, replies.store(status.code(), buffer, 0, length), replies);
    }

    /** Returns an open session, or null. */
    @Nullable
    Session find(final long sessionId) {
        if (current != null && current.id() == sessionId) {
            return current;
        }
        if (sessionById != null) {
            return sessionById.get(sessionId);
        }
        return sessionCount > 0 && ends.older.id() == sessionId ? ends.older : null;
    }

    private int duplicate() {
        final Session session = isAdmitted ? current : null;
        final int reply = session == null ? ReplyStore.NONE : session.reply(currentSequence);
        if (reply == ReplyStore.NONE) {
            throw new IllegalStateException("no reply is stored: last admitted sequence=" + currentSequence);
        }
        return reply;
    }

    private Session newSession(final long sessionId, final int window) {
        if (isOpen(sessionId)) {
            throw new IllegalStateException("session opened twice: sessionId=" + sessionId);
        }
        if (ends == NO_SESSIONS) {
            ends = new Session();
            spare = ends;
        }
        final Session session = spare == ends ? new Session() : spare;
        spare = spare == ends ? ends : spare.newer;
        session.open(sessionId, window);
        session.reserve(reservesWindows ? Math.min(window, MOST_RESERVED_COMMANDS) : 0);
        if (sessionById == null && sessionCount > 0) {
            sessionById = new Long2ObjectHashMap<>();
            sessionById.put(ends.older.id(), ends.older);
        }
        if (sessionById != null) {
            sessionById.put(sessionId, session);
        }
        sessionCount++;
        current = null;
        linkNewest(session);
        return session;
    }

    /** Gives the memory of a past burst to the other groups, or to the disk. */
    private void shrinkIfSparse() {
        if (replies.isSparse()) {
            replies = replies.moveTo(target -> forEach((session, source) -> session.move(source, target)));
        }
    }

    private void evictOldestBeyondLimits() {
        while (sessionCount > 1 && (sessionCount > maxSessions || replies.usedBytes() > maxReplyBytes)) {
            evictedCount++;
            final long sessionId = ends.newer.id();
            remove(ends.newer);
            listener.onEnded(sessionId, SessionEnd.EVICTED);
        }
    }

    private void remove(final Session session) {
        session.clear(replies);
        if (sessionById != null) {
            sessionById.remove(session.id());
        }
        sessionCount--;
        unlink(session);
        session.newer = spare;
        spare = session;
        if (current == session) {
            current = null;
        }
    }

    private void touch(final Session session) {
        if (ends.older != session) {
            unlink(session);
            linkNewest(session);
        }
    }

    private void linkNewest(final Session session) {
        final Session newest = ends.older;
        session.older = newest;
        session.newer = ends;
        newest.newer = session;
        ends.older = session;
    }

    private static void unlink(final Session session) {
        session.older.newer = session.newer;
        session.newer.older = session.older;
    }
}
