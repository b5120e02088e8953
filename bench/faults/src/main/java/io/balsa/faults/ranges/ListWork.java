package io.balsa.faults.ranges;

import static io.balsa.faults.ranges.Texts.bytes;
import static io.balsa.faults.ranges.Texts.text;

import io.balsa.ranges.KeyReader;
import io.balsa.ranges.Transaction;
import io.balsa.simulation.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Appends to lists, and reads them with gets and scans. The lists in use change with time, so they stay short, and scans meet new keys. */
final class ListWork {
    static final int ACTIVE_LISTS = 10;

    private static final long NEW_LIST_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final int MOST_STEPS = 4;
    private static final int LONGEST_SCAN = 6;

    private final Caller caller;
    private final long originNs;

    ListWork(final Caller caller, final long originNs) {
        this.caller = caller;
        this.originNs = originNs;
    }

    static String keyOf(final int list) {
        return String.format(Locale.ROOT, "list/%07d", list);
    }

    static int firstActive(final long originNs) {
        return (int) ((System.nanoTime() - originNs) / NEW_LIST_NS);
    }

    void callOnce() {
        final SimRandom random = caller.random;
        if (random.happens(0.15)) {
            final int list = anyList();
            caller.call(List.of(), () -> List.of(ListStep.read(list, text(caller.store.get(bytes(keyOf(list)))))));
            return;
        }
        final List<ListStep> appends = new ArrayList<>();
        final List<Function<Transaction, List<ListStep>>> plan = new ArrayList<>();
        for (int left = 1 + random.below(MOST_STEPS); left > 0; left--) {
            final int list = anyList();
            if (random.happens(0.45)) {
                final ListStep append = ListStep.append(list, caller.newElement());
                appends.add(append);
                plan.add(tx -> append(tx, append));
            } else if (random.happens(0.5)) {
                plan.add(tx -> List.of(ListStep.read(list, text(tx.get(bytes(keyOf(list)))))));
            } else {
                final int until = list + 1 + random.below(LONGEST_SCAN);
                final boolean isBackward = random.happens(0.5);
                final int limit = 1 + random.below(2 * LONGEST_SCAN);
                plan.add(tx -> scan(tx, list, until, isBackward, limit));
            }
        }
        final Function<Transaction, List<ListStep>> function =
                tx -> plan.stream().flatMap(step -> step.apply(tx).stream()).toList();
        if (appends.isEmpty()) {
            caller.call(appends, () -> caller.store.run(function));
        } else {
            caller.write(appends, function);
        }
    }

    private int anyList() {
        return firstActive(originNs) + caller.random.below(ACTIVE_LISTS);
    }

    private static List<ListStep> append(final Transaction tx, final ListStep append) {
        final byte[] key = bytes(keyOf(append.key()));
        final String before = text(tx.get(key));
        tx.put(key, bytes((before.isEmpty() ? "" : before + ",") + append.element()));
        return List.of(append);
    }

    List<ListStep> readAll(final KeyReader reader) {
        return scan(reader, 0, firstActive(originNs) + ACTIVE_LISTS, false, Integer.MAX_VALUE);
    }

    /** A scan reads each list that it passes, also those that do not exist. So a phantom is an anomaly like any other. */
    private List<ListStep> scan(
            final KeyReader reader, final int from, final int until, final boolean isBackward, final int limit) {
        final Map<String, String> found = caller.scan(reader, keyOf(from), keyOf(until), isBackward, limit);
        final String last =
                found.size() < limit ? null : List.copyOf(found.keySet()).get(limit - 1);
        return IntStream.range(from, until)
                .filter(list -> last == null
                        || (isBackward
                                ? keyOf(list).compareTo(last) >= 0
                                : keyOf(list).compareTo(last) <= 0))
                .mapToObj(list -> ListStep.read(list, found.getOrDefault(keyOf(list), "")))
                .toList();
    }
}
