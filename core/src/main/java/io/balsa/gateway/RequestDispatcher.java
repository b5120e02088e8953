package io.balsa.gateway;

import io.balsa.client.GatewayCounters;
import io.balsa.client.IngressRing;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SessionGuard;
import io.balsa.client.SessionGuard.Decision;
import io.balsa.client.StatusSource;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ChangeClusterDecoder;
import io.balsa.codec.sbe.client.ClientHelloDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PingDecoder;
import io.balsa.codec.sbe.client.QueryDecoder;
import io.balsa.codec.sbe.client.ReadSnapshotDecoder;
import io.balsa.codec.sbe.client.ReceiveEventsDecoder;
import io.balsa.codec.sbe.client.RefusalReason;
import io.balsa.codec.sbe.client.RelaxedQueryDecoder;
import io.balsa.codec.sbe.client.SessionCloseDecoder;
import io.balsa.codec.sbe.client.SessionOpenDecoder;
import io.balsa.codec.sbe.client.StatusRequestDecoder;
import io.balsa.codec.sbe.client.TakeSnapshotDecoder;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Handles each message of a client: puts it on the ingress ring, answers it at once, or reports it as bad.
 *
 * <p>Threading: the gateway's thread. Ownership: messages are borrowed.
 */
final class RequestDispatcher {
    /** Result of handling a message. */
    enum Verdict {
        /** The message was handled. */
        TAKEN,
        /** There is no room at the moment: pass the same message again later. */
        BLOCKED,
        /** The message is invalid: close the connection. */
        BAD
    }

    private static final long ANY_CLUSTER = 0;
    /**
     * Limits the work for status replies, because the same thread also replicates the log. Further status requests wait for the next cycle.
     */
    private static final int MAX_STATUS_REPLIES_PER_CYCLE = 64;

    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final GatewayConfig config;
    private final IngressRing ingress;
    private final StatusSource statusSource;
    private final Leadership leadership;
    private final SessionRoutes routes;
    private final ReplyWriter writer;
    private final GatewayCounters counters;
    private final RefusalLog refusalLog;
    private SessionGuard guard = SessionGuard.NONE;
    private int statusRepliesLeft = MAX_STATUS_REPLIES_PER_CYCLE;

    /** Reads the header of any message. The header has the same layout in all schemas that clients use. */
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    private final ClientHelloDecoder hello = new ClientHelloDecoder();
    private final SessionOpenDecoder sessionOpen = new SessionOpenDecoder();
    private final SessionCloseDecoder sessionClose = new SessionCloseDecoder();
    private final CommandEntryDecoder command = new CommandEntryDecoder();
    private final QueryDecoder query = new QueryDecoder();
    private final StatusRequestDecoder statusRequest = new StatusRequestDecoder();
    private final TakeSnapshotDecoder takeSnapshot = new TakeSnapshotDecoder();
    private final ReadSnapshotDecoder readSnapshot = new ReadSnapshotDecoder();
    private final ChangeClusterDecoder changeCluster = new ChangeClusterDecoder();
    private final ReceiveEventsDecoder receiveEvents = new ReceiveEventsDecoder();
    private final PingDecoder ping = new PingDecoder();

