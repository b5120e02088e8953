package io.balsa.ranges.client;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.NoLeaderException;
import io.balsa.monitoring.Logs;
import io.balsa.ranges.CallLimits;
import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a caller's function until one attempt commits. An attempt begins only when the one before it can never commit.
 *
 * <p>A call waits at the entrance while many others run. After its first conflict, it waits behind the client's other calls for that key
 * instead. If it still loses, each further attempt leaves a claim in its ranges, which refuse younger calls meanwhile. So even a slow function
 * gets a hot key.
 */
final class Call<T extends @Nullable Object> {
    private static final int CONFLICTS_BEFORE_CLAIM = 3;

    /** A consumer of a queue loses another key in each attempt. It wins only with a claim on all keys that it may choose. */
    private static final int CONFLICTS_BEFORE_WIDE_CLAIM = 6;

    private static final int LEAST_CLAIM_MS = 1_000;

    /** Short enough to renew a claim in time. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(400);

    /** A call gives up after this many request timeouts. */
    static final int PATIENCE_TIMEOUTS = 6;

    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(2);

    /** One slow run may be due to a pause of the process. After this many in a row, the function itself is too slow. */
    private static final int MOST_SLOW_RUNS = 3;

    static final System.Logger LOG = Logs.named("io.balsa.ranges");

    private final StoreClient client;
    private final CallLimits limits;
    private final Supplier<CompletableFuture<?>> gate;
    private final Executor executor;
    private final Function<Transaction, CompletableFuture<T>> function;
    private final CompletableFuture<T> future;

    /** The last attempt that has left a claim in each group. */
    private final Map<Integer, Id> claims = new TreeMap<>();

    /** The bytes of the committing attempt that the {@link Admission} counts. */
    private final AtomicLong admittedBytes = new AtomicLong();

    private @Nullable Id name;
    private @Nullable T result;
    private @Nullable Key lostKey;
    private Runnable leaveQueue = () -> {};
    private long startNs;
    private long progressNs;
    private int claimsAhead = -1;
    private int attempts;
    private int conflicts;
    private int slowRuns;
    private boolean needsPin;
    private volatile boolean hasReportedStop;
    private volatile boolean hasPassedTimeout;

    /** Why no further attempt may commit. Guarded by this, as are the fields below. */
    private @Nullable RuntimeException stop;

    /** Ends the wait for the executor or for the function. */
    private Consumer<RuntimeException> onStop = cause -> {};

    /** Whether the register may have got a commit whose outcome is not known yet. */
    private boolean isCommitting;

    private Call(
            final StoreClient client,
            final CallLimits limits,
            final Supplier<CompletableFuture<?>> gate,
            final Executor executor,
            final Function<Transaction, CompletableFuture<T>> function) {
        this.client = client;
        this.limits = limits;
        this.gate = gate;
        this.executor = executor;
        this.function = function;
        future = new GuardedFuture<>(client) {
            @Override
            public boolean cancel(final boolean mayInterrupt) {
                return (!isDone() && stop(new CancellationException("the call was cancelled; nothing was written")))
                        || isCancelled();
            }
        };
    }

    /**
     * @param gate each attempt begins when its future has completed
     * @param executor runs the function
     */
    static <T extends @Nullable Object> CompletableFuture<T> run(
            final StoreClient client,
            final CallLimits limits,
            final Supplier<CompletableFuture<?>> gate,
            final Executor executor,
            final Function<Transaction, CompletableFuture<T>> function) {
        final Call<T> call = new Call<>(client, limits, gate, executor, function);
        final Duration timeout = limits.timeout();
        final Alarms.Alarm deadline = timeout == null ? null : client.alarms.every(timeout.toNanos(), call::onDeadline);
        Futures.ignore(call.queueUp(client.entrance, Key.FIRST)
                .thenCompose(none -> Futures.repeat(call::attempt))
                .whenComplete((none, error) -> {
                    if (deadline != null) {
                        deadline.cancel();
                    }
                    call.end(error);
                }));
        return call.future;
    }

