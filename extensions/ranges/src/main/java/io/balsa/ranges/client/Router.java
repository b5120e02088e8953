package io.balsa.ranges.client;

import io.balsa.client.NoLeaderException;
import io.balsa.client.UnknownGroupException;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the range that has their keys. It caches the directory, which may be out of date: only a range's own check of its bounds
 * is trusted.
 *
 * <p>Threading: any thread.
 */
public final class Router {
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** After each such time without an answer, the directory is asked whether the range still exists. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The answer of a range, and what follows its status. */
    public record Reply(Status status, In body) {
        private static final Reply MOVED = new Reply(Status.MOVED, new In(new byte[0]));

        public static Reply of(final byte[] bytes) {
            final In in = new In(bytes);
            return new Reply(Status.read(in), in);
        }
    }

    /** A request for the part of a span that one range has. Returns the keys that it has dealt with, or null if they have moved. */
    @FunctionalInterface
    interface Step {
        CompletableFuture<@Nullable Span> take(Route route, Span part);
    }

    private final Groups groups;
    private final RegisterClient register;
    private final Alarms alarms;
    private final NavigableMap<Key, Route> routes = new ConcurrentSkipListMap<>();

    /** The open questions whether a silent group is still in the directory. */
    private final Map<Integer, CompletableFuture<Boolean>> doubts = new ConcurrentHashMap<>();

    public Router(final Groups groups, final RegisterClient register, final Alarms alarms) {
        this.alarms = alarms;
        this.groups = groups;
        this.register = register;
    }

    /** Returns the range of a key, or of the keys just before it. */
    CompletableFuture<Route> find(final Key key, final boolean isBefore) {
        final Map.Entry<Key, Route> cached = isBefore ? routes.lowerEntry(key) : routes.floorEntry(key);
        if (cached != null && has(cached.getValue(), key, isBefore)) {
            return CompletableFuture.completedFuture(cached.getValue());
        }
        return findAfresh(key, isBefore);
    }

    /** Like {@link #find}, but does not trust the cache. */
    public CompletableFuture<Route> findAfresh(final Key key, final boolean isBefore) {
        return lookUp(key)
                .thenApply(found -> found.stream()
                        .filter(route -> has(route, key, isBefore))
                        .findFirst()
                        .orElseThrow());
    }

    private static boolean has(final Route route, final Key key, final boolean isBefore) {
        final Span span = route.span();
        return isBefore ? span.from().isBelow(key) && !span.until().isBelow(key) : span.contains(key);
    }

    /** Asks the register for the ranges around a key. */
    CompletableFuture<List<Route>> lookUp(final Key key) {
        return register.routesAround(key).thenApply(found -> {
            for (final Route route : found) {
                for (final Route old : List.copyOf(route.span().of(routes).values())) {
                    if (old.groupId() != route.groupId()) {
                        routes.remove(old.span().from(), old);
                        groups.forget(old.groupId());
                    }
                }
                routes.put(route.span().from(), route);
            }
            return found;
        });
    }

    public CompletableFuture<Reply> query(final Route route, final Out request) {
        return replyOf(route, groups.query(route.groupId(), request.toBytes()));
    }

    CompletableFuture<Reply> command(final Route route, final Out request) {
        return replyOf(route, groups.command(route.groupId(), request.toBytes()));
    }

    /** A range that was merged away answers nothing, and a host that had it may be silent. */
    private CompletableFuture<Reply> replyOf(final Route route, final CompletableFuture<byte[]> response) {
        final CompletableFuture<Reply> reply = new CompletableFuture<>();
        final Alarms.Alarm alarm = alarms.every(
                SILENCE_NS,
                () -> Futures.ignore(exists(route).thenApply(exists -> exists || reply.complete(Reply.MOVED))));
        Futures.ignore(Futures.then(
                        response,
                        bytes -> CompletableFuture.completedFuture(onReply(route, Reply.of(bytes))),
                        error -> error instanceof UnknownGroupException || error instanceof NoLeaderException
                                ? exists(route)
                                        .thenCompose(exists -> exists && error instanceof NoLeaderException
                                                ? CompletableFuture.failedFuture(error)
                                                : CompletableFuture.completedFuture(Reply.MOVED))
                                : CompletableFuture.failedFuture(error))
                .handle((answer, error) ->
                        error == null ? reply.complete(answer) : reply.completeExceptionally(error)));
        return reply.whenComplete((answer, error) -> alarm.cancel());
    }

