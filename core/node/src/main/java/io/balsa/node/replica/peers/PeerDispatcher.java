package io.balsa.node.replica.peers;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.sbe.peer.AnnouncementDecoder;
import io.balsa.codec.sbe.peer.AppendReplyDecoder;
import io.balsa.codec.sbe.peer.AppendReplyFlagsDecoder;
import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.AppliedDecoder;
import io.balsa.codec.sbe.peer.ExceptionCountDecoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.HeartbeatReplyDecoder;
import io.balsa.codec.sbe.peer.HostBeatDecoder;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.LaggingDecoder;
import io.balsa.codec.sbe.peer.LeaseLimitDecoder;
import io.balsa.codec.sbe.peer.LinkDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.PaceDecoder;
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
import io.balsa.codec.sbe.peer.VoteReplyFlagsDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.codec.sbe.peer.VoteRequestFlagsDecoder;
import io.balsa.codec.sbe.peer.WakeDecoder;
import io.balsa.codec.sbe.peer.WitnessNoticeDecoder;
import io.balsa.codec.sbe.peer.ZoneDecoder;
import io.balsa.consensus.InvariantViolation;
import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Raft;
import io.balsa.log.LogStore;
import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Handles the messages that a Raft group receives: checks them, passes them to the core, and writes entries to the log.
 *
 * <p>The whole message is checked before the core or the log sees any part of it. Version, layout and the checksum of the head are checked
 * first. The next checks cover the values, and the checksum, index and term of every entry. An invalid message is counted and logged with
 * the reason. The transport then closes the connection, because after damage the start of the next message is unknown.
 *
 * <p>Threading: the transport's thread. Ownership: buffers are borrowed for the call; entries are copied once, to the
 * log. Allocates memory only for a new peer, an address, the request of a chosen candidate, or an invalid message.
 */
public final class PeerDispatcher implements FrameHandler {

    private final Raft raft;
    private final OriginHandler origins;
    private final AppendMessages appends;
    private final SnapshotMessages snapshots;
    private final LeaderSigns leaderSigns;
    private final IndexReportHandler indexReports;
    private final StateHashHandler stateHashes;
    private final AnnouncementHandler announcements;
    private final int groupId;
    private final NetworkCounters counters;

    private final PeerCodecs codecs;

    private @Nullable ExceptionCountHandler exceptionCounts;
    private @Nullable SplitHandler splits;
    private @Nullable VoteRequests votes;
    private Consumer<InvariantViolation> beforeStop = violation -> {};

    /**
     * Creates the dispatcher of a group.
     *
     * @param groupId id of the Raft group; messages of other groups are rejected
     */
    public PeerDispatcher(
            final Raft raft,
            final LogStore log,
            final SnapshotMessageHandler snapshots,
            final IndexReportHandler indexReports,
            final int groupId,
            final NetworkCounters counters) {
        this(
                raft,
                OriginHandler.NONE,
                log,
                snapshots,
                indexReports,
                StateHashHandler.NONE,
                AnnouncementHandler.NONE,
                groupId,
                counters,
                new PeerCodecs());
    }

    /**
     * Creates the dispatcher of a group whose members exchange log origins, state hashes and addresses.
     *
     * @param origins receives the origins of the peers' logs
     */
    public PeerDispatcher(
            final Raft raft,
            final OriginHandler origins,
            final LogStore log,
            final SnapshotMessageHandler snapshots,
            final IndexReportHandler indexReports,
            final StateHashHandler stateHashes,
            final AnnouncementHandler announcements,
            final int groupId,
            final NetworkCounters counters,
            final PeerCodecs codecs) {
        this.codecs = codecs;
        this.raft = raft;
        this.origins = origins;
        this.indexReports = indexReports;
        this.stateHashes = stateHashes;
        this.announcements = announcements;
        this.snapshots = new SnapshotMessages(snapshots, raft.origins(), codecs);
        leaderSigns = new LeaderSigns(raft);
        appends = new AppendMessages(raft, origins, log, counters, codecs);
        this.groupId = groupId;
        this.counters = counters;
    }

    /** Sets the receiver for counts of exceptions. Called before the first message. */
    public void compareExceptions(final ExceptionCountHandler handler) {
        exceptionCounts = handler;
    }

    /** Makes this node a witness: it removes the payloads of entries before it stores them. Called before the first message. */
    public void storeNoPayloads() {
        appends.storeNoPayloads();
    }

    /** Lets this node detect a term that had two leaders. Called before the first message. */
    public void compareStamps(final TermStamps stamps) {
        appends.compareStamps(stamps);
    }

