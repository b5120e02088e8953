package io.balsa.client;

import io.balsa.client.request.Offers;
import io.balsa.client.request.OutstandingRequests;
import io.balsa.client.request.RequestEncoder;
import io.balsa.client.request.RequestWindow;
import io.balsa.client.request.ResultOrder;
import io.balsa.client.request.WaitReason;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.sbe.client.CommandReplyDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.SessionOpenedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the unanswered commands of a client, and its session.
 *
 * <p>If the leader changes, the client sends the unanswered commands again, in order and in the same session. So each one is applied
 * exactly once (Raft dissertation, section 6.3). A command is reported as not applied only if every node that received it rejected it.
 * All results pass through a {@link ResultOrder}.
 *
 * <p>Threading: one owner. Ownership: offered buffers are borrowed and copied.
 */
final class CommandRequests {
    private static final long NO_SESSION = 0;
    /** Time between two requests to open a session, if the leader has no room for it. */
    private static final long ASK_AGAIN_NS = 100_000_000L;
    /**
     * Time after which the client repeats an unanswered request for a session. This is long enough for a leader to notice that it cannot
     * commit.
     */
    private static final long REPEAT_NS = 10_000_000_000L;

    /** A command that the leader defers again and again is sent after pauses, which double from the first value to the second. */
    private static final long LEAST_PAUSE_NS = 1_000_000;

    private static final long MAX_PAUSE_NS = 16_000_000;

    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final ClientConfig config;
    private final ResultOrder results;
    private final LeaderConnection leader;
    private final OutstandingRequests requests;
    private final RequestWindow window;
    private final RequestEncoder encoder;
    private final SessionOpenedDecoder sessionOpened = new SessionOpenedDecoder();
    private final CommandReplyDecoder reply;

    private long sessionId = NO_SESSION;
    private long sessionCount;
    /** Origin (a random id) of the log that contains the session; 0 if no leader has reported it yet. */
    private long sessionOrigin;

    /** Limit for accepted commands. The {@link #window} decides how many of them are sent. */
    private int mostAccepted;
    /** Whether more deferrals are on their way. A command that is sent before the last of them could overtake others. */
    private boolean isDeferred;

    private long lastDeferred;
    /** The pause before the deferred command is sent again, or 0. The next field is its end. */
    private long pauseNs;

    private long resendAtNs;
    /**
     * Sequence of the last command before the current session. The client subtracts this value from each sequence that
     * it sends, so every session starts at 1.
     */
    private long sessionBase;
    /** Sequence of the newest abandoned command. The client no longer sends an abandoned command, but a node may still apply it. */
    private long lastAbandoned;
    /** Correlation id of the request for a session. It is negative, because queries use the positive numbers. */
    private long openCorrelationId;

    private boolean isSessionAsked;
    private long askAtNs;
    private boolean isDiskFull;
    private boolean isSessionDelayed;
    /** Whether some unanswered commands may be too large for this leader: they were checked against the limits of an earlier leader. */
    private boolean isLeaderNew;

    private long nowNs;

    CommandRequests(
            final ClientConfig config, final ReplyHandler handler, final LeaderConnection leader, final long nowNs) {
        this.config = config;
        results = new ResultOrder(handler);
        this.leader = leader;
        encoder = leader.wiring.encoder();
        reply = leader.wiring.scratch().commandReply;
        this.nowNs = nowNs;
        requests =
                new OutstandingRequests(config.maxOutstanding(), config.retainedBytes(), 1, leader.wiring.isShared());
        window = new RequestWindow(config.maxOutstanding());
    }

    /** Returns the number of commands whose result was not reported yet. */
    int size() {
        return (int) (requests.next() - results.next());
    }

    /**
     * Returns whether commands are accepted. This needs a leader and a session. Also, the handler must have received the results of all
     * commands of earlier sessions.
     */
    boolean isConnected() {
        return sessionId != NO_SESSION && leader.isUp() && requests.oldest() > sessionBase;
    }

    /** Returns the id of the current session, 0 if there is none. */
    long sessionId() {
        return sessionId;
    }

    /**
     * Returns the number of sessions so far. This number identifies a session more reliably than its id: a cluster that restarted without
     * its data can use the same id again.
     */
    long sessionCount() {
        return sessionCount;
    }

    /** Returns whether the leader refused to open a session because its disk is full. */
    boolean isDiskFull() {
        return isDiskFull;
    }

    /** Returns whether a new leader opens no session yet, because it would have to evict one. */
    boolean isSessionDelayed() {
        return isSessionDelayed;
    }

    /** Returns whether a command may have been applied or may still be applied. */
    boolean isInDoubt(final long sequence) {
        return requests.isInDoubt(sequence);
    }

