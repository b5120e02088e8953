package io.balsa.ranges.client;

import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.ResponseLostException;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.RangeSize;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Commits one attempt, or one convoy of attempts: prepares it in its ranges, lets the register decide, and finishes the locks. */
final class Committer {
    private static final long SETTLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The register is asked for an unknown outcome for this many request timeouts. */
    private static final int SETTLE_TIMEOUTS = 3;

    /**
     * Why an attempt is not committed, and never will be.
     *
     * @param key the key of a conflict; null for another reason
     * @param claimsAhead number of older calls that wait for the attempt's keys
     * @param isLate whether the attempt has waited too long for a store that answers
     */
    record Setback(String reason, @Nullable Key key, int claimsAhead, boolean isLate) {
        static final Setback MOVED = of("its keys were moving");
        static final Setback TOO_LATE = new Setback("its commit came too late", null, 0, true);
        static final Setback NO_LEADER = of("a group had no leader");
        static final Setback FORMAT_ONE = of("add and clear need a command version that is not active yet");

        /** Returns whether the same reads and changes may commit a moment later, under another id. */
        boolean isPassing() {
            return equals(MOVED) || equals(FORMAT_ONE);
        }

        static Setback of(final Hindrance.Kind kind) {
            return new Setback(
                    kind.reason, null, 0, kind == Hindrance.Kind.TOO_OLD || kind == Hindrance.Kind.OVERLOADED);
        }

        static Setback of(final String reason) {
            return new Setback(reason, null, 0, false);
        }

        static Setback on(final Key key, final int claimsAhead) {
            return new Setback("other transactions use the key", key, claimsAhead, false);
        }
    }

    private record Part(Footprint footprint, Span hull, CompletableFuture<Router.Reply> reply) {}

    private final StoreClient client;
    private final Lock lock;
    private final int count;
    private final List<Span> wanted;
    private final Predicate<IndeterminateOutcomeException> waitsOn;
    private final List<Part> parts = new ArrayList<>();

    /** Completes with null when all ranges have locked and checked their parts. */
    private final CompletableFuture<@Nullable Setback> vote = new CompletableFuture<>();

    private Key nextKey;
    private volatile boolean isSent;
    private boolean hasAskedRegister;
    private long version = Commit.NONE;

    /**
     * @param count number of transactions in the lock
     * @param wanted further keys for its claim
     * @param waitsOn is asked again and again when the register has not told the outcome in the usual time
     */
    Committer(
            final StoreClient client,
            final Lock lock,
            final int count,
            final List<Span> wanted,
            final Predicate<IndeterminateOutcomeException> waitsOn) {
        this.waitsOn = waitsOn;
        this.wanted = wanted;
        this.client = client;
        this.lock = lock;
        this.count = count;
        nextKey = lock.footprint().firstFrom(Key.FIRST);
    }

    /**
     * Returns null if the attempt is committed. Only an {@link IndeterminateOutcomeException} leaves the outcome open.
     *
     * @param onPrepare gets the id of each group that is sent a part
     * @param mayCommit is asked at the last moment at which the attempt can be given up
     */
    CompletableFuture<@Nullable Setback> commit(final IntConsumer onPrepare, final BooleanSupplier mayCommit) {
        Futures.ignore(Futures.repeat(() -> prepareNext(onPrepare))
                .thenCompose(none -> awaitPrepares())
                .handle((setback, error) ->
                        error == null ? vote.complete(setback) : vote.completeExceptionally(error)));
        return Futures.then(
                vote,
                setback -> setback != null
                        ? abort(setback)
                        : mayCommit.getAsBoolean() ? decide() : abort(Setback.of("a call was stopped")),
                error -> isUnanswered(error) ? abort(Setback.of("a range did not answer")) : fail(error));
    }

    /** Returns the version of the last transaction, after the commit. */
    long version() {
        return version;
    }

    /** Returns whether an error of {@link #commit} comes from the register, and not from a range. */
    boolean hasAskedRegister() {
        return hasAskedRegister;
    }

    /** Passes the keys of each prepare that has no answer yet, with the future of that answer. */
    void forSilentParts(final BiConsumer<Span, CompletableFuture<?>> action) {
        if (isSent) {
            parts.stream().filter(part -> !part.reply.isDone()).forEach(part -> action.accept(part.hull, part.reply));
        }
    }

    /** Ends the attempt with a setback, if it still waits for its ranges. */
    void giveUp() {
        if (isSent) {
            vote.complete(Setback.of("a range did not answer"));
        }
    }

    private CompletableFuture<Boolean> prepareNext(final IntConsumer onPrepare) {
        return client.router.find(nextKey, false).thenApply(route -> {
            final Footprint part =
                    lock.footprint().within(new Span(nextKey, route.span().until()));
            final Out request = Out.of(part.needsFormatTwo() ? RangeOperation.PREPARE_MORE : RangeOperation.PREPARE);
            part.writeMoreTo(lock.with(part).writeTo(request)).list(wanted, Out::span);
            onPrepare.accept(route.groupId());
            parts.add(new Part(part, part.hull(), prepare(route, request)));
            nextKey = lock.footprint().firstFrom(route.span().until());
            return !nextKey.isEnd();
        });
    }

    /** A leader refuses a prepare in the same way for its disk and for its heap. Only the heap is free again a moment later. */
    private CompletableFuture<Router.Reply> prepare(final Route route, final Out request) {
        return client.router.command(route, request).exceptionallyCompose(error -> {
            if (!(Futures.causeOf(error) instanceof LeaderDiskFullException full)) {
                return CompletableFuture.failedFuture(error);
            }
            return client.router.query(route, Out.of(RangeOperation.SIZE)).handle((size, failure) -> {
                throw failure == null
                                && size.status() == Status.OK
                                && RangeSize.read(size.body()).lacksHeap()
                        ? new Hindrance(
                                Hindrance.Kind.OVERLOADED, "the locks of other transactions fill the heap of a host")
                        : full;
            });
        });
    }

