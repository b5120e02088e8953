package io.balsa.ranges.client;

import io.balsa.client.ClientException;
import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads at a version that the register keeps for it. It renews that pin until it is closed or forgotten. Threading: any thread. */
final class PinnedSnapshot extends SpanReader implements Snapshot {
    /** A sixth of the time for which the register keeps a pin. */
    private static final long RENEWAL_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int PIN_ATTEMPTS = 3;

    final Id pin;
    private volatile boolean isClosed;

    /** Whether the register has refused a renewal. */
    private volatile boolean hasEnded;

    private PinnedSnapshot(final StoreClient client, final Id pin) {
        super(client);
        this.pin = pin;
    }

    static CompletableFuture<Snapshot> open(final StoreClient client) {
        return pin(client.register, PIN_ATTEMPTS).thenApply(pin -> {
            final PinnedSnapshot snapshot = new PinnedSnapshot(
                    client,
                    pin.orElseThrow(() -> new LimitExceededException("the store has too many open snapshots;"
                            + " close each snapshot after its use. The command 'ranges status' shows their clients")));
            keepRenewing(client.groups, new WeakReference<>(snapshot));
            return snapshot;
        });
    }

    /** A pin whose answer is lost ends by itself. So the caller, who has written nothing, never gets an unknown outcome. */
    private static CompletableFuture<Optional<Id>> pin(final RegisterClient register, final int attempts) {
        return Futures.then(register.pin(null), CompletableFuture::completedFuture, error -> {
            if (!Committer.isUnanswered(error) && !Hindrance.is(error, Hindrance.Kind.OVERLOADED)) {
                return CompletableFuture.failedFuture(error);
            }
            if (attempts == 1) {
                throw new ClientException(
                        "the store has not opened a snapshot in time: attempts=" + PIN_ATTEMPTS
                                + "; see the status of the store, and try again",
                        error);
            }
            return pin(register, attempts - 1);
        });
    }

    /** A snapshot that its caller has dropped without a close would keep all later versions on all hosts. */
    private static void keepRenewing(final Groups groups, final WeakReference<PinnedSnapshot> used) {
        Futures.ignore(Futures.repeat(() -> groups.pause(RENEWAL_NS).thenCompose(none -> {
            final PinnedSnapshot snapshot = used.get();
            return snapshot == null ? CompletableFuture.completedFuture(false) : snapshot.renew();
        })));
    }

    private CompletableFuture<Boolean> renew() {
        return isClosed
                ? CompletableFuture.completedFuture(false)
                : client.register.pin(pin).handle((renewed, error) -> {
                    hasEnded = error == null && renewed.isEmpty();
                    return !hasEnded;
                });
    }

    @Override
    public long version() {
        return pin.version();
    }

    @Override
    CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final Span span, final boolean isBackward, final int limit) {
        if (isClosed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        if (hasEnded) {
            return CompletableFuture.failedFuture(Hindrance.tooOld(pin.version()));
        }
        return client.reader
                .read(List.of(span), isBackward, limit, new VersionReader.Moment(pin.version(), pin), count -> {})
                .whenComplete((found, error) -> Reference.reachabilityFence(this));
    }

    @Override
    <T extends @Nullable Object> CompletableFuture<T> deliver(final CompletableFuture<T> read) {
        return client.guarded(read);
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            client.inBackground(client.register.unpin(pin));
        }
    }
}
