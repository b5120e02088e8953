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
import java.util.function.Consumer;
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
final class HostConnection extends MemberConnection {
    private static final long ROOT = 0;

    /** Time after which a connection without channels is closed. */
    private static final long UNUSED_NS = TimeUnit.SECONDS.toNanos(10);

    /** All requests travel in channels, so the connection itself expects no answer. */
    private static final Listener NO_ANSWERS = (header, buffer, offset, length) -> false;

    private final RequestEncoder encoder;
    private final Consumer<HostConnection> onChanged;
    private final Long2ObjectHashMap<ClientChannel> channels = new Long2ObjectHashMap<>();
    private final LongArrayQueue waiting = new LongArrayQueue();
    private final ChannelSwitchDecoder channelSwitch = new ChannelSwitchDecoder();
    private Collection<MemberAddress> otherHosts = List.of();
    private long lastNumber = ROOT;
    private long readNumber = ROOT;
    /** The channel with {@link #readNumber}, if it is open. */
    private @Nullable ClientChannel reading;

    private long writeNumber = ROOT;
    private long usedNs;
    private long hostClusterId;

    /** Why the last attempt failed. Until an attempt succeeds, new channels fail at once, so that no group waits for a dead host. */
    private @Nullable IOException failure;

    /** @param onChanged is called when the host has accepted the connection, or has reported other hosts */
    HostConnection(
            final ClientConfig config,
            final MemberAddress address,
            final ClientWiring wiring,
            final Consumer<HostConnection> onChanged,
            final long nowNs) {
        super(config, List.of(address), wiring, NO_ANSWERS, nowNs);
        this.onChanged = onChanged;
        encoder = wiring.encoder();
    }

    /** Adds a channel, and returns its number. */
    long add(final ClientChannel channel) throws IOException {
        usedNs = nowNs();
        if (failure != null) {
            throw failure;
        }
        channels.put(++lastNumber, channel);
        return lastNumber;
    }

    void remove(final long number) {
        usedNs = nowNs();
        channels.remove(number);
        reading = number == readNumber ? null : reading;
        if (isUp()) {
            encoder.channelClose(sendBuffer(), number);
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

    /** Takes one frame of a channel, unless the frame would have to wait. */
    boolean trySend(final long number, final DirectBuffer frame, final int offset, final int length) {
        return waiting.isEmpty() && trySwitch(number) && line.append(frame, offset, length);
    }

    /** Returns the send buffer for a message of a channel that cannot wait for its turn. */
    SendBuffer bufferFor(final long number) {
        sendBuffer().makeRoom(ClientFrame.HEAD_LENGTH + ChannelSwitchDecoder.BLOCK_LENGTH);
        trySwitch(number);
        return sendBuffer();
    }

    private boolean tryMove(final long number, final SendBuffer frames) {
        return trySwitch(number) && frames.moveTo(sendBuffer());
    }

    private boolean trySwitch(final long number) {
        if (!isUp() || (number != writeNumber && !encoder.channelSwitch(sendBuffer(), number))) {
            return false;
        }
        writeNumber = number;
        return true;
    }

    /** Connects, or passes the received messages to their channels. */
    @Override
    void poll(final long currentNs) {
        if (isUp() && !wiring.cluster().admits(hostClusterId)) {
            onMembersChanged(List.of());
            fail(wiring.cluster().mismatch(hostClusterId), currentNs);
        }
        super.poll(currentNs);
        if (isPausing() && failure == null) {
            onLost();
        }
    }

    /** Writes until the socket is full or no channel has frames left. */
    void flushChannels() {
        do {
            while (!waiting.isEmpty() && sendWaiting(waiting.peekLong())) {
                waiting.pollLong();
            }
            flush(nowNs());
        } while (!waiting.isEmpty() && isUp() && line.isFlushed());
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
        line.updateInterest();
        return nextDeadlineNs();
    }

    boolean isUnused() {
        return channels.isEmpty() && nowNs() - usedNs >= UNUSED_NS;
    }

    Collection<MemberAddress> otherHosts() {
        return otherHosts;
    }

    /** Returns whether the last attempt to reach the host has failed. */
    boolean isDown() {
        return failure != null;
    }

    /** Tells all channels that a host can be reached. */
    void onHostUp(final MemberAddress host) {
        for (final ClientChannel channel : channels.values()) {
            channel.onHostBack(host, nowNs());
        }
    }

    /** Only a group that serves the client chooses its cluster. This host may be all that is left of a cluster that a restore has replaced. */
    @Override
    void onCluster(final long clusterId) {
        hostClusterId = clusterId;
    }

    @Override
    void onFound(final List<MemberAddress> hosts) {
        failure = null;
        onMembersChanged(hosts);
    }

    @Override
    void onMembersChanged(final List<MemberAddress> hosts) {
        otherHosts = hosts;
        onChanged.accept(this);
    }

    @Override
    void onLost() {
        final IOException reason = new IOException(problems().lastReason());
        failure = reason;
        usedNs = nowNs();
        channels.values().forEach(channel -> channel.onHostLost(reason));
        channels.clear();
        waiting.clear();
        reading = null;
        readNumber = ROOT;
        writeNumber = ROOT;
    }

    @Override
    public boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        if (header.templateId() == ChannelSwitchDecoder.TEMPLATE_ID && isUp()) {
            readNumber = channelSwitch
                    .wrap(buffer, offset, header.blockLength(), header.version())
                    .channel();
            reading = channels.get(readNumber);
            return true;
        }
        if (reading != null) {
            reading.onMessage(header, buffer, offset, length, nowNs());
        }
        return readNumber != ROOT || super.onMessage(header, buffer, offset, length);
    }

    @Override
    long pauseNs(final long usualNs, final boolean hasListened) {
        return usualNs;
    }
}