    private final io.balsa.codec.sbe.entry.MessageHeaderEncoder entryHeader =
            new io.balsa.codec.sbe.entry.MessageHeaderEncoder();
    private final SessionOpenEntryEncoder sessionOpenEntry = new SessionOpenEntryEncoder();
    private final SessionCloseEntryEncoder sessionCloseEntry = new SessionCloseEntryEncoder();
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[SessionOpenPayload.MAX_LENGTH]);

    RequestDispatcher(
            final GatewayConfig config,
            final IngressRing ingress,
            final StatusSource statusSource,
            final Leadership leadership,
            final SessionRoutes routes,
            final ReplyWriter writer,
            final GatewayCounters counters,
            final RefusalLog refusalLog) {
        this.config = config;
        this.ingress = ingress;
        this.statusSource = statusSource;
        this.leadership = leadership;
        this.routes = routes;
        this.writer = writer;
        this.counters = counters;
        this.refusalLog = refusalLog;
    }

    void guardSessions(final SessionGuard newGuard) {
        guard = newGuard;
    }

    /** Starts a duty cycle. */
    void beginCycle() {
        statusRepliesLeft = MAX_STATUS_REPLIES_PER_CYCLE;
    }

    /**
     * Handles a complete, undamaged frame.
     *
     * @param frameLength length of the frame, at least {@link io.balsa.codec.ClientFrame#MIN_LENGTH}
     */
    Verdict onFrame(
            final GatewayConnection connection,
            final DirectBuffer buffer,
            final int frameOffset,
            final int frameLength) {
        final int offset = frameOffset + WireFrame.HEADER_LENGTH;
        final int length = frameLength - WireFrame.HEADER_LENGTH;
        header.wrap(buffer, offset);
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            return Verdict.BAD;
        }
        if (connection.state() == GatewayConnection.State.GREETING) {
            return isHello() ? onHello(connection, buffer, offset) : Verdict.BAD;
        }
        if (connection.state() == GatewayConnection.State.VISITING && !isStatusRequest()) {
            return refuseBeyondLimit(connection);
        }
        if (header.schemaId() == CommandEntryDecoder.SCHEMA_ID) {
            return isCommand() ? onCommand(connection, buffer, offset, length) : Verdict.BAD;
        }
        return isRequest() ? onRequest(connection, buffer, offset, length) : Verdict.BAD;
    }

    /**
     * Returns whether the message is a ClientHello of any version. A client with an unsupported version must be told why it is
     * rejected.
     */
    private boolean isHello() {
        return header.schemaId() == ClientHelloDecoder.SCHEMA_ID
                && header.templateId() == ClientHelloDecoder.TEMPLATE_ID
                && header.blockLength() == ClientHelloDecoder.BLOCK_LENGTH;
    }

    private boolean isCommand() {
        return header.templateId() == CommandEntryDecoder.TEMPLATE_ID
                && header.version() == CommandEntryDecoder.SCHEMA_VERSION
                && header.blockLength() == CommandEntryDecoder.BLOCK_LENGTH;
    }

    private boolean isStatusRequest() {
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && header.templateId() == StatusRequestDecoder.TEMPLATE_ID;
    }

    private boolean isRequest() {
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && header.version() == MessageHeaderDecoder.SCHEMA_VERSION
                && header.blockLength() == blockLengthOf(header.templateId());
    }

    /** Returns the expected block length, or -1 if clients do not send this message. */
    private static int blockLengthOf(final int templateId) {
        return switch (templateId) {
            case QueryDecoder.TEMPLATE_ID -> QueryDecoder.BLOCK_LENGTH;
            case RelaxedQueryDecoder.TEMPLATE_ID -> RelaxedQueryDecoder.BLOCK_LENGTH;
            case SessionOpenDecoder.TEMPLATE_ID -> SessionOpenDecoder.BLOCK_LENGTH;
            case SessionCloseDecoder.TEMPLATE_ID -> SessionCloseDecoder.BLOCK_LENGTH;
            case StatusRequestDecoder.TEMPLATE_ID -> StatusRequestDecoder.BLOCK_LENGTH;
            case TakeSnapshotDecoder.TEMPLATE_ID -> TakeSnapshotDecoder.BLOCK_LENGTH;
            case ReadSnapshotDecoder.TEMPLATE_ID -> ReadSnapshotDecoder.BLOCK_LENGTH;
            case ChangeClusterDecoder.TEMPLATE_ID -> ChangeClusterDecoder.BLOCK_LENGTH;
            case PingDecoder.TEMPLATE_ID -> PingDecoder.BLOCK_LENGTH;
            case ReceiveEventsDecoder.TEMPLATE_ID -> ReceiveEventsDecoder.BLOCK_LENGTH;
            default -> -1;
        };
    }

    private Verdict onRequest(
            final GatewayConnection connection, final DirectBuffer buffer, final int offset, final int length) {
        final int blockOffset = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        return switch (header.templateId()) {
            case QueryDecoder.TEMPLATE_ID, RelaxedQueryDecoder.TEMPLATE_ID ->
                onQuery(connection, buffer, offset, length);
            case SessionOpenDecoder.TEMPLATE_ID -> onSessionOpen(connection, buffer, blockOffset);
            case SessionCloseDecoder.TEMPLATE_ID -> onSessionClose(connection, buffer, blockOffset);
            case StatusRequestDecoder.TEMPLATE_ID -> onStatusRequest(connection, buffer, blockOffset);
            case TakeSnapshotDecoder.TEMPLATE_ID, ReadSnapshotDecoder.TEMPLATE_ID, ChangeClusterDecoder.TEMPLATE_ID ->
                onAdministration(connection, buffer, blockOffset, offset + length);
            case PingDecoder.TEMPLATE_ID -> onPing(connection, buffer, blockOffset);
            case ReceiveEventsDecoder.TEMPLATE_ID -> onReceiveEvents(connection, buffer, blockOffset);
            default -> Verdict.BAD;
        };
    }

    private Verdict onHello(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        final int clientVersion = header.version();
        hello.wrap(
                buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, ClientHelloDecoder.BLOCK_LENGTH, clientVersion);
        final long clusterId = hello.clusterId();
        if (clientVersion != MessageHeaderDecoder.SCHEMA_VERSION) {
            return refuse(
                    connection,
                    RefusalReason.VERSION_MISMATCH,
                    "client protocol version not supported: client=" + clientVersion + ", node="
                            + MessageHeaderDecoder.SCHEMA_VERSION + "; use a client from the same release as the node");
        }
        if (clusterId != ANY_CLUSTER && clusterId != config.clusterId()) {
            return refuse(
                    connection,
                    RefusalReason.CLUSTER_MISMATCH,
                    "client of another cluster: client's clusterId=" + clusterId + ", node's clusterId="
                            + config.clusterId() + ", nodeId=" + config.nodeId()
                            + "; check the addresses and the cluster id of the client");
        }
        if (connection.isOverLimit()) {
            connection.visit();
            return Verdict.TAKEN;
        }
        connection.welcome(leadership.version());
        writer.welcome(connection, leadership.leaderId(), statusSource.logOrigin());
        return Verdict.TAKEN;
    }

    /**
     * Rejects a frame that is too long, and tells the client the limit. Ends the connection, because the rest of the frame cannot be read.
     */
    void refuseOversized(final GatewayConnection connection) {
        refuse(
                connection,
                RefusalReason.FRAME_TOO_LARGE,
                "frame too large: limit of a command=" + config.maxCommandBytes() + " bytes, limit of a frame="
                        + config.connectionBufferBytes() + " bytes, nodeId=" + config.nodeId()
                        + "; send a smaller request");
    }

    /**
     * Rejects a client that connected after the connection limit was reached. Called as soon as that client requests
     * anything other than the status.
     */
    Verdict refuseBeyondLimit(final GatewayConnection connection) {
        return refuse(
                connection,
                RefusalReason.TOO_MANY_CONNECTIONS,
                "too many client connections: limit=" + config.maxConnections() + ", nodeId=" + config.nodeId()
                        + "; close some connections or raise connection.max");
    }

    private Verdict refuse(final GatewayConnection connection, final RefusalReason reason, final String text) {
        counters.onRefused();
        refusalLog.onRefused(text);
        writer.refused(connection, reason, text);
        connection.end();
        return Verdict.TAKEN;
    }

    private Verdict onCommand(
            final GatewayConnection connection, final DirectBuffer buffer, final int offset, final int length) {
        command.wrap(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                CommandEntryDecoder.BLOCK_LENGTH,
                CommandEntryDecoder.SCHEMA_VERSION);
        final long sessionId = command.sessionId();
        final long sequence = command.sequence();
        if (sessionId < 1 || sequence < 1) {
            return Verdict.BAD;
        }
        if (!leadership.covers(connection)) {
            writer.commandReply(connection, sessionId, sequence, ResponseStatus.NOT_LEADER.code(), NOTHING, 0, 0);
            return Verdict.TAKEN;
        }
        final int commandBytes = length - CommandFrame.ENTRY_HEAD_LENGTH;
        if (commandBytes > config.maxCommandBytes()) {
            final UnsafeBuffer text = tooLarge("command", commandBytes);
            final int status = ResponseStatus.TOO_LARGE.code();
            writer.commandReply(connection, sessionId, sequence, status, text, 0, text.capacity());
            // Accept no later command on this connection. If the rejection is lost, the client sends this command
            // again. A leader with a higher size limit could then append it after later commands, out of order.
            writer.reconnect(connection, leadership.leaderId());
            return Verdict.TAKEN;
        }
        // Check the session's owner before the session's replies are routed to this connection. Otherwise, another user
        // would get the replies of the session.
        final Decision decision = mayUse(connection, sessionId);
        if (decision == Decision.LATER) {
            return Verdict.BLOCKED;
        }
        if (decision == Decision.NO) {
            writer.commandReply(connection, sessionId, sequence, ResponseStatus.SESSION_UNKNOWN.code(), NOTHING, 0, 0);
            return Verdict.TAKEN;
        }
        if (!routes.attach(connection, sessionId)) {
            return Verdict.TAKEN;
        }
        if (!ingress.offerCommand(connection.id(), buffer, offset, length)) {
            return Verdict.BLOCKED;
        }
        counters.onCommand();
        writer.changedMembers(connection);
        return Verdict.TAKEN;
    }

    private Decision mayUse(final GatewayConnection connection, final long sessionId) {
        if (connection.sessionId() == sessionId) {
            return Decision.YES;
        }
        final Decision decision = guard.mayUse(sessionId, connection.user());
        if (decision == Decision.NO) {
            refusalLog.onRefused("the session does not belong to this client: sessionId=" + sessionId + ", user="
                    + connection.user() + ", nodeId=" + config.nodeId() + "; the client must open a new session");
        }
        return decision;
    }

    private Verdict onQuery(
            final GatewayConnection connection, final DirectBuffer buffer, final int offset, final int length) {
        final boolean isRelaxed = header.templateId() == RelaxedQueryDecoder.TEMPLATE_ID;
        final int headLength = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        // Query and RelaxedQuery start with the same field, so one decoder reads that field of both.
        query.wrap(
                buffer,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                QueryDecoder.BLOCK_LENGTH,
                QueryDecoder.SCHEMA_VERSION);
        final long correlationId = query.correlationId();
        final int queryBytes = length - headLength;
        if (queryBytes > config.maxCommandBytes()) {
            final UnsafeBuffer text = tooLarge("query", queryBytes);
            writer.reply(connection, correlationId, ResponseStatus.TOO_LARGE.code(), text, 0, text.capacity());
            return Verdict.TAKEN;
        }
        final int maxAgeBytes = isRelaxed ? RelaxedQueryDecoder.maxAgeNsEncodingLength() : 0;
        final int bodyOffset = offset + headLength - maxAgeBytes;
        final boolean isTaken = isRelaxed
                ? ingress.offerRelaxedQuery(
                        connection.id(), correlationId, buffer, bodyOffset, maxAgeBytes + queryBytes)
                : ingress.offerQuery(connection.id(), correlationId, buffer, bodyOffset, queryBytes);
        if (!isTaken) {
            return Verdict.BLOCKED;
        }
        counters.onQuery();
        writer.changedMembers(connection);
        return Verdict.TAKEN;
    }

    private Verdict onSessionOpen(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        sessionOpen.wrap(buffer, offset, SessionOpenDecoder.BLOCK_LENGTH, SessionOpenDecoder.SCHEMA_VERSION);
        final long correlationId = sessionOpen.correlationId();
        if (!leadership.covers(connection)) {
            return notLeader(connection, correlationId);
        }
        final String owner = guard.ownerFor(connection.user());
        if (owner != null && !guard.canOpenOwned()) {
            return Verdict.BLOCKED;
        }
        sessionOpenEntry
                .wrapAndApplyHeader(entry, 0, entryHeader)
                .gatewayId(config.gatewayId())
                .connectionId(connection.id())
                .correlationId(correlationId)
                .window(config.sessionWindow())
                .maxSessions(config.maxSessions())
                .maxReplyBytes(config.maxReplyBytes())
                .maxResponseBytes(config.maxResponseBytes());
        final int length = SessionOpenPayload.putOwner(entry, sessionOpenEntry.limit(), owner);
        return ingress.offerSessionOpen(connection.id(), correlationId, entry, 0, length)
                ? Verdict.TAKEN
                : Verdict.BLOCKED;
    }

    private Verdict onSessionClose(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        sessionClose.wrap(buffer, offset, SessionCloseDecoder.BLOCK_LENGTH, SessionCloseDecoder.SCHEMA_VERSION);
        final long correlationId = sessionClose.correlationId();
        if (!leadership.covers(connection)) {
            return notLeader(connection, correlationId);
        }
        final Decision decision = mayUse(connection, sessionClose.sessionId());
        if (decision == Decision.LATER) {
            return Verdict.BLOCKED;
        }
        if (decision == Decision.NO) {
            writer.reply(connection, correlationId, ResponseStatus.SESSION_UNKNOWN.code(), NOTHING, 0, 0);
            return Verdict.TAKEN;
        }
        sessionCloseEntry
                .wrapAndApplyHeader(entry, 0, entryHeader)
                .sessionId(sessionClose.sessionId())
                .gatewayId(config.gatewayId())
                .connectionId(connection.id())
                .correlationId(correlationId);
        return ingress.offerSessionClose(connection.id(), correlationId, entry, 0, sessionCloseEntry.limit())
                ? Verdict.TAKEN
                : Verdict.BLOCKED;
    }

    private Verdict onStatusRequest(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        if (statusRepliesLeft == 0) {
            return Verdict.BLOCKED;
        }
        statusRepliesLeft--;
        statusRequest.wrap(buffer, offset, StatusRequestDecoder.BLOCK_LENGTH, StatusRequestDecoder.SCHEMA_VERSION);
        writer.status(connection, statusRequest.correlationId(), statusSource);
        if (connection.state() == GatewayConnection.State.VISITING) {
            connection.end();
        }
        return Verdict.TAKEN;
    }

    /** Puts a request of an administrator on the ingress ring. The last bytes of the request are the credentials. */
    private Verdict onAdministration(
            final GatewayConnection connection, final DirectBuffer buffer, final int blockOffset, final int end) {
        final int bodyOffset = blockOffset + header.blockLength();
        if (end - bodyOffset > ClientFrame.MAX_CREDENTIALS_LENGTH) {
            return Verdict.BAD;
        }
        final byte[] credentials = new byte[end - bodyOffset];
        buffer.getBytes(bodyOffset, credentials);
        final boolean isTaken =
                switch (header.templateId()) {
                    case TakeSnapshotDecoder.TEMPLATE_ID -> takeSnapshot(connection, buffer, blockOffset, credentials);
                    case ReadSnapshotDecoder.TEMPLATE_ID -> readSnapshot(connection, buffer, blockOffset, credentials);
                    default -> changeCluster(connection, buffer, blockOffset, credentials);
                };
        return isTaken ? Verdict.TAKEN : Verdict.BLOCKED;
    }

    private boolean takeSnapshot(
            final GatewayConnection connection, final DirectBuffer buffer, final int offset, final byte[] credentials) {
        takeSnapshot.wrap(buffer, offset, TakeSnapshotDecoder.BLOCK_LENGTH, TakeSnapshotDecoder.SCHEMA_VERSION);
        return ingress.offerTakeSnapshot(connection.id(), takeSnapshot.correlationId(), credentials);
    }

    private boolean readSnapshot(
            final GatewayConnection connection, final DirectBuffer buffer, final int offset, final byte[] credentials) {
        readSnapshot.wrap(buffer, offset, ReadSnapshotDecoder.BLOCK_LENGTH, ReadSnapshotDecoder.SCHEMA_VERSION);
        return ingress.offerReadSnapshot(
                connection.id(),
                readSnapshot.correlationId(),
                readSnapshot.index(),
                readSnapshot.position(),
                credentials);
    }

    private boolean changeCluster(
            final GatewayConnection connection, final DirectBuffer buffer, final int offset, final byte[] credentials) {
        changeCluster.wrap(buffer, offset, ChangeClusterDecoder.BLOCK_LENGTH, ChangeClusterDecoder.SCHEMA_VERSION);
        return ingress.offerChangeCluster(
                connection.id(),
                changeCluster.correlationId(),
                changeCluster.operationRaw(),
                changeCluster.nodeId(),
                credentials);
    }

    private Verdict onReceiveEvents(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        receiveEvents.wrap(buffer, offset, ReceiveEventsDecoder.BLOCK_LENGTH, ReceiveEventsDecoder.SCHEMA_VERSION);
        final int bodyOffset = offset + ReceiveEventsDecoder.sessionIdEncodingOffset();
        return ingress.offerReceiveEvents(connection.id(), receiveEvents.correlationId(), buffer, bodyOffset)
                ? Verdict.TAKEN
                : Verdict.BLOCKED;
    }

    private Verdict onPing(final GatewayConnection connection, final DirectBuffer buffer, final int offset) {
        ping.wrap(buffer, offset, PingDecoder.BLOCK_LENGTH, PingDecoder.SCHEMA_VERSION);
        writer.pong(connection, ping.nonce());
        writer.changedMembers(connection);
        return Verdict.TAKEN;
    }

    private Verdict notLeader(final GatewayConnection connection, final long correlationId) {
        writer.reply(connection, correlationId, ResponseStatus.NOT_LEADER.code(), NOTHING, 0, 0);
        return Verdict.TAKEN;
    }

    private UnsafeBuffer tooLarge(final String what, final int length) {
        final String text = what + " too large: length=" + length + ", limit=" + config.maxCommandBytes();
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}