    /**
     * See {@link PipelinedClient#offerCommand(DirectBuffer, int, int)}. The deadline must not be earlier than the deadline of the previous
     * command.
     */
    long offer(final DirectBuffer buffer, final int offset, final int length, final long deadlineNs) {
        if (!isConnected()) {
            return Offers.NOT_CONNECTED;
        }
        if (length > leader.maxCommandBytes()) {
            throw new CommandTooLargeException(length, leader.maxCommandBytes());
        }
        final int frameLength = CommandFrame.HEAD_LENGTH + length;
        final int at = size() < mostAccepted ? requests.claim(frameLength, mostAccepted) : OutstandingRequests.FULL;
        if (at == OutstandingRequests.FULL) {
            return Offers.WINDOW_FULL;
        }
        leader.line.reserve(frameLength);
        final long sequence = requests.next() - sessionBase;
        encoder.command(requests.buffer(), at, sessionId, sequence, ackedSequence(), buffer, offset, length);
        return requests.commit(frameLength, deadlineNs);
    }

    /** Returns the number of bytes of commands that wait for room in the send buffer. */
    int unsentBytes() {
        return isConnected() && !isLeaderNew && requests.sentCount() < sendLimit() ? requests.unsentBytes() : 0;
    }

    /**
     * Returns the limit for commands that are sent but not answered yet. If a command was abandoned, the client sends later commands only
     * after all earlier commands have a result. Only then can the frame of a later command acknowledge the sequence of the abandoned
     * command. After that acknowledgement, no node applies the abandoned command.
     */
    private int mostSent() {
        return requests.oldest() < lastAbandoned ? requests.leadingCount() : Integer.MAX_VALUE;
    }

    private int sendLimit() {
        return (isDeferred && requests.sentCount() > 0) || isPaused() ? 0 : Math.min(mostSent(), window.size());
    }

    private boolean isPaused() {
        return pauseNs > 0 && nowNs - resendAtNs < 0;
    }

    /** Returns why accepted commands wait in the client, or null if none does. */
    @Nullable
    WaitReason whyUnsent() {
        if (!isConnected()) {
            return size() == 0 ? null : WaitReason.LEADER;
        }
        if (requests.sentCount() == requests.size()) {
            return null;
        }
        return isDeferred || isPaused() ? WaitReason.DEFERRED : window.whyUnsent(requests.sentCount());
    }

    private long ackedSequence() {
        return requests.oldest() - 1 - sessionBase;
    }

    /** See {@link OutstandingRequests#postponed}. */
    long postponed(final long deadlineNs) {
        return requests.postponed(deadlineNs);
    }

    /** Called when the leader has shown that it is working on earlier requests. */
    void onProgress() {
        if (!config.isTimeoutSet()) {
            requests.postponeDeadlines(leader.nowNs() + config.requestTimeoutNs());
        }
    }

    /** Called when the leader had no room for the commands that were sent. */
    void onOverloaded() {
        window.onOverloaded(requests.sentCount(), leader.nowNs());
    }

    void trim() {
        requests.trim();
    }

    /** Reports the results that an exception of the handler has left behind. Call this before reading more answers. */
    void reportHeld() {
        results.reportHeld();
    }

    /** Fails all commands now, because no host has their group. */
    void giveUpAll() {
        while (requests.size() > 0) {
            giveUp(requests.oldest(), ResponseStatus.UNKNOWN_GROUP);
        }
    }

    /**
     * Fails a command if its session is lost, if it is too large for a new leader, or if its deadline has passed.
     * Requests a session if there is none. Call this after reading the answers of the leader. Otherwise this method could request a session
     * again, although the answer to the earlier request has already arrived.
     */
    void poll(final long currentNs) {
        nowNs = currentNs;
        giveUpLostSession();
        if (isLeaderNew && leader.isUp()) {
            giveUpLarge();
            isLeaderNew = false;
        }
        while (requests.size() > 0 && nowNs - requests.oldestDeadlineNs() >= 0) {
            giveUp(requests.oldest(), ResponseStatus.NOT_LEADER);
        }
        while (config.isTimeoutSet() && leader.isUp() && window.holdsBack(requests.size())) {
            final long late = requests.unsentDueBefore(nowNs + config.leastLeftNs());
            if (late == 0) {
                break;
            }
            giveUp(late, ResponseStatus.NOT_LEADER);
        }
        if (sessionId == NO_SESSION && leader.isUp() && nowNs - askAtNs >= 0) {
            // A leader that cannot commit never answers the first request for a session, but rejects later requests. So
            // the client repeats the request with the same correlation id, and accepts the first answer that arrives.
            openCorrelationId -= isSessionAsked ? 0 : 1;
            isSessionAsked |= encoder.sessionOpen(leader.sendBuffer(), openCorrelationId);
            askAtNs = nowNs + (isSessionAsked ? REPEAT_NS : ASK_AGAIN_NS);
        }
    }

