package io.balsa.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.CommandFrame;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.gateway.ClientGateway;
import io.balsa.gateway.CommandOrder;
import io.balsa.gateway.GatewayConfig;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.link.MemberAddress;
import io.balsa.network.ReadyKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A node of a {@link FakeCluster}: a real gateway, and a handler in place of consensus and state machine. */
public final class FakeNode implements IngressHandler, ClientConfig.LocalNode, AutoCloseable {
    public static final int MAX_COMMAND_BYTES = 4096;
    static final int RING_BYTES = 64 * 1024;
    private static final long GATEWAY_ID = 1000;
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final FakeCluster cluster;
    private final int id;
    private final Selector selector;
    private final IngressRing ingress = new IngressRing(RING_BYTES);
    private final EgressRing egress = new EgressRing(RING_BYTES);
    private final ClientGateway gateway;
    private final CommandOrder order = new CommandOrder(connectionId -> true);
    private final CommandEntryDecoder commandEntry = new CommandEntryDecoder();
    private final SessionOpenEntryDecoder sessionOpen = new SessionOpenEntryDecoder();
    private final SessionCloseEntryDecoder sessionClose = new SessionCloseEntryDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Commands that the handler received, as "session/sequence command". */
    public final List<String> received = new ArrayList<>();

    /** If true, the node does nothing, like a process stopped by a signal. */
    boolean paused;
    /** If true, requests stay on the ring. */
    public boolean busy;
    /** Reason for rejecting queries on a follower; without one, the follower answers them. */
    @Nullable
    String readRefusal = "no leader";
    /** Whether its state is too old for queries with a maximum age. */
    boolean stale;
    /** If true, the node applies commands but does not answer the client. */
    public boolean mute;
    /** If true, the node applies commands, but sends the answers only with {@link #answerNow}, like a leader whose followers are slow. */
    boolean slow;

    private final List<Runnable> lateAnswers = new ArrayList<>();

    /** If true, the node accepts commands but loses them, like a leader whose entries are overwritten by the next one. */
    boolean forgetful;

    /** Longest command that fits on its disk. With 0, there is no room for a session either. */
    int roomBytes = Integer.MAX_VALUE;

    /** Number of commands and sessions that did not fit on its disk. */
    int refusedForSpace;
    /** Number of answered queries. */
    public int queries;
    /** Number of received queries, answered or not. */
    public int queriesTaken;
    /** If not null, the answer to all queries. */
    public @Nullable UnsafeBuffer fixedAnswer;
    /** Number of status replies. */
    public int statusReplies;
    /** Number of requested snapshots. */
    int snapshotRequests;
    /** Requested changes of the cluster. */
    final List<String> changes = new ArrayList<>();
    /** Status for the answers to these requests. */
    ResponseStatus changeStatus = ResponseStatus.OK;

    /** Status for the answers to applied commands. */
    ResponseStatus commandStatus = ResponseStatus.OK;
    /** Connection of the last command. */
    long lastConnectionId;
    /** Acknowledged sequence in the last command. */
    long lastAckedSequence = -1;

    public FakeNode(final FakeCluster cluster, final int id, final Map<Integer, String> addresses) {
        this(cluster, id, config(id, addresses).build());
    }

