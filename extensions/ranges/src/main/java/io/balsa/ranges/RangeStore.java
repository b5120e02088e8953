package io.balsa.ranges;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.monitoring.Metric;
import io.balsa.ranges.backup.BackupReader;
import io.balsa.ranges.backup.BackupWriter;
import io.balsa.ranges.backup.RestoreMark;
import io.balsa.ranges.backup.StoreIdentity;
import io.balsa.ranges.client.ConnectedGroups;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of the range store: sorted keys with values, and strictly serializable transactions over any of them.
 *
 * <pre>{@code
 * try (RangeStore store = RangeStore.open("a:8001,b:8001")) {
 *     store.run(tx -> {                 // may run again; commits once
 *         tx.put(to, tx.get(from));
 *         tx.delete(from);
 *         return null;
 *     });
 * }
 * }</pre>
 *
 * <p>Threading: any thread; one client serves a whole process. The futures complete on a thread of the client, where code must not block.
 */
public final class RangeStore implements AutoCloseable {
    /** Length of the longest key. */
    public static final int MAX_KEY_BYTES = Key.MAX_BYTES;

    /** Length of the longest value. */
    public static final int MAX_VALUE_BYTES = 256 << 10;

    /** Most bytes of a transaction that writes: its keys and values, the keys of its gets, the bounds of its scans and clears, and up to 8 for each. */
    public static final int MAX_TRANSACTION_BYTES = 1_000_000;

    /** Most separate ranges of keys that one transaction clears. */
    public static final int MAX_CLEARS = 1_000;

    /** Longest time of one run of a function, in milliseconds. */
    public static final int MAX_TRANSACTION_MS = 5_000;

    private static final long CLOSE_MS = 1_000;

    private final ConnectedGroups groups;
    private final StoreClient client;
    private final RestoreMark restoreMark;

    private RangeStore(final ClientConfig config) {
        groups = new ConnectedGroups(config);
        client = new StoreClient(groups, groups::mayBlock);
        restoreMark = new RestoreMark(client);
    }

    /**
     * Creates a client with default settings. It connects at the first request.
     *
     * @param hosts client addresses of some hosts, {@code host:port,host:port}
     */
    public static RangeStore open(final String hosts) {
        return open(ClientConfig.of(hosts));
    }

    /** Creates a client, which connects at the first request. For a host in this process, pass {@code ClientConfig.of(server.host())}. */
    public static RangeStore open(final ClientConfig config) {
        return new RangeStore(config);
    }

    /**
     * Runs a function as a transaction, on the calling thread. The transaction takes effect at one moment during this call, as if no other
     * ran. After a conflict or a fault, the function runs again, so it must have no other effects. It commits at most once.
     *
     * <p>If the function throws an exception, nothing is written, and this method throws it. Even a run that does not commit reads a
     * consistent state. Other calls of this store inside the function are no part of the transaction, and are repeated with it.
     *
     * <p>The commit waits for the reads that the function has left open, for all futures that are derived from them, and for its result, if
     * that is a future. If such a future fails, and the function neither joins it nor adds a step, the call fails. The store cannot see a future
     * that {@link CompletableFuture#allOf} makes, so return or join that.
     *
     * @return the result of the run that has committed
     * @throws IndeterminateOutcomeException if the transaction may or may not be committed. This happens only if the client closes, or cannot
     *     reach a majority of the register for four request timeouts
     * @throws ClientException for any other failure, such as a {@link LimitExceededException}; nothing was written
     */
    public <T extends @Nullable Object> T run(final Function<Transaction, T> function) {
        return run(CallLimits.NONE, function);
    }

    /** Like {@link #run(Function)}, with limits. With a timeout, the call waits that long for a store that is down. If the timeout passes during the commit, the outcome is indeterminate. */
    public <T extends @Nullable Object> T run(final CallLimits limits, final Function<Transaction, T> function) {
        return client.run(limits, this::noRestore, function);
    }

