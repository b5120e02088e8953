package io.balsa.client;

import io.balsa.client.connection.AddressTurns;
import io.balsa.client.connection.LeaderSearch;
import io.balsa.client.connection.MessageReader;
import io.balsa.client.connection.NodeConnection;
import io.balsa.client.connection.SilenceTimer;
import io.balsa.client.connection.Welcome;
import io.balsa.client.connection.WrongPort;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PongDecoder;
import io.balsa.link.MemberAddress;
import io.balsa.link.MemberLookup;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A line with a socket of its own, or with a pipe if the node runs in the same process. It limits the time for the handshake, and then
 * watches the node with pings.
 *
 * <pre>
 *            open              address known              connected            welcome
 *   CLOSED ------> LOOKING_UP --------------> CONNECTING ----------> GREETING ---------> OPEN
 * </pre>
 *
 * <p>Threading: one owner.
 */
final class SocketLine implements NodeLine {
    private enum Stage {
        CLOSED,
        LOOKING_UP,
        CONNECTING,
        GREETING,
        OPEN
    }

    private final ClientConfig config;
    private final ClientWiring wiring;
    private final LeaderSearch search;
    private final Receiver receiver;
    private final NodeConnection connection;
    private final MessageReader messages;
    private final MemberLookup lookup;
    private final Map<MemberAddress, AddressTurns> turns = new HashMap<>();
    private final SilenceTimer silence;
    private final PongDecoder pong = new PongDecoder();

    private Stage stage = Stage.CLOSED;
    private long stageEndsNs;
    private @Nullable MemberAddress address;
    private boolean hasFailed;
    /** Whether the node has reported a running query, and has sent nothing else since then. */
    private boolean isBusy;

    private long busySinceNs;
    private long polledNs;

    /** @param search sets the time limit for a handshake */
    SocketLine(
            final ClientConfig config, final ClientWiring wiring, final LeaderSearch search, final Receiver receiver) {
        this.config = config;
        this.wiring = wiring;
        this.search = search;
        this.receiver = receiver;
        connection = new NodeConnection(wiring.selector(), config.connectionBufferBytes());
        messages = new MessageReader(connection.receiveBuffer(), this::onMessage);
        lookup = new MemberLookup(MemberAddress::resolveAll, wiring.wakeUp());
        silence = new SilenceTimer(config.pingIntervalNs(), config.silenceTimeoutNs());
    }

    @Override
    public void open(final MemberAddress node, final long nowNs) throws IOException {
        address = node;
        stage = Stage.LOOKING_UP;
        stageEndsNs = nowNs + config.connectTimeoutNs();
        final LocalPort local = config.localPort(node);
        if (local != null && connection.open(local)) {
            greet();
        } else {
            lookUp(nowNs);
        }
    }

    @Override
    public void poll(final long nowNs) throws IOException {
        polledNs = nowNs;
        switch (stage) {
            case LOOKING_UP -> lookUp(nowNs);
            case CONNECTING -> {
                if (connection.finishConnect()) {
                    greet();
                } else {
                    failWhenLate(nowNs);
                }
            }
            case GREETING, OPEN -> {
                receive(nowNs);
                if (stage == Stage.GREETING) {
                    failWhenLate(nowNs);
                }
            }
            case CLOSED -> {}
        }
    }

    /** Resolves the host name. If a lookup takes too long, it continues in the background while the client tries other members. */
    private void lookUp(final long nowNs) throws IOException {
        final List<InetSocketAddress> found = lookup.find(Objects.requireNonNull(address));
        if (found != null) {
            stage = Stage.CONNECTING;
            stageEndsNs = nowNs + search.connectTimeoutNs(config.connectTimeoutNs());
            connection.open(
                    found.size() == 1
                            ? found.get(0)
                            : turns.computeIfAbsent(address, any -> new AddressTurns())
                                    .next(found));
        } else if (nowNs - stageEndsNs >= 0) {
            throw new IOException("no answer from the name server yet");
        }
    }

    private void greet() throws IOException {
        stage = Stage.GREETING;
        final AddressTurns ofName = turns.get(address);
        if (carriesChannels() && hasFailed && (ofName == null || !ofName.hasOthers())) {
            // After a failure, no group waits for this handshake. So a slow host may take its time.
            stageEndsNs += config.requestTimeoutNs();
        }
        wiring.encoder().hello(connection.sendBuffer(), wiring.cluster().id(), config.groupId(), receiver.sessionId());
        connection.flush();
    }

