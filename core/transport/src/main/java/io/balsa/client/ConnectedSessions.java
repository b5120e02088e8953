package io.balsa.client;

import java.util.stream.LongStream;
import org.agrona.collections.Long2LongCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of one group whose clients are connected to this node. The client port reports them, and the leader protects them from
 * eviction. This is not replicated state.
 *
 * <p>Threading: any thread.
 */
public final class ConnectedSessions {
    private static final long NONE = 0;

    /** One connected session. It is not in the map, so a group with one client needs no map. */
    private long firstId = NONE;
    /** A session has several connections until the node notices that the older ones are broken. */
    private @Nullable Long2LongCounterMap connectionCounts;

    private volatile long changeCount;

    /** Counts a connection of a session; the id is positive. */
    public synchronized void add(final long sessionId) {
        if (firstId == NONE) {
            firstId = sessionId;
            return;
        }
        if (connectionCounts == null) {
            connectionCounts = new Long2LongCounterMap(0);
        }
        connectionCounts.incrementAndGet(sessionId);
    }

    /** Undoes one {@link #add}. */
    public synchronized void remove(final long sessionId) {
        if (firstId == sessionId) {
            firstId = NONE;
        } else if (connectionCounts != null) {
            connectionCounts.decrementAndGet(sessionId);
        }
    }

    /** Called after a client has left its session open, or has come back to it. An abandoned session may then be newer than a connected one. */
    public synchronized void onChange() {
        changeCount = changeCount + 1;
    }

    /** Returns the number of calls of {@link #onChange}. It takes no lock. */
    public long changeCount() {
        return changeCount;
    }

    /** Returns whether a session has a connection. */
    public synchronized boolean contains(final long sessionId) {
        return firstId == sessionId || (connectionCounts != null && connectionCounts.containsKey(sessionId));
    }

    /** Returns the ids in ascending order, each once. */
    public synchronized long[] ids() {
        final LongStream.Builder ids = LongStream.builder().add(firstId);
        if (connectionCounts != null) {
            connectionCounts.forEach((id, _) -> ids.add(id));
        }
        return ids.build().filter(id -> id != NONE).sorted().distinct().toArray();
    }
}
