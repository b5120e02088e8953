package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.SnapshotEndedDecoder;
import io.balsa.codec.sbe.peer.SnapshotGoneDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartDecoder;
import io.balsa.codec.sbe.peer.SnapshotPullDecoder;
import io.balsa.consensus.Origins;
import io.balsa.network.PeerMessage;
import io.balsa.snapshot.SnapshotId;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages about snapshots, and passes them to the handler if their fields are valid. The caller has already checked the header
 * of each message.
 *
 * <p>Threading: the transport's thread. Allocates a {@link SnapshotId} per message. This is acceptable, because snapshots are not sent in
 * steady state.
 */
final class SnapshotMessages {
    private final SnapshotMessageHandler handler;
    private final Origins origins;
    private final PeerCodecs codecs;

    SnapshotMessages(final SnapshotMessageHandler handler, final Origins origins, final PeerCodecs codecs) {
        this.codecs = codecs;
        this.origins = origins;
        this.handler = handler;
    }

    @Nullable
    String onOffer(final int from, final DirectBuffer buffer, final int block) {
        final SnapshotOfferDecoder message =
                codecs.snapshotOfferIn.wrap(buffer, block, SnapshotOfferDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final SnapshotId id =
                new SnapshotId(message.index(), message.snapshotTerm(), message.writer(), message.length());
        final long leastIndex = message.leastIndex();
        if (PeerMessage.isOutOfRange(term, 0, 0) || isImpossible(id) || leastIndex < 1 || leastIndex > id.index()) {
            return "invalid snapshot";
        }
        if (origins.mayFollow(from, term, id.index(), id.term())) {
            handler.onSnapshotOffer(from, term, id, leastIndex);
        } else {
            handler.onIgnoredOffer(from, term, id);
        }
        return null;
    }

    @Nullable
    String onPull(final int from, final DirectBuffer buffer, final int block) {
        final SnapshotPullDecoder message =
                codecs.snapshotPullIn.wrap(buffer, block, SnapshotPullDecoder.BLOCK_LENGTH, 0);
        final int fromPart = message.fromPart();
        final int partCount = message.partCount();
        final SnapshotId id =
                new SnapshotId(message.index(), message.snapshotTerm(), message.writer(), message.length());
        if (isImpossible(id) || fromPart < 0 || partCount < 1) {
            return "invalid request for parts of a snapshot";
        }
        handler.onSnapshotPull(from, id, fromPart, partCount);
        return null;
    }

    @Nullable
    String onPart(final int from, final DirectBuffer buffer, final int block, final int body, final int bodyLength) {
        final SnapshotPartDecoder message =
                codecs.snapshotPartIn.wrap(buffer, block, SnapshotPartDecoder.BLOCK_LENGTH, 0);
        final int number = message.number();
        final SnapshotId id =
                new SnapshotId(message.index(), message.snapshotTerm(), message.writer(), message.length());
        if (isImpossible(id) || number < 0 || bodyLength == 0) {
            return "invalid part of a snapshot";
        }
        handler.onSnapshotPart(from, id, number, buffer, body, bodyLength);
        return null;
    }

    @Nullable
    String onGone(final int from, final DirectBuffer buffer, final int block) {
        final SnapshotGoneDecoder message =
                codecs.snapshotGoneIn.wrap(buffer, block, SnapshotGoneDecoder.BLOCK_LENGTH, 0);
        final SnapshotId id =
                new SnapshotId(message.index(), message.snapshotTerm(), message.writer(), message.length());
        if (id.index() != 0 && isImpossible(id)) {
            return "invalid snapshot";
        }
        handler.onSnapshotGone(from, id);
        return null;
    }

    @Nullable
    String onEnded(final int from, final DirectBuffer buffer, final int block) {
        final SnapshotEndedDecoder message =
                codecs.snapshotEndedIn.wrap(buffer, block, SnapshotEndedDecoder.BLOCK_LENGTH, 0);
        final long term = message.term();
        final long index = message.index();
        if (PeerMessage.isOutOfRange(term, 0, 0) || index < 1) {
            return "invalid snapshot";
        }
        handler.onSnapshotEnded(from, term, index, message.flags().succeeded());
        return null;
    }

    void onPartArriving(final int from) {
        handler.onSnapshotPartArriving(from);
    }

    void onPeerDisconnected(final int peerId) {
        handler.onPeerDisconnected(peerId);
    }

    private static boolean isImpossible(final SnapshotId id) {
        return id.index() < 1
                || id.term() < 1
                || id.length() < 1
                || PeerMessage.isOutOfRange(id.index(), id.term(), id.length());
    }
}
