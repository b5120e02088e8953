package io.balsa.faults.etcd;

import static io.balsa.simulation.SimViolation.require;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;

/**
 * Records what clients have seen, and checks it. The events of the store give its state at each revision. The history is linearizable if
 * each answer fits the state at its revision, and if the revisions of the answers agree with the order of the calls in time.
 *
 * <p>Threading: any thread adds; one thread checks at the end.
 */
final class EtcdHistory {
    private static final String LINEARIZABILITY = "linearizability";

    /**
     * A call with its answer.
     *
     * @param isWrite whether the call has created its revision
     * @param check gets the states before and at the revision
     */
    record Answered(
            String name, long startNs, long endNs, long revision, boolean isWrite, BiPredicate<State, State> check) {}

    /** The records at a revision. */
    record State(SortedMap<String, KeyValue> records) {
        /** Returns the records whose keys start with a text. */
        List<KeyValue> under(final String prefix) {
            return List.copyOf(
                    records.subMap(prefix, prefix + Character.MAX_VALUE).values());
        }

        /** Returns 0 if there is no such key. */
        long modRevision(final String key) {
            return records.getOrDefault(key, KeyValue.getDefaultInstance()).getModRevision();
        }

        String value(final String key) {
            return records.getOrDefault(key, KeyValue.getDefaultInstance())
                    .getValue()
                    .toStringUtf8();
        }

        /** Returns the key of the client that holds a lock, or an empty text. */
        String holder(final String prefix) {
            return under(prefix).stream()
                    .min(Comparator.comparingLong(KeyValue::getCreateRevision))
                    .map(found -> found.getKey().toStringUtf8())
                    .orElse("");
        }
    }

    private final Queue<Answered> calls = new ConcurrentLinkedQueue<>();

    /** For keys with a lease: the time until which the store has promised to keep them, and when a watcher first saw their end. */
    private final Map<String, Long> promisedNs = new ConcurrentHashMap<>();

    private final Map<String, Long> deletedNs = new ConcurrentHashMap<>();

    private final AtomicLong callCount = new AtomicLong();
    private final AtomicLong expiredCount = new AtomicLong();
    private volatile long lastWriteBeginNs = System.nanoTime();

    /** Adds a call that has just got its answer. */
    void add(
            final String name,
            final long startNs,
            final long revision,
            final boolean isWrite,
            final BiPredicate<State, State> check) {
        calls.add(new Answered(name, startNs, System.nanoTime(), revision, isWrite, check));
        callCount.incrementAndGet();
        if (isWrite) {
            lastWriteBeginNs = startNs;
        }
    }

    void onPromise(final String key, final long untilNs) {
        promisedNs.put(key, untilNs);
    }

    void onDelete(final String key) {
        if (deletedNs.putIfAbsent(key, System.nanoTime()) == null && promisedNs.containsKey(key)) {
            expiredCount.incrementAndGet();
        }
    }

    boolean hasWriteSince(final long timeNs) {
        return lastWriteBeginNs > timeNs;
    }

    long callCount() {
        return callCount.get();
    }

    long expiredCount() {
        return expiredCount.get();
    }

    /** Writes one map of EDN for each call. */
    void write(final Path file) throws IOException {
        Files.write(
                file,
                calls.stream()
                        .map(call -> "{:f \"%s\", :start %d, :end %d, :revision %d, :write %b}"
                                .formatted(call.name, call.startNs, call.endNs, call.revision, call.isWrite))
                        .toList());
    }

    /** @param events all events of the store, up to a revision after those of all calls */
    void check(final List<Event> events) {
        checkOrder();
        checkStates(events);
        promisedNs.forEach((key, untilNs) -> require(
                deletedNs.getOrDefault(key, untilNs) - untilNs >= 0,
                "leases",
                "a lease has ended early: key=%s, ms=%d",
                key,
                (untilNs - deletedNs.getOrDefault(key, untilNs)) / 1_000_000));
    }

    private void checkOrder() {
        final List<Answered> byEnd = sorted(Answered::endNs);
        int ended = 0;
        long known = 0;
        for (final Answered call : sorted(Answered::startNs)) {
            for (; byEnd.get(ended).endNs < call.startNs; ended++) {
                known = Math.max(known, byEnd.get(ended).revision);
            }
            require(
                    call.revision >= (call.isWrite ? known + 1 : known),
                    LINEARIZABILITY,
                    "a call misses what an earlier one has seen: call=%s, revision=%d, seen=%d",
                    call.name,
                    call.revision,
                    known);
        }
    }

    private List<Answered> sorted(final ToLongFunction<Answered> key) {
        return calls.stream().sorted(Comparator.comparingLong(key)).toList();
    }

    /** Walks through the revisions. Each written value is unique for its key, so a repeated one was applied twice. */
    private void checkStates(final List<Event> events) {
        final Set<List<ByteString>> written = new HashSet<>();
        State before = new State(new TreeMap<>());
        State after = before;
        long revision = 1;
        int next = 0;
        for (final Answered call : sorted(Answered::revision)) {
            for (; revision < call.revision; revision++) {
                before = after;
                after = new State(new TreeMap<>(before.records));
                final int first = next;
                for (; next < events.size() && events.get(next).getKv().getModRevision() == revision + 1; next++) {
                    apply(events.get(next), after, written);
                }
                require(next > first, "watches", "a revision has no event: revision=%d", revision + 1);
            }
            require(
                    call.check.test(before, after),
                    LINEARIZABILITY,
                    "an answer does not fit the state: call=%s, revision=%d",
                    call.name,
                    revision);
        }
    }

    private static void apply(final Event event, final State state, final Set<List<ByteString>> written) {
        final KeyValue changed = event.getKv();
        final String key = changed.getKey().toStringUtf8();
        if (event.getType() == Event.EventType.DELETE) {
            require(state.records.remove(key) != null, "watches", "a missing key is deleted: %s", changed);
            return;
        }
        state.records.put(key, changed);
        require(
                changed.getValue().isEmpty() || written.add(List.of(changed.getKey(), changed.getValue())),
                "exactly once",
                "a write is applied again: %s",
                changed);
    }
}
