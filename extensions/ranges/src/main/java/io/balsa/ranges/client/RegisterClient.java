package io.balsa.ranges.client;

import io.balsa.client.ClientException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.UnknownGroupException;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Pin;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Restore;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.statemachine.CommandRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The requests of a client to the register. Threading: any thread. */
public final class RegisterClient {
    public static final String NO_REGISTER = "no host has the register of a range store; start a majority of its hosts."
            + " For a new store, start all first hosts without the setting cluster.exists, and run 'balsa cluster init'";

    /** A release waits this long for a commit that takes it along. It must arrive well before a keeper finishes the commit again. */
    private static final long RELEASE_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long FOUNDING_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_RELEASES = 4096;

    /** With longer spans, the record of a commit gets one span around all of them. */
    private static final int MAX_SPAN_BYTES = 32 << 10;

    private final Groups groups;
    private final List<Id> releases = new ArrayList<>();
    private final AtomicLong storeId = new AtomicLong(Format.NO_STORE);
    private final AtomicLong newestVersion = new AtomicLong();
    private boolean isReleaseDue;
    private boolean isAskingVersion;
    private @Nullable CompletableFuture<Long> nextVersion;

    /** Marks all further requests as those of a restore. */
    volatile @Nullable Restore restore;

    public RegisterClient(final Groups groups) {
        this.groups = groups;
    }

    public CompletableFuture<In> query(final Out request) {
        return send(() -> groups.query(Route.REGISTER_GROUP, bytesOf(request)), groups.nanoTime());
    }

    public CompletableFuture<In> command(final Out request) {
        return send(() -> groups.command(Route.REGISTER_GROUP, bytesOf(request)), groups.nanoTime());
    }

    private byte[] bytesOf(final Out request) {
        final Restore mark = restore;
        return (mark == null
                        ? request
                        : mark.writeTo(Out.of(RegisterOperation.RESTORE)).append(request))
                .toBytes();
    }

    /** A new store has no register until all its first hosts run. A request waits for that, as it waits for a leader. */
    private CompletableFuture<In> send(final Supplier<CompletableFuture<byte[]>> request, final long startNs) {
        return Futures.then(request.get(), bytes -> CompletableFuture.completedFuture(new In(bytes)), error -> {
            if (!(error instanceof UnknownGroupException)) {
                return CompletableFuture.failedFuture(error);
            }
            if (groups.nanoTime() - startNs > groups.timeoutNs()) {
                throw new NoLeaderException(NO_REGISTER + " (" + error.getMessage() + ")");
            }
            return groups.pause(FOUNDING_PAUSE_NS).thenCompose(none -> send(request, startNs));
        });
    }

    /** Returns the id of the store, or {@link Format#NO_STORE} until an answer of format 2 has come. */
    public long storeId() {
        return storeId.get();
    }

    /** Returns the highest version that this client has heard of. */
    long newestVersion() {
        return newestVersion.get();
    }

    private long onVersion(final long version) {
        newestVersion.accumulateAndGet(version, Math::max);
        return version;
    }

    /** Reads the fields of format 1 and the id of the store, and then passes them on with the rest of the answer. */
    private <F, T> CompletableFuture<T> ask(
            final Supplier<CompletableFuture<In>> request,
            final Function<In, F> first,
            final BiFunction<F, In, T> rest) {
        final long expected = storeId();
        return request.get().thenApply(in -> {
            final F fields = first.apply(in);
            final long found = in.numberOr(Format.NO_STORE);
            if (found != Format.NO_STORE || expected != Format.NO_STORE) {
                checkStore(found);
            }
            return rest.apply(fields, in);
        });
    }

    /** A client keeps to the first store that it has seen. Its versions, pins and routes mean nothing in another one. */
    private void checkStore(final long found) {
        if (storeId() != found && !storeId.compareAndSet(Format.NO_STORE, found) && storeId() != found) {
            throw new Replaced("another store has replaced the one that this client has used: expected=" + storeId()
                    + ", found=" + found + "; open a new RangeStore");
        }
    }

    /** Fails if the answer of a range comes from another store. A range of format 1 does not know its store, so the register is asked. */
    CompletableFuture<?> confirmStore(final long found) {
        if (found != Format.NO_STORE) {
            checkStore(found);
        }
        return found == storeId() ? Futures.done() : version();
    }