    /** Sets the receiver for reports about splits. Called before the first message. */
    public void reportSplits(final SplitHandler handler) {
        splits = handler;
    }

    /** Sets the receiver for the requests of a chosen candidate, instead of the core. Called before the first message. */
    public void passVoteRequests(final VoteRequests handler) {
        votes = handler;
    }

    /** Sets what runs when a message contradicts what the core knows, which stops the replica. Called before the first message. */
    public void beforeStop(final Consumer<InvariantViolation> action) {
        beforeStop = action;
    }

    @Override
    public void onPeerConnected(final int peerId) {
        codecs.check.checksumOf(peerId);
        origins.onConnection(peerId);
        indexReports.onPeerConnected(peerId);
        stateHashes.onPeerConnected(peerId);
        if (exceptionCounts != null) {
            exceptionCounts.onPeerConnected(peerId);
        }
        announcements.onPeerConnected(peerId);
    }

    @Override
    public boolean onIntroduction(final Announcement own) {
        return announcements.onIntroduction(own);
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        origins.onConnection(peerId);
        raft.onPeerUnreachable(peerId);
        snapshots.onPeerDisconnected(peerId);
    }

    @Override
    public void onPartReceived(final int fromPeerId, final int templateId) {
        if (raft.origins().isForeign(fromPeerId)) {
            return;
        }
        leaderSigns.onArriving(fromPeerId, templateId);
        if (templateId == SnapshotPartDecoder.TEMPLATE_ID) {
            snapshots.onPartArriving(fromPeerId);
        }
    }

    @Override
    public boolean onFrame(final int fromPeerId, final DirectBuffer buffer, final int offset, final int length) {
        final FrameChecksum checksum = codecs.check.checksumOf(fromPeerId);
        String fault = MessageCheck.checkHead(buffer, offset, length, checksum);
        if (fault == null) {
            try {
                fault = dispatch(fromPeerId, buffer, offset, length, checksum);
            } catch (final InvariantViolation e) {
                beforeStop.accept(e);
                throw e;
            }
        }
        if (fault != null) {
            return MessageCheck.reject(fromPeerId, fault, length, counters);
        }
        if (raft.origins().isForeign(fromPeerId)) {
            origins.onForeign(fromPeerId);
        } else {
            leaderSigns.onMessage(fromPeerId, PeerMessage.templateId(buffer, offset));
        }
        return true;
    }