    private void onDeadline() {
        final String facts =
                "timeoutMs=" + Objects.requireNonNull(limits.timeout()).toMillis();
        if (!stop(new ClientException("the call has passed its timeout: " + facts + "; nothing was written"))) {
            report(new IndeterminateOutcomeException("the call has passed its timeout, and may or"
                    + " may not be committed: " + facts + "; read its keys before you run it again"));
        }
        hasPassedTimeout = true;
    }

    /** Prevents further commits. Returns whether the call has ended with the cause, and has written nothing. */
    private boolean stop(final RuntimeException cause) {
        final Consumer<RuntimeException> action;
        synchronized (this) {
            stop = stop == null ? cause : stop;
            if (isCommitting) {
                return false;
            }
            action = onStop;
        }
        final boolean hasEnded = report(cause);
        action.accept(cause);
        return hasEnded;
    }

    private boolean report(final RuntimeException cause) {
        hasReportedStop |= !future.isDone();
        return future.completeExceptionally(cause);
    }

    /** A caller that completes the future itself, as with {@link CompletableFuture#orTimeout}, only stops waiting. */
    synchronized boolean isStopped() {
        return stop != null;
    }

    /** Returns whether the call has a timeout that has not passed. It then waits for the store, however long that is down. */
    boolean hasTimeLeft() {
        return limits.timeout() != null && !hasPassedTimeout;
    }

    private synchronized void checkNotStopped(final Consumer<RuntimeException> newOnStop) {
        if (stop != null) {
            throw stop;
        }
        onStop = newOnStop;
    }

    synchronized boolean tryBeginCommit(final @Nullable RuntimeException lateUse) {
        stop = stop == null ? lateUse : stop;
        isCommitting = !isStopped();
        return isCommitting;
    }

    synchronized void onCommitFailed() {
        isCommitting = false;
    }

    void releaseAdmission() {
        final long bytes = admittedBytes.getAndSet(0);
        if (bytes > 0) {
            client.admission.release(bytes);
        }
    }

    void onPrepare(final int groupId, final Lock lock) {
        if (lock.claimMs() > 0) {
            claims.put(groupId, lock.id());
        }
    }

    /** The time in a queue does not count against the patience of the call. */
    private CompletableFuture<Void> queueUp(final KeyQueues queues, final Key key) {
        leaveQueue.run();
        final long sinceNs = client.groups.nanoTime();
        final CompletableFuture<Void> turn = queues.join(key, error -> ownErrorOf(error, sinceNs));
        leaveQueue = () -> queues.leave(key, turn);
        return turn.thenRun(() -> startNs = client.groups.nanoTime());
    }

    /** Returns what the failure of another call's request to the register means for this waiting call, or null if it waits on. */
    private @Nullable Throwable ownErrorOf(final Throwable error, final long sinceNs) {
        if (!(error instanceof NoLeaderException)) {
            return error;
        }
        final long waitedNs = client.groups.nanoTime() - sinceNs;
        return hasTimeLeft() || waitedNs < client.groups.timeoutNs()
                ? null
                : new NoLeaderException("the register has not answered while the call waited for its turn: waitedMs="
                        + TimeUnit.NANOSECONDS.toMillis(waitedNs)
                        + "; nothing was written. See the status of the store");
    }

    private void end(final @Nullable Throwable error) {
        if (lostKey != null && error != null && Futures.causeOf(error) instanceof NoLeaderException) {
            // Otherwise the calls in its queue would wait for their timeouts one after the other.
            client.losers.dissolve(lostKey);
        }
        claims.forEach((groupId, attempt) ->
                client.inBackground(client.router.dropClaim(groupId, Objects.requireNonNull(name), attempt)));
        leaveQueue.run();
        if (error == null) {
            future.complete(result);
        } else if (!future.completeExceptionally(error) && !hasReportedStop) {
            LOG.log(Level.WARNING, "a call has failed after its caller had stopped waiting: " + Futures.causeOf(error));
        }
    }

