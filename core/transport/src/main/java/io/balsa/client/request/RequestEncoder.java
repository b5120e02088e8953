package io.balsa.client.request;

import io.balsa.codec.ClientFrame;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ChangeClusterEncoder;
import io.balsa.codec.sbe.client.ChannelCloseEncoder;
import io.balsa.codec.sbe.client.ChannelSwitchEncoder;
import io.balsa.codec.sbe.client.ClientHelloEncoder;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.codec.sbe.client.HostRequestEncoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.MessageHeaderEncoder;
import io.balsa.codec.sbe.client.PingEncoder;
import io.balsa.codec.sbe.client.QueryEncoder;
import io.balsa.codec.sbe.client.ReadSnapshotEncoder;
import io.balsa.codec.sbe.client.ReceiveEventsEncoder;
import io.balsa.codec.sbe.client.RelaxedQueryDecoder;
import io.balsa.codec.sbe.client.RelaxedQueryEncoder;
import io.balsa.codec.sbe.client.SessionCloseEncoder;
import io.balsa.codec.sbe.client.SessionOpenEncoder;
import io.balsa.codec.sbe.client.StatusRequestEncoder;
import io.balsa.codec.sbe.client.TakeSnapshotEncoder;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.link.SendBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes the messages of a client.
 *
 * <p>Threading: one owner. Ownership: bodies are borrowed and copied.
 */
public final class RequestEncoder {
    /** Number of bytes before the query in its frame. */
    public static final int QUERY_HEAD_LENGTH = ClientFrame.HEAD_LENGTH + QueryEncoder.BLOCK_LENGTH;
    /** Number of bytes before the query, if its frame also contains a {@link io.balsa.client.ReadMode}. */
    public static final int RELAXED_QUERY_HEAD_LENGTH = ClientFrame.HEAD_LENGTH + RelaxedQueryEncoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final io.balsa.codec.sbe.entry.MessageHeaderEncoder entryHeader =
            new io.balsa.codec.sbe.entry.MessageHeaderEncoder();
    private final ClientHelloEncoder hello = new ClientHelloEncoder();
    private final SessionOpenEncoder sessionOpen = new SessionOpenEncoder();
    private final SessionCloseEncoder sessionClose = new SessionCloseEncoder();
    private final CommandEntryEncoder commandEntry = new CommandEntryEncoder();
    private final QueryEncoder query = new QueryEncoder();
    private final RelaxedQueryEncoder relaxedQuery = new RelaxedQueryEncoder();
    private final MessageHeaderDecoder written = new MessageHeaderDecoder();
    private final StatusRequestEncoder statusRequest = new StatusRequestEncoder();
    private final ReadSnapshotEncoder readSnapshot = new ReadSnapshotEncoder();
    private final TakeSnapshotEncoder takeSnapshot = new TakeSnapshotEncoder();
    private final ChangeClusterEncoder changeCluster = new ChangeClusterEncoder();
    private final ReceiveEventsEncoder receiveEvents = new ReceiveEventsEncoder();
    private final ChannelSwitchEncoder channelSwitch = new ChannelSwitchEncoder();
    private final ChannelCloseEncoder channelClose = new ChannelCloseEncoder();
    private final PingEncoder ping = new PingEncoder();
    private byte[] credentials = {};

    /** Sets the credentials for requests that administer the cluster. */
    public void credentials(final byte[] bytes) {
        credentials = bytes;
    }

    public boolean hello(final SendBuffer out, final long clusterId) {
        return hello(out, clusterId, ClientFrame.NO_GROUP);
    }

    /** @param groupId a group, {@link ClientFrame#HOST} or {@link ClientFrame#NO_GROUP} */
    public boolean hello(final SendBuffer out, final long clusterId, final int groupId) {
        return hello(out, clusterId, groupId, 0);
    }

    /** @param sessionId the session that the client already has, or 0. It ends the message, where older releases ignore it */
    public boolean hello(final SendBuffer out, final long clusterId, final int groupId, final long sessionId) {
        final boolean hasGroup = groupId != ClientFrame.NO_GROUP;
        final int length = ClientFrame.HEAD_LENGTH
                + ClientHelloEncoder.BLOCK_LENGTH
                + (hasGroup ? Integer.BYTES : 0)
                + (sessionId == 0 ? 0 : Long.BYTES);
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        hello.wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .clusterId(clusterId);
        if (hasGroup) {
            header.version(ClientFrame.GROUPS_VERSION);
            out.buffer().putInt(hello.limit(), groupId, ByteOrder.LITTLE_ENDIAN);
        }
        if (sessionId != 0) {
            out.buffer().putLong(at + length - Long.BYTES, sessionId, ByteOrder.LITTLE_ENDIAN);
        }
        out.commit(length);
        return true;
    }

    public boolean channelSwitch(final SendBuffer out, final long channel) {
        final int length = ClientFrame.HEAD_LENGTH + ChannelSwitchEncoder.BLOCK_LENGTH;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        channelSwitch
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .channel(channel);
        out.commit(length);
        return true;
    }

    /** Switches to a channel and ends it. The buffer grows if it is full. */
    public void channelClose(final SendBuffer out, final long channel) {
        out.makeRoom(2 * ClientFrame.HEAD_LENGTH + ChannelSwitchEncoder.BLOCK_LENGTH);
        channelSwitch(out, channel);
        channelClose.wrapAndApplyHeader(
                out.buffer(), out.claim(ClientFrame.HEAD_LENGTH) + WireFrame.HEADER_LENGTH, header);
        out.commit(ClientFrame.HEAD_LENGTH);
    }

