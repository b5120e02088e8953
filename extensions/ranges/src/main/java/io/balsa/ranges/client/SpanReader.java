package io.balsa.ranges.client;

import io.balsa.ranges.KeyReader;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Derives all methods of a {@link KeyReader} from one. */
abstract class SpanReader implements KeyReader {
    final StoreClient client;

    SpanReader(final StoreClient client) {
        this.client = client;
    }

    /** Returns at most {@code limit} entries, whose values belong to the caller. */
    abstract CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(Span span, boolean isBackward, int limit);

    /** Returns the same result as a future that the caller may get. */
    abstract <T extends @Nullable Object> CompletableFuture<T> deliver(CompletableFuture<T> read);

    @Override
    public final CompletableFuture<byte @Nullable []> getAsync(final byte[] key) {
        final Key checked = Arguments.key(key);
        return deliver(read(Span.of(checked), false, 1).thenApply(found -> found.get(checked)));
    }

    @Override
    public final CompletableFuture<List<Map.Entry<byte[], byte[]>>> scanAsync(
            final byte[] from, final byte @Nullable [] untilExclusive, final int limit) {
        return deliver(read(Arguments.span(from, untilExclusive), false, Arguments.limit(limit))
                .thenApply(SpanReader::listOf));
    }

    @Override
    public final CompletableFuture<List<Map.Entry<byte[], byte[]>>> scanBackwardAsync(
            final byte[] from, final byte @Nullable [] untilExclusive, final int limit) {
        return deliver(read(Arguments.span(from, untilExclusive), true, Arguments.limit(limit))
                .thenApply(found -> listOf(found.descendingMap())));
    }

    private static List<Map.Entry<byte[], byte[]>> listOf(final Map<Key, byte @Nullable []> found) {
        final List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>(found.size());
        found.forEach((key, value) -> entries.add(Map.entry(key.bytes().clone(), Objects.requireNonNull(value))));
        return entries;
    }

    @Override
    public final byte @Nullable [] get(final byte[] key) {
        return client.await(() -> getAsync(key));
    }

    @Override
    public final List<Map.Entry<byte[], byte[]>> scan(
            final byte[] from, final byte @Nullable [] untilExclusive, final int limit) {
        return client.await(() -> scanAsync(from, untilExclusive, limit));
    }

    @Override
    public final List<Map.Entry<byte[], byte[]>> scanBackward(
            final byte[] from, final byte @Nullable [] untilExclusive, final int limit) {
        return client.await(() -> scanBackwardAsync(from, untilExclusive, limit));
    }
}
