package io.balsa.ranges.client;

import io.balsa.client.ClientException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.UnknownGroupException;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.statemachine.CommandRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The requests of a client to the register. Threading: any thread. */
public final class RegisterClient {
    /** A release waits this long for a commit that takes it along. It must arrive well before a keeper finishes the commit again. */
    private static final long RELEASE_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long FOUNDING_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_RELEASES = 4096;

    /** With longer spans, the record of a commit gets one span around all of them. */
    private static final int MAX_SPAN_BYTES = 32 << 10;

    private final Groups groups;
    private final List<Id> releases = new ArrayList<>();
    private boolean isReleaseDue;
    private boolean isAskingVersion;
    private @Nullable CompletableFuture<Long> nextVersion;

    public RegisterClient(final Groups groups) {
        this.groups = groups;
    }

    public CompletableFuture<In> query(final Out request) {
        return send(() -> groups.query(Route.REGISTER_GROUP, request.toBytes()), groups.nanoTime());
    }

    public CompletableFuture<In> command(final Out request) {
        return send(() -> groups.command(Route.REGISTER_GROUP, request.toBytes()), groups.nanoTime());
    }

    /** A new store has no register until all its first hosts run. A request waits for that, as it waits for a leader. */
    private CompletableFuture<In> send(final Supplier<CompletableFuture<byte[]>> request, final long startNs) {
        return Futures.then(request.get(), bytes -> CompletableFuture.completedFuture(new In(bytes)), error -> {
            if (!(error instanceof UnknownGroupException)) {
                return CompletableFuture.failedFuture(error);
            }
            if (groups.nanoTime() - startNs > groups.timeoutNs()) {
                throw new NoLeaderException(
                        "no host has the register of a range store; start all first hosts of a new store,"
                                + " or a majority of the register's hosts (" + error.getMessage() + ")");
            }
            return groups.pause(FOUNDING_PAUSE_NS).thenCompose(none -> send(request, startNs));
        });
    }

    /** Returns a version that includes all commits before this call. Callers share a query, but never one that was sent before their call. */
    CompletableFuture<Long> version() {
        synchronized (this) {
            if (isAskingVersion) {
                if (nextVersion == null) {
                    nextVersion = new CompletableFuture<>();
                }
                return nextVersion;
            }
            isAskingVersion = true;
        }
        return askVersion(new CompletableFuture<>());
    }

    private CompletableFuture<Long> askVersion(final CompletableFuture<Long> version) {
        Futures.ignore(
                query(Out.of(RegisterOperation.VERSION)).thenApply(In::number).whenComplete((number, error) -> {
                    final CompletableFuture<Long> waiting;
                    synchronized (this) {
                        waiting = nextVersion;
                        nextVersion = null;
                        isAskingVersion = waiting != null && error == null;
                    }
                    if (error == null) {
                        if (waiting != null) {
                            Futures.ignore(askVersion(waiting));
                        }
                        version.complete(number);
                    } else {
                        version.completeExceptionally(error);
                        if (waiting != null) {
                            waiting.completeExceptionally(error);
                        }
                    }
                }));
        return version;
    }

    CompletableFuture<List<Id>> committed(final long version, final List<Id> ids) {
        return query(Out.of(RegisterOperation.COMMITTED).number(version).list(ids, Out::id))
                .thenApply(in -> in.list(In::id));
    }

    /** This is the first request of a client, so it also finds out if the cluster runs another service. */
    CompletableFuture<List<Route>> routesAround(final Key key) {
        return query(Out.of(RegisterOperation.ROUTES).key(key)).thenApply(in -> {
            try {
                final List<Route> routes = in.list(Route::read);
                in.require(
                        routes.stream().anyMatch(route -> !route.span().until().isBelow(key)));
                return routes;
            } catch (final CommandRejectedException e) {
                throw new ClientException(
                        "the cluster is no range store: its answer is no list of ranges; check the addresses", e);
            }
        });
    }

    CompletableFuture<Long> commit(final Id id, final List<Span> spans) {
        final List<Span> recorded = new Out().list(spans, Out::span).length() <= MAX_SPAN_BYTES
                ? spans
                : List.of(spans.stream().reduce(Span.NONE, Span::hull));
        return command(Out.of(RegisterOperation.COMMIT)
                        .id(id)
                        .list(recorded, Out::span)
                        .list(takeReleases(), Out::id))
                .thenApply(In::number);
    }

    public CompletableFuture<Long> settle(final Id id) {
        return command(Out.of(RegisterOperation.SETTLE).id(id)).thenApply(In::number);
    }

    /** Deletes the record of a commit soon. If that fails, a keeper cleans up. */
    void release(final Id id) {
        synchronized (this) {
            releases.add(id);
            if (isReleaseDue) {
                return;
            }
            isReleaseDue = true;
        }
        Futures.ignore(groups.pause(RELEASE_DELAY_NS).thenCompose(none -> flushReleases()));
    }

    CompletableFuture<Void> flushReleases() {
        synchronized (this) {
            isReleaseDue = false;
        }
        final List<CompletableFuture<In>> sent = new ArrayList<>();
        for (List<Id> ids = takeReleases(); !ids.isEmpty(); ids = takeReleases()) {
            sent.add(command(Out.of(RegisterOperation.RELEASE).list(ids, Out::id)));
        }
        return Futures.all(sent);
    }

    private synchronized List<Id> takeReleases() {
        final List<Id> first = releases.subList(0, Math.min(releases.size(), MAX_RELEASES));
        final List<Id> taken = List.copyOf(first);
        first.clear();
        return taken;
    }
}