    public FakeNode(final FakeCluster cluster, final int id, final GatewayConfig config) {
        this.cluster = cluster;
        this.id = id;
        try {
            selector = Selector.open();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        gateway = new ClientGateway(selector, selector::wakeup, config, ingress, egress, this::fillStatus);
    }

    public static GatewayConfig.Builder config(final int id, final Map<Integer, String> addresses) {
        return config(FakeCluster.CLUSTER_ID, id, addresses);
    }

    public static GatewayConfig.Builder config(
            final long clusterId, final int id, final Map<Integer, String> addresses) {
        final MemberAddress address = MemberAddress.parse(addresses.getOrDefault(id, ""));
        final GatewayConfig.Builder builder = GatewayConfig.builder(
                        new InetSocketAddress("127.0.0.1", address.port()), clusterId, id, GATEWAY_ID + id)
                .maxCommandBytes(MAX_COMMAND_BYTES)
                .maxResponseBytes(MAX_COMMAND_BYTES)
                .connectionBufferBytes(32 * 1024)
                .sessionWindow(256);
        addresses.forEach(builder::clientAddress);
        return builder;
    }

    public ClientGateway gateway() {
        return gateway;
    }

    @Override
    public LocalPort localPort() {
        return gateway.localPort();
    }

    /** Returns the number of clients that are connected through a socket. */
    int socketCount() {
        return selector.keys().size() - 1;
    }

    public EgressRing egress() {
        return egress;
    }

    void tellLeader(final int leaderId) {
        egress.leaderChanged(leaderId, leaderId == id);
    }

    public void step() {
        step(System.nanoTime());
    }

    public void step(final long nowNs) {
        if (paused) {
            return;
        }
        try {
            selector.selectNow(ReadyKeys::dispatch);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        gateway.takeIn();
        gateway.doWork(nowNs);
        ingress.poll(this, 1024);
    }

    @Override
    public boolean onCommand(
            final long connectionId,
            final long sessionId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (busy) {
            return false;
        }
        if (cluster.leaderId != id) {
            return refuseCommand(connectionId, sessionId, sequence, ResponseStatus.NOT_LEADER);
        }
        if (length - CommandFrame.ENTRY_HEAD_LENGTH > roomBytes) {
            refusedForSpace++;
            return refuseCommand(connectionId, sessionId, sequence, ResponseStatus.DISK_FULL);
        }
        commandEntry.wrapAndApplyHeader(buffer, offset, header);
        if (!order.tryFollow(connectionId, sessionId, sequence, commandEntry.ackedSequence(), cluster.term)) {
            return refuseCommand(connectionId, sessionId, sequence, ResponseStatus.NOT_LEADER);
        }
        order.onTaken(connectionId, sessionId, sequence);
        lastConnectionId = connectionId;
        lastAckedSequence = commandEntry.ackedSequence();
        final byte[] command = new byte[length - CommandFrame.ENTRY_HEAD_LENGTH];
        buffer.getBytes(offset + CommandFrame.ENTRY_HEAD_LENGTH, command);
        final String text = new String(command, UTF_8);
        received.add(sessionId + "/" + sequence + " " + text);
        if (forgetful) {
            return true;
        }
        final String reply = cluster.apply(sessionId, sequence, text);
        if (mute) {
            return true;
        }
        final UnsafeBuffer body = reply == null ? NOTHING : new UnsafeBuffer(FakeCluster.bytes(reply));
        final ResponseStatus status = reply == null ? ResponseStatus.SESSION_UNKNOWN : commandStatus;
        if (slow) {
            lateAnswers.add(
                    () -> egress.offerCommandReply(sessionId, sequence, status.code(), body, 0, body.capacity()));
            return true;
        }
        return egress.offerCommandReply(sessionId, sequence, status.code(), body, 0, body.capacity());
    }

    void answerNow() {
        slow = false;
        lateAnswers.forEach(Runnable::run);
        lateAnswers.clear();
    }

    private boolean refuseCommand(
            final long connectionId, final long sessionId, final long sequence, final ResponseStatus status) {
        order.onRefused(connectionId, sessionId, sequence);
        return egress.offerCommandRefusal(connectionId, sessionId, sequence, status.code());
    }

    @Override
    public boolean onSessionOpen(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (busy) {
            return false;
        }
        if (cluster.leaderId != id) {
            return refuse(connectionId, correlationId);
        }
        if (roomBytes == 0) {
            refusedForSpace++;
            return egress.offerReply(connectionId, correlationId, ResponseStatus.DISK_FULL.code(), NOTHING, 0, 0);
        }
        if (forgetful) {
            return true;
        }
        sessionOpen.wrapAndApplyHeader(buffer, offset, header);
        return egress.offerSessionOpened(
                sessionOpen.gatewayId(),
                sessionOpen.connectionId(),
                sessionOpen.correlationId(),
                cluster.openSession(),
                sessionOpen.window());
    }

    @Override
    public boolean onSessionClose(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        sessionClose.wrapAndApplyHeader(buffer, offset, header);
        final boolean known = cluster.sessions.remove(sessionClose.sessionId()) != null;
        // Like the apply stage, this uses only what the log entry contains.
        return sessionClose.gatewayId() != GATEWAY_ID + id
                || egress.offerReply(
                        sessionClose.connectionId(),
                        sessionClose.correlationId(),
                        (known ? ResponseStatus.OK : ResponseStatus.SESSION_UNKNOWN).code(),
                        NOTHING,
                        0,
                        0);
    }

    @Override
    public boolean onRelaxedQuery(
            final long connectionId,
            final long correlationId,
            final long maxAgeNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return stale
                ? egress.offerReply(connectionId, correlationId, ResponseStatus.TOO_OLD.code(), NOTHING, 0, 0)
                : onQuery(connectionId, correlationId, buffer, offset, length);
    }

    @Override
    public boolean onQuery(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (busy) {
            return false;
        }
        if (cluster.leaderId != id && readRefusal != null) {
            final UnsafeBuffer reason = new UnsafeBuffer(FakeCluster.bytes(readRefusal));
            return egress.offerReply(
                    connectionId, correlationId, ResponseStatus.NOT_LEADER.code(), reason, 0, reason.capacity());
        }
        queriesTaken++;
        if (mute) {
            return true;
        }
        queries++;
        final byte[] query = new byte[length];
        buffer.getBytes(offset, query);
        final String text = "answer to " + new String(query, UTF_8) + " after " + cluster.applied.size();
        final UnsafeBuffer body = fixedAnswer == null ? new UnsafeBuffer(FakeCluster.bytes(text)) : fixedAnswer;
        return egress.offerReply(connectionId, correlationId, ResponseStatus.OK.code(), body, 0, body.capacity());
    }

    @Override
    public boolean onTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
        if (busy) {
            return false;
        }
        if (cluster.leaderId != id) {
            return refuse(connectionId, correlationId);
        }
        snapshotRequests++;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES]);
        body.putLong(0, cluster.lastIndex, ByteOrder.LITTLE_ENDIAN);
        return mute || egress.offerReply(connectionId, correlationId, ResponseStatus.OK.code(), body, 0, Long.BYTES);
    }

    @Override
    public boolean onChangeCluster(
            final long connectionId,
            final long correlationId,
            final int operation,
            final int nodeId,
            final byte[] credentials) {
        if (cluster.leaderId != id) {
            return refuse(connectionId, correlationId);
        }
        changes.add(ClusterOperation.get((short) operation) + " " + nodeId);
        final UnsafeBuffer body = new UnsafeBuffer(FakeCluster.bytes("after " + changes));
        return mute || egress.offerReply(connectionId, correlationId, changeStatus.code(), body, 0, body.capacity());
    }

    private boolean refuse(final long connectionId, final long correlationId) {
        return egress.offerReply(connectionId, correlationId, ResponseStatus.NOT_LEADER.code(), NOTHING, 0, 0);
    }

    private void fillStatus(final StatusReplyEncoder reply) {
        statusReplies++;
        reply.leaderId(cluster.leaderId)
                .term(3)
                .firstIndex(1)
                .lastIndex(cluster.lastIndex)
                .commitIndex(cluster.lastIndex)
                .appliedIndex(cluster.lastIndex)
                .snapshotIndex(cluster.lastIndex)
                .failedSnapshotIndex(0)
                .processId(4711)
                .uptimeMs(5)
                .cpuNs(6)
                .allocatedBytes(7)
                .gcCount(8)
                .syncs(9)
                .slowSyncs(2)
                .slowSyncNs(3)
                .commands(cluster.applied.size())
                .queries(10)
                .elections(11)
                .badPeerFrames(12)
                .badClientFrames(gateway.counters().badFrames())
                .connections((int) gateway.counters().connections())
                .role(cluster.leaderId == id ? NodeRole.LEADER : NodeRole.FOLLOWER)
                .syncMode(SyncMode.EVERY_BATCH)
                .dataDirectory("/data/" + id);
    }

    @Override
    public void close() {
        gateway.close();
        CloseHelper.quietClose(selector);
    }
}
