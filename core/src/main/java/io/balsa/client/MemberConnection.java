package io.balsa.client;

import io.balsa.client.connection.LeaderSearch;
import io.balsa.client.connection.MemberList;
import io.balsa.client.connection.MessageReader;
import io.balsa.client.connection.NodeConnection;
import io.balsa.client.connection.NodeProblems;
import io.balsa.client.connection.SendLimit;
import io.balsa.client.connection.SilenceTimer;
import io.balsa.client.connection.WrongPort;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ClientRefusedDecoder;
import io.balsa.codec.sbe.client.ClientWelcomeDecoder;
import io.balsa.codec.sbe.client.LeaderChangeDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PongDecoder;
import io.balsa.codec.sbe.client.RefusalReason;
import io.balsa.link.MemberAddress;
import io.balsa.link.MemberLookup;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the leader, or to one of the nodes chosen for queries. This class finds the node. If the connection is lost or the node
 * stops answering, it finds the next node.
 *
 * <pre>
 *              address known   connected         a suitable node accepts
 *   LOOKING_UP -----------> CONNECTING -----> GREETING ---------------------> UP
 *      ^                      |                | the node is a follower      |
 *      | try the next node    |                | and knows no leader         | the node no longer leads, and knows no new leader
 *      |                      |                +----------> LISTENING <------+
 *   PAUSING                   |                                |
 *      ^   failed, silent, time is up                          |
 *      +----------------------+----------------+---------------+-------------+
 * </pre>
 *
 * <p>If the node runs in the same process, the handshake starts at once. If a follower knows no leader, the client
 * stays connected to it for a moment. The follower reports a new leader as soon as there is one.
 *
 * <p>In a {@link GroupClient}, each group has such an object with a {@link ClientChannel}. It sends no pings and waits for the handshake
 * without a limit, because the {@link HostConnection} watches the host for all groups.
 *
 * <p>Threading: one owner. Ownership: buffers given to the listener are borrowed.
 */
final class MemberConnection implements AutoCloseable {
    /** Notifies the owner of this connection. */
    interface Listener {
        /** Called when the leader, or a node chosen for queries, has accepted the client. */
        void onFound();

        /** Called when the connection is lost or the node is no longer the leader. Requests sent to that node may be lost. */
        void onLost();

        /** Called when the node reports that it is still running a query of this client. */
        default void onBusy() {}

        /** Sees each message first. Returns true if it belongs to a channel. The parameters are those of {@link #onMessage}. */
        default boolean takeForChannel(
                final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
            return false;
        }

        /** Receives the other hosts, on a connection to a host itself. */
        default void onHosts(final Collection<MemberAddress> hosts) {}