    /** Copies commands to the send buffer of the leader's connection until the buffer is full. */
    void pump(final long currentNs) {
        nowNs = currentNs;
        if (unsentBytes() > 0) {
            isDeferred = false;
            // Each frame gets the newest acknowledgement. So the nodes can free the replies that have arrived since it
            // was encoded, and no longer apply a command that the client has abandoned since then.
            requests.pump(
                    leader.line,
                    leader.notices(),
                    nowNs,
                    sendLimit(),
                    CommandFrame.ACKED_SEQUENCE_OFFSET,
                    ackedSequence());
        }
    }

    /** Returns how long the client may wait before it must call {@link #poll} again. The result is at most {@code mostNs}. */
    long untilDueNs(final long mostNs) {
        long dueNs = results.isDue() ? 0 : mostNs;
        if (isPaused()) {
            dueNs = Math.min(dueNs, resendAtNs - nowNs);
        }
        if (requests.size() > 0) {
            dueNs = Math.min(dueNs, requests.oldestDeadlineNs() - nowNs);
        }
        if (sessionId == NO_SESSION && leader.isUp()) {
            dueNs = Math.min(dueNs, askAtNs - nowNs);
        }
        return dueNs;
    }

    /**
     * Called when a leader was found. The client then sends all unanswered commands to this leader.
     *
     * <p>If the origin (the random id) of the leader's log has changed, all nodes have restarted without their data. The client must then
     * drop its session. A session id is the index of a log entry, so the new cluster may give the same id to another client. If both
     * clients used the id, answers would go to the wrong client, and commands would be lost.
     */
    void onLeaderFound() {
        final long logOrigin = leader.logOrigin();
        if (logOrigin != sessionOrigin && logOrigin != 0 && sessionOrigin != 0) {
            sessionId = NO_SESSION;
        } else if (sessionOrigin == 0) {
            // The session was opened before the log got its origin (a random id), for example before an upgrade.
            sessionOrigin = logOrigin;
        }
        requests.rewind(leader.line);
        isLeaderNew = true;
        isSessionAsked = false;
        askAtNs = nowNs;
    }

    void onLeaderLost() {
        isSessionDelayed = false;
        isDiskFull = false;
    }

    /** Closes the session if the client is connected to the leader. The leader also closes a session whose id is still on its way. */
    void close() {
        if (leader.isUp() && (sessionId != NO_SESSION || isSessionAsked)) {
            encoder.sessionClose(leader.line.lastSendBuffer(), --openCorrelationId, sessionId);
        }
        sessionId = NO_SESSION;
    }

    boolean onSessionOpened(final DirectBuffer buffer, final int offset, final MessageHeaderDecoder header) {
        sessionOpened.wrap(buffer, offset, header.blockLength(), header.version());
        if (sessionId == NO_SESSION && sessionOpened.correlationId() == openCorrelationId) {
            sessionId = sessionOpened.sessionId();
            sessionCount++;
            sessionOrigin = leader.logOrigin();
            mostAccepted = Math.min(sessionOpened.window(), config.maxOutstanding());
            sessionBase = requests.next() - 1;
            isDiskFull = false;
            isSessionDelayed = false;
        } else if (sessionOpened.sessionId() != sessionId) {
            // A repeated request has opened a second session.
            encoder.sessionClose(leader.sendBuffer(), 0, sessionOpened.sessionId());
        }
        return true;
    }

    /**
     * Handles a refusal to open a session.
     *
     * @return false if the answer belongs to another request
     */
    boolean onSessionRefused(final long correlationId, final @Nullable ResponseStatus status) {
        if (correlationId != openCorrelationId || sessionId != NO_SESSION) {
            return false;
        }
        if (status == ResponseStatus.DISK_FULL || status == ResponseStatus.CHANGE_DELAYED) {
            // The client stays connected, because this leader still answers queries.
            isDiskFull = status == ResponseStatus.DISK_FULL;
            isSessionDelayed = !isDiskFull;
            isSessionAsked = false;
            askAtNs = leader.nowNs() + ASK_AGAIN_NS;
        } else {
            leader.onNotLeader();
        }
        return true;
    }

