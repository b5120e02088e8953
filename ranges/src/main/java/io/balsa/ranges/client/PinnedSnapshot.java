package io.balsa.ranges.client;

import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Span;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads at a version that the register keeps for it. It renews that pin until it is closed or forgotten. Threading: any thread. */
final class PinnedSnapshot extends SpanReader implements Snapshot {
    /** A sixth of the time for which the register keeps a pin. */
    private static final long RENEWAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final Id pin;
    private volatile boolean isClosed;

    private PinnedSnapshot(final StoreClient client, final Id pin) {
        super(client);
        this.pin = pin;
    }

    static CompletableFuture<Snapshot> open(final StoreClient client) {
        final long nonce = client.groups.random();
        return client.register
                .command(Out.of(RegisterOperation.PIN).number(nonce).flag(false))
                .thenApply(in -> {
                    if (!in.flag()) {
                        throw new LimitExceededException(
                                "the store has too many open snapshots; close each snapshot after its use");
                    }
                    final PinnedSnapshot snapshot = new PinnedSnapshot(client, new Id(in.number(), nonce));
                    keepRenewing(client.groups, new WeakReference<>(snapshot));
                    return snapshot;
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
                : client.register
                        .command(Out.of(RegisterOperation.PIN)
                                .number(pin.nonce())
                                .flag(true)
                                .number(pin.version()))
                        .handle((in, error) -> error != null || in.flag());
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
        return client.reader
                .read(span, isBackward, limit, pin.version())
                .whenComplete((found, error) -> Reference.reachabilityFence(this));
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            client.inBackground(
                    client.register.command(Out.of(RegisterOperation.UNPIN).id(pin)));
        }
    }
}
