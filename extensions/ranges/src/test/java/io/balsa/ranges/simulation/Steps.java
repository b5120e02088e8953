package io.balsa.ranges.simulation;

import io.balsa.ranges.KeyReader;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The calls that a simulated function makes. Each tells the {@link SerialStore} what it should do. */
record Steps(SerialStore store) {
    interface Step extends Function<SerialStore.Try, CompletableFuture<?>> {}

    static byte[] endOf(final Span span) {
        return span.until().isEnd() ? null : span.until().bytes();
    }

    static SerialStore.Seen seen(final Key key, final List<SerialStore.Change> own, final byte[] value) {
        return new SerialStore.Seen(
                Span.of(key), false, 1, own, value == null ? List.of() : List.of(Map.entry(key.bytes(), value)));
    }

    static CompletableFuture<SerialStore.Seen> scan(
            final KeyReader reader,
            final Span span,
            final boolean isBackward,
            final int limit,
            final List<SerialStore.Change> own) {
        return (isBackward
                        ? reader.scanBackwardAsync(span.from().bytes(), endOf(span), limit)
                        : reader.scanAsync(span.from().bytes(), endOf(span), limit))
                .thenApply(found -> new SerialStore.Seen(span, isBackward, limit, own, found));
    }

    Step get(final Key key) {
        return attempt -> {
            final List<SerialStore.Change> own = List.copyOf(attempt.changes);
            return check(
                    attempt, attempt.transaction.getAsync(key.bytes()).thenApply(value -> seen(key, own, value)), true);
        };
    }

    Step scan(final Span span, final boolean isBackward, final int limit, final boolean conflicts) {
        return attempt -> {
            final KeyReader reader = conflicts ? attempt.transaction : attempt.transaction.withoutConflicts();
            return check(attempt, scan(reader, span, isBackward, limit, List.copyOf(attempt.changes)), conflicts);
        };
    }

    private CompletableFuture<?> check(
            final SerialStore.Try attempt, final CompletableFuture<SerialStore.Seen> read, final boolean conflicts) {
        return read.thenAccept(seen -> {
            store.checkRead(seen, attempt.transaction.version());
            if (conflicts && attempt.version > 0) {
                store.checkRead(seen, attempt.version - 1);
            } else if (conflicts) {
                attempt.reads.add(seen);
            }
        });
    }

    /** Takes the lowest key, as the consumer of a queue does. */
    Step takeFirst() {
        return attempt -> attempt.transaction
                .withoutConflicts()
                .scanAsync(new byte[0], null, 1)
                .thenApply(found -> Key.of(found.get(0).getKey()))
                .thenCompose(key ->
                        get(key).apply(attempt).thenCompose(none -> delete(key).apply(attempt)));
    }

    Step put(final Key key, final byte[] value) {
        return attempt -> {
            attempt.transaction.put(key.bytes(), value);
            return changed(attempt, state -> state.put(key, value));
        };
    }

    Step delete(final Key key) {
        return attempt -> {
            attempt.transaction.delete(key.bytes());
            return changed(attempt, state -> state.remove(key));
        };
    }

    Step clear(final Span span) {
        return attempt -> {
            attempt.transaction.clear(span.from().bytes(), endOf(span));
            return changed(attempt, state -> state.keySet().removeIf(span::contains));
        };
    }

    Step add(final Key key, final long delta) {
        return attempt -> {
            attempt.transaction.add(key.bytes(), delta);
            return changed(attempt, state -> state.put(key, sum(state.getOrDefault(key, new byte[0]), delta)));
        };
    }

    private static byte[] sum(final byte[] value, final long delta) {
        BigInteger number = BigInteger.valueOf(delta);
        for (int i = 0; i < Math.min(value.length, Long.BYTES); i++) {
            number = number.add(BigInteger.valueOf(value[i] & 0xFF).shiftLeft(Byte.SIZE * i));
        }
        final byte[] sum = new byte[Long.BYTES];
        for (int i = 0; i < sum.length; i++) {
            sum[i] = number.shiftRight(Byte.SIZE * i).byteValue();
        }
        return sum;
    }

    private static CompletableFuture<?> changed(final SerialStore.Try attempt, final SerialStore.Change change) {
        attempt.changes.add(change);
        return Futures.done();
    }
}