    /** Returns a version that includes all commits before this call. Callers share a query, but never one that was sent before their call. */
    public CompletableFuture<Long> version() {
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
        Futures.ignore(ask(
                        () -> query(Out.of(RegisterOperation.VERSION)), In::number, (number, in) -> onVersion(number))
                .whenComplete((number, error) -> {
                    final CompletableFuture<Long> waiting;
                    synchronized (this) {
                        waiting = nextVersion;
                        nextVersion = null;
                        isAskingVersion = waiting != null;
                    }
                    if (waiting != null) {
                        Futures.ignore(askVersion(waiting));
                    }
                    if (error == null) {
                        version.complete(number);
                    } else {
                        version.completeExceptionally(error);
                    }
                }));
        return version;
    }

    CompletableFuture<Map<Id, Long>> committed(final long version, final List<Id> ids) {
        return ask(
                () -> query(Out.of(RegisterOperation.COMMITTED).number(version).list(ids, Out::id)),
                in -> in.list(In::id),
                Read::withVersions);
    }

    CompletableFuture<List<Route>> routesAround(final Key key) {
        return ask(
                () -> query(Out.of(RegisterOperation.ROUTES).key(key)),
                in -> routesOf(in, key),
                (routes, in) -> routes);
    }

    /** This is the first answer that a client gets, so it also shows if the cluster runs another service. */
    private static List<Route> routesOf(final In in, final Key key) {
        try {
            final List<Route> routes = in.list(Route::read);
            in.require(routes.stream().anyMatch(route -> !route.span().until().isBelow(key)));
            return routes;
        } catch (final CommandRejectedException e) {
            throw new ClientException(
                    "the cluster is no range store: its answer is no list of ranges; check the addresses", e);
        }
    }

    /** @param count number of transactions in the attempt; more than one only in format 2 */
    CompletableFuture<Decision> commit(final Id id, final List<Span> spans, final int count) {
        final List<Span> recorded = new Out().list(spans, Out::span).length() <= MAX_SPAN_BYTES
                ? spans
                : List.of(spans.stream().reduce(Span.NONE, Span::hull));
        return ask(
                () -> command(Out.of(RegisterOperation.COMMIT)
                        .id(id)
                        .list(recorded, Out::span)
                        .list(takeReleases(), Out::id)
                        .number(storeId())
                        .number(count)),
                In::number,
                (version, in) -> new Decision(onVersion(version), in.numberOr(Decision.KEEP_ALL)));
    }

    /** The version of the result may be {@link io.balsa.ranges.protocol.Commit#FORGOTTEN}. */
    public CompletableFuture<Decision> settle(final Id id) {
        return ask(
                () -> command(Out.of(RegisterOperation.SETTLE).id(id)),
                In::number,
                (version, in) -> new Decision(version, in.numberOr(Decision.KEEP_ALL)));
    }

    /** Returns the version below which no read needs a value. */
    public CompletableFuture<Long> horizon() {
        return ask(() -> command(Out.of(RegisterOperation.HORIZON)), In::number, (horizon, in) -> horizon);
    }

    /** Fails unless this client is an administrator. The leader decides, by a command that changes nothing but its time. */
    public CompletableFuture<?> checkAdministrator() {
        return horizon();
    }

    /** Pins the current version, or renews a pin. Returns nothing if there are too many pins, or if that one has ended. */
    CompletableFuture<Optional<Id>> pin(final @Nullable Id renewed) {
        final long nonce = renewed == null ? groups.random() : renewed.nonce();
        final Out request = Out.of(RegisterOperation.PIN).number(nonce).flag(renewed != null);
        if (renewed != null) {
            request.number(renewed.version());
        }
        return ask(
                () -> command(request.key(groups.processName())),
                in -> {
                    final boolean isPinned = in.flag();
                    return Optional.of(new Id(in.number(), nonce)).filter(any -> isPinned);
                },
                (pin, in) -> pin);
    }

    public CompletableFuture<?> unpin(final Id pin) {
        return command(Out.of(RegisterOperation.UNPIN).id(pin));
    }

    /** Returns those of the given pins that exist, or all pins for an empty list. */
    public CompletableFuture<List<Pin>> pins(final List<Id> ids) {
        return ask(
                () -> query(Out.of(RegisterOperation.PINS).list(ids, Out::id)),
                in -> in.list(Pin::read),
                (pins, in) -> pins);
    }

    /** The answer comes from another store, which has changed nothing. */
    static final class Replaced extends ClientException {
        private static final long serialVersionUID = 1;

        Replaced(final String message) {
            super(message);
        }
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
