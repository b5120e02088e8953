package io.balsa.node.replica.peers;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.AnnouncementDecoder;
import io.balsa.codec.sbe.peer.AppendReplyDecoder;
import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.AppliedDecoder;
import io.balsa.codec.sbe.peer.DissolvedDecoder;
import io.balsa.codec.sbe.peer.ExceptionCountDecoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.HeartbeatReplyDecoder;
import io.balsa.codec.sbe.peer.HostBeatDecoder;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.InvitationDecoder;
import io.balsa.codec.sbe.peer.LaggingDecoder;
import io.balsa.codec.sbe.peer.LeaseLimitDecoder;
import io.balsa.codec.sbe.peer.LinkDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.codec.sbe.peer.PaceDecoder;
import io.balsa.codec.sbe.peer.PlacementCallDecoder;
import io.balsa.codec.sbe.peer.ReadReplyDecoder;
import io.balsa.codec.sbe.peer.ReadRequestDecoder;
import io.balsa.codec.sbe.peer.RestDecoder;
import io.balsa.codec.sbe.peer.SnapshotEndedDecoder;
import io.balsa.codec.sbe.peer.SnapshotGoneDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartDecoder;
import io.balsa.codec.sbe.peer.SnapshotPullDecoder;
import io.balsa.codec.sbe.peer.SnapshotRequestDecoder;
import io.balsa.codec.sbe.peer.SplitStatusDecoder;
import io.balsa.codec.sbe.peer.StateHashDecoder;
import io.balsa.codec.sbe.peer.TermHistoryDecoder;
import io.balsa.codec.sbe.peer.TimeoutNowDecoder;
import io.balsa.codec.sbe.peer.VoteReplyDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.codec.sbe.peer.WakeDecoder;
import io.balsa.codec.sbe.peer.WitnessNoticeDecoder;
import io.balsa.codec.sbe.peer.ZoneDecoder;
import io.balsa.monitoring.Logs;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the head of each message from a peer: everything before the entries or the part of a snapshot.
 *
 * <p>Threading: the loop. Allocates memory only when a peer connects for the first time, or a message is invalid.
 */
final class MessageCheck {
    private static final Logger LOGGER = Logs.named("io.balsa.network");
    private static final int UNKNOWN_TEMPLATE = -1;

    /** Each peer has its own instance, because a checksum calculator allocates memory when its buffer changes. */
    private final Int2ObjectHashMap<FrameChecksum> checksums = new Int2ObjectHashMap<>();

    FrameChecksum checksumOf(final int peerId) {
        return checksums.computeIfAbsent(peerId, id -> new FrameChecksum());
    }

    /** Counts and logs an invalid message. Returns false, which makes the transport close the connection. */
    static boolean reject(final int peerId, final String fault, final int length, final NetworkCounters counters) {
        counters.increment(NetworkCounter.BAD_MESSAGES);
        LOGGER.log(
                Level.WARNING,
                "rejected a message and closed the connection: peer=" + peerId + ", fault=" + fault + ", length="
                        + length);
        return false;
    }

    /** Checks the version, type, length and head checksum of a message. Returns a description of the error, or null. */
    static @Nullable String checkHead(
            final DirectBuffer buffer, final int offset, final int length, final FrameChecksum checksum) {
        if (length < PeerMessage.MIN_LENGTH) {
            return "too short";
        }
        if (PeerMessage.schemaId(buffer, offset) != MessageHeaderDecoder.SCHEMA_ID) {
            return "not a peer message";
        }
        final int version = PeerMessage.version(buffer, offset);
        if (!ProtocolVersions.SPOKEN.contain(version)) {
            return "unsupported protocol version";
        }
        final int templateId = PeerMessage.templateId(buffer, offset);
        final int knownLength = blockLengthOf(templateId);
        if (knownLength == UNKNOWN_TEMPLATE) {
            return "unknown message type";
        }
        final int blockLength = PeerMessage.blockLength(buffer, offset);
        final boolean hasGrown = blockLength > knownLength && blockLength % Long.BYTES == 0;
        if (blockLength != knownLength && !hasGrown) {
            return "wrong block length";
        }
        final int headLength = PeerMessage.BLOCK_OFFSET + blockLength;
        if (length < headLength || (length > headLength && !mayHaveBody(templateId))) {
            return "wrong length";
        }
        if (!WireFrame.isValid(buffer, offset, headLength - WireFrame.HEADER_LENGTH, checksum)) {
            return "wrong checksum";
        }
        return null;
    }

