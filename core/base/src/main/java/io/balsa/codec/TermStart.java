package io.balsa.codec;

import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.TermStartEntryDecoder;
import io.balsa.codec.sbe.entry.TermStartEntryEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes and decodes the payload of a {@link EntryType#NO_OP} entry. The payload has one of three forms: it is empty, it contains the
 * origin of the log, or it contains two stamps. The origin is a random number that identifies the log. It is encoded as a
 * {@code TermStartEntry} of the entry schema. The stamps are explained below, and have this layout:
 *
 * <pre>
 *   0        2                4
 *   +--------+----------------+
 *   | stamp  | previous stamp |     both unsigned and little endian
 *   +--------+----------------+
 * </pre>
 *
 * <p>The <em>stamp</em> is a random number that identifies the leader's process. The <em>previous stamp</em> is copied from the first entry
 * of the previous term in the leader's log. Both stamps fit into the padding of a frame without a payload. So the stamps do not make the
 * entry longer, and a node with a full disk still accepts it.
 *
 * <p>Threading: stateless. Allocates memory only for an origin. Ownership: buffers are borrowed for the call.
 */
public final class TermStart {
    /** Length in bytes of a payload that contains the log's origin (its random id). */
    public static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + TermStartEntryEncoder.BLOCK_LENGTH;
    /** Result of {@code originIn} if the payload contains no origin. */
    public static final long NO_ORIGIN = 0;
    /** Length in bytes of a payload with stamps. */
    public static final int STAMPS_LENGTH = 2 * Character.BYTES;
    /** Value for a stamp that is missing or not known. */
    public static final char NO_STAMP = 0;

    private TermStart() {}

    /** Writes an origin (the log's random id), which takes {@link #LENGTH} bytes. */
    public static void encode(final long origin, final MutableDirectBuffer buffer, final int offset) {
        new TermStartEntryEncoder()
                .wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder())
                .origin(origin);
    }

    /** Writes the stamp of this term and the previous stamp. Together they take {@link #STAMPS_LENGTH} bytes. */
    public static void encodeStamps(
            final char stamp, final char previousStamp, final MutableDirectBuffer buffer, final int offset) {
        buffer.putChar(offset, stamp, EntryFrame.BYTE_ORDER);
        buffer.putChar(offset + Character.BYTES, previousStamp, EntryFrame.BYTE_ORDER);
    }

    /** Returns the stamp in a frame, or {@link #NO_STAMP} if it has none. The entry may have any type. */
    public static char stampOf(final DirectBuffer frame, final int frameOffset) {
        return stampAt(frame, frameOffset, 0);
    }

    /** Returns the previous stamp in a frame, or {@link #NO_STAMP} if it has none. The entry may have any type. */
    public static char previousStampOf(final DirectBuffer frame, final int frameOffset) {
        return stampAt(frame, frameOffset, Character.BYTES);
    }

    private static char stampAt(final DirectBuffer frame, final int frameOffset, final int payloadOffset) {
        final boolean hasStamps = EntryFrame.type(frame, frameOffset) == EntryType.NO_OP
                && EntryFrame.length(frame, frameOffset) == EntryFrame.HEADER_LENGTH + STAMPS_LENGTH;
        return hasStamps
                ? frame.getChar(frameOffset + EntryFrame.HEADER_LENGTH + payloadOffset, EntryFrame.BYTE_ORDER)
                : NO_STAMP;
    }

    /** Returns the origin in a payload, or {@link #NO_ORIGIN}. */
    public static long originIn(final DirectBuffer buffer, final int offset, final int length) {
        if (length < LENGTH) {
            return NO_ORIGIN;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        final boolean isKnown = header.schemaId() == TermStartEntryDecoder.SCHEMA_ID
                && header.templateId() == TermStartEntryDecoder.TEMPLATE_ID
                && header.blockLength() >= TermStartEntryDecoder.BLOCK_LENGTH;
        return isKnown
                ? new TermStartEntryDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .origin()
                : NO_ORIGIN;
    }

    /** Returns the origin that the first leader writes in place of a pending one. Its lower half is the same, but even. */
    public static long following(final long pendingNumber, final long random) {
        return random << Integer.SIZE | Integer.toUnsignedLong((int) pendingNumber ^ 1);
    }

    /** Returns whether two origins are equal, or one is {@link #following} the other. */
    public static boolean fit(final long one, final long other) {
        return one == other || (int) (one ^ other) == 1;
    }
}