    /** Returns whether another attempt follows. A stopped call asks for a version, too, so that a queue of them does not end on one stack. */
    private CompletableFuture<Boolean> attempt() {
        final long waitingNs = client.groups.nanoTime();
        return client.admission.enter().thenCompose(none -> {
            startNs += client.groups.nanoTime() - waitingNs;
            return Futures.then(gate.get().thenCompose(open -> begin()), this::runAt, this::onNoVersion);
        });
    }

    /** A transaction whose values were dropped while it ran keeps them with a pin, if the store has one left. */
    private CompletableFuture<VersionReader.Moment> begin() {
        return (needsPin ? client.register.pin(null) : CompletableFuture.completedFuture(Optional.<Id>empty()))
                .thenCompose(pin -> pin.isPresent()
                        ? CompletableFuture.completedFuture(
                                new VersionReader.Moment(pin.get().version(), pin.get()))
                        : client.register.version().thenApply(version -> new VersionReader.Moment(version, null)));
    }

    private CompletableFuture<Boolean> onNoVersion(final Throwable error) {
        final boolean isLostPin = needsPin && !(error instanceof NoLeaderException);
        final boolean isPassing = isLostPin || error instanceof Hindrance;
        if (!isPassing) {
            // Without the register, no call can run.
            client.entrance.failAll(error);
            client.losers.failAll(error);
        }
        needsPin = false;
        client.admission.withdraw();
        return isPassing ? retry(0, Committer.Setback.of(Hindrance.Kind.OVERLOADED)) : retryInTime(error);
    }

    /** A request gives up after its own timeout, but a call with a timeout tries until that one. */
    private CompletableFuture<Boolean> retryInTime(final Throwable error) {
        return error instanceof NoLeaderException && hasTimeLeft()
                ? retry(0, Committer.Setback.NO_LEADER)
                : CompletableFuture.failedFuture(error);
    }

    private CompletableFuture<Boolean> runAt(final VersionReader.Moment moment) {
        if (moment.pin() == null && client.admission.isOverfull()) {
            client.admission.withdraw();
            return CompletableFuture.completedFuture(true);
        }
        final Attempt attempt = new Attempt(client, moment.version(), moment.pin());
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        // The function is chained first. Otherwise this thread would run it, if the executor were quicker.
        final CompletableFuture<Long> ran = turn.thenCompose(none -> {
                    checkNotStopped(attempt::giveUp);
                    return attempt.run(function);
                })
                .thenApply(value -> {
                    result = value;
                    return attempt.bytesToCommit();
                });
        final CompletableFuture<Boolean> again =
                Futures.then(ran, bytes -> onRan(attempt, moment, bytes), error -> onFailed(attempt, moment, error));
        try {
            checkNotStopped(turn::completeExceptionally);
            attempts++;
            executor.execute(() -> turn.complete(null));
        } catch (final RuntimeException stopped) {
            turn.completeExceptionally(stopped);
        }
        return again;
    }

    private void unpin(final VersionReader.Moment moment) {
        if (moment.pin() != null) {
            client.inBackground(client.register.unpin(moment.pin()));
        }
    }

    private CompletableFuture<Boolean> onFailed(
            final Attempt attempt, final VersionReader.Moment moment, final Throwable error) {
        unpin(moment);
        if (Hindrance.is(error, Hindrance.Kind.STALLED) || Hindrance.is(error, Hindrance.Kind.OVERLOADED)) {
            client.admission.onResult(attempt.ageNs(), true);
        }
        client.admission.withdraw();
        if (!attempt.hasFailedWith(error)) {
            return CompletableFuture.failedFuture(error);
        }
        if (!(error instanceof Hindrance hindrance)) {
            return retryInTime(error);
        }
        needsPin |= hindrance.kind == Hindrance.Kind.TOO_OLD;
        slowRuns = hindrance.kind == Hindrance.Kind.SLOW ? slowRuns + 1 : 0;
        if (slowRuns == MOST_SLOW_RUNS) {
            throw new LimitExceededException(String.valueOf(error.getMessage()));
        }
        return retry(attempt.ageNs(), Committer.Setback.of(hindrance.kind));
    }

