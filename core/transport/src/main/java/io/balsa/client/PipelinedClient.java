package io.balsa.client;

import io.balsa.client.request.Offers;
import io.balsa.client.request.WaitReason;
import io.balsa.client.request.WaitTimes;
import io.balsa.codec.sbe.client.CommandReplyDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.codec.sbe.client.SessionOpenedDecoder;
import io.balsa.monitoring.Metric;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A client that never blocks. It keeps many requests outstanding and delivers answers by callback. It allocates nothing while the leader
 * stays the same.
 *
 * <p>All work happens in {@link #poll()}: it finds the leader, opens a session, sends, receives and calls the {@link ReplyHandler}. The
 * user may offer requests between polls and from the handler.
 *
 * <p>After a change of the leader, the client sends unanswered commands again, in order and in the same session. So each one is applied
 * exactly once (Raft dissertation, section 6.3). Unanswered queries are simply repeated. Commands that are outstanding at the same time are
 * applied in the order of their sequence numbers, and the handler gets their results in that order.
 *
 * <p>The client sends all accepted requests at once, unless answers are long or a node tells it to send less.
 *
 * <p>Each request has a deadline, see {@link ClientConfig.Builder#requestTimeout}. A request fails if its deadline passes, or if the cluster has evicted the session. If
 * the command was certainly not applied, the handler gets a status that means "not applied". Otherwise the handler gets
 * {@link ResponseStatus#OUTCOME_UNKNOWN}.
 *
 * <p>Threading: one thread, except {@link #wakeup}. Ownership: offered buffers are borrowed for the call and copied.
 */
public final class PipelinedClient implements AutoCloseable {
    /**
     * Result of an offer: there is no session with a leader at the moment. The request was not accepted; continue
     * polling.
     */
    public static final long NOT_CONNECTED = Offers.NOT_CONNECTED;
    /**
     * Result of an offer: the limit for unanswered requests, or for their bytes, is reached. The request was not
     * accepted; poll and try again.
     */
    public static final long WINDOW_FULL = Offers.WINDOW_FULL;

    private static final int FLUSH_THRESHOLD_BYTES = 32 * 1024;

    private final ClientConfig config;
    private final Outcomes outcomes;
    private final NanoClock clock;
    private final ClientWiring wiring;
    private final LeaderConnection leader;
    private final CommandRequests commands;
    private final QueryRoutes queries;
    private final @Nullable EventRequests events;
    private final ReplyDecoder reply = new ReplyDecoder();

    private final WaitTimes.Timer timer;
    /** Why an offer has failed since the last poll. */
    private @Nullable WaitReason refusal;

    private long nowNs;
    private boolean polling;
    private boolean closed;

    /**
     * Starts looking for the leader; polling continues the search.
     *
     * @param handler receives the result of each request
     */
    public PipelinedClient(final ClientConfig config, final ReplyHandler handler) {
        this(config, handler, SystemNanoClock.INSTANCE, config.sockets());
    }

    /** Creates a client that uses the given clock and socket provider. */
    PipelinedClient(
            final ClientConfig config,
            final ReplyHandler handler,
            final NanoClock clock,
            final SelectorProvider provider) {
        this(config, handler, clock, ClientWiring.open(config, provider));
    }

    PipelinedClient(
            final ClientConfig config, final ReplyHandler handler, final NanoClock clock, final ClientWiring wiring) {
        this.config = config;
        this.clock = clock;
        outcomes = new Outcomes(handler);
        this.wiring = wiring;
        timer = wiring.scratch().waits.newTimer();
        nowNs = clock.nanoTime();
        leader = new LeaderConnection(config, wiring, new Events(), nowNs);
        commands = new CommandRequests(config, outcomes, leader, nowNs);
        queries = new QueryRoutes(config, outcomes, leader, wiring, nowNs);
        final EventHandler eventHandler = config.eventHandler();
        events = eventHandler == null ? null : new EventRequests(eventHandler, leader, commands, clock);
    }

    /**
     * Polls until there is a session with the leader.
     *
     * @throws NoLeaderException if that takes longer than the request timeout
     * @throws ConnectionRefusedException if a node rejects this client, for example because it belongs to another cluster
     * @throws ClientException if the thread is interrupted; it stays interrupted
     */
    public void awaitConnected() {
        final long deadlineNs = clock.nanoTime() + config.requestTimeoutNs();
        while (!isConnected()) {
            final long leftNs = postponed(null, deadlineNs) - clock.nanoTime();
            if (leftNs <= 0) {
                throw new NoLeaderException(whyNotSent());
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new ClientException("interrupted while looking for the leader");
            }
            poll(leftNs);
        }
    }

    /** Returns whether the client has a session with the leader and can therefore accept requests. */
    public boolean isConnected() {
        return !closed && commands.isConnected();
    }

    /**
     * Accepts a command. The next poll sends the request; if many bytes are waiting, it is sent at once.
     *
     * @param length length in bytes, 0 to the cluster's limit
     * @return the request's sequence number (1 or higher), or {@link #NOT_CONNECTED} or {@link #WINDOW_FULL}
     * @throws CommandTooLargeException if the command exceeds the cluster's limit
     * @throws OutOfMemoryError if there is no memory for a long command; it was not accepted
     */
    public long offerCommand(final DirectBuffer buffer, final int offset, final int length) {
        return offerCommand(buffer, offset, length, clock.nanoTime() + config.requestTimeoutNs());
    }

    /**
     * Accepts a linearizable query. It goes to the leader, or to a node named in {@link ClientConfig.Builder#readFrom}. The next poll sends
     * the request; if many bytes are waiting, it is sent at once.
     *
     * @param length length in bytes, 0 to the cluster's limit
     * @return the request's sequence number (1 or higher), or {@link #NOT_CONNECTED} or {@link #WINDOW_FULL}; queries and commands are
     *     numbered separately
     * @throws CommandTooLargeException if the query exceeds the cluster's limit
     * @throws OutOfMemoryError if there is no memory for a long query; it was not accepted
     */
    public long offerQuery(final DirectBuffer buffer, final int offset, final int length) {
        return offerQuery(buffer, offset, length, ReadMode.LINEARIZABLE);
    }

    /**
     * Like {@link #offerQuery(DirectBuffer, int, int)}, but the caller chooses how fresh the answer must be. A local query goes to a node
     * set with {@link ClientConfig.Builder#readFrom}. If none is set, it goes to the node in the same process, or else to any member.
     *
     * @return same as {@link #offerQuery(DirectBuffer, int, int)}; the sequence numbers of local queries start at 2^62
     */
    public long offerQuery(final DirectBuffer buffer, final int offset, final int length, final ReadMode mode) {
        return offerQuery(buffer, offset, length, mode, clock.nanoTime() + config.requestTimeoutNs());
    }

    /**
     * Sends the offered requests, reads the answers and calls the handler; never blocks.
     *
     * @return number of requests whose result was reported
     * @throws ConnectionRefusedException if a node rejects this client before the client has found its first leader; the next poll tries
     *     the next node
     * @throws UnknownGroupException if no host has the {@linkplain ClientConfig.Builder#group group}; the next poll asks them again
     */
    public int poll() {
        enter();
        try {
            work();
            noteWait();
            return outcomes.count;
        } finally {
            leave();
        }
    }

    /**
     * Like {@link #poll()}, but waits for network activity, a deadline or a wakeup. It does not wait if the thread's interrupt flag is set.
     *
     * @param timeoutNs longest wait in nanoseconds, at least 0; rounded up to whole milliseconds
     * @return number of requests whose result was reported
     */
    public int poll(final long timeoutNs) {
        enter();
        try {
            nowNs = clock.nanoTime();
            flush();
            noteWait();
            await(timeoutNs);
            work();
            return outcomes.count;
        } finally {
            leave();
        }
    }

    /** Ends the current or the next wait in {@link #poll(long)}; any thread may call it. */
    public void wakeup() {
        wiring.wakeUp().run();
    }

    /** Returns the number of unanswered commands. */
    public int outstandingCommands() {
        return commands.size();
    }

    /** Returns the number of unanswered queries. */
    public int outstandingQueries() {
        return queries.size();
    }

    /**
     * Returns the most recent reason why queries went to the leader instead of the nodes of {@link ClientConfig.Builder#readFrom}. Empty if
     * that never happened.
     */
    public String readProblem() {
        return queries.problem();
    }

    /** See {@link BalsaClient#metrics}. Any thread may call this. */
    public List<Metric> metrics() {
        return wiring.scratch().waits.metrics("balsa_client_wait_", WaitReason.OF_CLIENT);
    }

    /** Returns the id of the current node, which is the leader while {@link #isConnected}. Returns 0 before the first connection. */
    public int nodeId() {
        return leader.nodeId();
    }

    /**
     * Returns how often the client has connected to a leader. This counts the first leader, each change of the leader, and each
     * reconnection.
     */
    public long leadersFound() {
        return leader.found();
    }

    /**
     * Closes the session and the connection. The handler gets no result for requests that are still unanswered. The handler itself may call
     * this method; the connection is then closed at the end of the poll.
     */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            if (events != null) {
                events.close();
            }
            if (!polling) {
                disconnect();
            }
        }
    }

    /** Like {@link #offerCommand(DirectBuffer, int, int)}. The deadline must not be earlier than the deadline of the previous command. */
    long offerCommand(final DirectBuffer buffer, final int offset, final int length, final long deadlineNs) {
        return closed
                ? NOT_CONNECTED
                : added(commands.offer(buffer, offset, length, deadlineNs), commands.unsentBytes());
    }

    /**
     * Like {@link #offerQuery(DirectBuffer, int, int, ReadMode)}. The deadline must not be earlier than the deadline of the previous query.
     */
    long offerQuery(
            final DirectBuffer buffer, final int offset, final int length, final ReadMode mode, final long deadlineNs) {
        return closed
                ? NOT_CONNECTED
                : added(queries.offer(buffer, offset, length, mode, deadlineNs, nowNs), queries.unsentBytes());
    }

    /** Sends the offered requests. Returns the time at which the next poll is due if no message arrives, at most {@code latestNs}. */
    long send(final long latestNs) {
        flush();
        noteWait();
        return nowNs + untilDueNs(latestNs - nowNs);
    }

    /**
     * Returns the time at which a request with this deadline times out. Only the default timeout can end later.
     *
     * @param mode null for a command
     */
    long postponed(final @Nullable ReadMode mode, final long deadlineNs) {
        return mode == null ? commands.postponed(deadlineNs) : queries.postponed(mode, deadlineNs);
    }

    /** See {@link CommandRequests#giveUpAll}. */
    void giveUpCommands() {
        commands.giveUpAll();
    }

    /** Returns whether the client has a session, but no leader that could close it. */
    boolean isSessionUnreachable() {
        return commands.sessionId() != 0 && !leader.isUp();
    }

    /** Returns whether a leader may take the session for abandoned, and a search could prevent that. */
    boolean isSessionAtRisk() {
        return isSessionUnreachable() && !leader.isTurnedAway();
    }

    /** Releases the memory that a burst of requests has taken. */
    void trim() {
        leader.line.trim();
        commands.trim();
        queries.forEach(QueryRequests::trim);
    }

    /** See {@link LeaderConnection#unknownSinceNs}. */
    long unknownSinceNs() {
        return leader.unknownSinceNs();
    }

    /** Returns whether the leader has refused to open a session, with the status DISK_FULL. The leader still answers queries. */
    boolean isDiskFull() {
        return commands.isDiskFull();
    }

    /** Returns the size of the largest command or query that the leader accepts, in bytes. */
    int maxCommandBytes() {
        return leader.maxCommandBytes();
    }

    /** Returns the address of the leader, or of the last node that the client tried. */
    String leaderAddress() {
        return leader.address();
    }

    /** Returns whether an unanswered command may have been applied, or may still be applied. */
    boolean isInDoubt(final long sequence) {
        return commands.isInDoubt(sequence);
    }

    /** Returns why a request could not be sent in time. Error messages use this text. */
    String whyNotSent() {
        final String timeout = (config.groupId() < 0 ? "" : "groupId=" + config.groupId() + ", ") + "timeoutMs="
                + TimeUnit.NANOSECONDS.toMillis(config.requestTimeoutNs());
        if (isDiskFull()) {
            return "no session: the disk of the leader is full, the disks of a majority"
                    + " are full, or a required zone is unreachable: leader=" + leader.address() + ", " + timeout
                    + "; make room on the full disks, or check the zones";
        }
        final boolean isIdle = leader.isUp() && commands.size() + queries.size() == 0;
        if (isIdle && commands.isSessionDelayed()) {
            return "the sessions are at their limit, and a new leader first waits for their clients: leader="
                    + leader.address() + ", " + timeout + "; try again in a few seconds";
        }
        if (isIdle && !commands.isConnected()) {
            return "the leader has not opened a session in time: leader=" + leader.address() + ", " + timeout
                    + "; check that a majority of the nodes can store entries. If commits need two zones,"
                    + " check that two zones are reachable. If you find no problem, raise the request timeout";
        }
        if (isIdle) {
            return "the leader was found too late: leader=" + leader.address() + ", " + timeout
                    + "; raise the request timeout if this happens often";
        }
        if (leader.isUp()) {
            return "not sent or not answered in time, although there is a leader: leader=" + leader.address() + ", "
                    + timeout + ", unanswered commands=" + commands.size() + ", unanswered queries=" + queries.size()
                    + "; send fewer requests at a time, or raise the request timeout";
        }
        return "no leader found in time: " + timeout + ", members=" + config.members() + ", problems="
                + leader.problems()
                + "; check that a majority of the nodes is running and that the addresses are correct";
    }

    private long added(final long sequence, final int unsentBytes) {
        if (sequence < 0) {
            refusal = sequence == WINDOW_FULL ? WaitReason.OUTSTANDING : WaitReason.LEADER;
        }
        if (unsentBytes >= FLUSH_THRESHOLD_BYTES) {
            try {
                nowNs = clock.nanoTime();
                flush();
            } catch (final OutOfMemoryError e) {
                // The request was accepted. Do not throw the error, or the caller would offer the request a second
                // time. The next poll tries to send the request again.
            }
        }
        return sequence;
    }

    private void noteWait() {
        final WaitReason ofCommands = commands.whyUnsent();
        final WaitReason unsent = ofCommands != null ? ofCommands : queries.whyUnsent();
        timer.set(unsent != null ? unsent : refusal, nowNs);
        refusal = null;
    }

    private void enter() {
        if (closed) {
            throw new IllegalStateException("client is closed");
        }
        if (polling) {
            throw new IllegalStateException("poll called from the reply handler; return from the handler first");
        }
        polling = true;
        outcomes.count = 0;
    }

    private void leave() {
        polling = false;
        if (closed) {
            disconnect();
        }
    }

    private void disconnect() {
        commands.close();
        leader.flush(nowNs);
        leader.close();
        queries.close();
        if (!wiring.isShared()) {
            CloseHelper.quietClose(wiring.selector());
        }
    }

    private void work() {
        nowNs = clock.nanoTime();
        commands.reportHeld();
        flush();
        leader.poll(nowNs);
        queries.poll(nowNs);
        commands.poll(nowNs);
        if (events != null) {
            events.pump();
        }
        flush();
    }

    private void flush() {
        do {
            commands.pump(nowNs);
            queries.flush(nowNs);
            leader.flush(nowNs);
        } while (leader.line.isFlushed() && commands.unsentBytes() > 0);
    }

    private long untilDueNs(final long mostNs) {
        return commands.untilDueNs(queries.untilDueNs(Math.min(mostNs, leader.nextDeadlineNs() - nowNs)));
    }

    private void await(final long timeoutNs) {
        final long waitNs = untilDueNs(timeoutNs);
        if (waitNs > 0) {
            leader.line.updateInterest();
            queries.updateInterest();
            wiring.await(waitNs);
        }
    }

    private boolean onReply(
            final DirectBuffer buffer, final int offset, final int length, final MessageHeaderDecoder header) {
        reply.wrap(buffer, offset, header.blockLength(), header.version());
        return commands.onSessionRefused(reply.correlationId(), ResponseStatus.find(reply.status()))
                || (events != null && events.onReply(buffer, offset, length, header))
                || queries.onLeaderReply(reply.correlationId(), buffer, offset, length, header);
    }

    /** Handles the events of the connection. */
    private final class Events implements MemberConnection.Listener {
        @Override
        public void onFound() {
            commands.onLeaderFound();
            if (events != null) {
                events.onLeaderFound();
            }
        }

        @Override
        public void onLost() {
            commands.onLeaderLost();
            queries.forEach(QueryRequests::onLeaderLost);
        }

        @Override
        public void onBacklog(final long currentNs) {
            commands.onProgress();
            queries.onBacklog(currentNs);
        }

        @Override
        public long sessionId() {
            return commands.sessionId();
        }

        @Override
        public void onOverloaded() {
            commands.onOverloaded();
            queries.forEach(QueryRequests::onOverloaded);
        }

        @Override
        public boolean onMessage(
                final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
            return switch (header.templateId()) {
                case CommandReplyDecoder.TEMPLATE_ID -> commands.onReply(buffer, offset, length, header);
                case ReplyDecoder.TEMPLATE_ID -> onReply(buffer, offset, length, header);
                case SessionOpenedDecoder.TEMPLATE_ID -> commands.onSessionOpened(buffer, offset, header);
                default -> false;
            };
        }
    }

    /** Passes results to the user's handler and counts them. Once the user has closed the client, there are no more results. */
    private final class Outcomes implements ReplyHandler {
        private final ReplyHandler handler;
        private int count;

        private Outcomes(final ReplyHandler handler) {
            this.handler = handler;
        }

        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (!closed) {
                count++;
                handler.onCommandReply(sequence, status, buffer, offset, length);
            }
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (!closed) {
                count++;
                handler.onQueryReply(sequence, status, buffer, offset, length);
            }
        }
    }
}
