package io.balsa.bench.jmh;

import io.balsa.bench.store.SteppedTimers;
import io.balsa.kv.KvCompare;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvTxn;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Cost of the other frequent requests in a key-value store with 10,000 keys. {@link KvPutBenchmark} measures puts. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class KvRequestBenchmark {
    private static final int KEYS = 10_000;
    private static final int PAGE_KEYS = 10;
    private static final long LEASE = 1;
    private static final KvRange ALL = KvRange.prefix("key/");

    /** What an operation does. */
    public enum Kind {
        /** Gets one key. */
        GET,
        /** Scans ten keys. */
        SCAN,
        /** Reads ten keys with their revisions, as etcd's clients do. */
        READ,
        /** Reads about ten recent changes, as a watch does. */
        CHANGES,
        /** Computes the hash with which replicas compare their states. */
        HASH,
        /** Puts a short value, and then a long one again. */
        RESIZE,
        /** Replaces a value if its key exists. */
        TRANSACTION,
        /** Grants a lease, puts a new key with it, renews it, deletes the key, and revokes the lease. */
        LEASE
    }

    /** The kind of request. */
    @Param
    public Kind kind;

    private final KvStateMachine machine = new KvStateMachine();
    private final KvPuts requests = new KvPuts();
    private final byte[] value = new byte[KvPuts.VALUE_LENGTH];

    /** The requests of each operation. They are encoded beforehand, so that only the store is measured. */
    private byte[][][] operations;

    private int next;
    private long hash;

    /** Fills the store, and checks that it accepts an operation. */
    @Setup
    public void fill() {
        machine.useTimers(new SteppedTimers());
        machine.stateGuard(); // As in a node, so that the hash is the newest one.
        requests.useRevisions();
        requests.command(machine, KvHistory.limit(HistoryLimits.RECENT));
        for (int i = 0; i < KEYS; i++) {
            requests.command(machine, KvRequestEncoder.encode(KvRequestLayout.PUT, 0, key(i), value));
        }
        operations = IntStream.range(0, KEYS)
                .mapToObj(i -> operation(i * 7_919 % KEYS).toArray(byte[][]::new))
                .toArray(byte[][][]::new);
        for (final byte[] request : operations[0]) {
            send(request);
            requests.checkResponse();
        }
    }

    private List<byte[]> operation(final int number) {
        final byte[] key = key(number);
        final byte[] end = key(number + PAGE_KEYS);
        final byte[] added = key(KEYS + number);
        return switch (kind) {
            case GET -> List.of(KvRequestEncoder.encode(KvRequestLayout.GET, 0, key, new byte[0]));
            case SCAN -> List.of(KvRequestEncoder.encode(KvRequestLayout.SCAN, PAGE_KEYS, ALL.from(), key));
            case READ ->
                List.of(Objects.requireNonNull(new KvPagedRead(KvRead.of(KvRange.between(key, end))).nextQuery()));
            case CHANGES -> List.of(KvChanges.toQuery(ALL, KEYS - PAGE_KEYS, 0, true));
            case HASH -> List.of(new byte[0]);
            case RESIZE ->
                List.of(
                        KvRequestEncoder.encode(KvRequestLayout.PUT, 0, key, key),
                        KvRequestEncoder.encode(KvRequestLayout.PUT, 0, key, value));
            case TRANSACTION ->
                List.of(KvTxn.create()
                        .when(KvCompare.exists(key))
                        .then(KvPut.of(key, value))
                        .toCommand());
            case LEASE ->
                List.of(
                        KvLeaseLayout.grant(LEASE, TimeUnit.MINUTES.toMillis(1)),
                        KvTxn.create().then(KvPut.of(added, value).lease(LEASE)).toCommand(),
                        KvLeaseLayout.renew(LEASE),
                        KvRequestEncoder.encode(KvRequestLayout.DELETE, 0, added, new byte[0]),
                        KvLeaseLayout.revoke(LEASE));
        };
    }

    /** Frees the store. */
    @TearDown
    public void close() {
        machine.close();
    }

    /** Runs one operation. */
    @Benchmark
    public long request() {
        next = next == KEYS - 1 ? 0 : next + 1;
        for (final byte[] request : operations[next]) {
            send(request);
        }
        return hash;
    }

    private void send(final byte[] request) {
        switch (kind) {
            case RESIZE, TRANSACTION, LEASE -> requests.command(machine, request);
            case HASH -> hash += machine.quickHash();
            default -> requests.query(machine, request);
        }
    }

    private static byte[] key(final int number) {
        return ("key/" + (1_000_000 + number)).getBytes(StandardCharsets.US_ASCII);
    }
}
