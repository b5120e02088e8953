package io.balsa.ranges.client;

import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.ResponseLostException;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Commits one attempt: prepares it in its ranges, lets the register decide, and finishes the locks. */
final class Committer {
    private static final long SETTLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The register is asked for an unknown outcome for this many request timeouts. */
    private static final int SETTLE_TIMEOUTS = 3;

    /**
     * Why an attempt is not committed, and never will be.
     *
     * @param key the key of a conflict; null for another reason
     * @param claimsAhead number of older calls that wait for the attempt's keys
     */
    record Setback(String reason, @Nullable Key key, int claimsAhead) {
        static Setback of(final String reason) {
            return new Setback(reason, null, 0);
        }
    }

    private record Part(Span hull, CompletableFuture<Router.Reply> reply) {}

    private final StoreClient client;
    private final Lock lock;
    private final List<Part> parts = new ArrayList<>();
    private Key nextKey;

    private Committer(final StoreClient client, final Lock lock) {
        this.client = client;
        this.lock = lock;
        nextKey = lock.footprint().firstFrom(Key.FIRST);
    }

    /**
     * Returns null if the attempt is committed. Only an {@link IndeterminateOutcomeException} leaves the outcome open.
     *
     * @param onPrepare gets the id of each group that is sent a part
     */
    static CompletableFuture<@Nullable Setback> commit(
            final StoreClient client, final Lock lock, final IntConsumer onPrepare) {
        final Committer committer = new Committer(client, lock);
        return Futures.then(
                Futures.repeat(() -> committer.prepareNext(onPrepare)),
                none -> committer.awaitPrepares(),
                committer::fail);
    }

    private CompletableFuture<Boolean> prepareNext(final IntConsumer onPrepare) {
        return client.router.find(nextKey, false).thenApply(route -> {
            final Footprint part =
                    lock.footprint().within(new Span(nextKey, route.span().until()));
            final Out request = lock.with(part).writeTo(Out.of(RangeOperation.PREPARE));
            onPrepare.accept(route.groupId());
            parts.add(new Part(part.hull(), client.router.command(route, request)));
            nextKey = lock.footprint().firstFrom(route.span().until());
            return !nextKey.isEnd();
        });
    }

    private CompletableFuture<@Nullable Setback> awaitPrepares() {
        return Futures.then(
                Futures.all(parts.stream().map(Part::reply).toList()),
                none -> {
                    final Setback setback = worstSetback();
                    return setback == null ? decide() : abort(setback);
                },
                error -> isUnanswered(error) ? abort(Setback.of("a range did not answer")) : fail(error));
    }

    private @Nullable Setback worstSetback() {
        Setback worst = null;
        for (final Part part : parts) {
            final Router.Reply reply = part.reply.join();
            if (reply.status() == Status.CONFLICT) {
                final Key key = reply.body().key();
                final int claimsAhead = reply.body().integer();
                if (worst == null || worst.key == null || worst.claimsAhead < claimsAhead) {
                    worst = new Setback("other transactions use the key", key, claimsAhead);
                }
            } else if (reply.status() != Status.OK && worst == null) {
                worst = Setback.of(reply.status() == Status.MOVED ? "its keys were moving" : "it was too old");
            }
        }
        return worst;
    }

    private CompletableFuture<@Nullable Setback> decide() {
        return Futures.then(
                client.register.commit(lock.id(), parts.stream().map(Part::hull).toList()),
                this::onDecided,
                error -> isNotApplied(error)
                        ? fail(error)
                        : settle(client.groups.nanoTime() + SETTLE_TIMEOUTS * client.groups.timeoutNs()));
    }

    /** The commit may still be on its way. Settling either finds it, or forbids it. */
    private CompletableFuture<@Nullable Setback> settle(final long deadlineNs) {
        return Futures.then(
                client.register.settle(lock.id()),
                version -> version == Commit.FORGOTTEN ? unknown("the register has forgotten it") : onDecided(version),
                error -> client.groups.nanoTime() - deadlineNs > 0
                        ? unknown(error.getMessage())
                        : Futures.then(
                                client.groups.pause(SETTLE_PAUSE_NS),
                                none -> settle(deadlineNs),
                                closed -> unknown(closed.getMessage())));
    }

    private CompletableFuture<@Nullable Setback> unknown(final @Nullable String reason) {
        return CompletableFuture.failedFuture(
                new IndeterminateOutcomeException("the transaction may or may not be committed: id=" + lock.id()
                        + ", reason=" + reason + "; read its keys before you run it again"));
    }

    private CompletableFuture<@Nullable Setback> onDecided(final long version) {
        if (version == Commit.NONE) {
            return abort(Setback.of("its commit came too late"));
        }
        client.inBackground(Futures.all(parts.stream()
                        .map(part -> client.router.finish(lock.id(), version, part.hull))
                        .toList())
                .thenRun(() -> client.register.release(lock.id())));
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<@Nullable Setback> abort(final Setback setback) {
        unlock();
        return CompletableFuture.completedFuture(setback);
    }

    private CompletableFuture<@Nullable Setback> fail(final Throwable error) {
        unlock();
        return CompletableFuture.failedFuture(error);
    }

    /** A keeper removes the locks that this misses. */
    private void unlock() {
        for (final Part part : parts) {
            client.inBackground(part.reply
                    .handle((reply, error) -> error != null || reply.status() == Status.OK)
                    .thenCompose(mayBeLocked ->
                            mayBeLocked ? client.router.finish(lock.id(), Commit.NONE, part.hull) : Futures.done()));
        }
    }

    private static boolean isUnanswered(final Throwable error) {
        return error instanceof IndeterminateOutcomeException || error instanceof ResponseLostException;
    }

    private static boolean isNotApplied(final Throwable error) {
        return error instanceof NoLeaderException
                || error instanceof LeaderDiskFullException
                || error instanceof RequestRejectedException;
    }
}
