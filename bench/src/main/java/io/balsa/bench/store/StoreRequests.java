package io.balsa.bench.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.kv.KvCompare;
import io.balsa.kv.KvCompare.Property;
import io.balsa.kv.KvCompare.Relation;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvPagedTxn;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvState;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.balsa.kv.KvUsers;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fills a store that keeps all history, sends every kind of request, and empties the store again. The keys are written in a scattered order,
 * so that the order of their revisions does not follow the order of the keys.
 *
 * <p>Threading: one thread.
 */
public final class StoreRequests {
    /** Approximate memory of a key with its history, in bytes. */
    public static final int BYTES_PER_KEY = 800;

    private static final int VALUE_BYTES = 256;
    private static final long SCATTER_PRIME = 2_654_435_761L;
    private static final long TTL_MS = 10_000;
    private static final byte[] NONE = new byte[0];
    private static final KvRange ALL = KvRange.prefix("shop/");

    private final MeteredStore store;
    private final int keys;
    /** Number of requests of a kind that is about one key or one lease. */
    private final int many;

    private final Consumer<Cost> results;
    private byte[] login = NONE;

    private StoreRequests(final MeteredStore store, final int keys, final Consumer<Cost> results) {
        this.store = store;
        this.keys = keys;
        this.results = results;
        many = keys / 25;
    }

    /** Reports the cost of each kind of request as soon as it is measured. The kinds and their order are the same for every size. */
    public static void run(final int keys, final int responseBytes, final Consumer<Cost> results) {
        try (MeteredStore store = new MeteredStore(responseBytes)) {
            final StoreRequests requests = new StoreRequests(store, keys, results);
            requests.singleKeys();
            requests.ranges();
            requests.history();
            requests.transactions();
            requests.leases();
            requests.users();
            requests.upkeep();
        }
    }

    private void singleKeys() {
        store.command(KvHistory.limit(HistoryLimits.EVERYTHING));
        measure("put a new key", keys, i -> store.command(plain(KvRequestLayout.PUT, scattered(i), value(i))));
        measure("put an existing key", many, i -> store.command(plain(KvRequestLayout.PUT, scattered(i), value(-i))));
        measure(
                "put one key again and again",
                many,
                i -> store.command(plain(KvRequestLayout.PUT, scattered(0), value(i))));
        measure("append", many, i -> store.command(plain(KvRequestLayout.APPEND, scattered(i), new byte[1])));
        measure("get", many, i -> store.query(plain(KvRequestLayout.GET, scattered(i), NONE)));
    }

    private void ranges() {
        measure("scan one page", 100, i -> store.query(plain(KvRequestLayout.SCAN, ALL.from(), scattered(i))));
        read("count", 100, all().countOnly());
        read("first key", 100, all().limit(1));
        read("last key", 100, all().sortedBy(KvSort.KEY, true).limit(1));
        read("newest ten", 20, all().sortedBy(KvSort.CREATE_REVISION, true).limit(10));
        read(
                "ten least recently changed",
                1,
                all().sortedBy(KvSort.MOD_REVISION, false).limit(10));
        read(
                "ten most often changed",
                1,
                all().sortedBy(KvSort.CHANGE_COUNT, true).limit(10));
        read("ten highest values", 1, all().sortedBy(KvSort.VALUE, true).limit(10));
        read("changed in the last 100 revisions", 10, all().modRevisions(store.machine.revision() - 99, 0));
        read("all keys", 1, all());
        read("all keys, descending", 1, all().sortedBy(KvSort.KEY, true));
        read("all keys, by revision", 1, all().sortedBy(KvSort.MOD_REVISION, true));
    }

    private void history() {
        read(
                "500 keys at the previous revision",
                20,
                all().revision(store.machine.revision() - 1).limit(500));
        read("500 keys at an early revision", 1, all().revision(keys / 2).limit(500));
        read(
                "one key with a long history",
                100,
                KvRead.of(KvRange.key(scattered(0))).revision(2));
        read(
                "one key before its creation",
                100,
                KvRead.of(KvRange.key(scattered(9))).revision(2));
        measure("one page of changes", 100, i -> store.query(KvChanges.toQuery(ALL, 2 + i, 0, true)));
        measure("changes of a quiet key", 100, i -> store.query(KvChanges.toQuery(KvRange.key("a"), 2 + i, 0, true)));
    }

    private void transactions() {
        measure(
                "txn: compare and put",
                many,
                i -> transact(
                        KvTxn.create().when(KvCompare.exists(scattered(i))).then(KvPut.of(scattered(i), value(i)))));
        final KvCompare unchanged =
                KvCompare.number(ALL, Property.MOD_REVISION, Relation.LESS, store.machine.revision() + 1);
        measure("txn: no key has changed", 100, i -> transact(KvTxn.create().when(unchanged)));
        final KvCompare values = KvCompare.value(KvRange.between(key(0), key(50_000)), Relation.NOT_EQUAL, NONE);
        measure("txn: compare 50,000 values", 5, i -> transact(KvTxn.create().when(values)));
        measure(
                "txn: ten highest values",
                1,
                i -> transact(
                        KvTxn.create().then(all().sortedBy(KvSort.VALUE, true).limit(10))));
    }

