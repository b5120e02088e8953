package io.balsa.client;

import io.balsa.client.connection.LeaderSearch;
import io.balsa.client.connection.MessageReader;
import io.balsa.client.connection.NodeProblems;
import io.balsa.client.connection.Welcome;
import io.balsa.client.connection.WrongPort;
import io.balsa.client.request.TimeoutNotices;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ClientRefusedDecoder;
import io.balsa.codec.sbe.client.ClientWelcomeDecoder;
import io.balsa.codec.sbe.client.LeaderChangeDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PongDecoder;
import io.balsa.codec.sbe.client.RefusalReason;
import io.balsa.link.MemberAddress;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to one of several nodes. If the connection is lost or the node stops answering, it tries the next node. A subclass
 * decides which nodes are suitable: {@link LeaderConnection}, {@link ReaderConnection} or {@link HostConnection}. A {@link NodeLine} carries
 * the messages.
 *
 * <pre>
 *            try the next node               a suitable node accepts
 *   PAUSING -------------------&gt; GREETING -----------------------------&gt; UP
 *      ^                          |   | the node knows no leader          |  | the node no longer leads
 *      |                          |   +------------&gt; LISTENING &lt;----------|--+
 *      | failed, silent, too late |                      |                |
 *      +--------------------------+----------------------+----------------+
 * </pre>
 *
 * <p>Threading: one owner. Ownership: received buffers are borrowed.
 */
abstract class MemberConnection implements NodeLine.Receiver, AutoCloseable {
    /** Notifies the owner of a connection. */
    interface Listener {
        /** Called when a suitable node has accepted the client. */
        default void onFound() {}

        /** Called when the connection is lost or the node is no longer suitable. Requests sent to that node may be lost. */
        default void onLost() {}

        /** Called when the node reports that it is still running a query of this client. */
        default void onBusy() {}

        /** Called when the node reports that its state machine is working through requests that have waited for long. */
        default void onBacklog(final long nowNs) {}

        /** Called before a host ends the connection because too many requests wait for the group. */
        default void onOverloaded() {}

        /** Returns the session that a leader must keep while this connection lasts, or 0. */
        default long sessionId() {
            return 0;
        }