    private void failWhenLate(final long nowNs) throws IOException {
        if (nowNs - stageEndsNs >= 0) {
            final long limitNs = search.connectTimeoutNs(config.connectTimeoutNs());
            search.onLate();
            throw new IOException("the node did not answer within " + TimeUnit.NANOSECONDS.toMillis(limitNs) + " ms");
        }
    }

    private void receive(final long nowNs) throws IOException {
        final int count = connection.receive();
        if (count < 0) {
            throw new IOException(stage == Stage.GREETING ? NodeConnection.NO_GREETING : "closed by the node");
        }
        if (count > 0) {
            silence.onReceived(nowNs);
        }
        final WrongPort wrong = stage == Stage.GREETING ? connection.wrongPort() : null;
        if (wrong != null) {
            receiver.onWrongPort(wrong);
        } else {
            messages.read();
        }
    }

    private boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        if (header.templateId() == PongDecoder.TEMPLATE_ID
                && header.version() == MessageHeaderDecoder.SCHEMA_VERSION
                && header.blockLength() >= PongDecoder.BLOCK_LENGTH
                && pong.wrap(buffer, offset, header.blockLength(), header.version())
                                .nonce()
                        == ClientFrame.BUSY_NONCE) {
            onBusy();
            return true;
        }
        isBusy = false;
        return receiver.onMessage(header, buffer, offset, length);
    }

    /** Stays with a node that runs a slow query, until that query has timed out. The query may never end. */
    private void onBusy() throws IOException {
        busySinceNs = isBusy ? busySinceNs : polledNs;
        isBusy = true;
        if (polledNs - busySinceNs >= config.requestTimeoutNs()) {
            throw new IOException("a query has blocked the node for longer than the request timeout");
        }
        receiver.onBusy();
    }

    @Override
    public void onWelcome(final Welcome welcome, final long nowNs) throws IOException {
        connection.checkCertificate(welcome.clusterId(), welcome.nodeId());
        messages.largestFrame(ClientFrame.largestLength(welcome.maxCommandBytes(), welcome.maxResponseBytes()));
        stage = Stage.OPEN;
        final AddressTurns ofName = turns.get(address);
        if (ofName != null) {
            ofName.onAnswer();
        }
        wiring.encoder().ping(connection.sendBuffer(), ClientFrame.DEFERRALS_NONCE);
        silence.onSent(nowNs);
    }

    @Override
    public void watch(final long nowNs) throws IOException {
        if (silence.isPingDue(nowNs)) {
            wiring.encoder().ping(connection.sendBuffer(), nowNs);
            silence.onPing(nowNs);
        } else if (silence.isOver(nowNs)) {
            if (carriesChannels()) {
                // The host may only be overloaded. All groups now repeat their requests, which would keep it too slow
                // for the same timeout.
                silence.stretch(config.requestTimeoutNs() / 2, nowNs);
            }
            throw new IOException(
                    "nothing received for " + TimeUnit.NANOSECONDS.toMillis(silence.silentNs(nowNs)) + " ms");
        }
    }

    private boolean carriesChannels() {
        return config.groupId() == ClientFrame.HOST;
    }

    @Override
    public long dueNs(final long nowNs) {
        return stage == Stage.OPEN ? silence.dueNs() : stageEndsNs;
    }

    @Override
    public SendBuffer sendBuffer() {
        return connection.sendBuffer();
    }

    @Override
    public void reserve(final int frameLength) {
        connection.sendBuffer().reserve(frameLength);
    }

    @Override
    public boolean append(final DirectBuffer source, final int offset, final int length) {
        return connection.sendBuffer().append(source, offset, length);
    }

    @Override
    public void flush(final long nowNs) throws IOException {
        if (!isFlushed() && (stage == Stage.GREETING || stage == Stage.OPEN)) {
            silence.onSent(nowNs);
            final int unsentBytes = connection.sendBuffer().size();
            connection.flush();
            final int leftBytes = connection.sendBuffer().size();
            silence.onWritten(unsentBytes - leftBytes, leftBytes, nowNs);
        }
    }

    @Override
    public boolean isFlushed() {
        return connection.sendBuffer().isEmpty();
    }

    @Override
    public void updateInterest() {
        connection.updateInterest();
    }

    @Override
    public void onFailed(final MemberAddress node, final long nowNs) {
        hasFailed = true;
        lookup.onFailed(node, nowNs);
    }

    @Override
    public void close() {
        stage = Stage.CLOSED;
        connection.close();
    }
}