    private CompletableFuture<@Nullable Setback> awaitPrepares() {
        isSent = true;
        return Futures.all(parts.stream().map(Part::reply).toList()).thenCompose(none -> {
            Setback worst = null;
            for (final Part part : parts) {
                worst = worse(worst, setbackOf(part.reply.join()));
            }
            return worst == null ? checkScans() : CompletableFuture.completedFuture(worst);
        });
    }

    private static @Nullable Setback setbackOf(final Router.Reply reply) {
        return switch (reply.status()) {
            case OK -> null;
            case CONFLICT -> Setback.on(reply.body().key(), reply.body().integer());
            case MOVED -> Setback.MOVED;
            case REFUSED -> Setback.FORMAT_ONE;
            default -> Setback.of(Hindrance.Kind.TOO_OLD);
        };
    }

    private static @Nullable Setback worse(final @Nullable Setback one, final @Nullable Setback other) {
        return one == null
                        || (other != null
                                && other.key != null
                                && (one.key == null || one.claimsAhead < other.claimsAhead))
                ? other
                : one;
    }

    /** A range of format 2 leaves the scans to queries, which may take any number of steps. The locks keep the keys from changing. */
    private CompletableFuture<@Nullable Setback> checkScans() {
        final List<CompletableFuture<Void>> checks = new ArrayList<>();
        final AtomicReference<@Nullable Setback> found = new AtomicReference<>();
        final Router.Step check = (route, span) -> client.router
                .query(
                        route,
                        Out.of(RangeOperation.CHECK).span(span).number(lock.id().version()))
                .thenApply(reply -> {
                    if (reply.status() == Status.OK || reply.status() == Status.MOVED) {
                        return reply.status() == Status.OK ? reply.body().span() : null;
                    }
                    found.set(setbackOf(reply));
                    return span;
                });
        for (final Part part : parts) {
            final In answer = part.reply.join().body();
            if (answer.hasMore() && answer.flag()) {
                for (final Span span : part.footprint.reads().list()) {
                    if (!span.isPoint()) {
                        checks.add(client.router.walk(span, false, check, () -> found.get() != null));
                    }
                }
            }
        }
        return Futures.all(checks).thenApply(none -> found.get());
    }

    private CompletableFuture<@Nullable Setback> decide() {
        hasAskedRegister = true;
        return Futures.then(
                client.register.commit(lock.id(), parts.stream().map(Part::hull).toList(), count),
                this::onDecided,
                error -> isNotApplied(error)
                        ? fail(error)
                        : settle(client.groups.nanoTime() + SETTLE_TIMEOUTS * client.groups.timeoutNs()));
    }

    /** The commit may still be on its way. Settling either finds it, or forbids it. */
    private CompletableFuture<@Nullable Setback> settle(final long deadlineNs) {
        return Futures.then(
                client.register.settle(lock.id()),
                settled -> settled.version() == Commit.FORGOTTEN
                        ? unknown("the register has forgotten it")
                        : onDecided(settled),
                error -> error instanceof RegisterClient.Replaced
                                || (client.groups.nanoTime() - deadlineNs > 0
                                        && !waitsOn.test(unknownOutcome(error.getMessage())))
                        ? unknown(error.getMessage())
                        : Futures.then(
                                client.groups.pause(SETTLE_PAUSE_NS),
                                none -> settle(deadlineNs),
                                closed -> unknown(closed.getMessage())));
    }

    private CompletableFuture<@Nullable Setback> unknown(final @Nullable String reason) {
        return CompletableFuture.failedFuture(unknownOutcome(reason));
    }

    private IndeterminateOutcomeException unknownOutcome(final @Nullable String reason) {
        return new IndeterminateOutcomeException("the transaction may or may not be committed: id=" + lock.id()
                + ", reason=" + reason + "; read its keys before you run it again");
    }

    private CompletableFuture<@Nullable Setback> onDecided(final Decision decision) {
        if (!decision.isCommit()) {
            return abort(Setback.TOO_LATE);
        }
        version = decision.version();
        client.inBackground(Futures.all(parts.stream()
                        .map(part -> client.router.finish(lock.id(), decision, part.hull))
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
        if (error instanceof RequestRejectedException
                && !hasAskedRegister
                && lock.footprint().needsFormatTwo()) {
            throw new RequestRejectedException("a range has rejected a transaction with add or clear;"
                    + " upgrade the hosts, and remove max.command.version from their settings (" + error.getMessage()
                    + ")");
        }
        return error instanceof Hindrance hindrance
                ? CompletableFuture.completedFuture(Setback.of(hindrance.kind))
                : CompletableFuture.failedFuture(error);
    }

    /** A keeper removes the locks that this misses. */
    private void unlock() {
        for (final Part part : parts) {
            client.inBackground(part.reply
                    .handle((reply, error) -> error != null || reply.status() == Status.OK)
                    .thenCompose(mayBeLocked ->
                            mayBeLocked ? client.router.finish(lock.id(), Decision.ABORT, part.hull) : Futures.done()));
        }
    }

    static boolean isUnanswered(final Throwable error) {
        return error instanceof IndeterminateOutcomeException || error instanceof ResponseLostException;
    }

    private static boolean isNotApplied(final Throwable error) {
        return error instanceof NoLeaderException
                || error instanceof Hindrance
                || error instanceof RegisterClient.Replaced
                || error instanceof LeaderDiskFullException
                || error instanceof RequestRejectedException;
    }
}