    private static boolean mayHaveBody(final int templateId) {
        return templateId == AppendRequestDecoder.TEMPLATE_ID
                || templateId == SnapshotPartDecoder.TEMPLATE_ID
                || templateId == PlacementCallDecoder.TEMPLATE_ID;
    }

    private static int blockLengthOf(final int templateId) {
        return switch (templateId) {
            case VoteRequestDecoder.TEMPLATE_ID -> VoteRequestDecoder.BLOCK_LENGTH;
            case VoteReplyDecoder.TEMPLATE_ID -> VoteReplyDecoder.BLOCK_LENGTH;
            case AppendRequestDecoder.TEMPLATE_ID -> AppendRequestDecoder.BLOCK_LENGTH;
            case AppendReplyDecoder.TEMPLATE_ID -> AppendReplyDecoder.BLOCK_LENGTH;
            case HeartbeatDecoder.TEMPLATE_ID -> HeartbeatDecoder.BLOCK_LENGTH;
            case HeartbeatReplyDecoder.TEMPLATE_ID -> HeartbeatReplyDecoder.BLOCK_LENGTH;
            case TimeoutNowDecoder.TEMPLATE_ID -> TimeoutNowDecoder.BLOCK_LENGTH;
            case ReadRequestDecoder.TEMPLATE_ID -> ReadRequestDecoder.BLOCK_LENGTH;
            case ReadReplyDecoder.TEMPLATE_ID -> ReadReplyDecoder.BLOCK_LENGTH;
            case IndexReportDecoder.TEMPLATE_ID -> IndexReportDecoder.BLOCK_LENGTH;
            case LogOriginDecoder.TEMPLATE_ID -> LogOriginDecoder.BLOCK_LENGTH;
            case StateHashDecoder.TEMPLATE_ID -> StateHashDecoder.BLOCK_LENGTH;
            case AnnouncementDecoder.TEMPLATE_ID -> AnnouncementDecoder.BLOCK_LENGTH;
            case LaggingDecoder.TEMPLATE_ID -> LaggingDecoder.BLOCK_LENGTH;
            case AppliedDecoder.TEMPLATE_ID -> AppliedDecoder.BLOCK_LENGTH;
            case TermHistoryDecoder.TEMPLATE_ID -> TermHistoryDecoder.BLOCK_LENGTH;
            case WitnessNoticeDecoder.TEMPLATE_ID -> WitnessNoticeDecoder.BLOCK_LENGTH;
            case LeaseLimitDecoder.TEMPLATE_ID -> LeaseLimitDecoder.BLOCK_LENGTH;
            case PaceDecoder.TEMPLATE_ID -> PaceDecoder.BLOCK_LENGTH;
            case ZoneDecoder.TEMPLATE_ID -> ZoneDecoder.BLOCK_LENGTH;
            case ExceptionCountDecoder.TEMPLATE_ID -> ExceptionCountDecoder.BLOCK_LENGTH;
            case SnapshotRequestDecoder.TEMPLATE_ID -> SnapshotRequestDecoder.BLOCK_LENGTH;
            case SnapshotOfferDecoder.TEMPLATE_ID -> SnapshotOfferDecoder.BLOCK_LENGTH;
            case SnapshotPullDecoder.TEMPLATE_ID -> SnapshotPullDecoder.BLOCK_LENGTH;
            case SnapshotPartDecoder.TEMPLATE_ID -> SnapshotPartDecoder.BLOCK_LENGTH;
            case SnapshotGoneDecoder.TEMPLATE_ID -> SnapshotGoneDecoder.BLOCK_LENGTH;
            case SnapshotEndedDecoder.TEMPLATE_ID -> SnapshotEndedDecoder.BLOCK_LENGTH;
            case HostBeatDecoder.TEMPLATE_ID -> HostBeatDecoder.BLOCK_LENGTH;
            case LinkDecoder.TEMPLATE_ID -> LinkDecoder.BLOCK_LENGTH;
            case RestDecoder.TEMPLATE_ID -> RestDecoder.BLOCK_LENGTH;
            case WakeDecoder.TEMPLATE_ID -> WakeDecoder.BLOCK_LENGTH;
            case SplitStatusDecoder.TEMPLATE_ID -> SplitStatusDecoder.BLOCK_LENGTH;
            case InvitationDecoder.TEMPLATE_ID -> InvitationDecoder.BLOCK_LENGTH;
            case DissolvedDecoder.TEMPLATE_ID -> DissolvedDecoder.BLOCK_LENGTH;
            case PlacementCallDecoder.TEMPLATE_ID -> PlacementCallDecoder.BLOCK_LENGTH;
            default -> UNKNOWN_TEMPLATE;
        };
    }
}