        /**
         * Receives a message that the connection does not handle itself.
         *
         * @param offset offset of the SBE block of the message
         * @param length length of the block and the bytes after it
         * @return false if the message is invalid
         */
        boolean onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset, int length);
    }

    private enum Phase {
        PAUSING,
        LOOKING_UP,
        CONNECTING,
        GREETING,
        LISTENING,
        UP
    }

    private static final long LISTEN_NS = 50_000_000L;
    /** Pause between attempts to reach a node chosen for queries. Queries go to the leader meanwhile. */
    private static final long SPARE_PAUSE_NS = 1_000_000_000L;

    private static final int MOST_PATIENCE = 8;

    private final ClientConfig config;
    private final ClientWiring wiring;
    private final boolean wantsLeader;
    private final Listener listener;
    private final NodeConnection connection;
    private final MessageReader messages;
    private final MemberLookup lookup;
    private final LeaderSearch search;
    private final SilenceTimer silence;
    private final NodeProblems problems = new NodeProblems();
    private final SendLimit sendLimit = new SendLimit();
    private final ClientWelcomeDecoder welcome = new ClientWelcomeDecoder();
    private final ClientRefusedDecoder refused = new ClientRefusedDecoder();
    private final LeaderChangeDecoder leaderChange = new LeaderChangeDecoder();
    private final PongDecoder pong = new PongDecoder();

    private Phase phase = Phase.PAUSING;
    private long phaseEndsNs;
    private @Nullable MemberAddress address;
    private int nodeId;
    private int maxCommandBytes;
    private long logOrigin;
    private boolean isFirstRelease;
    private boolean searching;
    /** Whether the node has reported a running query, and has sent nothing else since then. */
    private boolean isBusy;

    private long busySinceNs;
    private long askedNs;

    /** Stretches the waits of a channel while its search fails. Otherwise thousands of searches would slow down the elections. */
    private int patience = 1;

    private long found;
    private long nowNs;

    private MemberConnection(
            final ClientConfig config,
            final boolean wantsLeader,
            final List<MemberAddress> members,
            final ClientWiring wiring,
            final Listener listener,
            final long nowNs) {
        this.config = config;
        this.wantsLeader = wantsLeader;
        this.listener = listener;
        this.wiring = wiring;
        connection = wiring.newConnection(config.connectionBufferBytes());
        messages = new MessageReader(connection.receiveBuffer(), this::onMessage);
        lookup = new MemberLookup(MemberAddress::resolve, wiring.wakeUp());
        search = new LeaderSearch(members);
        silence = new SilenceTimer(config.pingIntervalNs(), config.silenceTimeoutNs());
        this.nowNs = nowNs;
        phaseEndsNs = nowNs;
    }

    /** Creates a connection to the leader. */
    static MemberConnection toLeader(
            final ClientConfig config, final ClientWiring wiring, final Listener listener, final long nowNs) {
        return new MemberConnection(config, true, config.members(), wiring, listener, nowNs);
    }

    /** Creates a connection to one of the nodes chosen for queries. */
    static MemberConnection toReader(
            final ClientConfig config,
            final List<MemberAddress> readers,
            final ClientWiring wiring,
            final Listener listener,
            final long nowNs) {
        return new MemberConnection(config, false, readers, wiring, listener, nowNs);
    }

    /** Continues a pending connection attempt, checks the timeouts, and passes the received messages to the listener. */
    void poll(final long currentNs) {
        nowNs = currentNs;
        try {
            switch (phase) {
                case PAUSING -> {
                    if (isPhaseOver()) {
                        connect();
                    }
                }
                case LOOKING_UP -> lookUp();
                case CONNECTING -> {
                    if (connection.finishConnect()) {
                        greet();
                    } else {
                        failWhenLate();
                    }
                }
                case GREETING, LISTENING, UP -> {
                    receive();
                    watchTime();
                }
            }
        } catch (final IOException e) {
            fail(e.getMessage(), nowNs);
        }
    }

    /**
     * Writes as much of the send buffer as the socket accepts. Writes even if the node is no longer the leader and will reject the
     * requests. Otherwise the bytes would stay in the buffer, and the selector would report a writable socket again and again.
     */
    void flush(final long currentNs) {
        final boolean isOpen = phase != Phase.PAUSING && phase != Phase.LOOKING_UP && phase != Phase.CONNECTING;
        if (isOpen && !connection.sendBuffer().isEmpty()) {
            silence.onSent(currentNs);
            final int unsentBytes = connection.sendBuffer().size();
            try {
                connection.flush();
                final int leftBytes = connection.sendBuffer().size();
                silence.onWritten(unsentBytes - leftBytes, leftBytes, currentNs);
            } catch (final IOException e) {
                fail(e.getMessage(), currentNs);
            }
        }
    }

    /** Called when the node reports that it is no longer the leader. The node may soon report the new leader. */
    void onNotLeader(final long currentNs) {
        if (phase == Phase.UP) {
            nowNs = currentNs;
            listen();
            listener.onLost();
        }
    }

    ClientWiring wiring() {
        return wiring;
    }

    /** Returns how many commands, and how many queries, may be sent and unanswered. */
    int sendLimit() {
        return sendLimit.get();
    }

    /** Returns when the search began that ended in the last {@link UnknownGroupException}. */
    long unknownSinceNs() {
        return search.withoutGroupSinceNs();
    }

    void trim() {
        if (connection instanceof ClientChannel channel) {
            channel.trim();
        }
    }

    /** Returns whether the connection waits for its next attempt. */
    boolean isPausing() {
        return phase == Phase.PAUSING;
    }

    boolean isUp() {
        return phase == Phase.UP;
    }

    /** Returns the time at which {@link #poll} must be called even if no message arrives. */
    long nextDeadlineNs() {
        if (wiring.isShared() && (phase == Phase.UP || phase == Phase.GREETING)) {
            return nowNs + config.requestTimeoutNs();
        }
        return phase == Phase.UP ? silence.dueNs() : phaseEndsNs;
    }

    /** Updates the events that the selector waits for. */
    void updateInterest() {
        connection.updateInterest();
    }

    SendBuffer sendBuffer() {
        return connection.sendBuffer();
    }

    /** Returns the largest command or query that the node accepts, in bytes. */
    int maxCommandBytes() {
        return maxCommandBytes;
    }

    /** Returns the id of the current node, 0 before the first connection. */
    int nodeId() {
        return nodeId;
    }

    /** Returns the origin (a random id) of the node's log, 0 if unknown. Nodes of the first release do not report it. */
    long logOrigin() {
        return logOrigin;
    }

    /** Returns whether the node runs Balsa's first release. Such a node closes the connection when it receives a newer kind of request. */
    boolean isFirstRelease() {
        return isFirstRelease;
    }

    /** Returns the current address as {@code host:port}; "null" before the first connection. */
    String address() {
        return String.valueOf(address);
    }

    /** Returns how many times the leader, or a node chosen for queries, was found. */
    long found() {
        return found;
    }

    /** Returns the problems that the client has had with the nodes so far. */
    NodeProblems problems() {
        return problems;
    }

    /** Closes the connection permanently. */
    @Override
    public void close() {
        connection.close();
        phase = Phase.PAUSING;
    }

    private void connect() throws IOException {
        final MemberAddress next = search.next();
        address = next;
        askedNs = nowNs;
        enter(Phase.LOOKING_UP, config.connectTimeoutNs());
        final LocalPort local = config.localPort(next);
        if (connection instanceof ClientChannel channel) {
            channel.open(next);
            greet();
        } else if (local != null && connection.open(local)) {
            greet();
        } else {
            lookUp();
        }
    }

    private void greet() throws IOException {
        phase = Phase.GREETING;
        if (config.groupId() == ClientFrame.HOST && !problems.last().isEmpty()) {
            // After a failure, no group waits for this handshake. So a slow host may take its time.
            phaseEndsNs += config.requestTimeoutNs();
        }
        wiring.encoder().hello(connection.sendBuffer(), wiring.cluster().id(), config.groupId());
        connection.flush();
    }

    /** Resolves the host name. If a lookup takes too long, it continues in the background while the client tries other members. */
    private void lookUp() throws IOException {
        final InetSocketAddress found = lookup.find(Objects.requireNonNull(address));
        if (found != null) {
            enter(Phase.CONNECTING, search.connectTimeoutNs(config.connectTimeoutNs()));
            connection.open(found);
        } else if (isPhaseOver()) {
            fail("no answer from the name server yet", nowNs);
        }
    }

    private void receive() throws IOException {
        final int count = connection.receive();
        if (count < 0) {
            throw new IOException(phase == Phase.GREETING ? NodeConnection.NO_GREETING : "closed by the node");
        }
        if (count > 0) {
            silence.onReceived(nowNs);
        }
        final WrongPort wrong = phase == Phase.GREETING ? connection.wrongPort() : null;
        if (wrong != null) {
            // Give up only if all other members also failed with a WrongPort. Another member may still accept this
            // client, for example while a cluster turns TLS on or off.
            final MemberAddress node = Objects.requireNonNull(address);
            onRefused(wrong.isFinal(config.isPlain()) && problems.areWrongPorts(config.members(), node), wrong.text());
            problems.markWrongPort(node);
        } else {
            messages.read();
        }
    }

    private boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        if (listener.takeForChannel(header, buffer, offset, length)) {
            return true;
        }
        if (header.templateId() == ClientRefusedDecoder.TEMPLATE_ID) {
            refused.wrap(buffer, offset, header.blockLength(), header.version());
            final int reason = refused.reasonRaw();
            final boolean isMismatch = reason == RefusalReason.CLUSTER_MISMATCH.value()
                    || reason == RefusalReason.VERSION_MISMATCH.value();
            onRefused(isMismatch, refused.reasonText());
            if (reason == RefusalReason.OVERLOADED.value()) {
                sendLimit.onOverloaded(config.maxOutstanding());
            } else if (reason == RefusalReason.UNKNOWN_GROUP.value() && wantsLeader) {
                onGroupUnknown();
            }
            return true;
        }
        if (header.version() != MessageHeaderDecoder.SCHEMA_VERSION) {
            return false;
        }
        if (header.templateId() == PongDecoder.TEMPLATE_ID
                && header.blockLength() >= PongDecoder.BLOCK_LENGTH
                && pong.wrap(buffer, offset, header.blockLength(), header.version())
                                .nonce()
                        == ClientPort.BUSY_NONCE) {
            onBusy();
            return true;
        }
        isBusy = false;
        return switch (header.templateId()) {
            case ClientWelcomeDecoder.TEMPLATE_ID ->
                phase == Phase.GREETING && onWelcome(header, buffer, offset, length);
            case LeaderChangeDecoder.TEMPLATE_ID -> phase != Phase.GREETING && onLeaderChange(header, buffer, offset);
            case PongDecoder.TEMPLATE_ID ->
                onPong(buffer, offset + header.blockLength(), length - header.blockLength());
            default -> phase != Phase.GREETING && onAnswer(header, buffer, offset, length);
        };
    }

    private void onGroupUnknown() {
        // A request that arrives during a search must also wait for the next one. Both must end before it times out.
        final List<MemberAddress> silent =
                search.onGroupDenied(Objects.requireNonNull(address), askedNs, config.requestTimeoutNs() / 4);
        if (silent != null) {
            patience = 1;
            throw new UnknownGroupException((silent.isEmpty() ? "no host" : "no host that answers")
                    + " has the group: groupId=" + Math.max(0, config.groupId()) + ", hosts=" + search.members()
                    + (silent.isEmpty() ? "" : ", silent hosts=" + silent)
                    + (config.groupId() < 0
                            ? "; these hosts run many groups, so name one"
                            : "; check the id, or "
                                    + (silent.isEmpty() ? "create the group" : "start the silent hosts")));
        }
    }

    /**
     * Passes an answer to the listener. The search for the leader ends with the first answer to a request, not with the handshake, because
     * the node may still disconnect after the handshake.
     */
    private boolean onAnswer(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        if (searching && wantsLeader && phase == Phase.UP) {
            searching = false;
            patience = 1;
            search.onFound();
        }
        sendLimit.onAnswer();
        return listener.onMessage(header, buffer, offset, length);
    }

    private boolean onWelcome(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        welcome.wrap(buffer, offset, header.blockLength(), header.version());
        search.onGroupKnown(Objects.requireNonNull(address));
        nodeId = welcome.nodeId();
        connection.checkCertificate(welcome.clusterId(), nodeId);
        maxCommandBytes = welcome.maxCommandBytes();
        messages.largestFrame(ClientFrame.largestLength(maxCommandBytes, welcome.maxResponseBytes()));
        isFirstRelease = header.blockLength() <= ClientWelcomeDecoder.logOriginEncodingOffset();
        logOrigin = isFirstRelease ? 0 : welcome.logOrigin();
        if (wantsLeader && welcome.leaderId() != nodeId) {
            note("is not the leader, and knows "
                    + (welcome.leaderId() == 0 ? "no leader" : "leader " + welcome.leaderId()));
            follow(welcome.leaderId(), welcome.leaderAddress());
        } else if (wiring.cluster().onMet(welcome.clusterId())) {
            welcome.skipLeaderAddress();
            onMembers(MemberList.of(welcome, offset + length).values());
            phase = Phase.UP;
            silence.onSent(nowNs);
            found++;
            searching = true;
            search.onWelcomed();
            problems.onFound();
            listener.onFound();
        } else {
            fail(
                    "is not in the same cluster as the first node that served this client: clusterId="
                            + welcome.clusterId() + ", first="
                            + wiring.cluster().id(),
                    nowNs);
        }
        return true;
    }

    /** Stays with a node that runs a slow query, until that query has timed out. The query may never end. */
    private void onBusy() throws IOException {
        busySinceNs = isBusy ? busySinceNs : nowNs;
        isBusy = true;
        if (nowNs - busySinceNs >= config.requestTimeoutNs()) {
            throw new IOException("a query has blocked the node for longer than the request timeout");
        }
        listener.onBusy();
    }

    /** If the members have changed, the body of the Pong lists them. */
    private boolean onPong(final DirectBuffer buffer, final int bodyOffset, final int bodyLength) {
        if (bodyLength > 0) {
            final Collection<MemberAddress> members = MemberList.of(
                            buffer.getStringWithoutLengthUtf8(bodyOffset, bodyLength))
                    .values();
            if (config.groupId() >= 0 && wantsLeader) {
                search.onHosts(members);
            } else {
                onMembers(members);
            }
        }
        return true;
    }

    private void onMembers(final Collection<MemberAddress> others) {
        if (config.groupId() == ClientFrame.HOST) {
            listener.onHosts(others);
        } else if (wantsLeader) {
            search.onMembers(Objects.requireNonNull(address), others);
            if (config.groupId() >= 0) {
                search.preferMembers(others);
            }
        }
    }

    private boolean onLeaderChange(final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset) {
        if (!wantsLeader) {
            return true;
        }
        leaderChange.wrap(buffer, offset, header.blockLength(), header.version());
        final int leaderId = leaderChange.leaderId();
        final String leaderAddress = leaderChange.leaderAddress();
        onNotLeader(nowNs);
        follow(leaderId, leaderId == nodeId ? String.valueOf(address) : leaderAddress);
        return true;
    }

    /** Connects to the leader that a node has reported, or waits until the node reports one. */
    private void follow(final int leaderId, final String leaderAddress) {
        if (leaderId != 0 && !leaderAddress.isEmpty() && search.onHint(MemberAddress.parse(leaderAddress), nowNs)) {
            leave();
        } else {
            listen();
        }
    }

    private void listen() {
        enter(Phase.LISTENING, patience * LISTEN_NS);
    }

    /**
     * Handles a rejection. Until the first leader is found, a wrong cluster, version or port causes an exception. In all other cases, the
     * client just tries another node.
     */
    private void onRefused(final boolean isMismatch, final String text) {
        fail("refused: " + text, nowNs);
        if (isMismatch && wantsLeader && found == 0) {
            throw new ConnectionRefusedException("refused by " + address + ": " + text);
        }
    }

    private void watchTime() {
        if (wiring.isShared() && phase != Phase.LISTENING) {
            return;
        }
        switch (phase) {
            case GREETING -> failWhenLate();
            case LISTENING -> {
                if (isPhaseOver()) {
                    search.onFruitless();
                    widenSearch();
                    leave();
                }
            }
            case UP -> watchSilence();
            case PAUSING, LOOKING_UP, CONNECTING -> {}
        }
    }

    private void watchSilence() {
        if (silence.isPingDue(nowNs)) {
            wiring.encoder().ping(connection.sendBuffer(), nowNs);
            silence.onPing(nowNs);
        } else if (silence.isOver(nowNs)) {
            if (config.groupId() == ClientFrame.HOST) {
                // The host may only be overloaded. All groups now repeat their requests, which would keep it too slow
                // for the same timeout.
                silence.stretch(config.requestTimeoutNs() / 2, nowNs);
            }
            fail("nothing received for " + TimeUnit.NANOSECONDS.toMillis(silence.silentNs(nowNs)) + " ms", nowNs);
        }
    }

    private void failWhenLate() {
        if (isPhaseOver()) {
            final long limitNs = search.connectTimeoutNs(config.connectTimeoutNs());
            search.onLate();
            fail("the node did not answer within " + TimeUnit.NANOSECONDS.toMillis(limitNs) + " ms", nowNs);
        }
    }

    /** Disconnects from a node, for example because it does not answer requests, and tries the next one. */
    void fail(final @Nullable String problem, final long currentNs) {
        nowNs = currentNs;
        final MemberAddress failed = address;
        if (failed != null) {
            search.onFailed(failed, nowNs);
            lookup.onFailed(failed, nowNs);
        }
        note(String.valueOf(problem));
        widenSearch();
        final boolean wasUp = phase == Phase.UP;
        leave();
        if (wasUp) {
            listener.onLost();
        }
    }

    /** The group may have moved to any host. */
    private void widenSearch() {
        if (wantsLeader && connection instanceof ClientChannel channel) {
            search.onHosts(channel.knownHosts());
        }
    }

    private void note(final String problem) {
        final MemberAddress current = address;
        if (current != null) {
            problems.add(current, problem);
        }
    }

    private void leave() {
        connection.close();
        final long pauseNs = search.pauseNs();
        final boolean isNeeded = wantsLeader || config.groupId() == ClientFrame.HOST;
        if (wiring.isShared() && (pauseNs > 0 || (phase == Phase.LISTENING && isPhaseOver()))) {
            patience = Math.min(patience + 1, MOST_PATIENCE);
        }
        enter(Phase.PAUSING, isNeeded || pauseNs == 0 ? patience * pauseNs : SPARE_PAUSE_NS);
    }

    private void enter(final Phase next, final long lengthNs) {
        phase = next;
        phaseEndsNs = nowNs + lengthNs;
    }

    private boolean isPhaseOver() {
        return nowNs - phaseEndsNs >= 0;
    }
}
