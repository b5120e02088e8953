package io.balsa.client;

import io.balsa.client.request.RequestEncoder;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ChannelSwitchDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.link.MemberAddress;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The one connection of a {@link GroupClient} to a host. It carries the channels of all groups. If its send buffer is full, the channels take
 * turns.
 *
 * <p>Threading: the thread of the client.
 */
final class HostConnection implements MemberConnection.Listener {
    private static final long ROOT = 0;

    /** Time after which a connection without channels is closed. */
    private static final long UNUSED_NS = TimeUnit.SECONDS.toNanos(10);

    private final MemberConnection connection;
    private final RequestEncoder encoder;
    private final Runnable onHostsChanged;
    private final Long2ObjectHashMap<ClientChannel> channels = new Long2ObjectHashMap<>();
    private final LongArrayQueue waiting = new LongArrayQueue();
    private final ChannelSwitchDecoder channelSwitch = new ChannelSwitchDecoder();
    private Collection<MemberAddress> otherHosts = List.of();
    private long lastNumber = ROOT;
    private long readNumber = ROOT;
    private long writeNumber = ROOT;
    private long usedNs;
    private long nowNs;

    /** Why the last attempt failed. Until an attempt succeeds, new channels fail at once, so that no group waits for a dead host. */
    private @Nullable IOException failure;

    HostConnection(
            final ClientConfig config,
            final MemberAddress address,
            final ClientWiring wiring,
            final Runnable onHostsChanged,
            final long nowNs) {
        this.onHostsChanged = onHostsChanged;
        this.nowNs = nowNs;
        encoder = wiring.encoder();
        connection = MemberConnection.toReader(config, List.of(address), wiring, this, nowNs);
    }

    /** Adds a channel, and returns its number. */
    long add(final ClientChannel channel) throws IOException {
        usedNs = nowNs;
        if (failure != null) {
            throw failure;
        }
        channels.put(++lastNumber, channel);
        return lastNumber;
    }

    void remove(final long number) {
        usedNs = nowNs;
        channels.remove(number);
        if (connection.isUp()) {
            encoder.channelClose(connection.sendBuffer(), number);
            writeNumber = number;
        }
    }

    /** Takes the frames of a channel. Returns false if some must wait; {@link ClientChannel#onSent} follows then. */
    boolean send(final long number, final SendBuffer frames) {
        final boolean isSent = waiting.isEmpty() && tryMove(number, frames);
        if (!isSent) {
            waiting.addLong(number);
        }
        return isSent;
    }

    private boolean tryMove(final long number, final SendBuffer frames) {
        if (!connection.isUp() || (number != writeNumber && !encoder.channelSwitch(connection.sendBuffer(), number))) {
            return false;
        }
        writeNumber = number;
        return frames.moveTo(connection.sendBuffer());
    }

    /** Connects, or passes the received messages to their channels. */
    void poll(final long currentNs) {
        nowNs = currentNs;
        connection.poll(nowNs);
        if (connection.isPausing() && failure == null) {
            onLost();
        }
    }

    /** Writes until the socket is full or no channel has frames left. */
    void flush() {
        do {
            while (!waiting.isEmpty() && sendWaiting(waiting.peekLong())) {
                waiting.pollLong();
            }
            connection.flush(nowNs);
        } while (!waiting.isEmpty()
                && connection.isUp()
                && connection.sendBuffer().isEmpty());
    }

    private boolean sendWaiting(final long number) {
        final ClientChannel channel = channels.get(number);
        if (channel != null && tryMove(number, channel.sendBuffer())) {
            channel.onSent();
            return true;
        }
        return channel == null;
    }

    /** Prepares the selector for a wait. Returns the time of the next poll. */
    long prepareWait() {
        connection.updateInterest();
        return connection.nextDeadlineNs();
    }

    boolean isUnused() {
        return channels.isEmpty() && nowNs - usedNs >= UNUSED_NS;
    }

    Collection<MemberAddress> otherHosts() {
        return otherHosts;
    }

    void close() {
        connection.close();
    }

    @Override
    public void onFound() {
        failure = null;
    }

    @Override
    public void onLost() {
        final String reason = connection.problems().lastReason();
        failure = new IOException(reason);
        usedNs = nowNs;
        channels.values().forEach(channel -> channel.onHostLost(reason));
        channels.clear();
        waiting.clear();
        readNumber = ROOT;
        writeNumber = ROOT;
    }

    @Override
    public void onHosts(final Collection<MemberAddress> hosts) {
        otherHosts = hosts;
        onHostsChanged.run();
    }

    @Override
    public boolean takeForChannel(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        if (header.templateId() == ChannelSwitchDecoder.TEMPLATE_ID && connection.isUp()) {
            readNumber = channelSwitch
                    .wrap(buffer, offset, header.blockLength(), header.version())
                    .channel();
            return true;
        }
        final ClientChannel channel = channels.get(readNumber);
        if (channel != null) {
            channel.onFrame(buffer, offset - ClientFrame.HEAD_LENGTH, length + ClientFrame.HEAD_LENGTH);
        }
        return readNumber != ROOT;
    }

    @Override
    public boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        return false;
    }
}
