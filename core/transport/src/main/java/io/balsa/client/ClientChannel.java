package io.balsa.client;

import io.balsa.client.connection.Welcome;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.link.MemberAddress;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A group's share of the connection to a host. The object is reused for the next host.
 *
 * <p>Answers are handled in the host's receive buffer, and requests are copied straight into its send buffer. The channel's own buffer holds
 * only control messages, and requests that find the host's buffer full. A channel sends no pings and waits for the handshake without a limit,
 * because the {@link HostConnection} watches the host for all groups.
 *
 * <p>Threading: the thread of the {@link GroupClient}.
 */
final class ClientChannel implements NodeLine {
    /** Enough for the messages that open a session and ask for events. */
    private static final int FIRST_BYTES = 128;
    /** Buffers up to this size are not worth releasing. */
    private static final int KEPT_BYTES = 2048;

    private static final int MOST_PATIENCE = 8;
    /** For each of this many channels that wait for an election, they all wait once more the usual time. */
    private static final int LISTENERS_PER_WAIT = 32;

    private static final int MOST_WAITS = 20;

    private final ClientConfig config;
    private final ClientWiring wiring;
    private final HostConnections hosts;
    private final Receiver receiver;
    private final Runnable wakeUp;
    private final SendBuffer own = new SendBuffer();

    private @Nullable HostConnection host;
    private long number;
    private @Nullable IOException loss;
    /** False only if the own buffer is empty. A request then need not load that buffer. */
    private boolean mayHaveFrames;
    /** Whether the channel waits for room in the host's send buffer. */
    private boolean isWaiting;

    /** Stretches the waits while the search fails. Otherwise thousands of searches would slow down the elections. */
    private int patience = 1;

    private boolean awaitsElection;
    private @Nullable MemberAddress lostLeader;

    ClientChannel(
            final ClientConfig config,
            final ClientWiring wiring,
            final HostConnections hosts,
            final Receiver receiver) {
        this.config = config;
        this.wiring = wiring;
        this.hosts = hosts;
        this.receiver = receiver;
        wakeUp = wiring.wakeUp();
        own.useHeap(FIRST_BYTES);
    }

    @Override
    public void open(final MemberAddress address, final long nowNs) throws IOException {
        close();
        final HostConnection chosen = hosts.to(address);
        number = chosen.add(this);
        host = chosen;
        wiring.encoder().hello(sendBuffer(), wiring.cluster().id(), config.groupId(), receiver.sessionId());
        flush(nowNs);
    }

    void onMessage(
            final MessageHeaderDecoder header,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        receiver.onMessageBetweenPolls(header, buffer, offset, length, nowNs);
        wakeUp.run();
    }

    /** Called when the frames that had to wait are in the host's send buffer. */
    void onSent() {
        isWaiting = false;
        wakeUp.run();
    }

    void onHostLost(final IOException reason) {
        host = null;
        loss = reason;
        wakeUp.run();
    }

    /** Called when any host can be reached again. If it is still the leader, no node will report an election. */
    void onHostBack(final MemberAddress address, final long nowNs) {
        if (address.equals(lostLeader)) {
            receiver.onLeaderReachable(nowNs);
            wakeUp.run();
        }
    }

    @Override
    public void poll(final long nowNs) throws IOException {
        if (loss != null) {
            throw loss;
        }
    }

    @Override
    public void onWelcome(final Welcome welcome, final long nowNs) {}

    @Override
    public long dueNs(final long nowNs) {
        return nowNs + config.requestTimeoutNs();
    }

    @Override
    public SendBuffer sendBuffer() {
        mayHaveFrames = true;
        return own;
    }

    /** A close discards the channel's own buffer. */
    @Override
    public SendBuffer lastSendBuffer() {
        return host == null ? sendBuffer() : host.bufferFor(number);
    }

    @Override
    public void reserve(final int frameLength) {
        if (frameLength > KEPT_BYTES) {
            own.reserve(frameLength);
        }
    }

    @Override
    public boolean append(final DirectBuffer source, final int offset, final int length) {
        if (host != null && isFlushed() && host.trySend(number, source, offset, length)) {
            return true;
        }
        own.reserve(length);
        return sendBuffer().append(source, offset, length);
    }

    @Override
    public void flush(final long nowNs) {
        if (host != null && !isWaiting && !isFlushed()) {
            isWaiting = !host.send(number, own);
        }
    }

    @Override
    public boolean isFlushed() {
        mayHaveFrames = mayHaveFrames && !own.isEmpty();
        return !mayHaveFrames;
    }

    @Override
    public void trim() {
        if (own.isEmpty() && own.capacity() > KEPT_BYTES) {
            own.useHeap(FIRST_BYTES);
        }
    }

    @Override
    public void close() {
        if (host != null) {
            host.remove(number);
            host = null;
        }
        if (awaitsElection) {
            awaitsElection = false;
            hosts.countListeners(-1);
        }
        lostLeader = null;
        loss = null;
        isWaiting = false;
        own.clear();
    }

    @Override
    public List<MemberAddress> otherHosts() {
        return hosts.known();
    }

    @Override
    public Collection<MemberAddress> hostsOfNode(final List<MemberAddress> toThisLine) {
        return host == null ? List.of() : host.otherHosts();
    }

    @Override
    public boolean isDown(final MemberAddress address) {
        return hosts.isDown(address);
    }

    @Override
    public long stretch(final long usualNs) {
        return patience * usualNs;
    }

    /** The wait ends early only to ask another host, in case this one is cut off. The more groups wait, the less often each one asks. */
    @Override
    public long awaitElection(final long usualNs, final @Nullable MemberAddress leader) {
        final int listeners = hosts.countListeners(awaitsElection ? 0 : 1);
        awaitsElection = true;
        lostLeader = leader;
        return Math.max(patience, Math.min(listeners / LISTENERS_PER_WAIT, MOST_WAITS)) * usualNs;
    }

    /** A channel that has just listened needs no pause, in which it would miss the report of a leader. */
    @Override
    public long pauseNs(final long usualNs, final boolean hasListened) {
        if (usualNs > 0 || hasListened) {
            patience = Math.min(patience + 1, MOST_PATIENCE);
        }
        return hasListened ? 0 : stretch(usualNs);
    }

    @Override
    public void onSearchEnded() {
        patience = 1;
    }
}
