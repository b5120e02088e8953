package io.balsa.faults.ranges;

import static io.balsa.faults.ranges.Texts.bytes;
import static io.balsa.faults.ranges.Texts.number;

import io.balsa.ranges.KeyReader;
import io.balsa.ranges.Keys;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.Transaction;
import io.balsa.simulation.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transfers money between accounts, and checks the sum in every read of all accounts, also in a run of a function that does not commit. An
 * empty account has no key. A <em>ledger</em> does the same with adds and clears.
 */
final class BankWork {
    static final int ACCOUNTS = 16;

    private static final long TOTAL = 1_000;
    private static final String LEDGER = "ledger";
    private static final int COUNTERS = 4;
    private static final int FILLERS = 600;
    private static final int LARGEST_TRANSFER = 100;

    /** Longer than the store keeps old versions without a snapshot. */
    private static final long LONGEST_SNAPSHOT_NS = TimeUnit.SECONDS.toNanos(12);

    private final Caller caller;

    BankWork(final Caller caller) {
        this.caller = caller;
    }

    static String keyOf(final int account) {
        return "bank/" + (char) ('a' + account);
    }

    static void open(final Transaction tx) {
        IntStream.range(0, ACCOUNTS)
                .forEach(account -> set(tx, account, TOTAL / ACCOUNTS + (account == 0 ? TOTAL % ACCOUNTS : 0)));
    }

    void callOnce() {
        final SimRandom random = caller.random;
        final boolean isBackward = random.happens(0.5);
        if (random.happens(0.3)) {
            caller.call(List.of(), () -> caller.store.run(tx -> audit(tx, isBackward)));
            return;
        }
        final int from = random.below(ACCOUNTS);
        final int to = random.below(ACCOUNTS);
        final int wanted = 1 + random.below(LARGEST_TRANSFER);
        final boolean audits = random.happens(0.1);
        if (random.happens(0.4)) {
            callOnLedger();
            return;
        }
        caller.write(List.of(), tx -> {
            final long balance = get(tx, from);
            final long amount = Math.min(balance, wanted);
            set(tx, from, balance - amount);
            set(tx, to, get(tx, to) + amount);
            return audits ? audit(tx, isBackward) : List.of();
        });
    }

    /** Moves an amount between two counters without reading them, or clears all counters. Either way, their sum stays 0. */
    private void callOnLedger() {
        final SimRandom random = caller.random;
        final byte[] from = Keys.of(LEDGER, random.below(COUNTERS));
        final byte[] to = Keys.of(LEDGER, random.below(COUNTERS));
        final long amount = random.nextLong();
        final boolean clears = random.happens(0.05);
        final boolean audits = random.happens(0.2);
        caller.write(List.of(), tx -> {
            tx.add(from, -amount);
            tx.add(to, amount);
            if (clears) {
                tx.clear(Keys.of(LEDGER), Keys.endOf(LEDGER));
                // More than a commit deletes at once.
                IntStream.range(0, FILLERS)
                        .forEach(filler -> tx.add(Keys.of(LEDGER, COUNTERS + filler), filler % 2 * 2 - 1));
            }
            if (audits) {
                auditLedger(tx.withoutConflicts());
            }
            return List.of();
        });
    }

    private void auditLedger(final KeyReader reader) {
        final long sum = reader.scan(Keys.of(LEDGER), Keys.endOf(LEDGER), Integer.MAX_VALUE).stream()
                .mapToLong(entry -> Transaction.numberOf(entry.getValue()))
                .sum();
        caller.require(
                sum == 0, () -> "the sum of the counters is wrong: found=" + sum + ", version=" + reader.version());
    }

    /** The ledger has several pages. */
    private void checkStreams(final Snapshot snapshot) {
        final byte[] from = Keys.of(LEDGER);
        final byte[] until = Keys.endOf(LEDGER);
        caller.require(
                textsOf(snapshot.stream(from, until))
                                .equals(textsOf(snapshot.scan(from, until, Integer.MAX_VALUE).stream()))
                        && textsOf(snapshot.streamBackward(from, until))
                                .equals(textsOf(snapshot.scanBackward(from, until, Integer.MAX_VALUE).stream())),
                () -> "a stream differs from a scan: version=" + snapshot.version());
    }

    private static List<String> textsOf(final Stream<Map.Entry<byte[], byte[]>> entries) {
        return entries.map(entry -> Keys.parts(entry.getKey()) + "=" + Transaction.numberOf(entry.getValue()))
                .toList();
    }

    /** Reads some accounts from a snapshot at once, and the others when the store has changed, or when the run ends. */
    void auditSlowly(final CompletableFuture<Void> end) {
        final int early = caller.random.below(ACCOUNTS);
        final long waitNs = caller.random.between(0, LONGEST_SNAPSHOT_NS);
        caller.call(List.of(), () -> {
            try (Snapshot snapshot = caller.store.snapshot()) {
                final List<Long> balances = new ArrayList<>();
                IntStream.range(0, early).forEach(account -> balances.add(get(snapshot, account)));
                end.copy().completeOnTimeout(null, waitNs, TimeUnit.NANOSECONDS).join();
                IntStream.range(early, ACCOUNTS).forEach(account -> balances.add(get(snapshot, account)));
                checkSum(snapshot, balances);
                auditLedger(snapshot);
                checkStreams(snapshot);
                return audit(snapshot, false);
            }
        });
    }

    /** Returns no steps, because it reads no list. */
    List<ListStep> audit(final KeyReader reader, final boolean isBackward) {
        final Map<String, String> found = caller.scan(reader, keyOf(0), keyOf(ACCOUNTS), isBackward, Integer.MAX_VALUE);
        checkSum(
                reader,
                IntStream.range(0, ACCOUNTS)
                        .mapToObj(account -> Long.valueOf(found.getOrDefault(keyOf(account), "0")))
                        .toList());
        return List.of();
    }

    private void checkSum(final KeyReader reader, final List<Long> balances) {
        final long sum = balances.stream().mapToLong(Long::longValue).sum();
        caller.require(
                sum == TOTAL,
                () -> "the sum of the accounts is wrong: expected=" + TOTAL + ", found=" + sum + ", version="
                        + reader.version() + ", balances=" + balances);
    }

    private static long get(final KeyReader reader, final int account) {
        return number(reader.get(bytes(keyOf(account))));
    }

    private static void set(final Transaction tx, final int account, final long balance) {
        if (balance == 0) {
            tx.delete(bytes(keyOf(account)));
        } else {
            tx.put(bytes(keyOf(account)), bytes(balance));
        }
    }
}
