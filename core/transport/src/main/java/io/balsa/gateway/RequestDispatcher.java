package io.balsa.gateway;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ChangeClusterDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PingDecoder;
import io.balsa.codec.sbe.client.QueryDecoder;
import io.balsa.codec.sbe.client.ReadSnapshotDecoder;
import io.balsa.codec.sbe.client.ReceiveEventsDecoder;
import io.balsa.codec.sbe.client.RelaxedQueryDecoder;
import io.balsa.codec.sbe.client.SessionCloseDecoder;
import io.balsa.codec.sbe.client.SessionOpenDecoder;
import io.balsa.codec.sbe.client.StatusRequestDecoder;
import io.balsa.codec.sbe.client.TakeSnapshotDecoder;
import io.balsa.codec.sbe.client.TimeoutDecoder;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.gateway.port.SessionGuard.Decision;
import io.balsa.gateway.port.StatusSource;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Handles each request to a group: puts it on the ingress ring, answers it at once, or reports it as bad.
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
        /** The group has not checked the session, or told its status, yet: pass the same message again later. */
        LATER,
        /** The message is invalid: close the connection. */
        BAD
    }

    /**
     * Limits the work for status replies, because the same thread also replicates the log. Further status requests wait for the next cycle.
     */
    private static final int MAX_STATUS_REPLIES_PER_CYCLE = 64;

    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final GatewayConfig config;
    private final ReplyWriter writer;
    private final GatewayCounters counters;
    private final RefusalLog refusalLog;
    private final SessionCloses closes;
    private int statusRepliesLeft = MAX_STATUS_REPLIES_PER_CYCLE;

    /** Reads the header of any message. The header has the same layout in all schemas that clients use. */
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    private final UnsafeBuffer shortened = new UnsafeBuffer(new byte[0]);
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
    private final TimeoutDecoder timeout = new TimeoutDecoder();

    private final io.balsa.codec.sbe.entry.MessageHeaderEncoder entryHeader =
            new io.balsa.codec.sbe.entry.MessageHeaderEncoder();
    private final SessionOpenEntryEncoder sessionOpenEntry = new SessionOpenEntryEncoder();
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[SessionOpenPayload.MAX_LENGTH]);

    RequestDispatcher(
            final GatewayConfig config,
            final ReplyWriter writer,
            final GatewayCounters counters,
            final RefusalLog refusalLog,
            final SessionCloses closes) {
        this.closes = closes;
        this.config = config;
        this.writer = writer;
        this.counters = counters;
        this.refusalLog = refusalLog;
    }

    /** Starts a duty cycle. */
    void beginCycle() {
        statusRepliesLeft = MAX_STATUS_REPLIES_PER_CYCLE;
    }

    /**
     * Handles an undamaged frame that contains its whole block.
     *
     * @param frameLength length of the frame, at least {@link io.balsa.codec.ClientFrame#MIN_LENGTH}
     */
    Verdict onFrame(
            final GatewayChannel channel, final DirectBuffer buffer, final int frameOffset, final int frameLength) {
        final int offset = frameOffset + WireFrame.HEADER_LENGTH;
        final int length = frameLength - WireFrame.HEADER_LENGTH;
        header.wrap(buffer, offset);
        if (header.schemaId() == CommandEntryDecoder.SCHEMA_ID) {
            return isCommand() ? onCommand(channel, buffer, offset, length) : Verdict.BAD;
        }
        final int knownLength = blockLengthOf(header.templateId());
        final int unknownLength = header.blockLength() - knownLength;
        if (!isRequest() || knownLength < 0 || unknownLength < 0) {
            return Verdict.BAD;
        }
        if (unknownLength == 0) {
            return onRequest(channel, buffer, offset, length);
        }
        if (channel.connection().version() < ClientFrame.GROUPS_VERSION) {
            return Verdict.BAD;
        }
        // Cut out the fields of a newer release.
        final int headLength = MessageHeaderDecoder.ENCODED_LENGTH + knownLength;
        if (shortened.capacity() < length) {
            shortened.wrap(new byte[length]);
        }
        shortened.putBytes(0, buffer, offset, headLength);
        shortened.putBytes(
                headLength, buffer, offset + headLength + unknownLength, length - headLength - unknownLength);
        shortened.putShort(
                MessageHeaderDecoder.blockLengthEncodingOffset(), (short) knownLength, ByteOrder.LITTLE_ENDIAN);
        header.wrap(shortened, 0);
        return onRequest(channel, shortened, 0, length - unknownLength);
    }

    private boolean isCommand() {
        return header.templateId() == CommandEntryDecoder.TEMPLATE_ID
                && header.version() == CommandEntryDecoder.SCHEMA_VERSION
                && header.blockLength() == CommandEntryDecoder.BLOCK_LENGTH;
    }

    private boolean isRequest() {
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && header.version() == MessageHeaderDecoder.SCHEMA_VERSION;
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
            case TimeoutDecoder.TEMPLATE_ID -> TimeoutDecoder.BLOCK_LENGTH;
            default -> -1;
        };
    }

    private Verdict onRequest(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        final int blockOffset = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        return switch (header.templateId()) {
            case QueryDecoder.TEMPLATE_ID, RelaxedQueryDecoder.TEMPLATE_ID -> onQuery(channel, buffer, offset, length);
            case SessionOpenDecoder.TEMPLATE_ID -> onSessionOpen(channel, buffer, blockOffset);
            case SessionCloseDecoder.TEMPLATE_ID -> onSessionClose(channel, buffer, blockOffset);
            case StatusRequestDecoder.TEMPLATE_ID -> onStatusRequest(channel, buffer, blockOffset);
            case TakeSnapshotDecoder.TEMPLATE_ID, ReadSnapshotDecoder.TEMPLATE_ID, ChangeClusterDecoder.TEMPLATE_ID ->
                onAdministration(channel, buffer, blockOffset, offset + length);
            case PingDecoder.TEMPLATE_ID -> onPing(channel, buffer, blockOffset);
            case ReceiveEventsDecoder.TEMPLATE_ID -> onReceiveEvents(channel, buffer, blockOffset);
            case TimeoutDecoder.TEMPLATE_ID -> onTimeout(channel, buffer, blockOffset);
            default -> Verdict.BAD;
        };
    }

    private Verdict onCommand(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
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
        final GatewayGroup group = channel.group();
        if (!group.leads(channel)) {
            writer.commandReply(channel, sessionId, sequence, ResponseStatus.NOT_LEADER.code(), NOTHING, 0, 0);
            return Verdict.TAKEN;
        }
        final int commandBytes = length - CommandFrame.ENTRY_HEAD_LENGTH;
        if (commandBytes > config.maxCommandBytes()) {
            final UnsafeBuffer text = tooLarge("command", commandBytes);
            final int status = ResponseStatus.TOO_LARGE.code();
            writer.commandReply(channel, sessionId, sequence, status, text, 0, text.capacity());
            // Accept no later command on this connection. If the rejection is lost, the client sends this command
            // again. A leader with a higher size limit could then append it after later commands, out of order.
            writer.reconnect(channel, group.leaderId());
            return Verdict.TAKEN;
        }
        // Check the session's owner before the session's replies are routed to this connection. Otherwise, another user
        // would get the replies of the session.
        final Decision decision = mayUse(channel, sessionId);
        if (decision == Decision.LATER) {
            return Verdict.LATER;
        }
        if (decision == Decision.NO) {
            writer.commandReply(channel, sessionId, sequence, ResponseStatus.SESSION_UNKNOWN.code(), NOTHING, 0, 0);
            return Verdict.TAKEN;
        }
        final GatewayChannel older = group.attach(channel, sessionId);
        if (older != null) {
            writer.end(older);
        }
        if (older == channel) {
            return Verdict.TAKEN;
        }
        if (!group.ingress().offerCommand(channel.id(), channel.deadlineNs, buffer, offset, length)) {
            return Verdict.BLOCKED;
        }
        counters.onCommand();
        writer.changedMembers(channel.connection());
        return Verdict.TAKEN;
    }

    private Decision mayUse(final GatewayChannel channel, final long sessionId) {
        if (channel.sessionId == sessionId
                || (channel.openedSessionId == sessionId && channel.group().isOnOtherLoop())) {
            return Decision.YES;
        }
        final Decision decision = askGuard(channel, sessionId);
        if (decision == Decision.NO) {
            logForeignSession(channel, sessionId);
        }
        return decision;
    }

    private void logForeignSession(final GatewayChannel channel, final long sessionId) {
        refusalLog.onRefused("the session does not belong to this client: sessionId=" + sessionId + ", user="
                + channel.connection().user() + ", nodeId=" + config.nodeId()
                + "; the client must open a new session");
    }

    private static Decision askGuard(final GatewayChannel channel, final long sessionId) {
        final SessionGuard guard = channel.group().served().guard();
        final String user = channel.connection().user();
        if (!guard.hasOwners()) {
            return Decision.YES;
        }
        final Decision decision = channel.ask(Decision.class, () -> {
            final Decision now = guard.mayUse(sessionId, user);
            return now == Decision.LATER ? null : now;
        });
        return decision == null ? Decision.LATER : decision;
    }

    private Verdict onQuery(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final int length) {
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
            writer.reply(channel, correlationId, ResponseStatus.TOO_LARGE.code(), text, 0, text.capacity());
            return Verdict.TAKEN;
        }
        final int maxAgeBytes = isRelaxed ? RelaxedQueryDecoder.maxAgeNsEncodingLength() : 0;
        final int bodyOffset = offset + headLength - maxAgeBytes;
        final boolean isTaken = channel.group()
                .ingress()
                .offerQuery(
                        isRelaxed,
                        channel.id(),
                        correlationId,
                        channel.deadlineNs,
                        buffer,
                        bodyOffset,
                        maxAgeBytes + queryBytes);
        if (!isTaken) {
            return Verdict.BLOCKED;
        }
        writer.changedMembers(channel.connection());
        return Verdict.TAKEN;
    }

    private Verdict onSessionOpen(final GatewayChannel channel, final DirectBuffer buffer, final int offset) {
        sessionOpen.wrap(buffer, offset, SessionOpenDecoder.BLOCK_LENGTH, SessionOpenDecoder.SCHEMA_VERSION);
        final long correlationId = sessionOpen.correlationId();
        if (!channel.group().leads(channel)) {
            return notLeader(channel, correlationId);
        }
        final SessionGuard guard = channel.group().served().guard();
        final String owner = guard.ownerFor(channel.connection().user());
        sessionOpenEntry
                .wrapAndApplyHeader(entry, 0, entryHeader)
                .gatewayId(config.gatewayId())
                .connectionId(channel.id())
                .correlationId(correlationId)
                .window(config.sessionWindow())
                .maxSessions(config.maxSessions())
                .maxReplyBytes(config.maxReplyBytes())
                .maxResponseBytes(config.maxResponseBytes());
        final int length = SessionOpenPayload.putOwner(entry, sessionOpenEntry.limit(), owner);
        return channel.group().ingress().offerSessionOpen(channel.id(), correlationId, entry, 0, length)
                ? Verdict.TAKEN
                : Verdict.BLOCKED;
    }

    private Verdict onSessionClose(final GatewayChannel channel, final DirectBuffer buffer, final int offset) {
        sessionClose.wrap(buffer, offset, SessionCloseDecoder.BLOCK_LENGTH, SessionCloseDecoder.SCHEMA_VERSION);
        final long correlationId = sessionClose.correlationId();
        if (!channel.group().leads(channel)) {
            return notLeader(channel, correlationId);
        }
        // The client does not know the id of its session yet. The answer is on its way, or the session opens later.
        final boolean isUnnamed = sessionClose.sessionId() == GatewayChannel.NO_SESSION;
        channel.wantsNoSession |= isUnnamed;
        final long sessionId = isUnnamed ? channel.openedSessionId : sessionClose.sessionId();
        if (sessionId == GatewayChannel.NO_SESSION) {
            writer.reply(channel, correlationId, ResponseStatus.SESSION_UNKNOWN.code(), NOTHING, 0, 0);
            return Verdict.TAKEN;
        }
        if (sessionId == channel.heldSessionId) {
            channel.group().hold(channel, GatewayChannel.NO_SESSION);
        }
        final Runnable onForbidden = () -> {
            logForeignSession(channel, sessionId);
            writer.reply(channel, correlationId, ResponseStatus.SESSION_UNKNOWN.code(), NOTHING, 0, 0);
        };
        return closes.offer(channel, correlationId, sessionId, onForbidden) ? Verdict.TAKEN : Verdict.BLOCKED;
    }

    private Verdict onStatusRequest(final GatewayChannel channel, final DirectBuffer buffer, final int offset) {
        if (statusRepliesLeft == 0) {
            return Verdict.BLOCKED;
        }

        statusRequest.wrap(buffer, offset, StatusRequestDecoder.BLOCK_LENGTH, StatusRequestDecoder.SCHEMA_VERSION);
        final long correlationId = statusRequest.correlationId();
        final StatusSource source = channel.group().served().status();
        if (channel.group().isOnOtherLoop()) {
            final byte[] reply = channel.ask(byte[].class, () -> writer.encodeStatus(correlationId, source));
            if (reply == null) {
                return Verdict.LATER;
            }
            writer.encoded(channel, reply);
        } else {
            writer.status(channel, correlationId, source);
        }
        statusRepliesLeft--;
        if (channel.connection().state() == GatewayConnection.State.VISITING) {
            writer.end(channel);
        }
        return Verdict.TAKEN;
    }

    /** Puts a request of an administrator on the ingress ring. The last bytes of the request are the credentials. */
    private Verdict onAdministration(
            final GatewayChannel channel, final DirectBuffer buffer, final int blockOffset, final int end) {
        final int bodyOffset = blockOffset + header.blockLength();
        if (end - bodyOffset > ClientFrame.MAX_CREDENTIALS_LENGTH) {
            return Verdict.BAD;
        }
        final byte[] credentials = new byte[end - bodyOffset];
        buffer.getBytes(bodyOffset, credentials);
        final boolean isTaken = switch (header.templateId()) {
            case TakeSnapshotDecoder.TEMPLATE_ID -> takeSnapshot(channel, buffer, blockOffset, credentials);
            case ReadSnapshotDecoder.TEMPLATE_ID -> readSnapshot(channel, buffer, blockOffset, credentials);
            default -> changeCluster(channel, buffer, blockOffset, credentials);
        };
        return isTaken ? Verdict.TAKEN : Verdict.BLOCKED;
    }

    private boolean takeSnapshot(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final byte[] credentials) {
        takeSnapshot.wrap(buffer, offset, TakeSnapshotDecoder.BLOCK_LENGTH, TakeSnapshotDecoder.SCHEMA_VERSION);
        return channel.group().ingress().offerTakeSnapshot(channel.id(), takeSnapshot.correlationId(), credentials);
    }

    private boolean readSnapshot(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final byte[] credentials) {
        readSnapshot.wrap(buffer, offset, ReadSnapshotDecoder.BLOCK_LENGTH, ReadSnapshotDecoder.SCHEMA_VERSION);
        return channel.group()
                .ingress()
                .offerReadSnapshot(
                        channel.id(),
                        readSnapshot.correlationId(),
                        readSnapshot.index(),
                        readSnapshot.position(),
                        credentials);
    }

    private boolean changeCluster(
            final GatewayChannel channel, final DirectBuffer buffer, final int offset, final byte[] credentials) {
        changeCluster.wrap(buffer, offset, ChangeClusterDecoder.BLOCK_LENGTH, ChangeClusterDecoder.SCHEMA_VERSION);
        return channel.group()
                .ingress()
                .offerChangeCluster(
                        channel.id(),
                        changeCluster.correlationId(),
                        changeCluster.operationRaw(),
                        changeCluster.nodeId(),
                        credentials);
    }

    private Verdict onReceiveEvents(final GatewayChannel channel, final DirectBuffer buffer, final int offset) {
        receiveEvents.wrap(buffer, offset, ReceiveEventsDecoder.BLOCK_LENGTH, ReceiveEventsDecoder.SCHEMA_VERSION);
        final int bodyOffset = offset + ReceiveEventsDecoder.sessionIdEncodingOffset();
        return channel.group()
                        .ingress()
                        .offerReceiveEvents(channel.id(), receiveEvents.correlationId(), buffer, bodyOffset)
                ? Verdict.TAKEN
                : Verdict.BLOCKED;
    }

    private Verdict onTimeout(final GatewayChannel channel, final DirectBuffer buffer, final int offset) {
        timeout.wrap(buffer, offset, TimeoutDecoder.BLOCK_LENGTH, TimeoutDecoder.SCHEMA_VERSION);
        // A difference of two times must not overflow.
        channel.deadlineNs = config.clock().nanoTime() + Math.clamp(timeout.leftNs(), 0, Long.MAX_VALUE / 2);
        return Verdict.TAKEN;
    }

    private Verdict onPing(final GatewayChannel channel, final DirectBuffer buffer, final int offset) {
        ping.wrap(buffer, offset, PingDecoder.BLOCK_LENGTH, PingDecoder.SCHEMA_VERSION);
        writer.pong(channel.connection().channels().root(), ping.nonce());
        writer.changedMembers(channel.connection());
        return Verdict.TAKEN;
    }

    private Verdict notLeader(final GatewayChannel channel, final long correlationId) {
        writer.reply(channel, correlationId, ResponseStatus.NOT_LEADER.code(), NOTHING, 0, 0);
        return Verdict.TAKEN;
    }

    private UnsafeBuffer tooLarge(final String what, final int length) {
        final String text = what + " too large: length=" + length + ", limit=" + config.maxCommandBytes();
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}
