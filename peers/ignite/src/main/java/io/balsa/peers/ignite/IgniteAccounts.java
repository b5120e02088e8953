package io.balsa.peers.ignite;

import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ignite.client.IgniteClient;
import org.apache.ignite.table.RecordView;
import org.apache.ignite.table.Tuple;
import org.apache.ignite.tx.Transaction;
import org.apache.ignite.tx.TransactionOptions;

/** The accounts in Ignite, through the binary record view of its client. That view needs neither SQL nor reflection. */
final class IgniteAccounts implements Bank.Accounts {
    private static final int BATCH = 1_000;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long FIRST_PAUSE_US = Long.parseLong(IgniteSystem.env("PAUSE", "4000"));
    private static final int MOST_DOUBLINGS = 6;
    private static final boolean ALL = IgniteSystem.env("ALL", "0").equals("1");

    private final IgniteClient client;
    private final RecordView<Tuple> table;
    private final int count;
    private final AtomicLong retries = new AtomicLong();

    /** Takes over the client. */
    IgniteAccounts(final IgniteClient client, final int count) {
        this.client = client;
        this.count = count;
        table = client.tables().table("accounts").recordView();
    }

    /** Creates all accounts. */
    void open() {
        batches().forEach(batch -> table.upsertAll(null, batch.mapToObj(id -> row(id, Account.OPENING)).toList()));
    }

    @Override
    public CompletableFuture<?> transfer(final int from, final int to, final long amount) {
        return run(tx -> book(tx, from, to, amount), 0, System.nanoTime());
    }

    private CompletableFuture<Void> book(final Transaction tx, final int from, final int to, final long amount) {
        if (ALL) {
            return table.getAllAsync(tx, List.of(key(from), key(to))).thenCompose(rows -> table.upsertAllAsync(
                tx, List.of(row(from, account(rows.get(0)).book(-amount)), row(to, account(rows.get(1)).book(amount)))));
        }
        return CompletableFuture.allOf(book(tx, from, -amount), book(tx, to, amount));
    }

    private CompletableFuture<Void> book(final Transaction tx, final int id, final long amount) {
        return table.getAsync(tx, key(id)).thenCompose(row -> table.upsertAsync(tx, row(id, account(row).book(amount))));
    }

    /** Ignite's own {@code runInTransactionAsync} retries without a pause, so conflicting transactions keep aborting each other. */
    private CompletableFuture<Void> run(final Function<Transaction, CompletableFuture<Void>> work, final int attempt, final long startNs) {
        return client.transactions().beginAsync().thenCompose(tx -> work.apply(tx)
                .handle((done, error) -> error == null
                        ? tx.commitAsync()
                        : tx.rollbackAsync().thenCompose(undone -> System.nanoTime() - startNs > PATIENCE_NS
                                ? CompletableFuture.<Void>failedFuture(error)
                                : pause(attempt).thenCompose(over -> run(work, attempt + 1, startNs))))
                .thenCompose(outcome -> outcome));
    }

    private CompletableFuture<Boolean> pause(final int attempt) {
        retries.incrementAndGet();
        final long micros = ThreadLocalRandom.current().nextLong(FIRST_PAUSE_US << Math.min(attempt, MOST_DOUBLINGS));
        return new CompletableFuture<Boolean>().completeOnTimeout(true, micros, TimeUnit.MICROSECONDS);
    }

    @Override
    public Account sum() {
        System.err.println("retries: " + retries);
        final Transaction tx = client.transactions().begin(new TransactionOptions().readOnly(true));
        final Account sum = batches()
                .flatMap(batch -> table.getAll(tx, batch.mapToObj(IgniteAccounts::key).toList()).stream())
                .filter(Objects::nonNull)
                .map(IgniteAccounts::account)
                .reduce(new Account(0, 0), Account::plus);
        tx.commit();
        return sum;
    }

    private Stream<IntStream> batches() {
        return IntStream.iterate(0, first -> first < count, first -> first + BATCH)
                .mapToObj(first -> IntStream.range(first, Math.min(count, first + BATCH)));
    }

    private static Tuple key(final int id) {
        return Tuple.create().set("ID", id);
    }

    private static Tuple row(final int id, final Account account) {
        return key(id).set("BALANCE", account.balance()).set("BOOKINGS", account.bookings());
    }

    private static Account account(final Tuple row) {
        return new Account(row.longValue("BALANCE"), row.longValue("BOOKINGS"));
    }

    @Override
    public void close() {
        client.close();
    }
}
