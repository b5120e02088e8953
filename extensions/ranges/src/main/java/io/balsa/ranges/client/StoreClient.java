package io.balsa.ranges.client;

import io.balsa.client.ClientException;
import io.balsa.ranges.CallLimits;
import io.balsa.ranges.RangeStatus;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.RangeSize;
import io.balsa.ranges.protocol.Restore;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The inside of a {@link RangeStore}. Only {@link #await} and {@link #run} block. Threading: any thread. */
public final class StoreClient {
    /** With many more calls at once, each would spend its time in the queues of requests, and none would commit. */
    private static final int RUNNING_CALLS = 512;

    final Groups groups;
    final RegisterClient register;
    final Router router;
    final VersionReader reader;
    final Alarms alarms;
    final Admission admission;
    final Convoys convoys = new Convoys(this);

    /** All calls, under one key. */
    final KeyQueues entrance;

    /** The calls that have lost a conflict on a key. At most one of them could win each round, and the others would only load the store. */
    final KeyQueues losers;

    private final BooleanSupplier mayBlock;
    private final Set<CompletableFuture<?>> background = ConcurrentHashMap.newKeySet();

    /** @param mayBlock says whether the calling thread may wait for an answer */
    public StoreClient(final Groups groups, final BooleanSupplier mayBlock) {
        this.groups = groups;
        this.mayBlock = mayBlock;
        register = new RegisterClient(groups);
        alarms = new Alarms(groups);
        admission = new Admission(groups, alarms);
        router = new Router(groups, register, alarms);
        reader = new VersionReader(router, register);
        entrance = new KeyQueues(groups, RUNNING_CALLS);
        losers = new KeyQueues(groups, 1);
    }

    /** See {@link RegisterClient#storeId}. */
    public long storeId() {
        return register.storeId();
    }

    public <T extends @Nullable Object> CompletableFuture<T> runAsync(
            final Function<Transaction, CompletableFuture<T>> function) {
        return runAsync(CallLimits.NONE, Futures::done, function);
    }

    /** @param gate each attempt begins when its future has completed */
    public <T extends @Nullable Object> CompletableFuture<T> runAsync(
            final CallLimits limits,
            final Supplier<CompletableFuture<?>> gate,
            final Function<Transaction, CompletableFuture<T>> function) {
        return Call.run(this, limits, gate, Runnable::run, function);
    }

    public <T extends @Nullable Object> T run(final Function<Transaction, T> function) {
        return run(CallLimits.NONE, Futures::done, function);
    }

    /** Runs the function on the calling thread. An interrupt prevents further attempts, but the caller still learns the outcome. */
    public <T extends @Nullable Object> T run(
            final CallLimits limits,
            final Supplier<CompletableFuture<?>> gate,
            final Function<Transaction, T> function) {
        checkMayBlock();
        final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        final CompletableFuture<T> result = Call.run(this, limits, gate, tasks::add, transaction -> {
            checkNotInterrupted();
            final T value = function.apply(transaction);
            checkNotInterrupted();
            return CompletableFuture.completedFuture(value);
        });
        Futures.ignore(result.whenComplete((value, error) -> tasks.add(() -> {})));
        while (!result.isDone()) {
            take(tasks).run();
        }
        return resultOf(result);
    }

    private static Runnable take(final BlockingQueue<Runnable> tasks) {
        try {
            return tasks.take();
        } catch (final InterruptedException e) {
            try {
                return take(tasks);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A key without a lock has its newest version in its range, so this usually needs no register. */
    public CompletableFuture<byte @Nullable []> getAsync(final byte[] key) {
        final Key checked = Arguments.key(key);
        return Futures.then(
                reader.read(List.of(Span.of(checked)), false, 1, VersionReader.Moment.NEWEST, count -> {}),
                found -> CompletableFuture.completedFuture(found.get(checked)),
                error -> Hindrance.is(error, Hindrance.Kind.TOO_OLD)
                        ? getAsync(checked.bytes())
                        : CompletableFuture.failedFuture(error));
    }

    /** Marks all further requests as those of a restore. */
    public void restore(final Restore restore) {
        register.restore = restore;
    }

    /** Tells all ranges whether a restore runs. */
    public CompletableFuture<Void> markRanges(final boolean isRestoring) {
        return router.walk(
                Span.ALL,
                false,
                (route, part) -> Futures.then(
                        router.command(
                                route, Out.of(RangeOperation.RESTORE).span(part).flag(isRestoring)),
                        reply -> CompletableFuture.completedFuture(reply.status() == Status.OK ? part : null),
                        error -> Committer.isUnanswered(error) || error instanceof Hindrance
                                ? CompletableFuture.<@Nullable Span>completedFuture(null)
                                : CompletableFuture.failedFuture(error)),
                () -> false);
    }

    public CompletableFuture<Snapshot> snapshotAsync() {
        return PinnedSnapshot.open(this);
    }

    public CompletableFuture<List<RangeStatus>> rangesAsync() {
        final List<RangeStatus> ranges = new ArrayList<>();
        final Key[] next = {Key.FIRST};
        return Futures.repeat(() -> router.lookUp(next[0]).thenCompose(routes -> {
                    final List<CompletableFuture<RangeStatus>> asked = routes.stream()
                            .filter(route -> next[0].isBelow(route.span().until()))
                            .map(this::statusOf)
                            .toList();
                    next[0] = routes.get(routes.size() - 1).span().until();
                    return Futures.all(asked).thenApply(none -> {
                        asked.forEach(status -> ranges.add(status.join()));
                        return !next[0].isEnd();
                    });
                }))
                .thenApply(none -> ranges);
    }

    private CompletableFuture<RangeStatus> statusOf(final Route route) {
        final byte[] from = route.span().from().bytes().clone();
        final byte[] until = route.span().until().isEnd()
                ? null
                : route.span().until().bytes().clone();
        return groups.query(route.groupId(), Out.of(RangeOperation.SIZE).toBytes())
                .thenApply(bytes -> RangeSize.read(Router.Reply.of(bytes).body()))
                .handle((size, error) -> error == null
                        ? new RangeStatus(
                                route.groupId(), from, until, size.liveBytes(), size.oldBytes(), size.lockCount(), "")
                        : new RangeStatus(
                                route.groupId(),
                                from,
                                until,
                                0,
                                0,
                                0,
                                String.valueOf(Futures.causeOf(error).getMessage())));
    }

    /** Keeps track of work whose failure a keeper makes up for. */
    void inBackground(final CompletableFuture<?> work) {
        background.add(work);
        Futures.ignore(work.whenComplete((result, error) -> background.remove(work)));
    }

    /** Completes when the locks and records of the ended calls are gone. */
    public CompletableFuture<Void> cleanUp() {
        return Futures.all(List.copyOf(background)).thenCompose(none -> register.flushReleases());
    }

    /** Sends a request and waits for its answer, which comes or fails within a few request timeouts. */
    public <T extends @Nullable Object> T await(final Supplier<CompletableFuture<T>> request) {
        checkMayBlock();
        checkNotInterrupted();
        return resultOf(request.get());
    }

    private static <T extends @Nullable Object> T resultOf(final CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the same result as a future that a caller may get. */
    public <T extends @Nullable Object> CompletableFuture<T> guarded(final CompletableFuture<T> future) {
        final CompletableFuture<T> guarded = new GuardedFuture<>(this);
        Futures.ignore(future.handle(
                (result, error) -> error == null ? guarded.complete(result) : guarded.completeExceptionally(error)));
        return guarded;
    }

    private static void checkNotInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new ClientException("the thread is interrupted; nothing was written");
        }
    }

    void checkMayBlock() {
        if (!mayBlock.getAsBoolean()) {
            throw new IllegalStateException(
                    "a blocking call is not allowed on a thread of the client or of a host; use the async method there");
        }
    }
}
