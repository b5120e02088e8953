package io.balsa.etcd;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.PathText;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.balsa.kv.KvException;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStatus;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.monitoring.Logs;
import io.balsa.node.RaftNode;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the replicated store through the node of this process. Commands go to the current leader, which may be another node.
 * This node answers the queries, even if it is a follower.
 *
 * <p>Threading: any thread. Futures complete on the thread of the Balsa client. Callbacks must not block that thread.
 */
final class NodeStoreAccess implements StoreAccess, AutoCloseable {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    /** The timeout of a request. etcd has the same value with its default election timeout. */
    static final Duration TIMEOUT = Duration.ofSeconds(7);

    private static final byte[] NOTHING = {};
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CLOSE_TIMEOUT_MS = 1000;
    private static final long PROBE_WAIT_MS = 800;

    private final RaftNode node;
    private final BalsaClient client;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("balsa-etcd-deadlines", true));
    private final StoreQueue commands = newQueue();
    private final StoreQueue queries = newQueue();
    /** Local queries need no leader, so they must not wait behind the others. */
    private final StoreQueue localQueries = newQueue();
    /** Number of answers whose callbacks are running, and may send further requests. */
    private final AtomicInteger completing = new AtomicInteger();

    private final AtomicLong failedCommands = new AtomicLong();
    /** Completes when the store's history is turned on. */
    private final CompletableFuture<Void> history = new CompletableFuture<>();
    /** The reason why the store keeps no history yet. */
    private volatile Throwable missingHistory = EtcdError.TIMEOUT.exception();

    NodeStoreAccess(final RaftNode node) {
        this.node = node;
        client = BalsaClient.open(ClientConfig.builder()
                .node(node)
                .readFrom(node.config().self().clientAddress())
                .defaultTimeout(TIMEOUT)
                .maxOutstanding(StoreQueue.MAX_SENT)
                .retainedBytes(StoreQueue.MAX_SENT_BYTES)
                .build());
        timer.setRemoveOnCancelPolicy(true);
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    private StoreQueue newQueue() {
        return new StoreQueue(
                System::nanoTime,
                (task, delayNs) -> timer.schedule(task, delayNs, TimeUnit.NANOSECONDS),
                this::refusal);
    }

    private StatusException refusal() {
        return (node.status().leaderId() == 0 ? EtcdError.NO_LEADER : EtcdError.TOO_MANY_REQUESTS).exception();
    }

    @Override
    public StoreAccess beginning(final ApiCall<?> call) {
        final AtomicReference<@Nullable ApiCall<?>> first = new AtomicReference<>(call);
        return new StoreAccess() {
            @Override
            public CompletableFuture<byte[]> command(final byte[] command) {
                return NodeStoreAccess.this.command(command, first.getAndSet(null));
            }

            @Override
            public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
                return send(query, mode, first.getAndSet(null));
            }
        };
    }

    /** Sends a command. The command first waits until the store's history is turned on, because clients of etcd expect a history. */
    @Override
    public CompletableFuture<byte[]> command(final byte[] command) {
        return command(command, null);
    }

    private CompletableFuture<byte[]> command(final byte[] command, final @Nullable ApiCall<?> call) {
        return history.isDone()
                ? send(command, null, call)
                : awaitHistory().thenCompose(done -> send(command, null, call));
    }

    private CompletableFuture<Void> awaitHistory() {
        return history.copy()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .exceptionallyCompose(timeout -> CompletableFuture.failedFuture(missingHistory));
    }

    /** Returns why commands fail for lack of a history, or an empty text. Waits a moment, because a starting node is about to turn it on. */
    CompletableFuture<String> whyNoHistory() {
        return history.copy()
                .orTimeout(PROBE_WAIT_MS, TimeUnit.MILLISECONDS)
                .handle((done, timeout) -> timeout == null ? "" : reasonOf(missingHistory));
    }

    private static String reasonOf(final Throwable failure) {
        return String.valueOf(EtcdError.statusOf(failure).description());
    }

    /** Turns on the store's history as soon as there is a leader. Blocks until the history is on, or until the thread is interrupted. */
    void keepHistory() {
        String logged = "";
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (node.status().leaderId() != 0) {
                    startHistory().get();
                    return;
                }
            } catch (final ExecutionException e) {
                final String reason = reasonOf(missingHistory);
                if (!reason.equals(logged)) {
                    logged = reason;
                    LOGGER.log(System.Logger.Level.WARNING, "etcd.port accepts no writes yet: " + reason);
                }
            } catch (final InterruptedException e) {
                return;
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private CompletableFuture<?> startHistory() {
        return startHistory(new WithoutHistory(this)).whenComplete((done, failure) -> {
            if (failure == null) {
                history.complete(null);
            } else {
                missingHistory = failure;
            }
        });
    }

    /**
     * Makes a store keep its whole history, unless its history is already turned on. The query for the current history limits must be
     * linearizable, because a node that is behind may not know them yet. With an outdated answer, each restart of a node could replace the
     * limits that a user has set.
     */
    static CompletableFuture<?> startHistory(final StoreAccess store) {
        return store.query(KvLogins.asThisProcess(KvState.toQuery()), ReadMode.LINEARIZABLE)
                .thenCompose(response -> KvState.decode(response).limits().keepSomething()
                        ? CompletableFuture.completedFuture(response)
                        : store.command(KvHistory.limit(HistoryLimits.EVERYTHING)))
                .thenAccept(NodeStoreAccess::checkHistory);
    }

    private static void checkHistory(final byte[] response) {
        try {
            KvResponses.revision(response);
        } catch (final KvException e) {
            if (e.status() == KvStatus.UNSUPPORTED) {
                throw Status.UNIMPLEMENTED
                        .withDescription(
                                "balsa: the commands for clients of etcd are not active: a member is down, runs an old release,"
                                        + " or sets max.command.version; " + PathText.command("cluster status")
                                        + " names it")
                        .asRuntimeException();
            }
            throw e.status() != KvStatus.USER_REQUIRED
                    ? e
                    : Status.FAILED_PRECONDITION
                            .withDescription("balsa: the store keeps no history, which clients of etcd need;"
                                    + " turn the history on as a user with the role root:"
                                    + " " + PathText.command("cluster --user NAME:PASSWORD history --keep all"))
                            .asRuntimeException();
        }
    }

    /** Sends requests to the store at once, even if the history is not turned on yet. */
    private record WithoutHistory(NodeStoreAccess store) implements StoreAccess {
        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            return store.send(command, null, null);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            return store.query(query, mode);
        }
    }

    /** @param mode null for a command */
    private CompletableFuture<byte[]> send(
            final byte[] bytes, final @Nullable ReadMode mode, final @Nullable ApiCall<?> call) {
        final StoreQueue queue = mode == null ? commands : mode.isLocal() ? localQueries : queries;
        final Reply reply = new Reply(queue, bytes, mode, call);
        queue.add(reply);
        return reply;
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
        return send(query, mode, null);
    }

    /** Returns how many commands the cluster has rejected, or has not answered in time. */
    long failedCommands() {
        return failedCommands.get();
    }

    /** Waits until all requests are answered, including those that their callbacks send. Gives up after a second. */
    void awaitReplies() {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MS);
        while (isBusy() && System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private boolean isBusy() {
        return !commands.isIdle() || !queries.isIdle() || !localQueries.isIdle() || completing.get() > 0;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }

    /** A future that the Balsa client completes with the result of a request. */
    private final class Reply extends StoreQueue.Request implements ReplyHandler {
        private final StoreQueue queue;
        private final @Nullable ReadMode mode;
        private byte[] request;

        Reply(
                final StoreQueue queue,
                final byte[] request,
                final @Nullable ReadMode mode,
                final @Nullable ApiCall<?> call) {
            super(request.length, call);
            this.queue = queue;
            this.request = request;
            this.mode = mode;
        }

        @Override
        void send() {
            final UnsafeBuffer bytes = new UnsafeBuffer(request);
            // The client copies the bytes, and only a query is ever sent again.
            request = mode == null ? NOTHING : request;
            try {
                final boolean isTaken = mode == null
                        ? client.offerCommand(bytes, 0, bytes.capacity(), 0, this)
                        : client.offerQuery(bytes, 0, bytes.capacity(), mode, 0, this);
                if (!isTaken) {
                    queue.onFailure(this, EtcdError.STOPPED.exception(), false);
                }
            } catch (final OutOfMemoryError e) {
                queue.onFailure(this, EtcdError.TOO_MANY_REQUESTS.exception(), false);
            }
        }

        @Override
        public void onCommandReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            completing.incrementAndGet();
            try {
                if (status == ResponseStatus.OK) {
                    queue.onAnswer(this, mode != null, length, () -> {
                        final byte[] bytes = new byte[length];
                        buffer.getBytes(offset, bytes);
                        return bytes;
                    });
                } else {
                    failedCommands.addAndGet(mode == null ? 1 : 0);
                    queue.onFailure(
                            this,
                            failure(status, buffer.getStringWithoutLengthUtf8(offset, length)),
                            status == ResponseStatus.NOT_LEADER || status == ResponseStatus.OUTCOME_UNKNOWN);
                }
            } finally {
                completing.decrementAndGet();
            }
        }

        @Override
        public void onQueryReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            onCommandReply(id, status, buffer, offset, length);
        }

        private static StatusException failure(final ResponseStatus status, final String reason) {
            return switch (status) {
                case NOT_LEADER, TOO_OLD -> EtcdError.NO_LEADER.exception();
                case TOO_LARGE -> EtcdError.REQUEST_TOO_LARGE.exception();
                case DISK_FULL -> EtcdError.NO_SPACE.exception();
                case SHUTTING_DOWN -> EtcdError.STOPPED.exception();
                case OUTCOME_UNKNOWN, LEADER_LOST, SESSION_UNKNOWN -> EtcdError.TIMEOUT.exception();
                default ->
                    Status.UNKNOWN
                            .withDescription("balsa: " + status + ": " + reason)
                            .asRuntimeException();
            };
        }
    }
}
