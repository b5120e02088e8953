package io.balsa.node.replica.peers;

import static io.balsa.network.PeerMessage.BLOCK_OFFSET;

import io.balsa.codec.sbe.peer.AppendReplyEncoder;
import io.balsa.codec.sbe.peer.AppendRequestEncoder;
import io.balsa.codec.sbe.peer.AppliedEncoder;
import io.balsa.codec.sbe.peer.ExceptionCountEncoder;
import io.balsa.codec.sbe.peer.HeartbeatEncoder;
import io.balsa.codec.sbe.peer.HeartbeatReplyEncoder;
import io.balsa.codec.sbe.peer.IndexReportEncoder;
import io.balsa.codec.sbe.peer.LaggingEncoder;
import io.balsa.codec.sbe.peer.PaceEncoder;
import io.balsa.codec.sbe.peer.ReadReplyEncoder;
import io.balsa.codec.sbe.peer.ReadRequestEncoder;
import io.balsa.codec.sbe.peer.RestEncoder;
import io.balsa.codec.sbe.peer.SnapshotRequestEncoder;
import io.balsa.codec.sbe.peer.SplitStatusEncoder;
import io.balsa.codec.sbe.peer.StateHashEncoder;
import io.balsa.codec.sbe.peer.TermHistoryEncoder;
import io.balsa.codec.sbe.peer.TimeoutNowEncoder;
import io.balsa.codec.sbe.peer.VoteReplyEncoder;
import io.balsa.codec.sbe.peer.VoteRequestEncoder;
import io.balsa.codec.sbe.peer.WakeEncoder;
import io.balsa.codec.sbe.peer.WitnessNoticeEncoder;
import io.balsa.codec.sbe.peer.ZoneEncoder;
import io.balsa.consensus.Taken;
import io.balsa.log.LogRange;
import io.balsa.log.LogStore;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages of a Raft group and gives them to the {@link Transport}.
 *
 * <p>This class has the {@code send} methods of {@link io.balsa.consensus.RaftOutput}. That interface explains the parameters. A subclass
 * that implements the interface needs to add only the other methods.
 *
 * <p>An append request consists of a newly encoded head and the entries. The entries are sent exactly as the log stores them. The transport
 * sends both with one write. Entries are never encoded again, so they keep the leader's checksums. Only a witness gets modified entries,
 * see {@link WitnessEntries}.
 *
 * <p>Threading: the thread that calls the transport. Ownership: all buffers belong to this object or to the log, and no caller gets them.
 * Allocates nothing after construction, except while the buffer for witnesses grows.
 */
public class PeerPublisher extends GroupPublisher {
    /** Length of the longest head of a message, which is the head of an append request. */
    static final int MAX_HEAD_LENGTH = BLOCK_OFFSET + AppendRequestEncoder.BLOCK_LENGTH;

    private final LogStore log;
    private final int maxAppendBytes;

    private IntPredicate isWitness = peerId -> false;
    private @Nullable IntPredicate isUnprovenWitness;

    /**
     * Creates the publisher of a group.
     *
     * @param groupId id of the Raft group, which every message contains
     * @param maxAppendBytes maximum number of bytes of entries in one append request, at least 1; a larger entry is sent alone
     */
    public PeerPublisher(final Transport transport, final LogStore log, final int groupId, final int maxAppendBytes) {
        this(transport, log, groupId, maxAppendBytes, new PeerCodecs());
    }

    /** Creates a publisher that shares its codecs with other groups. */
    public PeerPublisher(
            final Transport transport,
            final LogStore log,
            final int groupId,
            final int maxAppendBytes,
            final PeerCodecs codecs) {
        super(transport, groupId, codecs);
        if (maxAppendBytes < 1) {
            throw new IllegalArgumentException(
                    "append size out of range: maxAppendBytes=" + maxAppendBytes + "; use at least 1");
        }
        this.log = log;
        this.maxAppendBytes = maxAppendBytes;
    }

    /**
     * Selects the peers that get entries without payloads. The predicate may return true only if the peer has reported on its current
     * connection that it is a witness.
     */
    public void withholdPayloadsFrom(final IntPredicate witnesses) {
        isWitness = witnesses;
    }

    void barUnprovenWitnesses(final IntPredicate isUnproven) {
        isUnprovenWitness = isUnproven;
    }