    /** Writes a request to a host. The buffer grows if it is full. */
    public void hostRequest(final SendBuffer out, final long correlationId, final byte[] call) {
        final int length = ClientFrame.HEAD_LENGTH + HostRequestEncoder.BLOCK_LENGTH + call.length;
        out.makeRoom(length);
        final HostRequestEncoder request = new HostRequestEncoder()
                .wrapAndApplyHeader(out.buffer(), out.claim(length) + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId);
        out.buffer().putBytes(request.limit(), call);
        out.commit(length);
    }

    public boolean sessionOpen(final SendBuffer out, final long correlationId) {
        final int length = ClientFrame.HEAD_LENGTH + SessionOpenEncoder.BLOCK_LENGTH;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        sessionOpen
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId);
        out.commit(length);
        return true;
    }

    /** The buffer grows if it is full. */
    public void sessionClose(final SendBuffer out, final long correlationId, final long sessionId) {
        final int length = ClientFrame.HEAD_LENGTH + SessionCloseEncoder.BLOCK_LENGTH;
        out.makeRoom(length);
        final int at = out.claim(length);
        sessionClose
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId)
                .sessionId(sessionId);
        out.commit(length);
    }

    public boolean statusRequest(final SendBuffer out, final long correlationId) {
        final int length = ClientFrame.HEAD_LENGTH + StatusRequestEncoder.BLOCK_LENGTH;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        statusRequest
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId);
        out.commit(length);
        return true;
    }

    public boolean takeSnapshot(final SendBuffer out, final long correlationId) {
        final int headLength = ClientFrame.HEAD_LENGTH + TakeSnapshotEncoder.BLOCK_LENGTH;
        final int length = headLength + credentials.length;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        takeSnapshot
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId);
        out.buffer().putBytes(at + headLength, credentials);
        out.commit(length);
        return true;
    }

    public boolean readSnapshot(final SendBuffer out, final long correlationId, final long index, final long offset) {
        final int headLength = ClientFrame.HEAD_LENGTH + ReadSnapshotEncoder.BLOCK_LENGTH;
        final int length = headLength + credentials.length;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        readSnapshot
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId)
                .index(index)
                .position(offset);
        out.buffer().putBytes(at + headLength, credentials);
        out.commit(length);
        return true;
    }

    public boolean changeCluster(
            final SendBuffer out, final long correlationId, final ClusterOperation operation, final int nodeId) {
        final int headLength = ClientFrame.HEAD_LENGTH + ChangeClusterEncoder.BLOCK_LENGTH;
        final int length = headLength + credentials.length;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        changeCluster
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId)
                .nodeId(nodeId)
                .operation(operation);
        out.buffer().putBytes(at + headLength, credentials);
        out.commit(length);
        return true;
    }

    public boolean receiveEvents(
            final SendBuffer out, final long correlationId, final long sessionId, final long afterNumber) {
        final int length = ClientFrame.HEAD_LENGTH + ReceiveEventsEncoder.BLOCK_LENGTH;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        receiveEvents
                .wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId)
                .sessionId(sessionId)
                .afterNumber(afterNumber);
        out.commit(length);
        return true;
    }

    public boolean ping(final SendBuffer out, final long nonce) {
        final int length = ClientFrame.HEAD_LENGTH + PingEncoder.BLOCK_LENGTH;
        final int at = out.claim(length);
        if (at == SendBuffer.FULL) {
            return false;
        }
        ping.wrapAndApplyHeader(out.buffer(), at + WireFrame.HEADER_LENGTH, header)
                .nonce(nonce);
        out.commit(length);
        return true;
    }

    /**
     * Writes a command frame at offset {@code at}, without its checksum. The frame takes {@link CommandFrame#HEAD_LENGTH} bytes plus the
     * command.
     */
    public void command(
            final MutableDirectBuffer out,
            final int at,
            final long sessionId,
            final long sequence,
            final long ackedSequence,
            final DirectBuffer command,
            final int offset,
            final int length) {
        commandEntry
                .wrapAndApplyHeader(out, at + WireFrame.HEADER_LENGTH, entryHeader)
                .sessionId(sessionId)
                .sequence(sequence)
                .ackedSequence(ackedSequence);
        out.putBytes(at + CommandFrame.HEAD_LENGTH, command, offset, length);
    }

    /** Writes a query frame at offset {@code at}, without its checksum. The frame takes {@link #QUERY_HEAD_LENGTH} bytes plus the query. */
    public void query(
            final MutableDirectBuffer out,
            final int at,
            final long correlationId,
            final DirectBuffer body,
            final int offset,
            final int length) {
        query.wrapAndApplyHeader(out, at + WireFrame.HEADER_LENGTH, header).correlationId(correlationId);
        out.putBytes(at + QUERY_HEAD_LENGTH, body, offset, length);
    }

    /**
     * Writes a query frame without its checksum, for any mode other than {@link io.balsa.client.ReadMode#LINEARIZABLE}. The frame takes
     * {@link #RELAXED_QUERY_HEAD_LENGTH} bytes plus the query.
     */
    public void relaxedQuery(
            final MutableDirectBuffer out,
            final int at,
            final long correlationId,
            final long maxAgeNs,
            final DirectBuffer body,
            final int offset,
            final int length) {
        relaxedQuery
                .wrapAndApplyHeader(out, at + WireFrame.HEADER_LENGTH, header)
                .correlationId(correlationId)
                .maxAgeNs(maxAgeNs);
        out.putBytes(at + RELAXED_QUERY_HEAD_LENGTH, body, offset, length);
    }

    /** Returns the number of bytes before the query in a frame that this object has written. */
    public int queryHeadLength(final DirectBuffer frames, final int at) {
        return written.wrap(frames, at + WireFrame.HEADER_LENGTH).templateId() == RelaxedQueryDecoder.TEMPLATE_ID
                ? RELAXED_QUERY_HEAD_LENGTH
                : QUERY_HEAD_LENGTH;
    }
}
