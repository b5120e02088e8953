package io.balsa.gateway;

import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the commands of a session in the order in which the client sent them.
 *
 * <p>A client sends every unanswered command on each new connection, in order. So the order is kept if the leader accepts the commands of a
 * connection without a gap. A gap can arise in two ways:
 *
 * <ul>
 *   <li>The node rejected a command. If the rejection is lost, the client sends the command again.
 *   <li>The node accepted a command and then lost its leadership, and perhaps the log entry. Later it became leader again.
 * </ul>
 *
 * <p>After a gap, the node accepts a command only if the client knows the result of every command in the gap. Each command says up to which
 * sequence number the client knows the results. If that number is before the end of the gap, the node rejects the command. The client sends
 * it again on a new connection. The node does not close the old connection, so the client gets an answer to each command that it has
 * already sent. Without these answers, the client would not know whether the commands were appended. It would resend them. If the node then
 * rejected them for lack of room, their result would stay unknown.
 *
 * <p>If a leader has no room for a command or for its reply, it <em>defers</em> all later commands of that connection. The client waits for the
 * last deferral, and then begins again with its first deferred command. So a sequence that does not rise follows no gap, nor does the oldest command.
 *
 * <p>Threading: one owner. Allocates memory when a connection slot is used for the first time.
 */
public final class CommandOrder {
    private static final int LEAST_SWEEP_COUNT = 8;
    private static final Stream[] NO_STREAMS = {};

    private final LongPredicate isOpen;
    private @Nullable Stream[] streams = NO_STREAMS;
    private int streamCount;
    private int nextSweepCount = LEAST_SWEEP_COUNT;
    private long highestForgottenId;

    /** @param isOpen returns false for a closed connection, whose state may then be forgotten */
    public CommandOrder(final LongPredicate isOpen) {
        this.isOpen = isOpen;
    }

    /**
     * Records what a command acknowledges, and returns whether it can be appended without breaking the order.
     *
     * @param ackedSequence the client knows the results of all commands up to this one
     * @param term the term in which this node is leader
     */
    public boolean tryFollow(
            final long connectionId,
            final long sessionId,
            final long sequence,
            final long ackedSequence,
            final long term) {
        final Stream stream = streamOf(connectionId, sessionId);
        stream.enter(term);
        stream.acked = Math.max(stream.acked, ackedSequence);
        if (stream.last == 0) {
            // A connection begins with the oldest command of its client. The first release does not acknowledge the
            // earlier ones in that command.
            stream.acked = Math.max(stream.acked, sequence - 1);
        }
        return ackedSequence >= stream.gapEnd;
    }

    /**
     * Returns the highest sequence number that the commands of a connection have acknowledged. After a new connection, clients of earlier
     * releases update this number only in their first command.
     */
    public long ackedSequence(final long connectionId, final long sessionId) {
        return streamOf(connectionId, sessionId).acked;
    }

    /** Returns whether a command would overtake a deferred one. An acknowledgement counts once {@link #tryFollow} has seen it. */
    public boolean followsDeferred(final long connectionId, final long sessionId, final long sequence) {
        final Stream stream = streamOf(connectionId, sessionId);
        return stream.deferred != 0 && sequence > Math.max(stream.deferred, stream.acked + 1);
    }

    /** Records that a command was deferred, or rejected for lack of room. */
    public void onDeferred(final long connectionId, final long sessionId, final long sequence) {
        final Stream stream = streamOf(connectionId, sessionId);
        stream.last = Math.max(stream.last, sequence);
        stream.deferred = sequence;
    }

    /** Records that a command was appended. */
    public void onTaken(final long connectionId, final long sessionId, final long sequence) {
        final Stream stream = streamOf(connectionId, sessionId);
        stream.last = Math.max(stream.last, sequence);
        stream.deferred = 0;
    }

    /**
     * Returns an index before which all earlier connections of the session have appended their commands.
     *
     * @param nextIndex the index that the next entry will get; the first call for a connection in a term returns it, and so do later calls
     */
    public long startIndex(final long connectionId, final long sessionId, final long term, final long nextIndex) {
        final Stream stream = streamOf(connectionId, sessionId);
        stream.enter(term);
        if (stream.startIndex == 0) {
            stream.startIndex = nextIndex;
        }
        return stream.startIndex;
    }

    /** Records that a command was rejected. */
    public void onRefused(final long connectionId, final long sessionId, final long sequence) {
        final Stream stream = streamOf(connectionId, sessionId);
        stream.last = Math.max(stream.last, sequence);
        stream.gapEnd = stream.last;
    }

    private Stream streamOf(final long connectionId, final long sessionId) {
        final int slot = ConnectionTable.slotOf(connectionId);
        if (slot >= streams.length) {
            streams = Arrays.copyOf(streams, Math.max(slot + 1, 2 * streams.length));
        }
        Stream stream = streams[slot];
        if (stream == null) {
            if (streamCount >= nextSweepCount) {
                forgetClosed();
            }
            streamCount++;
            stream = new Stream();
            streams[slot] = stream;
        }
        if (stream.connectionId != connectionId || stream.sessionId != sessionId) {
            stream.begin(connectionId, sessionId);
            if (connectionId <= highestForgottenId && !isOpen.test(connectionId)) {
                // The forgotten state may have had a gap.
                stream.last = Long.MAX_VALUE;
            }
        }
        return stream;
    }

    private void forgetClosed() {
        for (int slot = 0; slot < streams.length; slot++) {
            final Stream stream = streams[slot];
            if (stream != null && !isOpen.test(stream.connectionId)) {
                highestForgottenId = Math.max(highestForgottenId, stream.connectionId);
                streams[slot] = null;
                streamCount--;
            }
        }
        nextSweepCount = Math.max(LEAST_SWEEP_COUNT, 2 * streamCount);
    }

    /** The commands that one connection sent for one session. */
    private static final class Stream {
        private long connectionId;
        private long sessionId;
        private long term;
        /** The highest sequence received. */
        private long last;
        /** The highest sequence that may be missing from the log; 0 if none. */
        private long gapEnd;
        /** The highest sequence acknowledged. */
        private long acked;

        /** The sequence of the previous command if that was deferred, otherwise 0. */
        private long deferred;
        /** See {@link CommandOrder#startIndex}; 0 if not set in this term. */
        private long startIndex;

        private void enter(final long leaderTerm) {
            if (term != leaderTerm) {
                term = leaderTerm;
                gapEnd = last;
                startIndex = 0;
            }
        }

        private void begin(final long newConnectionId, final long newSessionId) {
            connectionId = newConnectionId;
            sessionId = newSessionId;
            term = 0;
            last = 0;
            gapEnd = 0;
            acked = 0;
            deferred = 0;
        }
    }
}
