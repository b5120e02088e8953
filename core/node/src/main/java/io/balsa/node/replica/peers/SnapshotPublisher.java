package io.balsa.node.replica.peers;

import static io.balsa.network.PeerMessage.BLOCK_OFFSET;

import io.balsa.codec.sbe.peer.SnapshotEndedEncoder;
import io.balsa.codec.sbe.peer.SnapshotGoneEncoder;
import io.balsa.codec.sbe.peer.SnapshotOfferEncoder;
import io.balsa.codec.sbe.peer.SnapshotPartEncoder;
import io.balsa.codec.sbe.peer.SnapshotPullEncoder;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.snapshot.SnapshotId;
import java.nio.ByteBuffer;

/**
 * Encodes and sends the messages about snapshots. {@link SnapshotMessageHandler} has the corresponding methods for the receiver.
 *
 * <p>Threading: the thread that calls the transport. Ownership: buffers are borrowed for the call. Every method returns false if the
 * message was not accepted, because the peer is not connected or its queue is full.
 */
public final class SnapshotPublisher extends GroupPublisher {

    /**
     * Creates the publisher of a group.
     *
     * @param groupId id of the Raft group, which every message contains
     */
    public SnapshotPublisher(final Transport transport, final int groupId) {
        this(transport, groupId, new PeerCodecs());
    }

    /** Creates a publisher that shares its codecs with other groups. */
    public SnapshotPublisher(final Transport transport, final int groupId, final PeerCodecs codecs) {
        super(transport, groupId, codecs);
    }

    /**
     * Returns whether the peer is connected. If it is, a rejected message may be accepted later. If it is not, the
     * transfer has failed.
     */
    public boolean isConnected(final int peerId) {
        return transport.version(peerId) != ProtocolVersions.NONE;
    }

    /**
     * Offers a snapshot.
     *
     * @param leastIndex lowest snapshot index that is sufficient for the follower. Instead of the offered snapshot, the follower may use
     *     any snapshot with at least this index. The value is from 1 to the index of the offered snapshot
     */
    public boolean sendOffer(final int peerId, final long term, final SnapshotId id, final long leastIndex) {
        codecs.snapshotOfferOut
                .wrap(begin(SnapshotOfferEncoder.TEMPLATE_ID, SnapshotOfferEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .marks(1)
                .term(term)
                .index(id.index())
                .snapshotTerm(id.term())
                .writer(id.writer())
                .length(id.length())
                .leastIndex(leastIndex);
        return send(peerId);
    }

    /** Requests parts of a snapshot. */
    public boolean sendPull(final int peerId, final SnapshotId id, final int fromPart, final int partCount) {
        codecs.snapshotPullOut
                .wrap(begin(SnapshotPullEncoder.TEMPLATE_ID, SnapshotPullEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .fromPart(fromPart)
                .index(id.index())
                .snapshotTerm(id.term())
                .writer(id.writer())
                .length(id.length())
                .partCount(partCount);
        return send(peerId);
    }

    /**
     * Sends a part.
     *
     * @param bytes the part, from position to limit
     */
    public boolean sendPart(final int peerId, final SnapshotId id, final int number, final ByteBuffer bytes) {
        codecs.snapshotPartOut
                .wrap(begin(SnapshotPartEncoder.TEMPLATE_ID, SnapshotPartEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .number(number)
                .index(id.index())
                .snapshotTerm(id.term())
                .writer(id.writer())
                .length(id.length());
        return send(peerId, bytes);
    }

    /**
     * Answers that this node does not have the requested snapshot.
     *
     * @param id id of the newest snapshot of this node; the index in the id is 0 if this node has no snapshot
     */
    public boolean sendGone(final int peerId, final SnapshotId id) {
        codecs.snapshotGoneOut
                .wrap(begin(SnapshotGoneEncoder.TEMPLATE_ID, SnapshotGoneEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .index(id.index())
                .snapshotTerm(id.term())
                .writer(id.writer())
                .length(id.length());
        return send(peerId);
    }

    /** Reports whether the transfer of an offered snapshot succeeded. */
    public boolean sendEnded(final int peerId, final long term, final long index, final boolean succeeded) {
        codecs.snapshotEndedOut
                .wrap(begin(SnapshotEndedEncoder.TEMPLATE_ID, SnapshotEndedEncoder.BLOCK_LENGTH), BLOCK_OFFSET)
                .term(term)
                .index(index);
        codecs.snapshotEndedOut.flags().succeeded(succeeded);
        return send(peerId);
    }
}
