package io.balsa.gateway;

import java.util.ArrayList;
import org.agrona.collections.ArrayListUtil;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The channels of one connection, and the current channel in each direction.
 *
 * <p>Threading: the gateway's thread, except {@link #isOpen}.
 */
final class ConnectionChannels {
    private final GatewayChannel root;
    private final Long2ObjectHashMap<GatewayChannel> byNumber = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<GatewayChannel> byId = new Long2ObjectHashMap<>();
    private final ArrayList<GatewayChannel> all = new ArrayList<>();
    private int hand;
    private long readNumber = GatewayChannel.ROOT;
    /** The channel with {@link #readNumber}, if it is open. */
    private @Nullable GatewayChannel reading;

    private long writeNumber = GatewayChannel.ROOT;
    private boolean hasEnded;

    ConnectionChannels(final GatewayChannel root) {
        this.root = root;
        reading = root;
    }

    GatewayChannel root() {
        return root;
    }

    /** Returns the number of channels besides the root. */
    int size() {
        return byId.size();
    }

    /** Returns each of the channels besides the root in turn. There must be one. */
    GatewayChannel next() {
        hand = (hand + 1) % all.size();
        return all.get(hand);
    }

    void readFrom(final long number) {
        readNumber = number;
        reading = number == GatewayChannel.ROOT ? root : byNumber.get(number);
    }

    long readNumber() {
        return readNumber;
    }

    /** Returns the channel of the next request; null if that channel is not open. */
    @Nullable
    GatewayChannel reading() {
        return reading;
    }

    /** Sets the channel of the next answer. Returns whether the client must be told. */
    boolean writeTo(final GatewayChannel channel) {
        final boolean isOther = channel.number() != writeNumber;
        writeNumber = channel.number();
        return isOther;
    }

    @Nullable
    GatewayChannel find(final long id) {
        return id == root.id() ? root : byId.get(id);
    }

    synchronized boolean isOpen(final long id) {
        return !hasEnded && find(id) != null;
    }

    synchronized void add(final GatewayChannel channel) {
        byNumber.put(channel.number(), channel);
        byId.put(channel.id(), channel);
        channel.indexInConnection = all.size();
        all.add(channel);
        readFrom(readNumber);
    }

    /** Returns false if the channel was already removed. */
    synchronized boolean remove(final GatewayChannel channel) {
        channel.leaveGroup();
        if (byId.remove(channel.id()) == null) {
            return false;
        }
        byNumber.remove(channel.number());
        readFrom(readNumber);
        all.get(all.size() - 1).indexInConnection = channel.indexInConnection;
        ArrayListUtil.fastUnorderedRemove(all, channel.indexInConnection);
        return true;
    }

    /** Called when the connection takes no more requests. */
    synchronized void end() {
        hasEnded = true;
    }

    synchronized void close() {
        hasEnded = true;
        root.leaveGroup();
        byId.values().forEach(GatewayChannel::leaveGroup);
        all.clear();
        all.trimToSize();
        byId.clear();
        byId.compact();
        byNumber.clear();
        byNumber.compact();
        readFrom(readNumber);
    }
}
