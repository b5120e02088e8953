package io.balsa.ranges.simulation;

import io.balsa.ranges.CallLimits;
import io.balsa.ranges.client.Attempts;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.simulation.SimRandom;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Makes random transactions, plain gets and long reads of a snapshot with the real client. It also does what careless callers do: it leaves
 * work open, returns futures, cancels calls, uses ended transactions, and never closes some snapshots.
 */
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
    private final Steps steps;
    private int running;

    Caller(final Groups groups, final Overseer overseer, final SimRandom random, final int valueBytes) {
        this.groups = groups;
        this.overseer = overseer;
        this.random = random;
        this.valueBytes = valueBytes;
        client = new StoreClient(groups, () -> false);
        store = overseer.store;
        steps = new Steps(store);
        Attempts.watch(client, store::onSent);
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
        if (kind < 21) {
            Futures.ignore(track(kind < 20 ? plainGet() : readSnapshot(random.between(0, 800) * MILLI_NS)));
            return;
        }
        // Calls that begin together are often ready together.
        for (int left = kind < (overseer.isRoomy ? 50 : 24) ? 7 : 1; left > 0; left--) {
            Futures.ignore(transact());
        }
    }

    CompletableFuture<?> track(final CompletableFuture<?> call) {
        running++;
        return call.whenComplete((result, error) -> {
            running--;
            if (error != null) {
                final Throwable cause = Futures.causeOf(error);
                overseer.count(cause.getClass().getSimpleName());
                overseer.judge.require(SerialStore.isExpected(cause), Invariant.SOUND, () -> "a caller gets " + cause);
            }
        });
    }

    /** All callers prefer the same few keys for a while. So ranges get busy and split, and then get quiet and merge. */
    private int nextKeyIndex() {
        final int period = (int) (overseer.judge.scheduler().nowNs() / BUSY_PERIOD_NS);
        return (period * 37 + random.below(overseer.isRoomy || random.happens(0.03) ? KEYS.size() : 16)) % KEYS.size();
    }

    Key nextKey() {
        return KEYS.get(nextKeyIndex());
    }

    private CompletableFuture<?> plainGet() {
        final Key key = nextKey();
        final long acked = store.ackedVersion();
        return client.getAsync(key.bytes())
                .thenAccept(value -> store.checkPlainGet(Steps.seen(key, List.of(), value), acked));
    }

    /** Reads all keys in pages, as a backup does. */
    CompletableFuture<?> readSnapshot(final long pauseNs) {
        final long acked = store.ackedVersion();
        final boolean isBackward = random.happens(0.5);
        final Span[] rest = {Span.ALL};
        return client.snapshotAsync().thenCompose(snapshot -> {
            store.checkFresh(snapshot.version(), acked);
            final Id pin = Attempts.pinOf(snapshot);
            return Futures.repeat(() -> groups.pause(pauseNs)
                            .thenCompose(none -> Steps.scan(snapshot, rest[0], isBackward, 4, List.of()))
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
                    .whenComplete((none, error) -> {
                        overseer.judge.require(
                                error == null
                                        || !error.getMessage().contains("no longer stored")
                                        || !overseer.holds(pin),
                                Invariant.HORIZON,
                                () -> "a snapshot with a pin fails: " + error);
                        if (pauseNs > 0 && !isOfFormatOne() && random.happens(0.1)) {
                            overseer.unclosed.add(snapshot);
                        } else {
                            snapshot.close();
                        }
                    });
        });
    }

    private boolean isOfFormatOne() {
        return groups instanceof FormatOneGroups;
    }

    /** Ends snapshots of any client, as an operator does. */
    CompletableFuture<?> endSnapshots(final double share) {
        final RegisterClient register = new RegisterClient(groups);
        return Futures.all(overseer.pins().stream()
                .filter(pin -> random.happens(share))
                .map(register::unpin)
                .toList());
    }

    private CompletableFuture<?> transact() {
        final List<Steps.Step> plan = new ArrayList<>();
        for (int left = 1 + random.below(overseer.isRoomy ? 2 : 5); left > 0; left--) {
            plan.add(nextStep());
        }
        final int habit = random.below(100);
        final CallLimits limits = habit < 3
                ? CallLimits.within(Duration.ofNanos(1 + random.exponential(60e6)))
                : new CallLimits(null, habit < 6 ? 1 + random.below(2) : Integer.MAX_VALUE);
        return run(limits, plan, habit % 10 == 0, habit >= 94 ? random.exponential(6e6) : -1);
    }

    /**
     * @param leavesOpen whether the function returns before its steps have run
     * @param cancelNs the time until the call is cancelled, or -1
     */
    private CompletableFuture<?> run(
            final CallLimits limits, final List<Steps.Step> plan, final boolean leavesOpen, final long cancelNs) {
        final SerialStore.Run run = store.beginRun();
        final List<SerialStore.Try> attempts = new ArrayList<>();
        final boolean beginsWithRead = leavesOpen && random.happens(0.5);
        final CompletableFuture<Object> call = client.runAsync(limits, Futures::done, tx -> {
            final SerialStore.Try attempt = store.beginAttempt(run, tx);
            attempts.add(attempt);
            CompletableFuture<?> done = beginsWithRead ? steps.get(nextKey()).apply(attempt) : Futures.done();
            for (final Steps.Step step : plan) {
                done = done.thenCompose(none -> step.apply(attempt).thenApply(any -> none));
            }
            final CompletableFuture<Object> all = done.thenApply(none -> attempt.isComplete = true);
            // Only a future that is derived from a read is known to the store, unless it is the result.
            return leavesOpen
                    ? CompletableFuture.completedFuture(beginsWithRead && !all.isDone() ? "" : resultOf(all))
                    : all;
        });
        if (cancelNs >= 0) {
            Futures.ignore(groups.pause(cancelNs).thenRun(() -> overseer.count("cancel " + call.cancel(true))));
        }
        return track(call.whenComplete((result, error) -> {
            if (error != null) {
                store.onFailed(run, Futures.causeOf(error));
                return;
            }
            overseer.judge.require(attempts.size() <= limits.maxAttempts(), Invariant.SOUND, () -> "too many attempts");
            store.onReturned(attempts.get(attempts.size() - 1));
            attempts.forEach(this::callLate);
        }));
    }

    /** A failure that the function could see before its return is its own affair, so it passes that on. */
    private static Object resultOf(final CompletableFuture<Object> all) {
        return all.isDone() ? all.join() : all;
    }

    private void callLate(final SerialStore.Try attempt) {
        final CompletableFuture<?> late = Futures.call(
                () -> nextChange(nextKeyIndex(), 60 + random.below(40)).apply(attempt));
        overseer.judge.require(
                late.isCompletedExceptionally(), Invariant.ONCE, () -> "an ended transaction takes a call");
    }

    private Span spanFrom(final int index, final int mostKeys) {
        final int endIndex = index + random.below(mostKeys);
        return new Span(KEYS.get(index), endIndex < KEYS.size() ? KEYS.get(endIndex) : Key.END);
    }

    private Steps.Step nextStep() {
        final int index = nextKeyIndex();
        final int kind = random.below(100);
        if (kind < 28) {
            return steps.get(KEYS.get(index));
        }
        if (kind < 48) {
            return steps.scan(
                    spanFrom(index, overseer.isRoomy ? 5 : 12), kind % 2 == 0, 1 + random.below(6), kind < 45);
        }
        if (kind == 48) {
            final long pauseNs = random.exponential(random.happens(0.1) ? 3e9 : 30e6);
            return attempt -> groups.pause(pauseNs);
        }
        if (kind == 49 && random.happens(0.5)) {
            return attempt -> {
                throw new SerialStore.Refusal();
            };
        }
        return nextChange(index, kind);
    }

    private Steps.Step nextChange(final int index, final int kind) {
        if (kind < 62) {
            return steps.delete(KEYS.get(index));
        }
        if (kind < 75 && !isOfFormatOne()) {
            final Span span = spanFrom(index, random.happens(0.1) ? 60 : 8);
            return kind < 64 && !span.isEmpty() ? steps.clear(span) : steps.add(KEYS.get(index), random.nextLong());
        }
        return putUnique(KEYS.get(index), random.below(valueBytes));
    }

    private Steps.Step putUnique(final Key key, final int length) {
        return attempt -> steps.put(
                        key,
                        ByteBuffer.allocate(Integer.BYTES + length)
                                .putInt((int) random.nextLong())
                                .array())
                .apply(attempt);
    }

    CompletableFuture<?> run(final Steps.Step... plan) {
        return run(CallLimits.NONE, List.of(plan), false, -1);
    }

    Steps steps() {
        return steps;
    }

    void put(final Key key, final int length) {
        Futures.ignore(run(steps.put(key, new byte[length])));
    }

    /** Reads and writes one key in a function that takes a while. */
    CompletableFuture<?> update(final long pauseNs) {
        return run(steps.get(Key.FIRST), attempt -> groups.pause(pauseNs), putUnique(Key.FIRST, 0));
    }

    /** Checks the store after the faults have ended. {@code groupsLeft} names the replicas of ranges that have ended, or returns null. */
    void checkCalm(final Supplier<Integer> callsLeft, final Supplier<String> groupsLeft) {
        final Judge judge = overseer.judge;
        judge.await(120, () -> callsLeft.get() == 0 ? null : "calls are running: count=" + callsLeft.get());
        Futures.ignore(endSnapshots(1));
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