    private @Nullable String dispatch(
            final int from,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final FrameChecksum checksum) {
        final int templateId = PeerMessage.templateId(buffer, offset);
        final int block = offset + PeerMessage.BLOCK_OFFSET;
        if (templateId == HostBeatDecoder.TEMPLATE_ID
                || templateId == LinkDecoder.TEMPLATE_ID
                || GroupNotices.isNotice(templateId)) {
            // The peer is a host with many groups, and this node is not.
            return null;
        }
        if (PeerMessage.groupId(buffer, offset, length) != groupId) {
            return "unknown group";
        }
        if (templateId == LeaseLimitDecoder.TEMPLATE_ID) {
            return LeaseLimits.onMessage(announcements, from, buffer, block);
        }
        if (templateId == LogOriginDecoder.TEMPLATE_ID) {
            return onLogOrigin(from, buffer, block);
        }
        if (raft.origins().isForeign(from)) {
            return null;
        }
        return switch (templateId) {
            case AppendRequestDecoder.TEMPLATE_ID -> appends.onRequest(from, buffer, offset, length, checksum);
            case TermHistoryDecoder.TEMPLATE_ID -> appends.onHistory(from, buffer, offset);
            case AppendReplyDecoder.TEMPLATE_ID -> onAppendReply(from, buffer, block);
            case HeartbeatDecoder.TEMPLATE_ID -> onHeartbeat(from, buffer, block);
            case HeartbeatReplyDecoder.TEMPLATE_ID -> onHeartbeatReply(from, buffer, block);
            case VoteRequestDecoder.TEMPLATE_ID -> onVoteRequest(from, buffer, block);
            case VoteReplyDecoder.TEMPLATE_ID -> onVoteReply(from, buffer, block);
            case TimeoutNowDecoder.TEMPLATE_ID -> onTimeoutNow(from, buffer, block);
            case ReadRequestDecoder.TEMPLATE_ID -> onReadRequest(from, buffer, block);
            case ReadReplyDecoder.TEMPLATE_ID -> onReadReply(from, buffer, block);
            case IndexReportDecoder.TEMPLATE_ID -> onIndexReport(from, buffer, block);
            case StateHashDecoder.TEMPLATE_ID -> onStateHash(from, buffer, block);
            case AnnouncementDecoder.TEMPLATE_ID -> onAnnouncement(codecs, announcements, buffer, block);
            case LaggingDecoder.TEMPLATE_ID -> {
                indexReports.onLagging(from);
                yield null;
            }
            case AppliedDecoder.TEMPLATE_ID -> {
                final AppliedDecoder message = new AppliedDecoder().wrap(buffer, block, AppliedDecoder.BLOCK_LENGTH, 0);
                indexReports.onApplied(from, message.question() != 0, new CatchUp(message.index(), message.parts()));
                yield null;
            }
            case WitnessNoticeDecoder.TEMPLATE_ID -> onWitnessNotice(from);
            case PaceDecoder.TEMPLATE_ID -> onPace(from, buffer, block);
            case RestDecoder.TEMPLATE_ID -> onRest(from, buffer, block);
            case WakeDecoder.TEMPLATE_ID -> {
                raft.rest().onWake(from);
                yield null;
            }
            case SplitStatusDecoder.TEMPLATE_ID -> onSplitStatus(from, buffer, block);
            case ZoneDecoder.TEMPLATE_ID -> onZone(from, buffer, block);
            case ExceptionCountDecoder.TEMPLATE_ID -> onExceptionCount(from, buffer, block);
            case SnapshotRequestDecoder.TEMPLATE_ID -> onSnapshotRequest(from, buffer, block);
            case SnapshotOfferDecoder.TEMPLATE_ID -> snapshots.onOffer(from, buffer, block);
            case SnapshotPullDecoder.TEMPLATE_ID -> snapshots.onPull(from, buffer, block);
            case SnapshotPartDecoder.TEMPLATE_ID -> {
                final int body = block + PeerMessage.blockLength(buffer, offset);
                yield snapshots.onPart(from, buffer, block, body, offset + length - body);
            }
            case SnapshotGoneDecoder.TEMPLATE_ID -> snapshots.onGone(from, buffer, block);
            case SnapshotEndedDecoder.TEMPLATE_ID -> snapshots.onEnded(from, buffer, block);
            default -> throw new AssertionError("unchecked template: templateId=" + templateId);
        };
    }

    private @Nullable String onWitnessNotice(final int from) {
        indexReports.onWitnessNotice(from);
        return null;
    }

    private @Nullable String onPace(final int from, final DirectBuffer buffer, final int block) {
        final long index =
                codecs.paceIn.wrap(buffer, block, PaceDecoder.BLOCK_LENGTH, 0).appliedIndex();
        if (index < 0) {
            return "number out of range";
        }
        indexReports.onProgress(from, index);
        return null;
    }

    private @Nullable String onSplitStatus(final int from, final DirectBuffer buffer, final int block) {
        final SplitStatusDecoder message =
                new SplitStatusDecoder().wrap(buffer, block, SplitStatusDecoder.BLOCK_LENGTH, 0);
        final SplitHandler.Stage[] stages = SplitHandler.Stage.values();
        if (PeerMessage.isOutOfRange(message.childId(), message.index(), message.stage())
                || message.stage() >= stages.length) {
            return "number out of range";
        }
        if (splits != null) {
            splits.onSplitStatus(
                    from, message.childId(), message.index(), stages[message.stage()], message.question() != 0);
        }
        return null;
    }

    private @Nullable String onAppendReply(final int from, final DirectBuffer buffer, final int block) {
        final AppendReplyDecoder message = codecs.appendReplyIn.wrap(buffer, block, AppendReplyDecoder.BLOCK_LENGTH, 0);
        final AppendReplyFlagsDecoder flags = message.flags();
        final long term = message.term();
        final long index = message.index();
        final long hintIndex = message.hintIndex();
        final long hintTerm = message.hintTerm();
        final long readRound = message.readRound();
        if (PeerMessage.isOutOfRange(term, index, hintIndex) || PeerMessage.isOutOfRange(hintTerm, readRound, 0)) {
            return "number out of range";
        }
        raft.onAppendReply(from, term, flags.rejected(), index, hintIndex, hintTerm, readRound);
        return null;
    }