        /** Receives an answer; see {@link MessageReader.Handler}. */
        boolean onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset, int length);
    }

    private enum Phase {
        PAUSING,
        GREETING,
        LISTENING,
        UP
    }

    final ClientConfig config;
    final ClientWiring wiring;
    final LeaderSearch search;
    final NodeLine line;
    final Listener listener;
    private final NodeProblems problems = new NodeProblems();
    /** What a message between two polls has thrown. The next poll throws it. */
    private @Nullable Throwable thrown;

    /** Whether a message has arrived since the last poll. An idle group is polled only for that message, and must not search. */
    private boolean isPolledForMessage;

    private Phase phase = Phase.PAUSING;
    private long phaseEndsNs;
    private @Nullable MemberAddress address;
    private int nodeId;
    private int maxCommandBytes;
    private long logOrigin;
    private boolean streamsEvents;
    private @Nullable TimeoutNotices notices;
    private long askedNs;
    private long found;
    private long nowNs;

    MemberConnection(
            final ClientConfig config,
            final List<MemberAddress> nodes,
            final ClientWiring wiring,
            final Listener listener,
            final long nowNs) {
        this.config = config;
        this.listener = listener;
        this.wiring = wiring;
        search = new LeaderSearch(nodes);
        line = wiring.newLine(config, search, this);
        this.nowNs = nowNs;
        phaseEndsNs = nowNs;
    }

    void onFound(final List<MemberAddress> otherMembers) {
        listener.onFound();
    }

    void onLost() {
        listener.onLost();
    }

    boolean onAnswer(final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        return listener.onMessage(header, buffer, offset, length);
    }

    /** Returns the pause before the next attempt. The parameters are those of {@link NodeLine#pauseNs}. */
    abstract long pauseNs(long usualNs, boolean hasListened);

    /** Returns whether a node is suitable. If not, this method must {@link #listen} or {@link #leave}. */
    boolean accepts(final Welcome welcome) {
        return true;
    }

    /** Called with the cluster of a suitable node. */
    void onCluster(final long clusterId) {
        wiring.cluster().onServed(clusterId);
    }

    /** Called when the node reports other members than before. */
    void onMembersChanged(final List<MemberAddress> otherMembers) {}

    void onLeaderChange(final int leaderId, final String leaderAddress) {}

    /** Called before {@link #onRefused}, if a host without the group says which other hosts have or lack it. */
    void onWhereabouts(final String text) {}

    /** Called after a node has refused the client, and the connection has left it. */
    void onRefused(final boolean isMismatch, final boolean isGroupUnknown, final String text) {}

    /** Called before the connection leaves a node because of a problem, or because it has listened in vain. */
    void onMiss(final boolean hasListened) {}

    /** Called when a node refuses or ends the connection because it has too many. */
    void onCrowded() {}

    @Override
    public final long sessionId() {
        return listener.sessionId();
    }

    @Override
    public final void onBusy() {
        listener.onBusy();
    }

    /** Continues a pending connection attempt, checks the timeouts, and handles the received messages. */
    void poll(final long currentNs) {
        nowNs = currentNs;
        final boolean mayConnect = !isPolledForMessage;
        isPolledForMessage = false;
        final Throwable earlier = thrown;
        if (earlier != null) {
            thrown = null;
            LangUtil.rethrowUnchecked(earlier);
        }
        try {
            if (phase != Phase.PAUSING) {
                line.poll(nowNs);
                watchTime();
            } else if (mayConnect && isPhaseOver()) {
                final MemberAddress next = search.next();
                address = next;
                askedNs = nowNs;
                phase = Phase.GREETING;
                line.open(next, nowNs);
            }
        } catch (final IOException e) {
            fail(e.getMessage(), nowNs);
        }
    }

    private void watchTime() throws IOException {
        if (phase == Phase.UP) {
            line.watch(nowNs);
        } else if (phase == Phase.LISTENING && isPhaseOver()) {
            onMiss(true);
            leave();
        }
    }

    /**
     * Writes as much as the line accepts. Writes even if the node is no longer the leader and will reject the requests. Otherwise the bytes
     * would stay in the buffer, and the selector would report a writable socket again and again.
     */
    final void flush(final long currentNs) {
        try {
            line.flush(currentNs);
        } catch (final IOException e) {
            fail(e.getMessage(), currentNs);
        }
    }

    @Override
    public final void onMessageBetweenPolls(
            final MessageHeaderDecoder header,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long currentNs) {
        nowNs = currentNs;
        isPolledForMessage = true;
        try {
            if (thrown == null && !onMessage(header, buffer, offset, length)) {
                throw MessageReader.invalid(header);
            }
        } catch (final IOException e) {
            fail(e.getMessage(), nowNs);
        } catch (final Throwable e) {
            thrown = e;
        }
    }

    @Override
    public boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        final int templateId = header.templateId();
        if (templateId == ClientRefusedDecoder.TEMPLATE_ID) {
            onRefusal(
                    new ClientRefusedDecoder().wrap(buffer, offset, header.blockLength(), header.version()),
                    offset + length);
            return true;
        }
        if (header.version() != MessageHeaderDecoder.SCHEMA_VERSION) {
            return false;
        }
        if (templateId == PongDecoder.TEMPLATE_ID) {
            if (isUp()
                    && header.blockLength() >= PongDecoder.BLOCK_LENGTH
                    && buffer.getLong(offset + PongDecoder.nonceEncodingOffset(), PongDecoder.BYTE_ORDER)
                            == ClientFrame.BACKLOG_NONCE) {
                listener.onBacklog(nowNs);
            }
            // If the members have changed, the body lists them.
            if (length > header.blockLength()) {
                onMembersChanged(membersOf(buffer.getStringWithoutLengthUtf8(
                        offset + header.blockLength(), length - header.blockLength())));
            }
            return true;
        }
        if ((phase == Phase.GREETING) != (templateId == ClientWelcomeDecoder.TEMPLATE_ID)) {
            return false;
        }
        switch (templateId) {
            case ClientWelcomeDecoder.TEMPLATE_ID -> onWelcome(Welcome.read(header, buffer, offset, length));
            case LeaderChangeDecoder.TEMPLATE_ID -> {
                final LeaderChangeDecoder change =
                        new LeaderChangeDecoder().wrap(buffer, offset, header.blockLength(), header.version());
                onLeaderChange(change.leaderId(), change.leaderAddress());
            }
            default -> {
                return onAnswer(header, buffer, offset, length);
            }
        }
        return true;
    }

    private void onWelcome(final Welcome welcome) throws IOException {
        search.onGroupKnown(node());
        nodeId = welcome.nodeId();
        line.onWelcome(welcome, nowNs);
        maxCommandBytes = welcome.maxCommandBytes();
        logOrigin = welcome.logOrigin();
        streamsEvents = welcome.streamsEvents();
        notices = config.isTimeoutSet() && welcome.takesTimeouts() ? new TimeoutNotices() : null;
        if (!accepts(welcome)) {
            return;
        }
        if (!wiring.cluster().admits(welcome.clusterId())) {
            throw new IOException(wiring.cluster().mismatch(welcome.clusterId()));
        }
        onCluster(welcome.clusterId());
        phase = Phase.UP;
        found++;
        search.onWelcomed();
        problems.onFound();
        onFound(membersOf(welcome.members()));
    }

    final List<MemberAddress> membersOf(final String text) {
        return wiring.scratch().addresses.members(text);
    }

    private void onRefusal(final ClientRefusedDecoder refused, final int end) {
        final int reason = refused.reasonRaw();
        final String text = refused.reasonText();
        if (reason == RefusalReason.UNKNOWN_GROUP.value() && refused.limit() < end) {
            onWhereabouts(refused.buffer().getStringWithoutLengthUtf8(refused.limit(), end - refused.limit()));
        }
        if (reason == RefusalReason.OVERLOADED.value()) {
            listener.onOverloaded();
        }
        if (reason == RefusalReason.TOO_MANY_CONNECTIONS.value()) {
            onCrowded();
        }
        fail("refused: " + text, nowNs);
        onRefused(
                reason == RefusalReason.CLUSTER_MISMATCH.value() || reason == RefusalReason.VERSION_MISMATCH.value(),
                reason == RefusalReason.UNKNOWN_GROUP.value(),
                text);
    }

    /**
     * The refusal is final only if all other members also had a wrong port. Another member may still accept this client, for example while a
     * cluster turns TLS on or off.
     */
    @Override
    public final void onWrongPort(final WrongPort wrong) {
        final boolean isFinal = wrong.isFinal(config.isPlain()) && problems.areWrongPorts(config.members(), node());
        fail("refused: " + wrong.text(), nowNs);
        onRefused(isFinal, false, wrong.text());
        problems.markWrongPort(node());
    }

    @Override
    public final void onLeaderReachable(final long currentNs) {
        if (phase == Phase.LISTENING) {
            phaseEndsNs = currentNs;
        }
    }

    /** Disconnects from a node, for example because it does not answer requests, and tries the next one. */
    final void fail(final @Nullable String problem, final long currentNs) {
        nowNs = currentNs;
        final MemberAddress failed = address;
        if (failed != null) {
            search.onFailed(failed, nowNs);
            line.onFailed(failed, nowNs);
            problems.add(failed, String.valueOf(problem));
        }
        onMiss(false);
        final boolean wasUp = isUp();
        leave();
        if (wasUp) {
            onLost();
        }
    }

    /** Stays connected for a while, without sending requests. */
    final void listen(final long lengthNs) {
        phase = Phase.LISTENING;
        phaseEndsNs = nowNs + lengthNs;
    }

    /** Disconnects, and plans the next attempt. */
    final void leave() {
        line.close();
        phaseEndsNs = nowNs + pauseNs(search.pauseNs(), phase == Phase.LISTENING && isPhaseOver());
        phase = Phase.PAUSING;
    }

    /** Closes the connection permanently. */
    @Override
    public final void close() {
        line.close();
        phase = Phase.PAUSING;
    }

    private boolean isPhaseOver() {
        return nowNs - phaseEndsNs >= 0;
    }

    /** Returns whether the connection waits for its next attempt. */
    final boolean isPausing() {
        return phase == Phase.PAUSING;
    }

    final boolean isUp() {
        return phase == Phase.UP;
    }

    /** Returns the time at which {@link #poll} must be called even if no message arrives. */
    final long nextDeadlineNs() {
        if (thrown != null) {
            return nowNs;
        }
        return phase == Phase.UP || phase == Phase.GREETING ? line.dueNs(nowNs) : phaseEndsNs;
    }

    /** See {@link Welcome#streamsEvents}. */
    final boolean streamsEvents() {
        return streamsEvents;
    }

    /** Returns the time of the current poll or message. */
    final long nowNs() {
        return nowNs;
    }

    /** Returns when the client began to connect to the current node. */
    final long askedNs() {
        return askedNs;
    }

    /** See {@link NodeLine#sendBuffer}. */
    final SendBuffer sendBuffer() {
        return line.sendBuffer();
    }

    /** Returns null if the current node is not told the deadlines of requests. */
    final @Nullable TimeoutNotices notices() {
        return notices;
    }

    /** Returns the largest command or query that the node accepts, in bytes. */
    final int maxCommandBytes() {
        return maxCommandBytes;
    }

    /** Returns the id of the current node, 0 before the first connection. */
    final int nodeId() {
        return nodeId;
    }

    /** See {@link Welcome#logOrigin}. */
    final long logOrigin() {
        return logOrigin;
    }

    /** Returns the current address as {@code host:port}; "null" before the first connection. */
    final String address() {
        return String.valueOf(address);
    }

    /** Returns the current address. There must have been an attempt. */
    final MemberAddress node() {
        return Objects.requireNonNull(address);
    }

    /** Returns how many times a suitable node was found. */
    final long found() {
        return found;
    }

    /** Returns the problems that the client has had with the nodes so far. */
    final NodeProblems problems() {
        return problems;
    }
}
