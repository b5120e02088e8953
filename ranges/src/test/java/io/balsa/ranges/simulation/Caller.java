package io.balsa.ranges.simulation;

import io.balsa.client.ClientException;
import io.balsa.ranges.KeyReader;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.client.Attempts;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.simulation.SimRandom;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Makes random transactions, plain gets and long reads of a snapshot with the real client. */
final class Caller {
    private static final long MILLI_NS = 1_000_000;
    private static final long REST_NS = 8_000 * MILLI_NS;
    private static final long BUSY_PERIOD_NS = 3_000 * MILLI_NS;

    /** All keys of up to three of these bytes. So keys are prefixes of each other, and contain the bytes that rows escape. */
    private static final List<Key> KEYS = keysOf(new byte[] {0, 1, 'a', -1});

    private final Groups groups;
    private final StoreClient client;
    private final Overseer overseer;
    private final SerialStore store;
    private final SimRandom random;
    private final int valueBytes;
    private int running;

    Caller(final Groups groups, final Overseer overseer, final SimRandom random, final int valueBytes) {
        this.groups = groups;
        this.overseer = overseer;
        this.random = random;
        this.valueBytes = valueBytes;
        client = new StoreClient(groups, () -> false);
        store = overseer.store;
    }

    private static List<Key> keysOf(final byte[] alphabet) {
        final List<Key> keys = new ArrayList<>(List.of(Key.FIRST));
        for (int i = 0; keys.get(i).bytes().length < 3; i++) {
            for (final byte last : alphabet) {
                final byte[] longer = keys.get(i).next().bytes();
                longer[longer.length - 1] = last;
                keys.add(Key.of(longer));
            }
        }
        return keys.stream().sorted().toList();
    }

    int running() {
        return running;
    }

    /** Starts one call. */
    void call() {
        final int kind = random.below(100);
        Futures.ignore(track(
                kind < 20 ? plainGet() : kind < 21 ? readSnapshot(random.between(0, 800) * MILLI_NS) : transact()));
    }

    CompletableFuture<?> track(final CompletableFuture<?> call) {
        running++;
        return call.whenComplete((result, error) -> {
            running--;
            if (error != null) {
                final Throwable cause = Futures.causeOf(error);
                overseer.count(cause.getClass().getSimpleName());
                overseer.judge.require(
                        cause instanceof ClientException, Invariant.SOUND, () -> "a caller gets " + cause);
            }
        });
    }

    /** All callers prefer the same few keys for a while. So ranges get busy and split, and then get quiet and merge. */
    private int nextKeyIndex() {
        final int period = (int) (overseer.judge.scheduler().nowNs() / BUSY_PERIOD_NS);
        return (period * 37 + random.below(random.happens(0.03) ? KEYS.size() : 16)) % KEYS.size();
    }

    Key nextKey() {
        return KEYS.get(nextKeyIndex());
    }

    private CompletableFuture<?> plainGet() {
        final Key key = nextKey();
        final long acked = store.ackedVersion();
        return client.getAsync(key.bytes())
                .thenAccept(value -> store.checkPlainGet(seen(key, new TreeMap<>(), value), acked));
    }

    private static SerialStore.Seen seen(final Key key, final NavigableMap<Key, byte[]> own, final byte[] value) {
        return new SerialStore.Seen(
                Span.of(key), false, 1, own, value == null ? List.of() : List.of(Map.entry(key.bytes(), value)));
    }

    /** Reads all keys in pages, as a backup does. */
    CompletableFuture<?> readSnapshot(final long pauseNs) {
        final long acked = store.ackedVersion();
        final boolean isBackward = random.happens(0.5);
        final Span[] rest = {Span.ALL};
        return client.snapshotAsync().thenCompose(snapshot -> {
            store.checkFresh(snapshot.version(), acked);
            return Futures.repeat(() -> groups.pause(pauseNs)
                            .thenCompose(none -> scan(snapshot, rest[0], isBackward, 4, new TreeMap<>()))
                            .thenApply(seen -> {
                                store.checkRead(seen, snapshot.version());
                                if (seen.found().isEmpty()) {
                                    overseer.count("snapshots");
                                    return false;
                                }
                                final Key last = Key.of(seen.found()
                                        .get(seen.found().size() - 1)
                                        .getKey());
                                rest[0] = rest[0].after(rest[0].through(last, isBackward), isBackward);
                                return true;
                            }))
                    .whenComplete((none, error) -> snapshot.close());
        });
    }

    private static CompletableFuture<SerialStore.Seen> scan(
            final KeyReader reader,
            final Span span,
            final boolean isBackward,
            final int limit,
            final NavigableMap<Key, byte[]> own) {
        final byte[] until = span.until().isEnd() ? null : span.until().bytes();
        return (isBackward
                        ? reader.scanBackwardAsync(span.from().bytes(), until, limit)
                        : reader.scanAsync(span.from().bytes(), until, limit))
                .thenApply(found -> new SerialStore.Seen(span, isBackward, limit, own, found));
    }

