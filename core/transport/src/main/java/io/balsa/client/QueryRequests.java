package io.balsa.client;

import io.balsa.client.request.Offers;
import io.balsa.client.request.OutstandingRequests;
import io.balsa.client.request.RequestEncoder;
import io.balsa.client.request.RequestWindow;
import io.balsa.client.request.WaitReason;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.link.MemberAddress;
import io.balsa.monitoring.Logs;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the unanswered queries and decides which node they go to. By default they go to the leader, on the same connection as the commands.
 * If {@link ClientConfig#readers} names nodes, queries go to one of these "chosen nodes" on a separate connection. If no chosen node
 * answers, they go to the leader.
 *
 * <p>If a connection is lost, its unanswered queries are sent again, to the node that now serves queries. If a chosen node does not answer
 * in time, the client disconnects from it and sends the queries to another node.
 *
 * <p>Threading: one owner. Ownership: offered buffers are borrowed and copied.
 */
final class QueryRequests implements MemberConnection.Listener, AutoCloseable {
    private static final System.Logger LOGGER = Logs.named(QueryRequests.class.getName());
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    /** Notices of a backlog extend the default timeout of a query for this many times its length. */
    private static final int BACKLOG_TIMEOUTS = 2;
    /**
     * Long polls may fill the window. If a node has cut it, it grows after each such time without a reply. If long answers have cut it,
     * the sent queries then stop counting.
     */
    private static final long WIDEN_NS = 200_000_000L;
    /** An answered query behind a long poll still takes a slot of 24 bytes. */
    private static final int MOST_SLOTS = 1 << 20;

    private final ClientConfig config;
    private final ReplyHandler handler;
    private final LeaderConnection leader;
    private final @Nullable MemberConnection reader;
    private final OutstandingRequests requests;
    private final RequestWindow window;
    private final RequestEncoder encoder;
    private final ReplyDecoder reply = new ReplyDecoder();
    private String problem = "";
    /** Whether the current problem with the chosen nodes was logged. Becomes false again when a chosen node answers a query. */
    private boolean isProblemLogged;

    private long nowNs;
    /** The last time at which the client had no query, or its oldest one was answered. */
    private long oldestSinceNs;

    private long resizedNs;
    private long answeredNs;
    /** The longest recent time between two answers, while queries were held back. A busy node may need as long for the next one. */
    private long answerGapNs;
    /** Number of queries that the chosen node has not answered yet. */
    private int owed;
    /** Time when the client started to wait for the next answer from the chosen node. */
    private long owedSinceNs;

    /**
     * Whether queries now go to a different node than before. That node may have smaller limits or run an older
     * release.
     */
    private boolean isWayNew;

    /** Whether the last attempt to send queries stopped at the limit of the {@link RequestWindow}. */
    private boolean isHeldBack;

    QueryRequests(
            final ClientConfig config,
            final ReplyHandler handler,
            final LeaderConnection leader,
            final ClientWiring wiring,
            final long nowNs) {
        this(config, handler, leader, wiring, nowNs, config.readers(), 1);
    }

    /**
     * Creates an instance for one kind of query: either local queries, or all other queries.
     *
     * @param readers nodes that answer the queries, tried in this order; empty for the leader
     * @param firstSequence sequence of the first query
     */
    QueryRequests(
            final ClientConfig config,
            final ReplyHandler handler,
            final LeaderConnection leader,
            final ClientWiring wiring,
            final long nowNs,
            final List<MemberAddress> readers,
            final long firstSequence) {
        this.config = config;
        this.handler = handler;
        this.leader = leader;
        encoder = leader.wiring.encoder();
        reader = readers.isEmpty() ? null : new ReaderConnection(config, readers, wiring, this, nowNs);
        requests = new OutstandingRequests(
                config.maxOutstanding(), config.retainedBytes(), firstSequence, wiring.isShared());
        window = new RequestWindow(config.maxOutstanding());
    }

    /** Returns the number of unanswered queries. */
    int size() {
        return requests.size();
    }

    /** Returns the most recent reason why queries went to the leader instead of a chosen node. Empty if that never happened. */
    String problem() {
        return problem;
    }

    /** See {@link QueryRoutes#offer}. */
    long offer(
            final DirectBuffer buffer, final int offset, final int length, final ReadMode mode, final long deadlineNs) {
        final MemberConnection way = way();
        if (way == null) {
            return Offers.NOT_CONNECTED;
        }
        if (length > way.maxCommandBytes()) {
            throw new CommandTooLargeException(length, way.maxCommandBytes());
        }
        final boolean isPlain = mode == ReadMode.LINEARIZABLE;
        final int frameLength =
                (isPlain ? RequestEncoder.QUERY_HEAD_LENGTH : RequestEncoder.RELAXED_QUERY_HEAD_LENGTH) + length;
        final int at = requests.claim(frameLength, size() < config.maxOutstanding() ? MOST_SLOTS : 0);
        if (at == OutstandingRequests.FULL) {
            return Offers.WINDOW_FULL;
        }
        way.line.reserve(frameLength);
        if (isPlain) {
            encoder.query(requests.buffer(), at, requests.next(), buffer, offset, length);
        } else {
            encoder.relaxedQuery(requests.buffer(), at, requests.next(), mode.maxAgeNs(), buffer, offset, length);
        }
        oldestSinceNs = size() == 0 ? deadlineNs - config.requestTimeoutNs() : oldestSinceNs;
        return requests.commit(frameLength, deadlineNs);
    }

    void trim() {
        requests.trim();
        if (reader != null) {
            reader.line.trim();
        }
    }

    int unsentBytes() {
        return requests.unsentBytes();
    }

    /** Returns why accepted queries wait in the client, or null if none does. */
    @Nullable
    WaitReason whyUnsent() {
        if (requests.sentCount() == size()) {
            return null;
        }
        return way() == null ? WaitReason.LEADER : window.whyUnsent(requests.sentCount());
    }

    /** Checks the timeouts and handles the answers of the chosen node. */
    void poll(final long currentNs) {
        nowNs = currentNs;
        if (reader != null) {
            reader.poll(nowNs);
            if (owed > 0 && nowNs - owedSinceNs >= config.silenceTimeoutNs()) {
                reader.fail("no answer to a query in time", nowNs);
            }
        }
        if (isWayNew) {
            checkAgainstNode();
        }
        while (requests.size() > 0 && nowNs - requests.oldestDeadlineNs() >= 0) {
            final long sequence = requests.oldest();
            final boolean hadNoNode = !isHeldBack && way() == null && !requests.isInDoubt(sequence);
            tell(sequence, hadNoNode ? ResponseStatus.NOT_LEADER : ResponseStatus.OUTCOME_UNKNOWN, NOTHING, 0, 0);
        }
        while (config.isTimeoutSet() && way() != null && window.holdsBack(size())) {
            final long late = requests.unsentDueBefore(nowNs + config.leastLeftNs());
            if (late == 0) {
                break;
            }
            tell(late, ResponseStatus.OUTCOME_UNKNOWN, NOTHING, 0, 0);
        }
        if (!isHeldBack) {
            resizedNs = nowNs;
            answeredNs = nowNs;
        } else if (Math.abs(nowNs - resizedNs) >= Math.max(WIDEN_NS, 2 * answerGapNs)) {
            resizedNs = nowNs;
            if (window.holdsBack(size())) {
                window.widen();
            } else {
                requests.park();
            }
        }
    }

    /**
     * Sends as many waiting queries as possible. On the leader's connection, also sends the other messages in the send buffer, such as
     * commands.
     */
    @SuppressWarnings("ReferenceEquality")
    void flush(final long currentNs) {
        nowNs = currentNs;
        final MemberConnection way = way();
        isHeldBack = false;
        if (way == null || isWayNew) {
            return;
        }
        final int mostSent = window.size() + requests.parkedCount();
        do {
            final int count = requests.pump(way.line, way.notices(), nowNs, mostSent);
            if (way == reader) {
                owedSinceNs = owed == 0 ? nowNs : owedSinceNs;
                owed += count;
            }
            way.flush(nowNs);
            isHeldBack = requests.sentCount() >= mostSent;
        } while (way.isUp() && way.line.isFlushed() && requests.unsentBytes() > 0 && !isHeldBack);
    }

    /** Returns how long the client may wait before it must call {@link #poll} again. The result is at most {@code mostNs}. */
    long untilDueNs(final long mostNs) {
        long dueNs = mostNs;
        if (requests.size() > 0) {
            dueNs = Math.min(dueNs, requests.oldestDeadlineNs() - nowNs);
        }
        if (reader != null) {
            dueNs = Math.min(dueNs, reader.nextDeadlineNs() - nowNs);
            if (owed > 0) {
                dueNs = Math.min(dueNs, owedSinceNs + config.silenceTimeoutNs() - nowNs);
            }
        }
        return dueNs;
    }

    /** Updates the events that the selector waits for on the connection to the chosen node. */
    void updateInterest() {
        if (reader != null) {
            reader.line.updateInterest();
        }
    }

    /** Handles an answer from the leader. */
    boolean onLeaderReply(
            final DirectBuffer buffer, final int offset, final int length, final MessageHeaderDecoder header) {
        return onReply(leader, buffer, offset, length, header);
    }

    @Override
    public void onFound() {
        // Switch to the node that was chosen for reads. It gets the unsent queries; the leader still answers the
        // queries that it has already received.
        isWayNew = true;
    }

    /** Called when the connection to the chosen node is lost. Its unanswered queries are sent again. */
    @Override
    public void onLost() {
        owed = 0;
        askAgain(reader);
    }

    @Override
    public void onBusy() {
        owedSinceNs = nowNs;
    }

    /** Unlike a command, a single query can hang while the node works on. So the notice counts only for a while, and not for a passed query. */
    @Override
    public void onBacklog(final long currentNs) {
        if (size() > 0
                && requests.next() - requests.oldest() == size()
                && currentNs - oldestSinceNs < BACKLOG_TIMEOUTS * config.requestTimeoutNs()) {
            onProgress(currentNs);
        }
    }

    private void onProgress(final long currentNs) {
        if (!config.isTimeoutSet()) {
            requests.postponeDeadlines(currentNs + config.requestTimeoutNs());
        }
    }

    @Override
    public void onOverloaded() {
        window.onOverloaded(requests.sentCount(), nowNs);
    }

    /** See {@link OutstandingRequests#postponed}. */
    long postponed(final long deadlineNs) {
        return requests.postponed(deadlineNs);
    }

    /** Called when the connection to the leader is lost. Its unanswered queries are sent again. */
    void onLeaderLost() {
        askAgain(leader);
    }

    private void askAgain(final @Nullable MemberConnection lost) {
        if (lost != null) {
            requests.rewind(lost.line);
            isWayNew = true;
        }
    }

    @Override
    public boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        return header.templateId() == ReplyDecoder.TEMPLATE_ID
                && reader != null
                && onReply(reader, buffer, offset, length, header);
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
    }

    /**
     * Returns the connection for queries. Returns null during the client's first attempt to connect to a chosen node. Queries wait until
     * that attempt has ended.
     */
    private @Nullable MemberConnection way() {
        if (reader != null && (reader.isUp() || reader.problems().last().isEmpty())) {
            return reader.isUp() ? reader : null;
        }
        if (reader != null) {
            problem = reader.problems().last();
            if (!isProblemLogged) {
                isProblemLogged = true;
                LOGGER.log(
                        // It is normal that a host lacks some of the groups.
                        config.groupId() < 0 ? Level.WARNING : Level.DEBUG,
                        "queries go to the leader, because the node chosen for them cannot answer: " + problem);
            }
        }
        return leader.isUp() ? leader : null;
    }

    /**
     * Fails the queries that exceed the node's limit. Otherwise the node would receive such a query and close the connection, and later
     * queries would never be sent.
     */
    @SuppressWarnings("ReferenceEquality")
    private void checkAgainstNode() {
        final MemberConnection way = way();
        if (way == null) {
            return;
        }
        final long end = requests.next();
        for (long sequence = requests.oldest(); sequence < end; sequence++) {
            final String reason = requests.isToBeSent(sequence) ? whyNotFor(way, sequence) : null;
            if (reason != null) {
                final UnsafeBuffer text = new UnsafeBuffer(reason.getBytes(StandardCharsets.UTF_8));
                tell(sequence, ResponseStatus.TOO_LARGE, text, 0, text.capacity());
            }
        }
        // The connection may have changed in the loop: the reply handler may have sent a request, and a failed write
        // closes the connection.
        isWayNew = way() != way;
    }

    /**
     * Checks a query against the node that will receive it. The query was encoded for another node, which may have other limits.
     *
     * @return why the query cannot be sent to this node, or null if it can
     */
    private @Nullable String whyNotFor(final MemberConnection way, final long sequence) {
        final int frameLength = requests.length(sequence);
        final int length = frameLength - encoder.queryHeadLength(requests.buffer(), requests.offset(sequence));
        if (length > way.maxCommandBytes()) {
            return CommandTooLargeException.text(length, way.maxCommandBytes());
        }
        try {
            way.sendBuffer().makeRoom(frameLength);
            return null;
        } catch (final OutOfMemoryError e) {
            return "no memory to send the query again: length=" + length;
        }
    }

    private static String reasonOf(final ResponseStatus status) {
        return status == ResponseStatus.SHUTTING_DOWN ? "is shutting down" : "cannot reach the leader";
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean onReply(
            final MemberConnection from,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final MessageHeaderDecoder header) {
        reply.wrap(buffer, offset, header.blockLength(), header.version());
        final ResponseStatus status = ResponseStatus.find(reply.status());
        if (status == null) {
            return false;
        }
        if (from == reader) {
            owedSinceNs = from.nowNs();
        }
        final long sequence = reply.correlationId();
        if (!requests.isUnanswered(sequence)) {
            return true;
        }
        final int bodyOffset = offset + header.blockLength();
        final int bodyLength = length - header.blockLength();
        if (status == ResponseStatus.NOT_LEADER && ClientFrame.isDeferral(buffer, bodyOffset, bodyLength)) {
            owed -= from == reader && requests.isSentOn(from.line, sequence) ? 1 : 0;
            requests.onDeferred(sequence);
            window.shrinkTo(requests.sentCount(), from.nowNs());
            resizedNs = from.nowNs();
            return true;
        }
        if (status == Deadlines.LATE) {
            tell(sequence, ResponseStatus.NOT_LEADER, Deadlines.LATE_REASON, 0, Deadlines.LATE_REASON.capacity());
            return true;
        }
        switch (status) {
            case NOT_LEADER, SHUTTING_DOWN, LEADER_LOST -> {
                if (from == leader) {
                    leader.onNotLeader();
                } else {
                    final String text = buffer.getStringWithoutLengthUtf8(bodyOffset, bodyLength);
                    from.fail(text.isEmpty() ? reasonOf(status) : text, from.nowNs());
                }
            }
            default -> {
                if (from == reader && status == ResponseStatus.TOO_OLD && moveToLeader(sequence)) {
                    return true;
                }
                if (from == reader) {
                    isProblemLogged = false;
                }
                window.onAnswer(bodyLength, from.nowNs());
                resizedNs = from.nowNs();
                answerGapNs = Math.max(
                        Math.min(resizedNs - answeredNs, config.silenceTimeoutNs()), answerGapNs - answerGapNs / 8);
                answeredNs = resizedNs;
                if (sequence == requests.oldest()) {
                    oldestSinceNs = from.nowNs();
                    onProgress(from.nowNs());
                }
                tell(sequence, status, buffer, bodyOffset, bodyLength);
            }
        }
        return true;
    }

    /**
     * Resends a query to the leader, after the node that was chosen for queries has replied that its own state is too old. All other
     * queries still go to the chosen node. Returns whether the query was resent.
     */
    private boolean moveToLeader(final long sequence) {
        final boolean isMoved = leader.isUp()
                && whyNotFor(leader, sequence) == null
                && requests.move(sequence, leader.line, leader.notices(), nowNs);
        owed -= isMoved ? 1 : 0;
        return isMoved;
    }

    private void tell(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final boolean isOwed = reader != null && requests.isSentOn(reader.line, sequence);
        if (requests.onAnswered(sequence)) {
            owed -= isOwed ? 1 : 0;
            handler.onQueryReply(sequence, status, buffer, offset, length);
        }
    }
}