    private void leases() {
        measure("grant a lease", many, i -> store.command(KvLeaseLayout.grant(i + 1, TTL_MS)));
        measure(
                "put with a lease",
                many,
                i -> transact(
                        KvTxn.create().then(KvPut.of(scattered(i), value(i)).lease(i + 1))));
        measure("renew a lease", many, i -> store.command(KvLeaseLayout.renew(i + 1)));
        measure("describe a lease", many, i -> store.query(KvLeaseLayout.lease(i + 1, NONE)));
        measure("one page of leases", 20, i -> store.query(KvLeaseLayout.leases(i)));
        measure("revoke a lease", many / 2, i -> store.command(KvLeaseLayout.revoke(i + 1)));
        measure("all other leases expire", 1, i -> store.advance(2 * TTL_MS));
        expectKeys(keys - many);
    }

    private void users() {
        final KvUsers users = new KvUsers(store::command, store::query);
        users.putUser("root", "secret", "root");
        measure("change the rights", 20, i -> users.putRole("role" + i));
        users.enable();
        // A client needs a tenth of a second to prepare a login. So one login is repeated with different tokens.
        KvLogins.token(this::keepLogin, store::query, "root", "secret");
        measure("log in", many, i -> {
            new UnsafeBuffer(login).putInt(KvRequestLayout.HEADER_LENGTH, i);
            store.command(login);
        });
        final byte[] token = KvLogins.token(store::command, store::query, "root", "secret");
        measure(
                "get as a user",
                many,
                i -> store.query(KvLogins.asUser(token, plain(KvRequestLayout.GET, scattered(many + i), NONE))));
        new KvUsers(
                        command -> store.command(KvLogins.asUser(token, command)),
                        query -> store.query(KvLogins.asUser(token, query)))
                .disable();
    }

    private void upkeep() {
        measure("state of the store", 100, i -> store.query(KvState.toQuery()));
        measure("hash to compare replicas", 100, i -> store.step(store.machine::quickHash));
        measure(
                "begin a snapshot",
                5,
                i -> store.step(() -> store.machine.beginSnapshot().close()));
        measure(
                "delete the oldest key",
                many,
                i -> store.command(plain(KvRequestLayout.DELETE, scattered(many + i), NONE)));
        // This is the worst case for a condition: it needs the exact lowest revision, which each delete has changed.
        final KvCompare newer = KvCompare.number(ALL, Property.CREATE_REVISION, Relation.GREATER, 2L * many);
        measure(
                "txn: condition after the deletes",
                1,
                i -> transact(KvTxn.create().when(newer)));
        final int batch = KvDelete.MAX_KEYS;
        measure(
                "delete up to 50,000 keys",
                (keys + batch - 1) / batch,
                i -> transact(KvTxn.create().then(KvDelete.of(KvRange.between(key(i * batch), key((i + 1) * batch))))));
        expectKeys(0);
        read(
                "first key before the last delete",
                1,
                all().revision(store.machine.revision() - 1).limit(1));
        measure("compact all history", 1, i -> store.command(KvHistory.compact(store.machine.revision())));
        measure("put after the compaction", many, i -> store.command(plain(KvRequestLayout.PUT, key(i), value(i))));
    }

    private byte[] keepLogin(final byte[] command) {
        login = command;
        return store.command(command);
    }

    private void expectKeys(final long expected) {
        if (store.machine.size() != expected) {
            throw new IllegalStateException(
                    "the requests had the wrong effect: keys=" + store.machine.size() + ", expected=" + expected);
        }
    }

    private void measure(final String name, final int count, final IntConsumer request) {
        results.accept(store.measure(name, count, request));
    }

    private void read(final String name, final int count, final KvRead read) {
        measure(name, count, i -> finish(new KvPagedRead(read)));
    }

    private void transact(final KvTxn transaction) {
        final KvTxnResult first = KvTxnResult.decode(store.command(KvPagedTxn.deferring(transaction.toCommand())));
        new KvPagedTxn(transaction, first).reads().forEach(this::finish);
    }

    private void finish(final KvPagedRead read) {
        for (byte[] query = read.nextQuery(); query != null; query = read.nextQuery()) {
            read.onResponse(store.query(query));
            read.takeRecords();
            read.takeUnsorted();
        }
    }

    private static KvRead all() {
        return KvRead.of(ALL);
    }

    private byte[] scattered(final int number) {
        return key((int) (number * SCATTER_PRIME % keys));
    }

    private static byte[] key(final int number) {
        return ("shop/" + (1_000_000_000 + number)).getBytes(US_ASCII);
    }

    private static byte[] value(final int number) {
        final byte[] value = new byte[VALUE_BYTES];
        new UnsafeBuffer(value).putLong(0, number * SCATTER_PRIME);
        return value;
    }

    private static byte[] plain(final int operation, final byte[] key, final byte[] value) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + key.length + value.length];
        KvRequestEncoder.encode(
                new UnsafeBuffer(request),
                0,
                operation,
                0,
                new UnsafeBuffer(key),
                0,
                key.length,
                new UnsafeBuffer(value),
                0,
                value.length);
        return request;
    }
}
