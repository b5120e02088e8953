package io.balsa.ranges;

import io.balsa.disk.FileDisk;
import io.balsa.disk.Folders;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Time of one transaction of a single caller. The hosts run in this process, with sockets, and on the disk of {@code java.io.tmpdir}.
 *
 * <p>This benchmark is among the tests, so that the suite does not depend on RocksDB.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(jvmArgsAppend = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED")
public class TransactionBenchmark {
    /** With this many accounts, a key has few versions, however long the benchmark runs. */
    private static final int ACCOUNTS = 10_000;

    private static final int ACCOUNTS_PER_TRANSACTION = 1_000;

    /** A strong reference, so that the logger keeps its level. */
    private static final Logger EVENTS = Logger.getLogger("io.balsa");

    /** Number of hosts. */
    @Param({"1", "3"})
    public int hosts;

    private final byte[][] keys = new byte[ACCOUNTS][];
    private final Level usualLevel = EVENTS.getLevel();
    private Path folder;
    private LocalStore servers;
    private RangeStore store;
    private int next;

    /** Starts the hosts, and opens the accounts. */
    @Setup
    public void start() throws IOException {
        EVENTS.setLevel(Level.WARNING);
        folder = Files.createTempDirectory("balsa-bench-ranges-");
        servers = new LocalStore(folder, hosts, RangeSettings.DEFAULTS);
        store = servers.open();
        LocalStore.awaitFormatTwo(store);
        Arrays.setAll(keys, number -> Keys.of("account", number));
        for (int first = 0; first < ACCOUNTS; first += ACCOUNTS_PER_TRANSACTION) {
            final List<byte[]> some = Arrays.asList(keys).subList(first, first + ACCOUNTS_PER_TRANSACTION);
            store.run(tx -> {
                some.forEach(key -> tx.put(key, Codec.LONG.encode(0L)));
                return null;
            });
        }
    }

    /** Stops the hosts, and deletes their files. */
    @TearDown
    public void close() throws IOException {
        CloseHelper.closeAll(store, servers);
        Folders.delete(new FileDisk(), folder);
        EVENTS.setLevel(usualLevel);
    }

    /** Reads two accounts, and moves one unit from the first to the second. Returns what the first had. */
    @Benchmark
    public long transfer() {
        final byte[] from = keys[next];
        next = (next + 1) % ACCOUNTS;
        final byte[] to = keys[next];
        return store.run(tx -> {
            final long balance = Codec.LONG.decode(tx.get(from));
            tx.put(to, Codec.LONG.encode(Codec.LONG.decode(tx.get(to)) + 1));
            tx.put(from, Codec.LONG.encode(balance - 1));
            return balance;
        });
    }
}
