package io.balsa.network;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.AppendRequestEncoder;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartEncoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The common layout of all messages between members: {@link WireFrame}, then the SBE header, then the block.
 *
 * <pre>
 *   0        4        8             10           12         14        16
 *   +--------+--------+-------------+------------+----------+---------+-----------+----------------+
 *   | length | crc32c | blockLength | templateId | schemaId | version | block ... | entries or     |
 *   |        |        |             |            |          |         |           | text, if any   |
 *   +--------+--------+-------------+------------+----------+---------+-----------+----------------+
 * </pre>
 *
 * <p>The schema {@code peer.xml} describes the messages.
 *
 * <p>Threading: stateless. Ownership: the caller keeps its buffers.
 */
public final class PeerMessage {
    /** Offset of the SBE message header. */
    public static final int HEADER_OFFSET = WireFrame.HEADER_LENGTH;
    /** Offset of the block. */
    public static final int BLOCK_OFFSET = HEADER_OFFSET + MessageHeaderDecoder.ENCODED_LENGTH;
    /** Length of a message with an empty block, in bytes. No message is shorter. */
    public static final int MIN_LENGTH = BLOCK_OFFSET;
    /** Upper limit for the setting {@code append.max.bytes}, which limits the bytes of entries in one append request. */
    public static final int MAX_APPEND_BYTES = 16 << 20;
    /**
     * Length of the longest message in bytes. Every node accepts messages up to this length, regardless of its own settings, because the
     * settings of the nodes may differ.
     */
    public static final int MAX_LENGTH = maxAppendLength(MAX_APPEND_BYTES, EntryFrame.MAX_PAYLOAD_LENGTH);

    /** The group id of a message that concerns all groups of a host. */
    public static final int ALL_GROUPS = -1;

    private static final int NUMBER_BITS = 62;
    private static final int BLOCK_LENGTH_OFFSET = HEADER_OFFSET + MessageHeaderDecoder.blockLengthEncodingOffset();
    private static final int TEMPLATE_ID_OFFSET = HEADER_OFFSET + MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int SCHEMA_ID_OFFSET = HEADER_OFFSET + MessageHeaderDecoder.schemaIdEncodingOffset();
    private static final int VERSION_OFFSET = HEADER_OFFSET + MessageHeaderDecoder.versionEncodingOffset();

    private PeerMessage() {}

    /** Returns the length of the block in bytes, as stated in the message's header. */
    public static int blockLength(final DirectBuffer buffer, final int offset) {
        return uint16(buffer, offset + BLOCK_LENGTH_OFFSET);
    }

    /** Returns the type of the message. */
    public static int templateId(final DirectBuffer buffer, final int offset) {
        return uint16(buffer, offset + TEMPLATE_ID_OFFSET);
    }

    /** Returns the schema of the message. */
    public static int schemaId(final DirectBuffer buffer, final int offset) {
        return uint16(buffer, offset + SCHEMA_ID_OFFSET);
    }

    /** Returns the schema version with which the message was written. */
    public static int version(final DirectBuffer buffer, final int offset) {
        return uint16(buffer, offset + VERSION_OFFSET);
    }

    /** Returns the group of a message, of which {@code length} bytes are present. If they name none, returns {@link #ALL_GROUPS}. */
    public static int groupId(final DirectBuffer buffer, final int offset, final int length) {
        return length < BLOCK_OFFSET + Integer.BYTES
                ? ALL_GROUPS
                : buffer.getInt(offset + BLOCK_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Returns whether any of three values is negative or extremely high. Each value is a term, an index or an id. No cluster reaches such
     * high values, and accepting one would make the node's counters overflow.
     */
    public static boolean isOutOfRange(final long a, final long b, final long c) {
        return (a | b | c) >>> NUMBER_BITS != 0;
    }

    /**
     * Returns the length of the longest append request in bytes. That request contains up to {@code maxAppendBytes} of
     * entries, or a single larger entry.
     */
    public static int maxAppendLength(final int maxAppendBytes, final int maxPayloadLength) {
        final int entriesLength = Math.max(maxAppendBytes, EntryFrame.alignedLength(maxPayloadLength));
        return Math.addExact(BLOCK_OFFSET + AppendRequestEncoder.BLOCK_LENGTH, entriesLength);
    }

    /** Returns the length in bytes of a message with a part of a snapshot of this length. */
    public static int maxPartLength(final int partLength) {
        return Math.addExact(BLOCK_OFFSET + SnapshotPartEncoder.BLOCK_LENGTH, partLength);
    }

    private static int uint16(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
