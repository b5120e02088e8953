package io.balsa.kv;

import io.balsa.client.ReadMode;
import io.balsa.monitoring.Metric;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The connection and the watch threads of a client. They are shared with each client that {@code KvClient.reading} or
 * {@code KvClient.login} returns.
 *
 * <p>Closing the first client closes the connection for good. But in {@code KvClient.open(...).login(...)}, the caller can only close the
 * derived client. So that also disconnects, if nothing else seems to use the connection. If a call follows after all, it connects again.
 * From then on, only a client that is closer to the first one disconnects.
 *
 * <p>Threading: any thread.
 */
final class KvConnection implements AutoCloseable {
    /** Maximum time in milliseconds between two queries for changes of watched keys. */
    private static final int MOST_PAUSE_MS = 50;
    /**
     * Read mode for watches, which limits the age of the data. If a node is cut off from the leader and its data gets too old, the client
     * reads from the leader instead.
     */
    private static final ReadMode RECENT = ReadMode.localWithin(Duration.ofSeconds(2));

    private final AutoCloseable connection;
    /** One hub for each user, because each user may have different read permissions. */
    private final Map<Function<ReadMode, UnaryOperator<byte[]>>, KvWatchHub> hubs = new HashMap<>();

    /** The client that has started each watch. A hub refers to its watches only until they end. */
    private final Map<KvWatch, KvClient> watches = new WeakHashMap<>();

    private final Runnable reconnect;
    private final Supplier<List<Metric>> metrics;
    private int runningCalls;
    /** Closing a derived client of this depth or more keeps the connection. The first client has depth 0. */
    private int keptDepth = Integer.MAX_VALUE;
    /** Whether a close waits for the running calls. */
    private boolean mustDisconnect;

    private boolean mustReconnect;

    KvConnection(final AutoCloseable connection) {
        this(connection, () -> {}, List::of);
    }

    /** @param reconnect makes the closed connection usable again; must not block */
    KvConnection(final AutoCloseable connection, final Runnable reconnect, final Supplier<List<Metric>> metrics) {
        this.metrics = metrics;
        this.connection = connection;
        this.reconnect = reconnect;
    }

    List<Metric> metrics() {
        return metrics.get();
    }

    /** Runs a call that needs the connection. */
    <T> T use(final boolean isFirstClient, final Supplier<T> call) {
        synchronized (this) {
            keptDepth = isFirstClient ? 0 : keptDepth;
            mustDisconnect = false;
            if (mustReconnect) {
                reconnect.run();
                mustReconnect = false;
            }
            runningCalls++;
        }
        try {
            return call.get();
        } finally {
            synchronized (this) {
                runningCalls--;
                disconnectIfDue();
            }
        }
    }

    /** Starts a watch in the hub of its user. {@code readers} returns the user's query function for each read mode. */
    synchronized KvWatch watch(
            final KvClient client,
            final Function<ReadMode, UnaryOperator<byte[]>> readers,
            final Function<KvWatchHub, KvWatch> start) {
        final KvWatch watch =
                start.apply(hubs.computeIfAbsent(readers, user -> new KvWatchHub(user.apply(RECENT), MOST_PAUSE_MS)));
        watches.put(watch, client);
        return watch;
    }

    /** Ends the watches of a derived client, and releases what no other client uses. */
    synchronized void release(final Predicate<KvClient> endsWatches, final int depth) {
        final Set<KvWatchHub> unused = new HashSet<>(hubs.values());
        watches.forEach((watch, client) -> {
            if (endsWatches.test(client)) {
                watch.close();
            } else if (!watch.isClosed()) {
                unused.remove(watch.hub());
            }
        });
        unused.forEach(KvWatchHub::close);
        hubs.values().removeAll(unused);
        if (depth < keptDepth && hubs.isEmpty()) {
            keptDepth = depth;
            mustDisconnect = true;
            disconnectIfDue();
        }
    }

    private void disconnectIfDue() {
        if (mustDisconnect && runningCalls == 0 && hubs.isEmpty()) {
            mustDisconnect = false;
            mustReconnect = true;
            disconnect();
        }
    }

    /** Ends all watches and closes the connection. */
    @Override
    public void close() {
        synchronized (this) {
            hubs.values().forEach(KvWatchHub::close);
            keptDepth = 0;
            mustDisconnect = false;
            mustReconnect = false;
        }
        disconnect();
    }

    private void disconnect() {
        try {
            connection.close();
        } catch (final RuntimeException e) {
            throw e;
        } catch (final Exception e) {
            throw new IllegalStateException("the client could not be closed", e);
        }
    }
}
