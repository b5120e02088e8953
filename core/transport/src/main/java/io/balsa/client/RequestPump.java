package io.balsa.client;

import io.balsa.client.request.RejectionText;
import io.balsa.client.request.Request;
import io.balsa.client.request.RequestQueue;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.Metric;
import java.lang.System.Logger.Level;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The work of a {@link BalsaClient}'s thread. It takes requests from the queues, passes them to a {@link PipelinedClient} and completes
 * their futures.
 *
 * <p>Commands and queries have separate queues. So a command that has to wait, for example for a session, does not delay queries. Local
 * queries have a third queue, because they need no leader.
 *
 * <p>Commands end in the order of the queue. So a command that this class fails itself must wait for the results of all earlier ones.
 *
 * <p>Threading: one thread calls {@link #run}, or {@link #step} repeatedly. Any thread calls {@link #submit}, {@link #submitAtOnce},
 * {@link #trySubmit} and {@link #close}. Every request is completed, even after the thread has ended.
 */
final class RequestPump implements Runnable, ReplyHandler {
    private static final System.Logger LOGGER = Logs.named("io.balsa.client.BalsaClient");
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int KEPT_MAP_SLOTS = 128;
    private static final float MAP_LOAD = 0.6f;

    private final ClientConfig config;
    private final NanoClock clock;
    private final PipelinedClient client;
    private final RequestQueue newCommands;
    private final RequestQueue newQueries;
    private final RequestQueue newLocalQueries;
    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final long connectDeadlineNs;

    /** Whether the thread also serves other groups. A step then never waits, but sets {@link #dueNs}. */
    private final boolean isShared;

    private final SessionHolders holders = new SessionHolders();
    /** Completes after the next step. Null if no thread waits for that. */
    private volatile @Nullable CompletableFuture<Boolean> nextStep;
    /** Until this time, a released pump looks for the leader in order to close its session. */
    private volatile long releaseDeadlineNs;

    // With many groups, each object costs a cache miss. These flags let a step skip the objects that its group has
    // never used.
    private boolean isStarted;
    private boolean hasLostSession;
    private volatile boolean hasQueries;

    private long dueNs;
    /** Whether the next command has failed, and waits for the results of the earlier ones. It is offered again after them. */
    private boolean isFailureWaiting;

    /**
     * The maps of unanswered commands and queries are created so large that they never grow. Growing could fail on a full heap, and the
     * pump would then lose track of a request that the client has already accepted. In a {@link GroupClient}, they start small,
     * and a full heap ends the client of the group.
     */
    private final Long2ObjectHashMap<Request> commands;

    private final Long2ObjectHashMap<Request> queries;
    /**
     * Commands to send again because their session was lost before they were applied. They are sent before new commands, to keep the
     * order.
     */
    private final Deque<Request> again = new ArrayDeque<>(0);
    /**
     * Commands of the most recently lost session that must be sent again. They were offered before the commands in
     * {@link #again}, so they are sent first.
     */
    private final Deque<Request> returned = new ArrayDeque<>(0);

    private final UnsafeBuffer bytes;
    private volatile boolean closed;
    /** What has stopped the client. With a full heap, it takes several steps to tell all callers. */
    private @Nullable Throwable failure;

    private volatile @Nullable ClientException end;
    /** Whether the pump has failed its requests. A caller that still queues one must then fail it itself. */
    private volatile boolean isAbandoned;

    /**
     * Creates the pump.
     *
     * @param endsWithoutLeader whether to stop if no leader is found within the request timeout, or if a node rejects the client before a
     *     leader is found
     */
    RequestPump(
            final ClientConfig config,
            final boolean endsWithoutLeader,
            final NanoClock clock,
            final SelectorProvider provider) {
        this(config, endsWithoutLeader, clock, ClientWiring.open(config, provider));
    }

    RequestPump(
            final ClientConfig config,
            final boolean endsWithoutLeader,
            final NanoClock clock,
            final ClientWiring wiring) {
        isShared = wiring.isShared();
        this.config = config;
        this.clock = clock;
        client = new PipelinedClient(GuardedEvents.in(config), this, clock, wiring);
        bytes = wiring.scratch().request;
        commands = new Long2ObjectHashMap<>(isShared ? 0 : 2 * config.maxOutstanding(), MAP_LOAD);
        queries = new Long2ObjectHashMap<>(isShared ? 0 : 4 * config.maxOutstanding(), MAP_LOAD);
        newCommands = new RequestQueue(config.maxQueued());
        newQueries = new RequestQueue(config.maxQueued());
        newLocalQueries = new RequestQueue(config.maxQueued());
        connectDeadlineNs = clock.nanoTime() + config.requestTimeoutNs();
        if (!endsWithoutLeader) {
            isStarted = true;
            connected.complete(true);
        }
    }

    /**
     * Returns a future that completes when a leader first accepts the client. It completes exceptionally if the client
     * fails to connect. If {@code endsWithoutLeader} is false, the future is complete from the start.
     */
    CompletableFuture<Boolean> connected() {
        return connected;
    }

    /** Queues a request. If the queue is full, waits for room until the request's deadline. Returns false if the deadline passes. */
    boolean submit(final Request request) throws InterruptedException {
        if (failsAtOnce(request)) {
            return true;
        }
        final boolean taken = queueOf(request).offer(request, request.deadlineNs() - clock.nanoTime());
        onQueued();
        return taken;
    }

    /** Queues a request without waiting, even if the queue is full. Only for threads that must not wait. */
    void submitAtOnce(final Request request) {
        if (!failsAtOnce(request)) {
            queueOf(request).add(request);
            onQueued();
        }
    }

    private boolean failsAtOnce(final Request request) {
        final ClientException reason = end;
        if (reason != null) {
            failUnsent(request, reason);
        }
        return reason != null;
    }

    /**
     * Queues a request, unless the client has ended or the queue is full.
     *
     * @param isAlwaysRoom whether to queue the request even if the queue is full, for threads that must not wait
     */
    boolean trySubmit(final Request request, final boolean isAlwaysRoom) {
        if (end != null) {
            return false;
        }
        if (isAlwaysRoom) {
            queueOf(request).add(request);
        } else if (!queueOf(request).offerAtOnce(request)) {
            return false;
        }
        onQueued();
        return true;
    }

    /** Returns a future that completes when the client has ended and has failed its requests. */
    CompletableFuture<Boolean> ended() {
        return ended;
    }

    List<Metric> metrics() {
        return client.metrics();
    }

    boolean hasEnded() {
        return end != null;
    }

    boolean isConnected() {
        return client.isConnected();
    }

    boolean isClosed() {
        return closed || end != null || holders.hasEnded();
    }

    SessionHolders holders() {
        return holders;
    }

    /** Ends what {@link SessionHolders#tryBeginSubmit} has begun. */
    void endSubmit() {
        holders.endSubmit();
        if (holders.isReleased()) {
            client.wakeup();
        }
    }

    /**
     * Ends a shared pump as soon as it has neither holders nor requests. The future completes when the pump has ended, or has found that it
     * must continue for now.
     */
    CompletableFuture<?> release() {
        releaseDeadlineNs = clock.nanoTime() + config.requestTimeoutNs();
        final CompletableFuture<Boolean> decided =
                holders.tryRelease() ? awaitStep() : CompletableFuture.completedFuture(true);
        client.wakeup();
        return CompletableFuture.anyOf(decided, ended);
    }

    private synchronized CompletableFuture<Boolean> awaitStep() {
        final CompletableFuture<Boolean> step = Objects.requireNonNullElseGet(nextStep, CompletableFuture::new);
        nextStep = step;
        return step;
    }

    private synchronized @Nullable CompletableFuture<Boolean> takeAwaitedStep() {
        final CompletableFuture<Boolean> step = nextStep;
        nextStep = null;
        return step;
    }

    /** Returns the time of the next step on a shared thread, if no request or message arrives. */
    long dueNs() {
        return dueNs;
    }

    /**
     * Returns whether the client need not look for a leader. It must do so for answers and for events. After a close, it must also find out
     * whether its group still exists.
     */
    boolean isIdle() {
        return hasNoRequests() && (client.isConnected() || (config.eventHandler() == null && !holders.wasClosed()));
    }

    /** Returns whether even an idle client should find the leader, to keep its session. */
    boolean isSessionAtRisk() {
        return client.isSessionAtRisk();
    }

    private boolean hasNoRequests() {
        return commands.isEmpty()
                && newCommands.peek() == null
                && (!hasLostSession || (again.isEmpty() && returned.isEmpty()))
                && (!hasQueries || (queries.isEmpty() && newQueries.peek() == null && newLocalQueries.peek() == null));
    }

    /** Releases the memory that a burst of requests has taken. */
    void trim() {
        client.trim();
        if (commands.capacity() + queries.capacity() > KEPT_MAP_SLOTS) {
            commands.compact();
            queries.compact();
        }
    }

    void close() {
        closed = true;
        client.wakeup();
    }

    @Override
    public void run() {
        boolean goesOn = true;
        while (goesOn) {
            try {
                goesOn = step();
            } catch (final OutOfMemoryError e) {
                // Close the client, but keep looping until the heap has room to fail all pending futures. Otherwise
                // their callers would wait forever.
                closed = true;
            }
        }
    }

    /** Does the pending work and waits for the next event; returns false once the client has ended. */
    boolean step() {
        try {
            if (failure != null) {
                throw failure;
            }
            if (!closed) {
                final CompletableFuture<Boolean> awaited = nextStep == null ? null : takeAwaitedStep();
                work();
                if (!holders.isReleased() || !mayEnd() || !holders.tryEnd(this::hasNoRequests)) {
                    if (awaited != null) {
                        awaited.complete(true);
                    }
                    return true;
                }
            }
            finish(new ClientException("client is closed: the request was not sent"));
        } catch (final ClientException e) {
            failure = e;
            finish(e);
        } catch (final Throwable e) {
            failure = e;
            finish(new ClientException("client failed: " + e, e));
            LOGGER.log(Level.ERROR, "the client has stopped: groupId=" + config.groupId() + "; open a new one", e);
        }
        return false;
    }

    private boolean mayEnd() {
        return hasNoRequests() && (!client.isSessionUnreachable() || clock.nanoTime() - releaseDeadlineNs >= 0);
    }

    private void work() {
        try {
            if (isShared) {
                client.poll();
            } else {
                offerAll();
                client.poll(Math.max(0, nextDeadlineNs() - clock.nanoTime()));
            }
        } catch (final UnknownGroupException e) {
            if (!isStarted) {
                throw e;
            }
            List.of(newCommands, newQueries, newLocalQueries).forEach(queue -> failForUnknownGroup(queue, e));
            holders.onGroupUnknown();
            releaseDeadlineNs = clock.nanoTime();
        } catch (final ConnectionRefusedException e) {
            if (!isStarted) {
                throw e;
            }
            // Ignore the rejection, because another node may still accept the client. If no node does so in time, the
            // requests fail with an exception that gives the reason.
        }
        if (isShared) {
            offerAll();
            dueNs = client.send(nextDeadlineNs());
        }
        prolongWaits(newCommands, null);
        if (hasQueries) {
            prolongWaits(newQueries, ReadMode.LINEARIZABLE);
            prolongWaits(newLocalQueries, ReadMode.LOCAL);
        }
        // Clear the interrupt flag: a callback of a future may have set it. While the flag is set, the selector never
        // waits.
        Thread.interrupted();
        if (!isStarted) {
            if (client.isConnected() || client.isDiskFull()) {
                isStarted = true;
                connected.complete(true);
            } else if (clock.nanoTime() - client.postponed(null, connectDeadlineNs) >= 0) {
                throw new NoLeaderException(client.whyNotSent());
            }
        }
    }

    /** Keeps callers waiting for room while earlier requests get answers. */
    private void prolongWaits(final RequestQueue queue, final @Nullable ReadMode mode) {
        if (queue.isAwaited()) {
            final long nowNs = clock.nanoTime();
            queue.prolongWaits(client.postponed(mode, nowNs) - nowNs);
        }
    }

    private long deadlineNs(final Request request) {
        return client.postponed(request.mode(), request.deadlineNs());
    }

    /** Fails only the requests that are older than the search. The caller of a newer request may have just created the group. */
    private void failForUnknownGroup(final RequestQueue queue, final UnknownGroupException reason) {
        final long lastDeadlineNs = client.unknownSinceNs() + config.requestTimeoutNs();
        for (Request request = queue.peek();
                request != null && request.deadlineNs() - lastDeadlineNs <= 0;
                request = queue.peek()) {
            if (!request.isQuery()) {
                client.giveUpCommands();
                failUnrepeated(returned, ResponseStatus.UNKNOWN_GROUP);
                failUnrepeated(again, ResponseStatus.UNKNOWN_GROUP);
            }
            request.fail(ResponseStatus.UNKNOWN_GROUP, new UnknownGroupException(String.valueOf(reason.getMessage())));
            queue.poll();
        }
    }

    /** Fails the commands of a lost session, instead of repeating them. */
    private void failUnrepeated(final Deque<Request> requests, final ResponseStatus status) {
        while (!requests.isEmpty()) {
            requests.element().fail(status, refused(status));
            requests.remove();
        }
    }

    private ClientException refused(final ResponseStatus status) {
        return status == ResponseStatus.UNKNOWN_GROUP
                ? new UnknownGroupException(
                        "no host has the group: groupId=" + config.groupId() + ". The command was not applied")
                : new ClientException("command refused: status=" + status + "; it was not applied");
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        // The request stays in the map until the end of this method. So if the method throws an exception, the request
        // can still be completed later.
        final Request request = commands.get(sequence);
        if (hasLostSession && status != ResponseStatus.SESSION_UNKNOWN) {
            // In the next session, an earlier command would be applied and answered after this one.
            failUnrepeated(returned, ResponseStatus.SESSION_UNKNOWN);
        }
        switch (status) {
            case OK -> request.answer(buffer, offset, length);
            case SESSION_UNKNOWN -> {
                hasLostSession = true;
                returned.add(request);
            }
            case NOT_LEADER -> request.fail(status, length > 0 ? late(request) : notSent(request));
            case TOO_LARGE ->
                request.fail(status, new CommandTooLargeException(request.length(), client.maxCommandBytes()));
            case OUTCOME_UNKNOWN ->
                request.fail(
                        status,
                        new IndeterminateOutcomeException("no answer to a command that was sent: timeoutMs="
                                + TimeUnit.NANOSECONDS.toMillis(config.requestTimeoutNs())
                                + "; it may or may not have been applied, and may still be"
                                + " applied later. To find out whether you must repeat it, send another command,"
                                + " wait for its answer, and then read the state"));
            case REPLY_EVICTED, RESPONSE_TOO_LARGE ->
                request.fail(
                        status,
                        new ResponseLostException(
                                "command was applied, but its response is no longer available: status=" + status));
            case QUERY_FAILED ->
                request.fail(
                        status,
                        length > 0
                                ? new RequestRejectedException(
                                        RejectionText.explained(buffer.getStringWithoutLengthUtf8(offset, length)))
                                : new ClientException(
                                        "the state machine threw an exception while applying the command, so the"
                                                + " command may be partly applied; see the logs of the nodes"));
            case DISK_FULL -> request.fail(status, diskFull());
            case LEADER_LOST, SHUTTING_DOWN, WINDOW_EXCEEDED, CHANGE_REFUSED, CHANGE_DELAYED, TOO_OLD, UNKNOWN_GROUP ->
                request.fail(status, refused(status));
        }
        commands.remove(sequence);
        if (status != ResponseStatus.SESSION_UNKNOWN) {
            request.release();
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Request request = queries.get(sequence);
        switch (status) {
            case OK -> request.answer(buffer, offset, length);
            case TOO_LARGE ->
                request.fail(status, new ClientException(buffer.getStringWithoutLengthUtf8(offset, length)));
            case QUERY_FAILED ->
                request.fail(status, new RequestRejectedException(buffer.getStringWithoutLengthUtf8(offset, length)));
            case RESPONSE_TOO_LARGE ->
                request.fail(
                        status,
                        new ResponseLostException(
                                "the response to the query is larger than the node's max.response.bytes, or does not"
                                        + " fit into the memory of this process; query less data at a time"));
            case TOO_OLD ->
                request.fail(status, new StateTooOldException(buffer.getStringWithoutLengthUtf8(offset, length)));
            default ->
                request.fail(
                        status, status == ResponseStatus.NOT_LEADER && length > 0 ? late(request) : notSent(request));
        }
        queries.remove(sequence);
        request.release();
    }

    private NoLeaderException notSent(final Request request) {
        return new NoLeaderException(client.whyNotSent() + (request.isQuery() ? "" : ". The command was not applied"));
    }

    private NoLeaderException late(final Request request) {
        return new NoLeaderException(Deadlines.LATE_TEXT + ": timeoutMs="
                + TimeUnit.NANOSECONDS.toMillis(config.requestTimeoutNs())
                + "; send fewer requests, or raise the request timeout"
                + (request.isQuery() ? "" : ". The command was not applied"));
    }

    private LeaderDiskFullException diskFull() {
        return new LeaderDiskFullException(
                "the command was refused and not applied: the disk or the memory of the leader is full,"
                        + " the disks of a majority are full, or a required zone is unreachable: leader="
                        + client.leaderAddress()
                        + "; free some disk space or memory, or check the zones. Then send the command again");
    }

    private RequestQueue queueOf(final Request request) {
        final ReadMode mode = request.mode();
        if (mode == null) {
            return newCommands;
        }
        if (!hasQueries) {
            hasQueries = true;
        }
        return mode.isLocal() ? newLocalQueries : newQueries;
    }

    private void onQueued() {
        final ClientException reason = end;
        if (reason == null) {
            client.wakeup();
        } else if (isAbandoned) {
            failQueued(reason);
        }
    }

    /**
     * Returns the time at which the pump must run again. This is no later than the deadline of the oldest request in
     * each queue.
     */
    private long nextDeadlineNs() {
        long nextNs = clock.nanoTime() + MAX_WAIT_NS;
        if (!isStarted) {
            nextNs = earlier(nextNs, client.postponed(null, connectDeadlineNs));
        }
        final Request command = hasLostSession && !again.isEmpty() ? again.peek() : newCommands.peek();
        nextNs = isCommandHeld() ? nextNs : earlier(nextNs, command);
        return hasQueries ? earlier(earlier(nextNs, newQueries.peek()), newLocalQueries.peek()) : nextNs;
    }

    private long earlier(final long ns, final @Nullable Request request) {
        return request == null ? ns : earlier(ns, deadlineNs(request));
    }

    private static long earlier(final long aNs, final long bNs) {
        return aNs - bNs < 0 ? aNs : bNs;
    }

    private void offerAll() {
        isFailureWaiting = isCommandHeld();
        if (!isFailureWaiting && (!hasLostSession || offerAgain())) {
            offerAll(newCommands);
        }
        if (hasQueries) {
            offerAll(newQueries);
            offerAll(newLocalQueries);
        }
    }

    private boolean isCommandHeld() {
        return isFailureWaiting && !commands.isEmpty();
    }

    /** Offers the commands of lost sessions. Returns whether none is left. */
    private boolean offerAgain() {
        while (!returned.isEmpty()) {
            again.addFirst(returned.removeLast());
        }
        while (!again.isEmpty() && offer(again.element())) {
            again.remove();
        }
        return again.isEmpty();
    }

    /**
     * Passes queued requests to the client, but only a limited number per call. The caller of a rejected request may retry at once, so
     * without a limit the queue might never become empty. The client would then never poll, and would not notice that the leader has room
     * again.
     */
    private void offerAll(final RequestQueue queue) {
        for (int taken = 0; taken <= config.maxOutstanding(); taken++) {
            final Request request = queue.peek();
            if (request == null || !offer(request)) {
                return;
            }
            queue.poll();
        }
        // More requests may be queued: the next poll must not wait.
        client.wakeup();
    }

    /** Returns whether the request can leave the queue, because the client accepted it or it failed. */
    private boolean offer(final Request request) {
        if (clock.nanoTime() - deadlineNs(request) >= 0) {
            return tryFail(request, ResponseStatus.NOT_LEADER, notSent(request));
        }
        if (!request.isQuery() && client.isDiskFull()) {
            return tryFail(request, ResponseStatus.DISK_FULL, diskFull());
        }
        bytes.wrap(request.bytes(), 0, request.length());
        final ReadMode mode = request.mode();
        final long sequence;
        try {
            sequence = mode == null
                    ? client.offerCommand(bytes, 0, bytes.capacity(), request.deadlineNs())
                    : client.offerQuery(bytes, 0, bytes.capacity(), mode, request.deadlineNs());
        } catch (final CommandTooLargeException e) {
            return tryFail(request, ResponseStatus.TOO_LARGE, e);
        } catch (final OutOfMemoryError e) {
            return tryFail(
                    request,
                    ResponseStatus.TOO_LARGE,
                    new ClientException("no memory for the request, so it was not sent: length=" + request.length()
                            + "; increase the heap of this process"));
        }
        if (sequence > 0) {
            (mode == null ? commands : queries).put(sequence, request);
        }
        return sequence > 0;
    }

    /** Fails a request that the client has not accepted, unless earlier commands still lack their results. */
    private boolean tryFail(final Request request, final ResponseStatus status, final ClientException reason) {
        if (!request.isQuery() && !commands.isEmpty()) {
            isFailureWaiting = true;
            return false;
        }
        request.fail(status, reason);
        return true;
    }

    private void finish(final ClientException reason) {
        end = reason;
        CloseHelper.quietClose(client);
        connected.completeExceptionally(reason);
        returned.forEach(request -> failUnsent(request, reason));
        for (final long sequence : commands.keySet().stream().sorted().toList()) {
            final Request request = commands.get(sequence);
            if (client.isInDoubt(sequence)) {
                request.fail(
                        ResponseStatus.OUTCOME_UNKNOWN,
                        new IndeterminateOutcomeException("the client stopped before the answer arrived;"
                                + " the command may or may not have been applied"));
            } else {
                failUnsent(request, reason);
            }
        }
        queries.forEachLong((sequence, request) -> failUnsent(request, reason));
        again.forEach(request -> failUnsent(request, reason));
        failQueued(reason);
        isAbandoned = true;
        // A caller may have queued a request before it could see the flag.
        failQueued(reason);
        ended.complete(true);
    }

    private void failQueued(final ClientException reason) {
        failQueued(newCommands, reason);
        failQueued(newQueries, reason);
        failQueued(newLocalQueries, reason);
    }

    /**
     * Fails all requests in the queue. Any thread may call this, because callers may queue requests after the client
     * has ended.
     */
    private static void failQueued(final RequestQueue queue, final ClientException reason) {
        Request request = takeNext(queue);
        while (request != null) {
            boolean failed = false;
            try {
                failUnsent(request, reason);
                failed = true;
            } finally {
                if (!failed) {
                    queue.add(request);
                }
            }
            request = takeNext(queue);
        }
    }

    /**
     * Takes the next request. The lock is released before the request is completed, because a callback of its future may wait for another
     * thread that needs the lock.
     */
    private static @Nullable Request takeNext(final RequestQueue queue) {
        synchronized (queue) {
            return queue.poll();
        }
    }

    /** Fails a request that was not sent. Each caller gets a separate exception with its own stack trace. */
    private static void failUnsent(final Request request, final ClientException reason) {
        request.fail(ResponseStatus.SHUTTING_DOWN, new ClientException(String.valueOf(reason.getMessage()), reason));
    }
}