    private @Nullable String onHeartbeat(final int from, final DirectBuffer buffer, final int block) {
        final HeartbeatDecoder message = codecs.heartbeatIn.wrap(buffer, block, HeartbeatDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long commitIndex = message.commitIndex();
        final long readRound = message.readRound();
        if (PeerMessage.isOutOfRange(term, commitIndex, readRound)) {
            return "number out of range";
        }
        raft.onHeartbeat(from, term, commitIndex, readRound);
        return null;
    }

    private @Nullable String onRest(final int from, final DirectBuffer buffer, final int block) {
        final RestDecoder message = codecs.restIn.wrap(buffer, block, RestDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long index = message.index();
        if (PeerMessage.isOutOfRange(term, index, 0)) {
            return "number out of range";
        }
        raft.rest().onRest(from, term, index);
        return null;
    }

    private @Nullable String onHeartbeatReply(final int from, final DirectBuffer buffer, final int block) {
        final HeartbeatReplyDecoder message =
                codecs.heartbeatReplyIn.wrap(buffer, block, HeartbeatReplyDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long readRound = message.readRound();
        if (PeerMessage.isOutOfRange(term, readRound, 0)) {
            return "number out of range";
        }
        raft.onHeartbeatReply(from, term, readRound);
        return null;
    }

    private @Nullable String onVoteRequest(final int from, final DirectBuffer buffer, final int block) {
        final VoteRequestDecoder message = codecs.voteRequestIn.wrap(buffer, block, VoteRequestDecoder.BLOCK_LENGTH, 0);
        final VoteRequestFlagsDecoder flags = message.flags();
        final long term = message.term();
        final long lastIndex = message.lastIndex();
        final long lastTerm = message.lastTerm();
        final int priority = message.priority();
        final long commitIndex = message.commitIndex();
        final long commitTerm = message.commitTerm();
        if (PeerMessage.isOutOfRange(term, lastIndex, lastTerm)
                || PeerMessage.isOutOfRange(priority, commitIndex, commitTerm)) {
            return "number out of range";
        }
        if (votes != null) {
            votes.reportBacklog();
        }
        if (votes != null && flags.preVote() && votes.isChosen(from)) {
            votes.onRequestOfChosen(
                    new VoteRequests.PreVote(from, term, priority, lastIndex, lastTerm, commitIndex, commitTerm));
        } else {
            raft.onVoteRequest(from, term, flags.preVote(), flags.leadershipTransfer(), priority, lastIndex, lastTerm);
            raft.onCommitTold(commitIndex, commitTerm);
        }
        return null;
    }

    private @Nullable String onVoteReply(final int from, final DirectBuffer buffer, final int block) {
        final VoteReplyDecoder message = codecs.voteReplyIn.wrap(buffer, block, VoteReplyDecoder.BLOCK_LENGTH, 0);
        final VoteReplyFlagsDecoder flags = message.flags();
        final long term = message.term();
        final long commitIndex = message.commitIndex();
        final long commitTerm = message.commitTerm();
        if (PeerMessage.isOutOfRange(term, commitIndex, commitTerm)) {
            return "number out of range";
        }
        raft.onVoteReply(from, term, flags.preVote(), flags.granted());
        raft.onCommitTold(commitIndex, commitTerm);
        return null;
    }

    private @Nullable String onTimeoutNow(final int from, final DirectBuffer buffer, final int block) {
        final long term = codecs.timeoutNowIn
                .wrap(buffer, block, TimeoutNowDecoder.BLOCK_LENGTH, 0)
                .term();
        if (PeerMessage.isOutOfRange(term, 0, 0)) {
            return "number out of range";
        }
        raft.onTimeoutNow(from, term);
        return null;
    }

    private @Nullable String onReadRequest(final int from, final DirectBuffer buffer, final int block) {
        final ReadRequestDecoder message = codecs.readRequestIn.wrap(buffer, block, ReadRequestDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long readId = message.readId();
        if (PeerMessage.isOutOfRange(term, readId, 0)) {
            return "number out of range";
        }
        if (message.flags().unanimous()) {
            raft.onRejoinRequest(from, term, readId);
        } else {
            raft.onReadRequest(from, term, readId, false);
        }
        return null;
    }

    private @Nullable String onReadReply(final int from, final DirectBuffer buffer, final int block) {
        final ReadReplyDecoder message = codecs.readReplyIn.wrap(buffer, block, ReadReplyDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long readId = message.readId();
        final long index = message.index();
        if (PeerMessage.isOutOfRange(term, readId, index)) {
            return "number out of range";
        }
        raft.onReadReply(from, term, readId, index);
        return null;
    }

    private @Nullable String onSnapshotRequest(final int from, final DirectBuffer buffer, final int block) {
        final SnapshotRequestDecoder message =
                codecs.snapshotRequestIn.wrap(buffer, block, SnapshotRequestDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long minIndex = message.minIndex();
        if (PeerMessage.isOutOfRange(term, minIndex, 0)) {
            return "number out of range";
        }
        raft.onSnapshotRequest(from, term, minIndex);
        return null;
    }

    private @Nullable String onLogOrigin(final int from, final DirectBuffer buffer, final int block) {
        final LogOriginDecoder message = codecs.logOriginIn.wrap(buffer, block, LogOriginDecoder.BLOCK_LENGTH, 0);
        final long number = message.origin();
        final long index = message.index();
        final long term = message.originTerm();
        if (PeerMessage.isOutOfRange(index, term, 0)) {
            return "number out of range";
        }
        final boolean isKnown = number != 0;
        if (isKnown != (term > 0) || (isKnown && index == 0)) {
            return "a known origin needs an index and a term, and an unknown origin must have no term";
        }
        final boolean isCommitted = message.flags().committed();
        origins.onReport(from, new OriginReport(number, isKnown ? index : 0, term, isCommitted, isKnown ? 0 : index));
        return null;
    }

    static @Nullable String onAnnouncement(
            final PeerCodecs codecs,
            final AnnouncementHandler announcements,
            final DirectBuffer buffer,
            final int block) {
        final AnnouncementDecoder message =
                codecs.announcementIn.wrap(buffer, block, AnnouncementDecoder.BLOCK_LENGTH, 0);
        final Announcement received = new Announcement(message.nodeId(), message.generation(), message.address());
        return received.isInRange() && announcements.onAnnouncement(received) ? null : "not an address";
    }

    private @Nullable String onIndexReport(final int from, final DirectBuffer buffer, final int block) {
        final IndexReportDecoder message = codecs.indexReportIn.wrap(buffer, block, IndexReportDecoder.BLOCK_LENGTH, 0);
        final long heldIndex = message.heldIndex();
        final long rememberedIndex = message.rememberedIndex();
        final int commandVersion = message.commandVersion();
        if (PeerMessage.isOutOfRange(heldIndex, rememberedIndex, commandVersion)) {
            return "number out of range";
        }
        if (PeerMessage.blockLength(buffer, block - PeerMessage.BLOCK_OFFSET)
                >= IndexReportDecoder.BLOCK_LENGTH + 2 * Long.BYTES) {
            final int at = block + IndexReportDecoder.BLOCK_LENGTH;
            indexReports.onKey(
                    from,
                    buffer.getLong(at, IndexReportDecoder.BYTE_ORDER),
                    buffer.getLong(at + Long.BYTES, IndexReportDecoder.BYTE_ORDER));
        }
        indexReports.onIndexReport(from, heldIndex, rememberedIndex, commandVersion);
        return null;
    }

    private @Nullable String onZone(final int from, final DirectBuffer buffer, final int block) {
        final int number =
                codecs.zoneIn.wrap(buffer, block, ZoneDecoder.BLOCK_LENGTH, 0).zone();
        if (number < 1) {
            return "number out of range";
        }
        indexReports.onZone(from, number);
        return null;
    }

    private @Nullable String onStateHash(final int from, final DirectBuffer buffer, final int block) {
        final StateHashDecoder message = codecs.stateHashIn.wrap(buffer, block, StateHashDecoder.BLOCK_LENGTH, 0);
        final int commandVersion = message.commandVersion();
        final long index = message.index();
        final long hash = message.hash();
        if (PeerMessage.isOutOfRange(index, commandVersion, 0) || index == 0 || hash == 0) {
            return "number out of range";
        }
        stateHashes.onStateHash(from, commandVersion, index, hash);
        return null;
    }

    private @Nullable String onExceptionCount(final int from, final DirectBuffer buffer, final int block) {
        final ExceptionCountDecoder message =
                codecs.exceptionCountIn.wrap(buffer, block, ExceptionCountDecoder.BLOCK_LENGTH, 0);
        final boolean isQuestion = message.question() != 0;
        final long firstIndex = message.firstIndex();
        final long lastIndex = message.lastIndex();
        final long count = message.exceptions();
        if (PeerMessage.isOutOfRange(firstIndex, lastIndex, count + 1) || firstIndex > lastIndex) {
            return "number out of range";
        }
        if (exceptionCounts != null) {
            exceptionCounts.onExceptionCount(from, isQuestion, firstIndex, lastIndex, count);
        }
        return null;
    }
}