    /**
     * Like {@link #run}, but does not wait. The function runs on a thread of the client, so it may only use the reads that do not wait. A few
     * hundred transactions, or a few megabytes, run at a time. Further ones wait for their turn.
     *
     * <p>If {@link CompletableFuture#cancel} returns true, nothing is written. It returns false once the commit has begun, and the future then
     * gets the outcome of that attempt. Cancelling a future that is derived from this one has no effect. Nor has completing the future, as with
     * {@link CompletableFuture#orTimeout}: the call runs on, and a later failure is logged.
     */
    public <T extends @Nullable Object> CompletableFuture<T> runAsync(
            final Function<Transaction, CompletableFuture<T>> function) {
        return runAsync(CallLimits.NONE, function);
    }

    /** Like {@link #runAsync(Function)}, with limits. */
    public <T extends @Nullable Object> CompletableFuture<T> runAsync(
            final CallLimits limits, final Function<Transaction, CompletableFuture<T>> function) {
        return client.runAsync(limits, this::noRestore, function);
    }

    /** Returns the current value of a key, or null. This is a transaction of one read, and usually needs only one request. */
    public byte @Nullable [] get(final byte[] key) {
        return client.await(() -> getAsync(key));
    }

    /** Like {@link #get}, but does not wait. */
    public CompletableFuture<byte @Nullable []> getAsync(final byte[] key) {
        // A key that is too long is refused at once.
        if (restoreMark.isAbsent() || key.length > MAX_KEY_BYTES) {
            return client.guarded(client.getAsync(key));
        }
        final byte[] copy = key.clone();
        return client.guarded(restoreMark.look().thenCompose(none -> client.getAsync(copy)));
    }

    /** Returns the store as it is now, for as long as the caller needs. */
    public Snapshot snapshot() {
        client.await(this::noRestore);
        return client.await(client::snapshotAsync);
    }

    private CompletableFuture<Void> noRestore() {
        return restoreMark.isAbsent() ? Futures.done() : restoreMark.look();
    }

    /**
     * Saves the store as it is at one moment, while writes continue. It needs up to 130 MiB of heap, for a store of any size.
     *
     * @param folder a new or empty folder. After a failure, it has some files, which no restore accepts
     * @param progress gets a line of text about once a second, on the calling thread
     * @throws ClientException if a range does not answer, or if the hosts require TLS and this client is no administrator
     */
    public RangeBackup backup(final Path folder, final Consumer<String> progress) throws IOException {
        client.await(new RegisterClient(groups)::checkAdministrator);
        try (Snapshot moment = snapshot()) {
            return BackupWriter.write(
                    identityOf(client),
                    moment,
                    ranges().stream().map(RangeStatus::from).toList(),
                    folder,
                    progress);
        }
    }

    /**
     * Verifies a backup, and then loads it into this store, which must be empty and unused. Until the restore is complete, all other
     * reads and writes fail. The store then continues above the version of the backup. After an interruption, call this method again with the same backup.
     *
     * @param progress gets a line of text about once a second, on the calling thread
     * @throws IOException if the backup is incomplete, damaged or not readable
     * @throws ClientException if the store has other keys, does not answer, or is a new store with the cluster id of the backup
     */
    public RangeBackup restore(final Path folder, final Consumer<String> progress) throws IOException {
        final StoreClient restorer = new StoreClient(groups, groups::mayBlock);
        try {
            return new BackupReader(folder, progress).restore(restorer, () -> identityOf(restorer));
        } finally {
            cleanUp(restorer);
            restoreMark.forget();
        }
    }

    private StoreIdentity identityOf(final StoreClient served) {
        return new StoreIdentity(groups.clusterId(), served.storeId());
    }

    /** Returns all ranges, in the order of their keys. */
    public List<RangeStatus> ranges() {
        return client.await(client::rangesAsync);
    }

    /** Waits up to a second until the locks of ended transactions are gone, and closes the connections. Running calls fail. */
    @Override
    public void close() {
        cleanUp(client);
        groups.close();
    }

    /** Returns the times during which requests have waited in this client; see {@link io.balsa.client.BalsaClient#metrics}. */
    public List<Metric> metrics() {
        return groups.metrics();
    }

    private void cleanUp(final StoreClient ended) {
        if (groups.mayBlock()) {
            ended.cleanUp()
                    .completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS)
                    .exceptionally(leftToKeeper -> null)
                    .join();
        }
    }
}