    /** Returns whether a peer must get neither entries nor a snapshot now. */
    protected final boolean isBarred(final int peerId) {
        return isUnprovenWitness != null && isUnprovenWitness.test(peerId);
    }

    void sendWitnessNotice(final int peerId) {
        begin(WitnessNoticeEncoder.TEMPLATE_ID, WitnessNoticeEncoder.BLOCK_LENGTH);
        send(peerId);
    }

    /** See {@link io.balsa.consensus.RaftOutput#sendVoteRequest}. */
    public boolean sendVoteRequest(
            final int peerId,
            final long term,
            final boolean preVote,
            final boolean leadershipTransfer,
            final int priority,
            final long lastIndex,
            final long lastTerm,
            final long commitIndex,
            final long commitTerm) {
        codecs.voteRequestOut
                .wrap(begin(VoteRequestEncoder.TEMPLATE_ID, VoteRequestEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .priority(priority)
                .lastIndex(lastIndex)
                .lastTerm(lastTerm)
                .commitIndex(commitIndex)
                .commitTerm(commitTerm);
        codecs.voteRequestOut.flags().preVote(preVote).leadershipTransfer(leadershipTransfer);
        return send(peerId);
    }

    /** Answers a vote request; see {@link io.balsa.consensus.RaftOutput#sendVoteReply}. */
    public boolean sendVoteReply(
            final int peerId,
            final long term,
            final boolean preVote,
            final boolean granted,
            final long commitIndex,
            final long commitTerm) {
        codecs.voteReplyOut
                .wrap(begin(VoteReplyEncoder.TEMPLATE_ID, VoteReplyEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .commitIndex(commitIndex)
                .commitTerm(commitTerm);
        codecs.voteReplyOut.flags().preVote(preVote).granted(granted);
        return send(peerId);
    }

    /**
     * Sends as many entries as possible. They must be contiguous in the log's memory and fit into the size limit; see
     * {@link io.balsa.consensus.RaftOutput#sendAppendRequest}.
     *
     * @return the number of entries that were accepted, and their length in bytes, or {@link Taken#NOTHING}
     */
    public long sendAppendRequest(
            final int peerId,
            final long term,
            final long prevIndex,
            final long prevTerm,
            final long entriesTerm,
            final int entryCount,
            final long commitIndex,
            final long readRound) {
        if (transport.version(peerId) == ProtocolVersions.NONE
                || (entryCount > 0 && (transport.refusesBodies(peerId) || isBarred(peerId)))) {
            return Taken.NOTHING;
        }
        final LogRange range = codecs.sentRange;
        final int sentCount =
                entryCount == 0 ? 0 : log.tryMap(peerId, prevIndex + 1, entryCount, maxAppendBytes, range);
        if (sentCount == 0 && entryCount > 0) {
            return Taken.NOTHING;
        }
        codecs.appendRequestOut
                .wrap(begin(AppendRequestEncoder.TEMPLATE_ID, AppendRequestEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .entryCount(sentCount)
                .term(term)
                .prevIndex(prevIndex)
                .prevTerm(prevTerm)
                .entriesTerm(entriesTerm)
                .commitIndex(commitIndex)
                .readRound(readRound);
        if (sentCount == 0) {
            return send(peerId) ? Taken.of(0, 0) : Taken.NOTHING;
        }
        final ByteBuffer entries = isWitness.test(peerId) ? codecs.sentToWitness.toSend(range) : range.bytes();
        final int length = entries.remaining();
        if (!send(peerId, entries)) {
            return Taken.NOTHING;
        }
        onEntriesSent(prevIndex + sentCount);
        return Taken.of(sentCount, length);
    }

    /** Reports that the transport has accepted entries up to {@code lastIndex} for a peer. */
    protected void onEntriesSent(final long lastIndex) {
        // Does nothing by default. The node overrides this method to record when the entries were sent.
    }

    /** Answers an append; see {@link io.balsa.consensus.RaftOutput#sendAppendReply}. */
    public boolean sendAppendReply(
            final int peerId,
            final long term,
            final boolean rejected,
            final long index,
            final long hintIndex,
            final long hintTerm,
            final long readRound) {
        codecs.appendReplyOut
                .wrap(begin(AppendReplyEncoder.TEMPLATE_ID, AppendReplyEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .index(index)
                .hintIndex(hintIndex)
                .hintTerm(hintTerm)
                .readRound(readRound);
        codecs.appendReplyOut.flags().rejected(rejected);
        return send(peerId);
    }

    /** Sends a heartbeat; see {@link io.balsa.consensus.RaftOutput#sendHeartbeat}. */
    public boolean sendHeartbeat(final int peerId, final long term, final long commitIndex, final long readRound) {
        codecs.heartbeatOut
                .wrap(begin(HeartbeatEncoder.TEMPLATE_ID, HeartbeatEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .commitIndex(commitIndex)
                .readRound(readRound);
        return send(peerId);
    }

    /** See {@link io.balsa.consensus.Rest.Output#sendRest}. */
    public boolean sendRest(final int peerId, final long term, final long index) {
        codecs.restOut
                .wrap(begin(RestEncoder.TEMPLATE_ID, RestEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .index(index);
        return send(peerId);
    }

    /** See {@link io.balsa.consensus.Rest.Output#sendWake}. */
    public boolean sendWake(final int peerId) {
        begin(WakeEncoder.TEMPLATE_ID, WakeEncoder.BLOCK_LENGTH);
        return send(peerId);
    }

    /** Answers a heartbeat; see {@link io.balsa.consensus.RaftOutput#sendHeartbeatReply}. */
    public boolean sendHeartbeatReply(final int peerId, final long term, final long readRound) {
        codecs.heartbeatReplyOut
                .wrap(begin(HeartbeatReplyEncoder.TEMPLATE_ID, HeartbeatReplyEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .readRound(readRound);
        return send(peerId);
    }

    /** Asks the leader to confirm reads; see {@link io.balsa.consensus.RaftOutput#sendReadRequest}. */
    public boolean sendReadRequest(final int peerId, final long term, final long readId, final boolean unanimous) {
        codecs.readRequestOut
                .wrap(begin(ReadRequestEncoder.TEMPLATE_ID, ReadRequestEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .readId(readId);
        codecs.readRequestOut.flags().unanimous(unanimous);
        return send(peerId);
    }

    /** Confirms a follower's reads; see {@link io.balsa.consensus.RaftOutput#sendReadReply}. */
    public boolean sendReadReply(final int peerId, final long term, final long readId, final long index) {
        codecs.readReplyOut
                .wrap(begin(ReadReplyEncoder.TEMPLATE_ID, ReadReplyEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .readId(readId)
                .index(index);
        return send(peerId);
    }

    /** Asks the leader for a snapshot; see {@link io.balsa.consensus.RaftOutput#sendSnapshotRequest}. */
    public boolean sendSnapshotRequest(final int peerId, final long term, final long minIndex) {
        codecs.snapshotRequestOut
                .wrap(begin(SnapshotRequestEncoder.TEMPLATE_ID, SnapshotRequestEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .minIndex(minIndex);
        return send(peerId);
    }

    /**
     * Tells a peer the state of this node's log, and the highest index that this node has ever received in a report from that peer; see
     * {@link IndexReportHandler#onIndexReport}.
     */
    public boolean sendIndexReport(
            final int peerId, final long heldIndex, final long rememberedIndex, final int commandVersion) {
        return sendIndexReport(peerId, heldIndex, rememberedIndex, commandVersion, null);
    }

    /** @param key see {@link IndexReportHandler#onKey}; null for none */
    boolean sendIndexReport(
            final int peerId,
            final long heldIndex,
            final long rememberedIndex,
            final int commandVersion,
            final @Nullable UUID key) {
        final MutableDirectBuffer message = begin(
                IndexReportEncoder.TEMPLATE_ID, IndexReportEncoder.BLOCK_LENGTH + (key == null ? 0 : 2 * Long.BYTES));
        if (key != null) {
            final int at = BLOCK_OFFSET + IndexReportEncoder.BLOCK_LENGTH;
            message.putLong(at, key.getMostSignificantBits(), IndexReportEncoder.BYTE_ORDER);
            message.putLong(at + Long.BYTES, key.getLeastSignificantBits(), IndexReportEncoder.BYTE_ORDER);
        }
        codecs.indexReportOut
                .wrap(message, BLOCK_OFFSET)
                .heldIndex(heldIndex)
                .rememberedIndex(rememberedIndex)
                .commandVersion(commandVersion);
        return send(peerId);
    }

    /**
     * Tells a peer which zone this node is in; see {@link IndexReportHandler#onZone}. If the peer's protocol version
     * has no zones, sends nothing and returns true.
     */
    public boolean sendZone(final int peerId, final int number) {
        codecs.zoneOut
                .wrap(begin(ZoneEncoder.TEMPLATE_ID, ZoneEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .zone(number);
        return send(peerId);
    }

    /** See {@link IndexReportHandler#onLagging}. */
    void sendLagging(final int peerId) {
        begin(LaggingEncoder.TEMPLATE_ID, LaggingEncoder.BLOCK_LENGTH);
        send(peerId);
    }

    /** See {@link IndexReportHandler#onProgress}. */
    void sendProgress(final int peerId, final long appliedIndex) {
        codecs.paceOut
                .wrap(begin(PaceEncoder.TEMPLATE_ID, PaceEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .commandsPerMinute(Integer.MAX_VALUE)
                .appliedIndex(appliedIndex);
        send(peerId);
    }

    /** See {@link io.balsa.consensus.History.Output}. */
    public boolean sendTermHistory(final int peerId, final long term, final long commitIndex, final byte[] starts) {
        final int paddedLength = BitUtil.align(starts.length, Long.BYTES);
        final MutableDirectBuffer message =
                begin(TermHistoryEncoder.TEMPLATE_ID, TermHistoryEncoder.BLOCK_LENGTH + paddedLength);
        final int at = BLOCK_OFFSET + TermHistoryEncoder.BLOCK_LENGTH;
        message.setMemory(at, paddedLength, (byte) 0);
        message.putBytes(at, starts);
        new TermHistoryEncoder()
                .wrap(message, BLOCK_OFFSET)
                .startsLength(starts.length)
                .term(term)
                .commitIndex(commitIndex);
        return send(peerId);
    }

    /** See {@link IndexReportHandler#onApplied}. If the message is lost, the question is repeated. */
    void sendApplied(final int peerId, final boolean isQuestion, final CatchUp own) {
        new AppliedEncoder()
                .wrap(begin(AppliedEncoder.TEMPLATE_ID, AppliedEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .question(isQuestion ? 1 : 0)
                .index(own.appliedIndex())
                .parts(own.receivedParts());
        send(peerId);
    }

    /** See {@link SplitHandler#onSplitStatus}. If the message is lost, the question is repeated. */
    public void sendSplitStatus(
            final int peerId,
            final int childId,
            final long index,
            final SplitHandler.Stage stage,
            final boolean isQuestion) {
        new SplitStatusEncoder()
                .wrap(begin(SplitStatusEncoder.TEMPLATE_ID, SplitStatusEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .childId(childId)
                .index(index)
                .stage(stage.ordinal())
                .question(isQuestion ? 1 : 0);
        send(peerId);
    }

    /** Sends a hash of this node's state; see {@link StateHashHandler#onStateHash}. */
    public boolean sendStateHash(final int peerId, final int commandVersion, final long index, final long hash) {
        codecs.stateHashOut
                .wrap(begin(StateHashEncoder.TEMPLATE_ID, StateHashEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .commandVersion(commandVersion)
                .index(index)
                .hash(hash);
        return send(peerId);
    }

    /** Sends a number of exceptions; see {@link ExceptionCountHandler#onExceptionCount}. If it is lost, the question is repeated. */
    public void sendExceptionCount(
            final int peerId, final boolean isQuestion, final long firstIndex, final long lastIndex, final long count) {
        codecs.exceptionCountOut
                .wrap(begin(ExceptionCountEncoder.TEMPLATE_ID, ExceptionCountEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .question(isQuestion ? 1 : 0)
                .firstIndex(firstIndex)
                .lastIndex(lastIndex)
                .exceptions(count);
        send(peerId);
    }

    public boolean isConnected(final int peerId) {
        return transport.isConnected(peerId);
    }

    /** Asks a follower to start an election immediately; see {@link io.balsa.consensus.RaftOutput#sendTimeoutNow}. */
    public boolean sendTimeoutNow(final int peerId, final long term) {
        codecs.timeoutNowOut
                .wrap(begin(TimeoutNowEncoder.TEMPLATE_ID, TimeoutNowEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term);
        return send(peerId);
    }
}
