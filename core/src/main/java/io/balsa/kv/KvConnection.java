package io.balsa.kv;

import io.balsa.client.ReadMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The connection and the watch threads of a client. They are shared with each client that {@code KvClient.reading} or
 * {@code KvClient.login} returns.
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

    KvConnection(final AutoCloseable connection) {
        this.connection = connection;
    }

    /** Returns the hub that serves all watches of one user. {@code readers} returns the user's query function for each read mode. */
    synchronized KvWatchHub hub(final Function<ReadMode, UnaryOperator<byte[]>> readers) {
        return hubs.computeIfAbsent(readers, user -> new KvWatchHub(user.apply(RECENT), MOST_PAUSE_MS));
    }

    /** Ends all watches and closes the connection. */
    @Override
    public void close() {
        synchronized (this) {
            hubs.values().forEach(KvWatchHub::close);
        }
        try {
            connection.close();
        } catch (final RuntimeException e) {
            throw e;
        } catch (final Exception e) {
            throw new IllegalStateException("the client could not be closed", e);
        }
    }
}
