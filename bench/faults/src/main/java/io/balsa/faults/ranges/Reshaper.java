package io.balsa.faults.ranges;

import static io.balsa.faults.ranges.Texts.bytes;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.faults.run.HostOperator;
import io.balsa.faults.run.Patience;
import io.balsa.faults.run.Site;
import io.balsa.faults.run.SpareGroups;
import io.balsa.ranges.RangeStatus;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.protocol.Route;
import io.balsa.rig.Background;
import io.balsa.simulation.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Gives the store reasons to split and merge the ranges in use, moves their replicas, and counts what it sees of that. Large values come and
 * go between the accounts and the lists, and one host after the other is emptied.
 *
 * <p>Threading: the thread of the run. The large values and the moves have a thread each.
 */
final class Reshaper {
    static final int SPLIT_BYTES = 32 << 10;

    private static final int FILLERS = 3;
    private static final long FILL_PAUSE_MS = 1_000;
    private static final long MOVE_PAUSE_MS = 5_000;
    private static final long MS_PER_CALL = 50;

    private final RangeStore store;
    private final Journal journal;
    private final HostOperator operator;
    private final Deque<byte[]> fillers = new ArrayDeque<>();
    private final Set<Integer> seenRanges = new HashSet<>();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean isStopped;
    private int ranges;
    private int tables;

    Reshaper(final RangeStore store, final Journal journal, final HostOperator operator) {
        this.operator = operator;
        this.journal = journal;
        this.store = store;
    }

    void start(final Site site, final long originNs) {
        final SimRandom places = site.random("fillers", 0);
        final SimRandom hosts = site.random("moves", 0);
        repeat(
                FILL_PAUSE_MS,
                () -> fill(
                        places.happens(0.5)
                                ? BankWork.keyOf(places.below(BankWork.ACCOUNTS))
                                : ListWork.keyOf(
                                        ListWork.firstActive(originNs) + places.below(2 * ListWork.ACTIVE_LISTS))));
        repeat(MOVE_PAUSE_MS, () -> operator.move(1 + hosts.below(site.servers().size())));
    }

    private void repeat(final long pauseMs, final Runnable step) {
        threads.add(Background.run(() -> {
            while (!isStopped) {
                try {
                    step.run();
                } catch (final ClientException expectedDuringFaults) {
                    // The run fails if too few steps succeed.
                }
                // On a slow machine, the steps must leave processor time for the clients.
                final long enoughCalls = journal.succeeded() + pauseMs / MS_PER_CALL;
                Patience.letPass(pauseMs);
                while (!isStopped && journal.succeeded() < enoughCalls) {
                    Patience.letPass(MS_PER_CALL);
                }
            }
        }));
    }

    private void fill(final String neighbour) {
        final byte[] key = bytes(neighbour + "/filler");
        fillers.add(key);
        final byte[] oldest = fillers.size() > FILLERS ? fillers.remove() : key;
        store.run(tx -> {
            tx.delete(oldest);
            tx.put(key, new byte[SPLIT_BYTES]);
            return null;
        });
        ranges();
    }

    void stop() {
        isStopped = true;
    }

    /** Stops, and waits for the last steps. A second call has no effect. */
    void finish() {
        if (!isStopped) {
            stop();
            threads.forEach(CompletableFuture::join);
            operator.endMoves();
        }
    }

    /** Writes a table behind all other keys, and waits until each row has a range. Clearing the table makes these ranges merge. */
    SpareGroups addTable(final int rows) {
        final String prefix = "~table/" + ++tables;
        final byte[] from = bytes(prefix + "/0");
        final byte[] until = bytes(prefix + "0");
        final List<Integer> ids = new ArrayList<>();
        Patience.insist(
                "a table is written",
                () -> store.run(tx -> {
                    for (int row = 0; row <= rows; row++) {
                        tx.put(bytes(prefix + "/" + row), new byte[SPLIT_BYTES * 3 / 4]);
                    }
                    return null;
                }));
        Patience.await("the table splits", () -> {
            ids.clear();
            ranges().stream()
                    .filter(range -> Arrays.compareUnsigned(range.from(), from) > 0)
                    .forEach(range -> ids.add(range.groupId()));
            return ids.size() >= rows ? "" : "ranges=" + ids;
        });
        // The first row may share its range with earlier keys, and the last one with later tables.
        return new SpareGroups(
                ids.subList(0, rows - 1),
                () -> store.run(tx -> {
                    tx.clear(from, until);
                    return null;
                }));
    }

    /** Returns the ranges of the directory, and counts the changes since the last call. */
    private List<RangeStatus> ranges() {
        final List<RangeStatus> now = store.ranges();
        synchronized (this) {
            now.forEach(range -> seenRanges.add(range.groupId()));
            ranges = now.size();
        }
        return now;
    }

    /** Returns an empty text if each range answers and has no lock, each group is healthy, and no host keeps a merged range. */
    String problem() {
        final Set<Integer> groupIds = new TreeSet<>(Set.of(Route.REGISTER_GROUP));
        for (final RangeStatus range : ranges()) {
            if (!range.problem().isEmpty() || range.locks() > 0) {
                return "range " + range.groupId() + ": locks=" + range.locks() + ", problem=" + range.problem();
            }
            groupIds.add(range.groupId());
        }
        final HostSurvey survey = operator.survey();
        final Set<Integer> storedIds = HostOperator.storedIds(survey);
        return storedIds.equals(groupIds)
                ? HostOperator.problemOf(survey)
                : "groups of the hosts=" + storedIds + ", of the directory=" + groupIds;
    }

    /** Returns lower bounds, because a range can come and go between two looks. */
    synchronized Map<String, Long> counts() {
        return Map.of(
                "calls",
                (long) journal.succeeded(),
                "splits",
                Math.max(0L, seenRanges.size() - 1),
                "merges",
                (long) seenRanges.size() - ranges,
                "moves",
                operator.moves());
    }
}
