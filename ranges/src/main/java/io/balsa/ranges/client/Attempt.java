package io.balsa.ranges.client;

import io.balsa.ranges.LimitExceededException;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of a caller's function. It reads at one version, and collects what it has read and written. Threading: any thread. */
final class Attempt extends SpanReader implements Transaction {
    /** More than the lengths and flags of an entry in a prepare. */
    private static final int ENTRY_BYTES = 8;

    /** A page of a read that takes this long has waited for the store, for example for an election. */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Id id;
    private final long startNs;
    private final Footprint footprint = Footprint.empty();
    private long writtenBytes;
    private boolean hasStalled;
    private boolean hasEnded;

    /** Why the attempt must not commit, even if the function has caught the exception. */
    private @Nullable Throwable failure;

    Attempt(final StoreClient client, final long version) {
        super(client);
        id = new Id(version, client.groups.random());
        startNs = client.groups.nanoTime();
    }

    Id id() {
        return id;
    }

    long ageNs() {
        return client.groups.nanoTime() - startNs;
    }

    @Override
    public long version() {
        return id.version();
    }

    @Override
    public void put(final byte[] key, final byte[] value) {
        write(Arguments.key(key), Arguments.value(value));
    }

    @Override
    public void delete(final byte[] key) {
        write(Arguments.key(key), null);
    }

    private synchronized void write(final Key key, final byte @Nullable [] value) {
        checkRunning();
        final byte[] before = footprint.writes().get(key);
        writtenBytes += footprint.writes().containsKey(key) ? -lengthOf(before) : key.bytes().length + ENTRY_BYTES;
        writtenBytes += lengthOf(value);
        footprint.writes().put(key, value);
        checkSize(writtenBytes);
    }

    private static int lengthOf(final byte @Nullable [] value) {
        return value == null ? 0 : value.length;
    }

    @Override
    CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final Span span, final boolean isBackward, final int limit) {
        final NavigableMap<Key, byte @Nullable []> own;
        synchronized (this) {
            checkRunning();
            checkAge();
            own = new TreeMap<>(span.of(footprint.writes()));
        }
        own.replaceAll((key, value) -> value == null ? null : value.clone());
        if (span.isPoint() && !own.isEmpty()) {
            return CompletableFuture.completedFuture(first(limit, isBackward, new TreeMap<>(), own));
        }
        // Each of the attempt's own deletes may hide a stored key.
        final int storedLimit =
                (int) Math.min(Integer.MAX_VALUE, (long) limit + Collections.frequency(own.values(), null));
        final long[] sentNs = {client.groups.nanoTime()};
        return client.reader
                .read(span, isBackward, storedLimit, id.version(), () -> sentNs[0] = beforeNextPage(sentNs[0]))
                .whenComplete((stored, error) -> onAnswer(sentNs[0], error))
                .thenApply(stored -> {
                    final NavigableMap<Key, byte @Nullable []> found = first(limit, isBackward, stored, own);
                    onRead(
                            found.size() < limit
                                    ? span
                                    : span.through(isBackward ? found.firstKey() : found.lastKey(), isBackward));
                    return found;
                });
    }

    private static NavigableMap<Key, byte @Nullable []> first(
            final int limit,
            final boolean isBackward,
            final NavigableMap<Key, byte @Nullable []> stored,
            final NavigableMap<Key, byte @Nullable []> own) {
        stored.putAll(own);
        stored.values().removeIf(Objects::isNull);
        while (stored.size() > limit) {
            stored.remove(isBackward ? stored.firstKey() : stored.lastKey());
        }
        return stored;
    }

    /** Returns the time. */
    private synchronized long beforeNextPage(final long sentNs) {
        onAnswer(sentNs, null);
        checkAge();
        return client.groups.nanoTime();
    }

    private synchronized void onAnswer(final long sentNs, final @Nullable Throwable error) {
        hasStalled |= client.groups.nanoTime() - sentNs >= STALL_NS;
        if (error != null && failure == null) {
            failure = Futures.causeOf(error);
        }
    }

    private synchronized void onRead(final Span span) {
        // The function cannot have used a read that ends after it.
        if (!hasEnded) {
            footprint.addRead(span);
        }
    }

    /** Ends the function's use of this object. Returns why the attempt has failed, or null. */
    synchronized @Nullable Throwable end() {
        hasEnded = true;
        return failure;
    }

    /** Returns what the attempt has read and written, after its {@link #end}. Checks the limits, unless it has only read. */
    synchronized Footprint footprint() {
        if (!footprint.writes().isEmpty()) {
            checkAge();
            checkSize(writtenBytes
                    + new Out().list(footprint.readSpans(), Out::span).length());
        }
        return footprint;
    }

    private void checkRunning() {
        if (hasEnded) {
            throw new IllegalStateException("the transaction is used after its function has ended; do not keep it");
        }
    }

    private void checkAge() {
        final long ageMs = TimeUnit.NANOSECONDS.toMillis(ageNs());
        if (ageMs > RangeStore.MAX_TRANSACTION_MS) {
            throw fail(
                    hasStalled
                            ? new TooOld(id.version())
                            : new LimitExceededException("the transaction takes too long: elapsedMs=" + ageMs + ", max="
                                    + RangeStore.MAX_TRANSACTION_MS
                                    + "; nothing was written. Do less in it, or read from a snapshot"));
        }
    }

    private void checkSize(final long bytes) {
        if (bytes > RangeStore.MAX_TRANSACTION_BYTES) {
            throw fail(new LimitExceededException("the transaction is too large: bytes=" + bytes + ", max="
                    + RangeStore.MAX_TRANSACTION_BYTES + "; nothing was written. Divide it into several"));
        }
    }

    private RuntimeException fail(final RuntimeException cause) {
        failure = failure == null ? cause : failure;
        return cause;
    }
}
