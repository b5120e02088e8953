package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

/**
 * Records what clients have seen, and checks it. The events of the store give its state at each revision. The history is linearizable if
 * each answer fits the state at its revision, and if the revisions of the answers agree with the order of the calls in time.
 *
 * <p>Threading: any thread adds; one thread checks at the end.
 */
final class FaultHistory {
    /**
     * A call with its answer.
     *
     * @param isWrite whether the call has created its revision
     * @param check gets the states before and at the revision
     */
    record Answered(long startNs, long endNs, long revision, boolean isWrite, BiConsumer<State, State> check) {}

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

    /** Adds a call that has just got its answer. */
    void add(final long startNs, final long revision, final boolean isWrite, final BiConsumer<State, State> check) {
        calls.add(new Answered(startNs, System.nanoTime(), revision, isWrite, check));
    }

    void onPromise(final String key, final long untilNs) {
        promisedNs.put(key, untilNs);
    }

    void onDelete(final String key) {
        deletedNs.putIfAbsent(key, System.nanoTime());
    }

    int callCount() {
        return calls.size();
    }

    long expiredCount() {
        return promisedNs.keySet().stream().filter(deletedNs::containsKey).count();
    }

    /** @param events all events of the store, up to a revision after those of all calls */
    void check(final List<Event> events) {
        final List<State> states = states(events);
        final List<Answered> byEnd = new ArrayList<>(calls);
        byEnd.sort(Comparator.comparingLong(Answered::endNs));
        final List<Answered> byStart = new ArrayList<>(calls);
        byStart.sort(Comparator.comparingLong(Answered::startNs));
        int ended = 0;
        long known = 0;
        for (final Answered call : byStart) {
            for (; byEnd.get(ended).endNs < call.startNs; ended++) {
                known = Math.max(known, byEnd.get(ended).revision);
            }
            assertThat(call.revision)
                    .as("a call sees what an earlier one has seen")
                    .isGreaterThanOrEqualTo(call.isWrite ? known + 1 : known);
            call.check.accept(states.get((int) call.revision - 1), states.get((int) call.revision));
        }
        promisedNs.forEach((key, untilNs) -> assertThat(deletedNs.getOrDefault(key, untilNs) - untilNs)
                .as("the lease of %s does not end early", key)
                .isNotNegative());
    }

    /** Returns the states by their revisions. Each written value is unique for its key, so a repeated one was applied twice. */
    private static List<State> states(final List<Event> events) {
        final List<State> states = new ArrayList<>(List.of(new State(new TreeMap<>()), new State(new TreeMap<>())));
        final Map<List<Object>, Long> written = new HashMap<>();
        for (final Event event : events) {
            final KeyValue changed = event.getKv();
            if (changed.getModRevision() == states.size()) {
                states.add(new State(new TreeMap<>(states.get(states.size() - 1).records)));
            }
            assertThat(changed.getModRevision()).as("no revision is missing").isEqualTo(states.size() - 1);
            final SortedMap<String, KeyValue> records = states.get(states.size() - 1).records;
            if (event.getType() == Event.EventType.DELETE) {
                assertThat(records.remove(changed.getKey().toStringUtf8())).isNotNull();
                continue;
            }
            records.put(changed.getKey().toStringUtf8(), changed);
            if (!changed.getValue().isEmpty()) {
                assertThat(written.put(List.of(changed.getKey(), changed.getValue()), changed.getModRevision()))
                        .as("a write is applied once: %s", changed)
                        .isNull();
            }
        }
        return states;
    }
}