    private Reply onReply(final Route route, final Reply reply) {
        if (reply.status == Status.MOVED) {
            // The entry stays without keys, so that the next lookup notices if the group has ended.
            final Key start = route.span().from();
            routes.replace(start, route, new Route(route.groupId(), new Span(start, start)));
        }
        return reply;
    }

    private CompletableFuture<Boolean> exists(final Route route) {
        final CompletableFuture<Boolean> asked = new CompletableFuture<>();
        final CompletableFuture<Boolean> earlier = doubts.putIfAbsent(route.groupId(), asked);
        if (earlier != null) {
            return earlier;
        }
        Futures.ignore(lookUp(route.span().from()).handle((found, error) -> {
            doubts.remove(route.groupId(), asked);
            return error != null
                    ? asked.completeExceptionally(error)
                    : asked.complete(found.stream().anyMatch(now -> now.groupId() == route.groupId()));
        }));
        return asked;
    }

    /** Takes steps until a span is dealt with, or {@code isDone} says so. It waits while the next keys split or merge. */
    CompletableFuture<Void> walk(
            final Span span, final boolean isBackward, final Step step, final BooleanSupplier isDone) {
        final Walk walk = new Walk(span, isBackward, step);
        return span.isEmpty()
                ? Futures.done()
                : Futures.repeat(() -> walk.next().thenApply(none -> !walk.rest.isEmpty() && !isDone.getAsBoolean()));
    }

    /** Commits or discards the locks of an attempt in a span, wherever they are by now. */
    public CompletableFuture<Void> finish(final Id id, final Decision decision, final Span span) {
        return walk(
                span,
                false,
                (route, part) -> command(
                                route,
                                Out.of(RangeOperation.FINISH)
                                        .id(id)
                                        .number(decision.version())
                                        .span(part)
                                        .number(decision.keepBelow()))
                        .thenApply(reply -> reply.status == Status.OK ? part : null),
                () -> false);
    }

    /** Removes the claim of a call from a range, unless a later attempt has renewed it. */
    public CompletableFuture<?> dropClaim(final int groupId, final Id call, final Id attempt) {
        return groups.command(
                groupId, Out.of(RangeOperation.DROP_CLAIM).id(call).id(attempt).toBytes());
    }

    private final class Walk {
        private final boolean isBackward;
        private final Step step;
        private Span rest;
        private long progressNs = groups.nanoTime();

        Walk(final Span span, final boolean isBackward, final Step step) {
            this.isBackward = isBackward;
            this.step = step;
            rest = span;
        }

        CompletableFuture<Void> next() {
            return find(isBackward ? rest.until() : rest.from(), isBackward)
                    .thenCompose(route -> step.take(route, rest.within(route.span())))
                    .thenCompose(this::pass);
        }

        private CompletableFuture<Void> pass(final @Nullable Span passed) {
            final long waitedNs = groups.nanoTime() - progressNs;
            if (passed != null) {
                rest = rest.after(passed, isBackward);
                progressNs += waitedNs;
                return Futures.done();
            }
            if (waitedNs > Call.PATIENCE_TIMEOUTS * groups.timeoutNs()) {
                throw new NoLeaderException("no range serves the keys: keys=" + rest + ", waitedMs="
                        + TimeUnit.NANOSECONDS.toMillis(waitedNs) + "; see the status for a range without a leader");
            }
            return groups.pause(Math.min(waitedNs / 2, LONGEST_PAUSE_NS));
        }
    }
}