    private CompletableFuture<?> transact() {
        final List<BiFunction<Transaction, SerialStore.Try, CompletableFuture<?>>> steps = new ArrayList<>();
        for (int left = 1 + random.below(5); left > 0; left--) {
            steps.add(nextStep());
        }
        final SerialStore.Run run = store.beginRun();
        return client.runAsync(tx -> {
                    final SerialStore.Try attempt = store.beginAttempt(run, Attempts.idOf(tx));
                    CompletableFuture<?> done = Futures.done();
                    for (final BiFunction<Transaction, SerialStore.Try, CompletableFuture<?>> step : steps) {
                        done = done.thenCompose(none -> step.apply(tx, attempt));
                    }
                    return done.thenApply(none -> attempt);
                })
                .whenComplete((attempt, error) -> {
                    if (error == null) {
                        store.onReturned(attempt);
                    } else {
                        store.onFailed(run, Futures.causeOf(error));
                    }
                });
    }

    private BiFunction<Transaction, SerialStore.Try, CompletableFuture<?>> nextStep() {
        final int index = nextKeyIndex();
        final Key key = KEYS.get(index);
        final int kind = random.below(100);
        if (kind < 30) {
            return (tx, attempt) -> onRead(
                    attempt,
                    tx.getAsync(key.bytes()).thenApply(value -> seen(key, new TreeMap<>(attempt.writes), value)));
        }
        if (kind < 50) {
            final int endIndex = index + random.below(12);
            final Span span = new Span(key, endIndex < KEYS.size() ? KEYS.get(endIndex) : Key.END);
            final int limit = 1 + random.below(6);
            return (tx, attempt) ->
                    onRead(attempt, scan(tx, span, kind % 2 == 0, limit, new TreeMap<>(attempt.writes)));
        }
        if (kind == 50) {
            final long pauseNs = random.exponential(random.happens(0.1) ? 3e9 : 30e6);
            return (tx, attempt) -> groups.pause(pauseNs);
        }
        final int length = kind < 70 ? -1 : Integer.BYTES + random.below(valueBytes);
        return (tx, attempt) -> {
            if (length < 0) {
                tx.delete(key.bytes());
                attempt.writes.put(key, null);
            } else {
                final byte[] value = ByteBuffer.allocate(length)
                        .putInt((int) random.nextLong())
                        .array();
                tx.put(key.bytes(), value);
                attempt.writes.put(key, value);
            }
            return Futures.done();
        };
    }

    private CompletableFuture<?> onRead(final SerialStore.Try attempt, final CompletableFuture<SerialStore.Seen> read) {
        return read.thenAccept(seen -> {
            store.checkRead(seen, attempt.readVersion);
            attempt.reads.add(seen);
        });
    }

    void put(final Key key, final int length) {
        final SerialStore.Run run = store.beginRun();
        Futures.ignore(track(client.runAsync(tx -> {
            store.beginAttempt(run, Attempts.idOf(tx)).writes.put(key, new byte[length]);
            tx.put(key.bytes(), new byte[length]);
            return Futures.done();
        })));
    }

    /** Reads and writes one key in a function that takes a while. */
    CompletableFuture<?> update(final long pauseNs) {
        final Key key = Key.FIRST;
        final SerialStore.Run run = store.beginRun();
        return track(client.runAsync(tx -> {
            final SerialStore.Try attempt = store.beginAttempt(run, Attempts.idOf(tx));
            return onRead(attempt, tx.getAsync(key.bytes()).thenApply(value -> seen(key, new TreeMap<>(), value)))
                    .thenCompose(none -> groups.pause(pauseNs))
                    .thenRun(() -> {
                        attempt.writes.put(
                                key,
                                ByteBuffer.allocate(Integer.BYTES)
                                        .putInt((int) random.nextLong())
                                        .array());
                        tx.put(key.bytes(), attempt.writes.get(key));
                    });
        }));
    }

    /** Checks the store after the faults have ended. {@code groupsLeft} names the replicas of ranges that have ended, or returns null. */
    void checkCalm(final Supplier<Integer> callsLeft, final Supplier<String> groupsLeft) {
        final Judge judge = overseer.judge;
        judge.await(120, () -> callsLeft.get() == 0 ? null : "calls are running: count=" + callsLeft.get());
        // The pin of a killed client lasts for a minute.
        judge.await(120, overseer::unfinished);
        final CompletableFuture<?> checked = readSnapshot(0).thenCompose(none -> update(0));
        judge.await(30, () -> checked.isDone() ? null : "the last reads are running");
        judge.require(!checked.isCompletedExceptionally(), Invariant.CALM, () -> "the last reads fail: " + checked);
        judge.await(120, this::unrest);
        judge.await(60, groupsLeft);
    }

    /** Without requests, the ranges must stop splitting and merging. */
    private String unrest() {
        final long nowNs = overseer.judge.scheduler().nowNs();
        return nowNs - overseer.reshapedNs() > REST_NS ? null : "ranges still change: " + overseer.serving();
    }
}
