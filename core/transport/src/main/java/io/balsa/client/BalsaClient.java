package io.balsa.client;

import io.balsa.client.request.CallbackRequest;
import io.balsa.client.request.DecodingRequest;
import io.balsa.client.request.DecodingRequest.ResponseReader;
import io.balsa.client.request.FutureRequest;
import io.balsa.client.request.Request;
import io.balsa.client.request.RequestPool;
import io.balsa.monitoring.Metric;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The client that most applications should use. It offers blocking calls from any number of threads, over one session.
 *
 * <p>A separate thread runs a {@link PipelinedClient}. Callers pass their requests to it through a bounded queue. The
 * commands of each caller are applied in the order in which that caller submitted them. Their futures complete and their handlers are
 * called in that order too, whatever the result. Only a command that is not queued fails at once, for example if the client is closed.
 *
 * <p>Threading: any thread. Ownership: arrays passed to the client are copied before the call returns; returned arrays belong to the
 * caller.
 */
public final class BalsaClient implements AutoCloseable {
    private final ClientConfig config;
    private final NanoClock clock;
    private final RequestPump pump;
    private final RequestPool pool;
    private final Thread thread;
    /**
     * The clients that a {@link GroupClient} has handed out, by group id.
     *
     * @param find returns null for a group without a client
     * @param current opens a client if the group has none
     */
    record Siblings(IntFunction<@Nullable BalsaClient> find, IntFunction<BalsaClient> current) {}

    /** Null if this client has its own thread. */
    private final @Nullable Siblings groups;

    private final ClientWrappers<BalsaClient> wrappers = new ClientWrappers<>();

    private BalsaClient(final ClientConfig config, final boolean endsWithoutLeader) {
        this(
                config,
                new RequestPump(config, endsWithoutLeader, SystemNanoClock.INSTANCE, config.sockets()),
                SystemNanoClock.INSTANCE);
        start(thread, pump);
    }

    /** Creates a client without a thread. The caller must call {@link RequestPump#step} itself. */
    BalsaClient(final ClientConfig config, final RequestPump pump, final NanoClock clock) {
        this.config = config;
        this.clock = clock;
        this.pump = pump;
        pool = new RequestPool(
                config.retainedBytes() / config.maxQueued(), config.maxQueued() + config.maxOutstanding());
        thread = new Thread(pump, "balsa-client");
        thread.setDaemon(true);
        groups = null;
    }

    /** Creates the client of one group, on the thread of a {@link GroupClient}. */
    BalsaClient(
            final ClientConfig config,
            final RequestPump pump,
            final NanoClock clock,
            final RequestPool pool,
            final Thread thread,
            final Siblings groups) {
        this.config = config;
        this.clock = clock;
        this.pump = pump;
        this.pool = pool;
        this.thread = thread;
        this.groups = groups;
    }

    boolean isClosed() {
        return pump.isClosed();
    }

    boolean tryHold() {
        return pump.holders().tryHold();
    }

    /**
     * Creates a client and returns at once, even if there is no leader yet. Requests wait for a leader until their own timeout.
     *
     * <p>Use this method in a process that also runs a node. The node that starts first has no leader until the other
     * nodes start.
     */
    public static BalsaClient open(final ClientConfig config) {
        return new BalsaClient(config, false);
    }

    /**
     * Creates a client with default settings, like {@link #open(ClientConfig)}.
     *
     * @param members client addresses of the nodes, {@code host:port,host:port}
     */
    public static BalsaClient open(final String members) {
        return open(ClientConfig.of(members));
    }

    /**
     * Creates a client in the same process as a node; see {@link ClientConfig.Builder#node}. Returns at once, like
     * {@link #open(ClientConfig)}.
     */
    public static BalsaClient of(final ClientConfig.LocalNode node) {
        return open(ClientConfig.of(node));
    }