    private CompletableFuture<Boolean> onRan(
            final Attempt attempt, final VersionReader.Moment moment, final long bytes) {
        unpin(moment);
        if (bytes == 0) {
            client.admission.onResult(attempt.ageNs(), false);
        }
        client.admission.leave(bytes);
        if (bytes == 0) {
            return CompletableFuture.completedFuture(false);
        }
        admittedBytes.set(bytes);
        slowRuns = 0;
        name = name == null ? attempt.id() : name;
        // The claim must last until the prepare of the next attempt.
        final long claimMs = conflicts < CONFLICTS_BEFORE_CLAIM
                ? 0
                : LEAST_CLAIM_MS
                        + Math.min(RangeStore.MAX_TRANSACTION_MS, 2 * TimeUnit.NANOSECONDS.toMillis(attempt.ageNs()));
        final Lock lock = new Lock(attempt.id(), name, (int) claimMs, attempt.footprint());
        final CompletableFuture<Committer.@Nullable Setback> outcome = commit(
                        attempt, lock, bytes, client.groups.nanoTime())
                .whenComplete((setback, error) -> {
                    client.admission.onResult(attempt.ageNs(), setback != null && setback.isLate());
                    releaseAdmission();
                });
        return Futures.then(
                outcome,
                setback -> {
                    // The finish of a commit removes the claims beside its locks.
                    claims.values().removeIf(id -> setback == null && id.equals(attempt.id()));
                    return setback == null ? CompletableFuture.completedFuture(false) : retry(attempt.ageNs(), setback);
                },
                this::retryInTime);
    }

    /** The function need not run again because a range splits. A lock with a claim keeps its id, so it is sent only once. */
    private CompletableFuture<Committer.@Nullable Setback> commit(
            final Attempt attempt, final Lock lock, final long bytes, final long sinceNs) {
        final Ready ready = new Ready(
                this, attempt, lock, bytes, conflicts < CONFLICTS_BEFORE_WIDE_CLAIM ? List.of() : attempt.searched());
        client.convoys.commit(ready, conflicts > 0);
        return ready.outcome.thenCompose(setback -> {
            final long waitedNs = client.groups.nanoTime() - sinceNs;
            return setback != null && setback.isPassing() && lock.claimMs() == 0 && waitedNs < RESEND_NS && !isStopped()
                    ? client.groups.pause(waitedNs / 2).thenCompose(none -> commit(attempt, lock, bytes, sinceNs))
                    : CompletableFuture.completedFuture(setback);
        });
    }

    /** @param attemptNs how long the last attempt has taken */
    private CompletableFuture<Boolean> retry(final long attemptNs, final Committer.Setback setback) {
        checkNotStopped(cause -> {});
        final long elapsedNs = client.groups.nanoTime() - startNs;
        final Key key = setback.key();
        if (attempts >= limits.maxAttempts()
                || (limits.timeout() == null && elapsedNs > PATIENCE_TIMEOUTS * client.groups.timeoutNs())) {
            throw new ClientException("the transaction was not committed, because " + setback.reason() + ": "
                    + (key == null ? "" : "key=" + key + ", ") + "attempts=" + attempts + ", elapsedMs="
                    + TimeUnit.NANOSECONDS.toMillis(elapsedNs) + "; see the status of the store, and run it again");
        }
        if (key != null && ++conflicts == 1) {
            lostKey = key;
            return queueUp(client.losers, key).thenApply(none -> true);
        }
        if (setback.claimsAhead() != claimsAhead) {
            claimsAhead = setback.claimsAhead();
            progressNs = client.groups.nanoTime();
        }
        // Each claim ahead needs about as long as this attempt took. While nothing changes, the pauses grow.
        final long unitNs = Math.min(attemptNs, LONGEST_PAUSE_NS / 8) + 1;
        final long spreadNs = unitNs + (client.groups.nanoTime() - progressNs) / 2;
        return client.groups
                .pause(Math.min(LONGEST_PAUSE_NS, unitNs * setback.claimsAhead() + client.groups.random() % spreadNs))
                .thenApply(none -> true);
    }
}
