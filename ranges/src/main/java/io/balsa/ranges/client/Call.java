package io.balsa.ranges.client;

import io.balsa.client.ClientException;
import io.balsa.client.NoLeaderException;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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
    private static final int LEAST_CLAIM_MS = 1_000;

    /** Short enough to renew a claim in time. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(400);

    /** A call gives up after this many request timeouts. */
    private static final int PATIENCE_TIMEOUTS = 6;

    private final StoreClient client;
    private final Function<Transaction, CompletableFuture<T>> function;

    /** The last attempt that has left a claim in each group. */
    private final Map<Integer, Id> claims = new TreeMap<>();

    private @Nullable Id name;
    private @Nullable T result;
    private @Nullable Key lostKey;
    private Runnable leaveQueue = () -> {};
    private long startNs;
    private long progressNs;
    private int claimsAhead = -1;
    private int attempts;
    private int conflicts;

    private Call(final StoreClient client, final Function<Transaction, CompletableFuture<T>> function) {
        this.client = client;
        this.function = function;
    }

    static <T extends @Nullable Object> CompletableFuture<T> run(
            final StoreClient client, final Function<Transaction, CompletableFuture<T>> function) {
        final Call<T> call = new Call<>(client, function);
        return call.queueUp(client.entrance, Key.FIRST)
                .thenCompose(none -> Futures.repeat(call::attempt))
                .whenComplete((none, error) -> call.end(error))
                .thenApply(none -> call.result);
    }

    /** The time in a queue does not count against the patience of the call. */
    private CompletableFuture<Void> queueUp(final KeyQueues queues, final Key key) {
        leaveQueue.run();
        final CompletableFuture<Void> turn = queues.join(key);
        leaveQueue = () -> queues.leave(key, turn);
        return turn.thenRun(() -> startNs = client.groups.nanoTime());
    }

    private void end(final @Nullable Throwable error) {
        if (lostKey != null && error != null && Futures.causeOf(error) instanceof NoLeaderException) {
            // Otherwise the calls in its queue would wait for their timeouts one after the other.
            client.losers.dissolve(lostKey);
        }
        claims.forEach((groupId, attempt) ->
                client.inBackground(client.router.dropClaim(groupId, Objects.requireNonNull(name), attempt)));
        leaveQueue.run();
    }

    /** Returns whether another attempt follows. */
    private CompletableFuture<Boolean> attempt() {
        attempts++;
        return begin().thenCompose(version -> {
            final Attempt attempt = new Attempt(client, version);
            final CompletableFuture<Committer.@Nullable Setback> ended = Futures.then(
                    Futures.call(() -> function.apply(attempt)),
                    value -> onReturned(attempt, value),
                    thrown -> CompletableFuture.failedFuture(Objects.requireNonNullElse(attempt.end(), thrown)));
            return Futures.then(
                    ended,
                    setback -> setback == null ? CompletableFuture.completedFuture(false) : retry(attempt, setback),
                    error -> error instanceof TooOld && error.equals(attempt.end())
                            ? retry(attempt, Committer.Setback.of("it was too old"))
                            : CompletableFuture.failedFuture(error));
        });
    }

    /** Without the register, no call can run. */
    private CompletableFuture<Long> begin() {
        return client.register.version().whenComplete((version, error) -> {
            if (error != null) {
                client.entrance.failAll(error);
                client.losers.failAll(error);
            }
        });
    }

    private CompletableFuture<Committer.@Nullable Setback> onReturned(final Attempt attempt, final T value) {
        final Throwable failure = attempt.end();
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        result = value;
        final Footprint footprint = attempt.footprint();
        if (footprint.writes().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        name = name == null ? attempt.id() : name;
        // The claim must last until the prepare of the next attempt.
        final long claimMs = conflicts < CONFLICTS_BEFORE_CLAIM
                ? 0
                : LEAST_CLAIM_MS
                        + Math.min(RangeStore.MAX_TRANSACTION_MS, 2 * TimeUnit.NANOSECONDS.toMillis(attempt.ageNs()));
        final Lock lock = new Lock(attempt.id(), name, (int) claimMs, footprint);
        if (claimMs == 0) {
            return Committer.commit(client, lock, groupId -> {});
        }
        return Committer.commit(client, lock, groupId -> claims.put(groupId, lock.id()))
                .thenApply(setback -> {
                    // The finish of a commit removes the claims beside its locks.
                    claims.values().removeIf(id -> setback == null && id.equals(lock.id()));
                    return setback;
                });
    }

    private CompletableFuture<Boolean> retry(final Attempt attempt, final Committer.Setback setback) {
        final long elapsedNs = client.groups.nanoTime() - startNs;
        final Key key = setback.key();
        if (elapsedNs > PATIENCE_TIMEOUTS * client.groups.timeoutNs()) {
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
        final long unitNs = Math.min(attempt.ageNs(), LONGEST_PAUSE_NS / 8) + 1;
        final long spreadNs = unitNs + (client.groups.nanoTime() - progressNs) / 2;
        return client.groups
                .pause(Math.min(LONGEST_PAUSE_NS, unitNs * setback.claimsAhead() + client.groups.random() % spreadNs))
                .thenApply(none -> true);
    }
}