    /**
     * Finds the leader and opens a session.
     *
     * @throws NoLeaderException if there is no leader within the request timeout
     * @throws ConnectionRefusedException if a node rejects this client, for example because it belongs to another cluster
     */
    public static BalsaClient connect(final ClientConfig config) {
        final BalsaClient client = new BalsaClient(config, true);
        try {
            get(client.pump.connected());
            return client;
        } catch (final RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /**
     * Finds the leader and opens a session, with default settings.
     *
     * @param members client addresses of the nodes, {@code host:port,host:port}
     * @throws NoLeaderException if there is no leader within the request timeout
     */
    public static BalsaClient connect(final String members) {
        return connect(ClientConfig.of(members));
    }

    /**
     * Sends a command and waits until it is committed and applied. The command is applied exactly once.
     *
     * @return response of the state machine
     * @throws IndeterminateOutcomeException if the command may or may not have been applied. For example, no answer arrived within the
     *     request timeout, the thread was interrupted, or the session was lost
     * @throws NoLeaderException if no leader was found within the request timeout: the command was not applied
     * @throws CommandTooLargeException if the command exceeds the cluster's limit
     * @throws LeaderDiskFullException if the leader has no room for the command: it was not applied
     * @throws ResponseLostException if the command was applied, but its response is no longer available
     * @throws RequestRejectedException if the state machine rejected the command; the message contains the reason
     * @throws ClientException if the state machine threw another exception
     */
    public byte[] command(final byte[] command) {
        checkMayBlock();
        return get(commandAsync(command));
    }

    /**
     * Sends a query to the state machine and waits for the answer. The answer is linearizable: it reflects every command that was answered
     * before this call. This is also true if {@link ClientConfig.Builder#readFrom a follower} answers.
     *
     * @return response of the state machine
     * @throws NoLeaderException if no leader answered within the request timeout
     * @throws CommandTooLargeException if the query exceeds the cluster's limit
     * @throws ResponseLostException if the response exceeds the cluster's limit
     * @throws RequestRejectedException if the state machine rejected the query or threw an exception
     */
    public byte[] query(final byte[] query) {
        return query(query, ReadMode.LINEARIZABLE);
    }

    /**
     * Like {@link #query(byte[])}, but the caller chooses how fresh the answer must be. A client that was
     * {@linkplain #of created for a local node} sends local queries to that node. Any other client sends them to a node of
     * {@link ClientConfig.Builder#readFrom}, or to any member.
     *
     * @throws StateTooOldException if no node could answer with a state that is new enough for the mode
     */
    public byte[] query(final byte[] query, final ReadMode mode) {
        checkMayBlock();
        return get(queryAsync(query, mode));
    }

    /**
     * Like {@link #command}, but does not wait for the answer. The future completes with the response, or with the
     * exception that {@code command} would throw.
     *
     * <p>If the queue is full, the call still waits for room. Code chained to the future runs on the client's thread and must not block.
     * That code may send more requests, because this method never waits if it is called on the client's thread. It also never waits if it
     * is called on the thread of a node in this process, for example by the state machine.
     */
    public CompletableFuture<byte[]> commandAsync(final byte[] command) {
        return submit(new FutureRequest(null, command, deadlineNs()));
    }

    /** Like {@link #query}, but does not wait for the answer; see {@link #commandAsync}. */
    public CompletableFuture<byte[]> queryAsync(final byte[] query) {
        return queryAsync(query, ReadMode.LINEARIZABLE);
    }

    /** Like {@link #query(byte[], ReadMode)}, but does not wait for the answer; see {@link #commandAsync}. */
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final ReadMode mode) {
        return submit(new FutureRequest(mode, query, deadlineNs()));
    }

    /**
     * Like {@link #commandAsync}, for callers that must neither allocate nor wait. The client calls the handler when it has the result.
     *
     * <p>Allocates nothing if the command is within a length limit, which is 4 KiB by default. The limit is
     * {@link ClientConfig.Builder#retainedBytes retainedBytes} divided by the {@linkplain ClientConfig.Builder#maxOutstanding length of the queue}.
     *
     * @param buffer contains the command; borrowed for the call
     * @param id chosen by the caller; the handler receives this id in its {@code sequence} parameter
     * @param handler receives the result. It is called once, on the client's thread, and must not block. It may offer
     *     more requests, which are always accepted while the client is open. For any status except
     *     {@link ResponseStatus#OK}, the handler's buffer contains the reason as UTF-8
     * @return false if the queue is full or the client is closed; the handler is then not called
     */
    public boolean offerCommand(
            final DirectBuffer buffer, final int offset, final int length, final long id, final ReplyHandler handler) {
        return offer(null, buffer, offset, length, id, handler);
    }

    /** Like {@link #queryAsync}, for callers that must neither allocate nor wait; see {@link #offerCommand}. */
    public boolean offerQuery(
            final DirectBuffer buffer, final int offset, final int length, final long id, final ReplyHandler handler) {
        return offerQuery(buffer, offset, length, ReadMode.LINEARIZABLE, id, handler);
    }

    /** Like {@link #queryAsync(byte[], ReadMode)}, for callers that must neither allocate nor wait; see {@link #offerCommand}. */
    public boolean offerQuery(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReadMode mode,
            final long id,
            final ReplyHandler handler) {
        return offer(mode, buffer, offset, length, id, handler);
    }

    /**
     * Returns the times during which requests have waited in this client, with one counter for each reason. The clients of a
     * {@link GroupClient} share their counters.
     */
    public List<Metric> metrics() {
        return pump.metrics();
    }

    /**
     * Returns the status of one node.
     *
     * @param address client address of the node, {@code host:port}
     * @throws ClientException if the node does not answer in time
     */
    public StatusReport status(final String address) {
        try (StatusProbe probe = StatusProbe.of(address, config.clusterId(), config.sockets())) {
            probe.group(config.groupId());
            return probe.ask(Duration.ofNanos(config.requestTimeoutNs()));
        }
    }

    /**
     * Closes the session and fails outstanding requests. Commands that were already sent fail with an
     * {@link IndeterminateOutcomeException}. The method waits until the client is closed. But it returns at once if it is called from code
     * that is chained to a future. The client's thread then closes the session in its next step.
     *
     * <p>All threads share the client of a group, so closing it fails no request; see {@link GroupClient#group}.
     */
    @Override
    public void close() {
        final boolean isForAll = pump.holders().dropHold();
        wrappers.close(this).end(isForAll);
    }

    /**
     * Registers an object that wraps this client. That object sends its requests with the result, and calls {@link #removeWrapper} once.
     *
     * @hidden only {@code TypedClient} uses it
     */
    public BalsaClient addWrapper() {
        // The client of a group opens its next session by itself.
        return wrappers.add(this, () -> groups == null ? open(config) : this);
    }

    /**
     * Closes what {@link #addWrapper} has returned, unless another wrapper uses it.
     *
     * @hidden only {@code TypedClient} uses it
     */
    public void removeWrapper() {
        final boolean isForAll = pump.holders().dropHold();
        final BalsaClient unused = wrappers.remove();
        if (unused != null) {
            unused.end(isForAll);
        }
    }

    /** @param isForAll whether the session of a group ends although other threads hold it, see {@link GroupClient#release} */
    void end(final boolean isForAll) {
        if (isForAll) {
            pump.holders().dropAllHolds();
        }
        if (groups == null) {
            pump.close();
            join(thread);
            return;
        }
        final BalsaClient current = groups.find().apply(config.groupId());
        // Calls of this object may have opened a later session.
        if (current != null && (current == this || !current.pump.holders().isHeld())) {
            final CompletableFuture<?> decided = current.pump.release();
            if (thread.isAlive() && Thread.currentThread() != thread) {
                decided.join();
            }
        }
    }

    /** Waits until a thread has ended, unless it is the calling thread. */
    static void join(final Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive() && Thread.currentThread() != thread) {
            try {
                thread.join();
            } catch (final InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts the client's thread. If the system cannot create a thread, closes the client's selector. */
    static void start(final Thread thread, final RequestPump pump) {
        try {
            thread.start();
        } catch (final OutOfMemoryError e) {
            pump.close();
            pump.run();
            throw e;
        }
    }

    /**
     * Like {@link #command}, or with a mode like {@link #query}, but takes the array over.
     *
     * @hidden only {@code TypedClient} uses it
     */
    public byte[] send(final @Nullable ReadMode mode, final byte[] bytes) {
        checkMayBlock();
        return get(submit(new FutureRequest(mode, bytes, deadlineNs(), new CompletableFuture<>())));
    }

    /**
     * Like {@link #send}, without waiting, and without an array for the response.
     *
     * @hidden only {@code TypedClient} uses it
     */
    public <T> CompletableFuture<T> sendAsync(
            final @Nullable ReadMode mode, final byte[] bytes, final ResponseReader<T> reader) {
        final DecodingRequest<T> request = new DecodingRequest<>(mode, bytes, deadlineNs(), reader);
        enqueue(request);
        return request.future();
    }

    private CompletableFuture<byte[]> submit(final FutureRequest request) {
        enqueue(request);
        return request.future();
    }

    private void enqueue(final Request request) {
        final RequestPump target = beginSubmit();
        try {
            if (mustNotWait()) {
                target.submitAtOnce(request);
            } else if (!target.submit(request)) {
                request.fail(
                        ResponseStatus.NOT_LEADER,
                        new NoLeaderException(
                                "request not sent in time, so it was not applied: the queue is full, maxOutstanding="
                                        + config.maxOutstanding()));
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            request.fail(
                    ResponseStatus.SHUTTING_DOWN,
                    new ClientException("request not sent, so it has no effect: the calling thread is interrupted"));
        } finally {
            endSubmit(target);
        }
    }

    private boolean offer(
            final @Nullable ReadMode mode,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long id,
            final ReplyHandler handler) {
        final CallbackRequest request = pool.take(length);
        request.begin(mode, buffer, offset, length, deadlineNs(), id, handler);
        final RequestPump target = beginSubmit();
        try {
            final boolean isTaken = target.trySubmit(request, mustNotWait());
            if (!isTaken) {
                request.release();
            }
            return isTaken;
        } finally {
            endSubmit(target);
        }
    }

    /** Returns the pump for a request. If the session of a group has ended, that is the pump of its next session. */
    private RequestPump beginSubmit() {
        return groups == null || pump.holders().tryBeginSubmit()
                ? pump
                : groups.current().apply(config.groupId()).beginSubmit();
    }

    private void endSubmit(final RequestPump target) {
        if (groups != null) {
            target.endSubmit();
        }
    }

    /**
     * Checks that the calling thread may block. The check comes before the request is queued, so that a call that fails
     * the check has no effect.
     */
    private void checkMayBlock() {
        if (mustNotWait()) {
            throw new IllegalStateException(
                    "a blocking call is not allowed on the thread of the client or of a local node;"
                            + " use the async method there");
        }
    }

    /**
     * Returns whether the calling thread must not wait. The client's thread must not wait, because it makes room in the queue. The thread
     * of a local node must not wait, because it produces the answers.
     */
    private boolean mustNotWait() {
        return Thread.currentThread() == thread || config.isOnNodeThread();
    }

    private static <T> T get(final CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof ClientException cause) {
                // The exception was created on the client's thread. Replace its stack trace with the caller's.
                cause.fillInStackTrace();
                throw cause;
            }
            throw new ClientException("client failed: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IndeterminateOutcomeException("interrupted while waiting for the answer");
        }
    }

    private long deadlineNs() {
        return clock.nanoTime() + config.requestTimeoutNs();
    }
}
