package io.balsa.network;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.MessageHeaderEncoder;
import io.balsa.codec.sbe.peer.MessageListEncoder;
import io.balsa.monitoring.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Packs the short messages for a peer into {@linkplain MessageList lists}, and unpacks the lists of peers. It packs only after
 * {@link #batchWrites}. A list leaves before the next other message, or with the next {@link #flush}, so all messages keep their order.
 *
 * <p>Threading: the thread of the transport. Allocates memory only when a peer connects for the first time.
 */
public final class ListTransport implements Transport, FrameHandler {
    private static final Logger LOGGER = Logs.named("io.balsa.network");

    /** The rows that wait for one peer. */
    private static final class Peer {
        private final int id;
        private final UnsafeBuffer list = new UnsafeBuffer(ByteBuffer.allocateDirect(MessageList.MAX_LENGTH));
        // A checksum calculator allocates memory when its buffer changes.
        private final FrameChecksum sent = new FrameChecksum();
        private final FrameChecksum received = new FrameChecksum();
        private int length = MessageList.ROWS_OFFSET;

        Peer(final int id) {
            this.id = id;
            list.putInt(PeerMessage.BLOCK_OFFSET, PeerMessage.ALL_GROUPS, ByteOrder.LITTLE_ENDIAN);
        }
    }

    private final ByteBuffer noBody = ByteBuffer.allocateDirect(0);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Int2ObjectHashMap<Peer> peers = new Int2ObjectHashMap<>();
    /** The peers with waiting rows. */
    private final List<Peer> waiting = new ArrayList<>();

    private final FrameHandler handler;
    private final MessageList.RowHandler rows;
    private final NetworkCounters counters;
    private final Transport transport;
    private boolean packs;

    /** @param opener opens the connections with the given handler */
    public ListTransport(
            final FrameHandler handler,
            final NetworkCounters counters,
            final Function<FrameHandler, Transport> opener) {
        this.handler = handler;
        this.counters = counters;
        rows = handler::onFrame;
        transport = opener.apply(this);
    }

    private Peer peer(final int peerId) {
        return peers.computeIfAbsent(peerId, (int id) -> new Peer(id));
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        if (!packs || !MessageList.isRow(PeerMessage.templateId(message, offset)) || !transport.isConnected(peerId)) {
            return (waiting.isEmpty() || trySend(peer(peerId)))
                    && transport.offer(peerId, message, offset, length, body);
        }
        final Peer peer = peer(peerId);
        if (peer.length + length > MessageList.MAX_LENGTH && !trySend(peer)) {
            return false;
        }
        if (peer.length == MessageList.ROWS_OFFSET) {
            waiting.add(peer);
        }
        peer.list.putBytes(peer.length, message, offset, length);
        peer.length += length;
        return true;
    }

    /** Returns false if the queue is full. The rows were accepted, so they stay until the queue has room or the connection ends. */
    private boolean trySend(final Peer peer) {
        if (peer.length == MessageList.ROWS_OFFSET) {
            return true;
        }
        final int version = transport.version(peer.id);
        header.wrap(peer.list, PeerMessage.HEADER_OFFSET)
                .blockLength(peer.length - PeerMessage.BLOCK_OFFSET)
                .templateId(MessageListEncoder.TEMPLATE_ID)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(version);
        WireFrame.seal(peer.list, 0, peer.length - WireFrame.HEADER_LENGTH, 0, peer.sent);
        if (version != ProtocolVersions.NONE && !transport.offer(peer.id, peer.list, 0, peer.length, noBody)) {
            return false;
        }
        discard(peer);
        return true;
    }

    private void discard(final @Nullable Peer peer) {
        if (peer != null && waiting.remove(peer)) {
            peer.length = MessageList.ROWS_OFFSET;
        }
    }

    @Override
    public void batchWrites() {
        packs = true;
        transport.batchWrites();
    }

    @Override
    public void flush() {
        for (int i = waiting.size() - 1; i >= 0; i--) {
            trySend(waiting.get(i));
        }
        transport.flush();
    }

    @Override
    public int queuedBytes(final int peerId) {
        return transport.queuedBytes(peerId);
    }

    @Override
    public int version(final int peerId) {
        return transport.version(peerId);
    }

    @Override
    public void setPeers(final Collection<PeerAddress> addresses) {
        transport.setPeers(addresses);
    }

    @Override
    public void introduce(final Announcement own) {
        transport.introduce(own);
    }

    @Override
    public int doWork(final long nowNs) {
        return transport.doWork(nowNs);
    }

    @Override
    public void close() {
        transport.close();
    }

    @Override
    public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
        if (!MessageList.isList(buffer, offset, length)) {
            return handler.onFrame(from, buffer, offset, length);
        }
        if (!MessageList.isValid(buffer, offset, length, peer(from).received)) {
            counters.increment(NetworkCounter.BAD_MESSAGES);
            LOGGER.log(
                    Level.WARNING,
                    "rejected a damaged list and closed the connection: peer=" + from + ", length=" + length);
            return false;
        }
        return MessageList.forEachRow(from, buffer, offset, length, rows);
    }

    @Override
    public void onPartReceived(final int from, final int templateId) {
        handler.onPartReceived(from, templateId);
    }

    @Override
    public void onPartReceived(final int from, final int templateId, final int groupId) {
        handler.onPartReceived(from, templateId, groupId);
    }

    @Override
    public boolean onIntroduction(final Announcement announcement) {
        return handler.onIntroduction(announcement);
    }

    @Override
    public void onPeerConnected(final int peerId) {
        discard(peers.get(peerId));
        handler.onPeerConnected(peerId);
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        discard(peers.get(peerId));
        handler.onPeerDisconnected(peerId);
    }

    @Override
    public void onPeerDown(final int peerId) {
        handler.onPeerDown(peerId);
    }
}
