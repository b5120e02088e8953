package io.balsa.gateway;

import io.balsa.access.Caller;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.link.Link;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connections of the gateway, in slots that are reused.
 *
 * <p>The id of a connection contains its slot and a number that increases with each new connection. So an answer that was meant for a
 * closed connection does not reach the next connection in the same slot. Also, a newer connection has a higher id:
 *
 * <pre>
 *   63              16 15       0
 *   +-----------------+----------+
 *   |  number, from 1 |   slot   |
 *   +-----------------+----------+
 * </pre>
 *
 * <p>A channel gets its id in the same way, with the slot of its connection.
 *
 * <p>The table has a few reserved slots in addition to the connection limit. They serve clients that ask for the node's status, and clients
 * that must be told why they are rejected. Threading: the gateway's thread.
 */
final class ConnectionTable {
    /** Largest connection limit that can be configured. */
    static final int MAX_CONNECTIONS = 65_000;

    /** Most channels of all connections together. A channel takes about 200 bytes. */
    static final int MAX_CHANNELS = 1 << 20;

    /** Most channels of one connection, so that one client cannot take all. */
    static final int MAX_CONNECTION_CHANNELS = MAX_CHANNELS / 8;

    /** At a limit, a channel without requests for this long makes room for a new one. Its client keeps its session. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);

    /** The search for an idle channel ends after this many channels. */
    private static final int MOST_LOOKS = 64;

    private static final int SLOT_BITS = 16;
    private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;
    private static final int SPARE_SLOTS = 16;

    private final int maxConnections;
    private final ConnectionBuffers memory;
    private final GatewayCounters counters;
    private final @Nullable GatewayConnection[] slots;
    private final int[] freeSlots;
    private int freeCount;
    private long lastNumber;
    private int channelCount;
    private int searchedSlot;

    ConnectionTable(final int maxConnections, final ConnectionBuffers memory, final GatewayCounters counters) {
        this.maxConnections = maxConnections;
        this.memory = memory;
        this.counters = counters;
        slots = new GatewayConnection[maxConnections + SPARE_SLOTS];
        freeSlots = new int[slots.length];
        freeCount = slots.length;
        for (int i = 0; i < freeCount; i++) {
            // Use low slots first: a connection object is created only if its slot is used.
            freeSlots[i] = freeCount - 1 - i;
        }
    }

    /** Returns the table slot (0 to 65,535) that a connection id refers to. */
    static int slotOf(final long connectionId) {
        return (int) (connectionId & SLOT_MASK);
    }

    /** Returns an id that is at least that of each connection and channel so far, and less than that of each later one. */
    long highestId() {
        return (lastNumber << SLOT_BITS) | SLOT_MASK;
    }

    int capacity() {
        return slots.length;
    }

    int openCount() {
        return slots.length - freeCount;
    }

    /**
     * Gives a client a slot.
     *
     * @return null if not even a reserved slot is free
     */
    @Nullable
    GatewayConnection open(final Link link, final GatewayConnection.Events events, final long nowNs) {
        if (freeCount == 0) {
            return null;
        }
        final boolean overLimit = openCount() >= maxConnections;
        final int slot = freeSlots[freeCount - 1];
        GatewayConnection connection = slots[slot];
        if (connection == null) {
            connection = new GatewayConnection(slot, memory, events);
            slots[slot] = connection;
        }
        freeCount--;
        lastNumber++;
        connection.open((lastNumber << SLOT_BITS) | slot, link, overLimit, nowNs);
        counters.onConnections(openCount());
        return connection;
    }

    /** Closes a connection if it is open, and frees its slot. */
    void close(final GatewayConnection connection) {
        if (connection.isConnected()) {
            channelCount -= connection.channels().size();
            connection.channels().close();
            connection.closeLink();
            freeSlots[freeCount++] = connection.slot();
            counters.onConnections(openCount());
        }
    }

    /** Opens the channel that the client has switched to. The caller must close it if {@link #hasTooManyChannels}. */
    GatewayChannel openChannel(final GatewayConnection connection) {
        lastNumber++;
        channelCount++;
        final GatewayChannel channel = new GatewayChannel(
                connection, connection.channels().readNumber(), (lastNumber << SLOT_BITS) | connection.slot());
        connection.channels().add(channel);
        return channel;
    }

    boolean hasTooManyChannels(final GatewayConnection connection) {
        return channelCount > MAX_CHANNELS || connection.channels().size() > MAX_CONNECTION_CHANNELS;
    }

    /** Returns an idle channel if the connection {@link #hasTooManyChannels}; otherwise, or if none is found, null. */
    @Nullable
    GatewayChannel findChannelToClose(final GatewayConnection connection, final long nowNs) {
        for (int look = 0; look < MOST_LOOKS && hasTooManyChannels(connection); look++) {
            final ConnectionChannels own = connection.channels();
            final GatewayChannel channel = (own.size() > MAX_CONNECTION_CHANNELS ? own : searchedChannels()).next();
            if (nowNs - channel.usedNs >= IDLE_NS) {
                return channel;
            }
            searchedSlot = (searchedSlot + 1) % slots.length;
        }
        return null;
    }

    private ConnectionChannels searchedChannels() {
        GatewayConnection connection = at(searchedSlot);
        while (connection == null || connection.channels().size() == 0) {
            searchedSlot = (searchedSlot + 1) % slots.length;
            connection = at(searchedSlot);
        }
        return connection.channels();
    }

    /** Ends a channel. A root channel ends with its connection. */
    void end(final GatewayChannel channel) {
        if (channel.isRoot()) {
            channel.connection().end();
        } else if (channel.connection().channels().remove(channel)) {
            channelCount--;
        }
    }

    /** Returns the channel with the given id, or null if it is closed. */
    @Nullable
    GatewayChannel find(final long connectionId) {
        final GatewayConnection connection = inSlotOf(connectionId);
        return connection != null && connection.isConnected()
                ? connection.channels().find(connectionId)
                : null;
    }

    /** Returns whether a channel still takes answers. Threading: as {@link #callerOf}. */
    boolean isOpen(final long connectionId) {
        final GatewayConnection connection = inSlotOf(connectionId);
        return connection != null && connection.channels().isOpen(connectionId);
    }

    private @Nullable GatewayConnection inSlotOf(final long connectionId) {
        final int slot = slotOf(connectionId);
        return slot < slots.length ? slots[slot] : null;
    }

    /** Returns null for a closed connection. Any thread that has got the id from the gateway may call this, because a slot keeps its object. */
    @Nullable
    Caller callerOf(final long connectionId) {
        final GatewayConnection connection = inSlotOf(connectionId);
        return connection == null ? null : connection.callerOf(connectionId);
    }

    /** Returns the connection in a slot, or null if the slot is free. The slot must be less than {@link #capacity()}. */
    @Nullable
    GatewayConnection at(final int slot) {
        final GatewayConnection connection = slots[slot];
        return connection != null && connection.isConnected() ? connection : null;
    }
}