    boolean onReply(final DirectBuffer buffer, final int offset, final int length, final MessageHeaderDecoder header) {
        reply.wrap(buffer, offset, header.blockLength(), header.version());
        final ResponseStatus status = ResponseStatus.find(reply.status());
        if (status == null) {
            return false;
        }
        final long sequence = reply.sequence() + sessionBase;
        if (reply.sessionId() != sessionId || !requests.isUnanswered(sequence)) {
            return true;
        }
        final int bodyOffset = offset + header.blockLength();
        final int bodyLength = length - header.blockLength();
        if (status == ResponseStatus.NOT_LEADER && ClientFrame.isDeferral(buffer, bodyOffset, bodyLength)) {
            onDeferred(sequence);
            return true;
        }
        if (status == Deadlines.LATE) {
            requests.onRefused(sequence);
            giveUp(sequence, ResponseStatus.NOT_LEADER, Deadlines.LATE_REASON);
            return true;
        }
        switch (status) {
            case NOT_LEADER, SHUTTING_DOWN -> {
                requests.onRefused(sequence);
                leader.onNotLeader();
            }
            case LEADER_LOST -> leader.onNotLeader();
            case SESSION_UNKNOWN -> onSessionLost(sequence);
            case TOO_LARGE, WINDOW_EXCEEDED, DISK_FULL -> {
                // Do not send the command again: a node of an older release may already have accepted a later command,
                // so the two would be applied out of order.
                requests.onRefused(sequence);
                giveUp(sequence, status);
            }
            default -> {
                window.onAnswer(bodyLength, leader.nowNs());
                if (sequence == requests.oldest()) {
                    onProgress();
                }
                tell(sequence, status, buffer, bodyOffset, bodyLength);
            }
        }
        return true;
    }

    /** Called when the leader has no room for a command or for its reply. */
    private void onDeferred(final long sequence) {
        requests.onDeferred(sequence);
        isDeferred = requests.isSentAfter(sequence);
        window.shrinkTo(requests.sentCount(), leader.nowNs());
        // No answer is on its way that would say when there is room.
        final boolean isRepeated = sequence == lastDeferred && requests.sentCount() == 0;
        pauseNs = isRepeated ? Math.clamp(2 * pauseNs, LEAST_PAUSE_NS, MAX_PAUSE_NS) : 0;
        resendAtNs = leader.nowNs() + pauseNs;
        lastDeferred = sequence;
    }

    /**
     * Called when the leader has rejected a command because the session was evicted. Later commands on this connection
     * also had no session, so they had no effect. But if the same commands were sent on an earlier connection, they may
     * have been applied.
     */
    private void onSessionLost(final long sequence) {
        sessionId = NO_SESSION;
        isSessionAsked = false;
        askAtNs = nowNs;
        for (long later = sequence; later < requests.next(); later++) {
            requests.onRefused(later);
        }
        giveUpLostSession();
    }

    /**
     * Reports the result of all commands whose session is lost. If the user's handler throws an exception, the next
     * poll reports the rest.
     */
    private void giveUpLostSession() {
        while (requests.size() > 0 && (sessionId == NO_SESSION || requests.oldest() <= sessionBase)) {
            giveUp(requests.oldest(), ResponseStatus.SESSION_UNKNOWN);
        }
    }

    /**
     * Fails the commands that exceed the leader's size limit. The leader would close the connection when it receives one of them, and later
     * commands would never be sent.
     */
    private void giveUpLarge() {
        final int longest = CommandFrame.HEAD_LENGTH + leader.maxCommandBytes();
        final long end = requests.next();
        for (long sequence = requests.oldest(); sequence < end; sequence++) {
            if (requests.isUnanswered(sequence) && requests.length(sequence) > longest) {
                giveUp(sequence, ResponseStatus.TOO_LARGE);
            }
        }
    }

    /**
     * Fails a command that the client does not send again. Reports the status given in {@code hadNoEffect} if the command was certainly not
     * applied. Otherwise reports {@code OUTCOME_UNKNOWN}.
     */
    private void giveUp(final long sequence, final ResponseStatus hadNoEffect) {
        giveUp(sequence, hadNoEffect, NOTHING);
    }

    private void giveUp(final long sequence, final ResponseStatus hadNoEffect, final DirectBuffer reason) {
        if (isInDoubt(sequence)) {
            lastAbandoned = Math.max(lastAbandoned, sequence);
            tell(sequence, ResponseStatus.OUTCOME_UNKNOWN, NOTHING, 0, 0);
        } else {
            tell(sequence, hadNoEffect, reason, 0, reason.capacity());
        }
    }

    private void tell(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (sequence == results.next()) {
            requests.onAnswered(sequence);
            results.report(status, buffer, offset, length);
        } else if (results.tryHold(sequence, status, buffer, offset, length)) {
            requests.onAnswered(sequence);
        }
    }
}
