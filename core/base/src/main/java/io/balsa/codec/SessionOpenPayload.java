package io.balsa.codec;

import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes two parts of a {@code SessionOpenEntry}: the size limit for responses, and the owner of the session. Balsa's first
 * release wrote neither part. The limit is at the end of the SBE block (the fixed-length fields). The name of the session's owner is stored
 * after the block. A session without an owner has no bytes after the block.
 *
 * <pre>
 *   | message header | block ... maxResponseBytes | length, 1 byte | owner, UTF-8 ... |
 * </pre>
 *
 * <p>In old logs, the limit may be missing or negative. A negative limit is <em>conditional</em>: it takes effect only if an earlier entry
 * has already set a limit.
 *
 * <p>Threading: stateless.
 */
public final class SessionOpenPayload {
    /** Length in bytes of the shortest payload. Such a payload ends before the field {@code maxResponseBytes}. */
    public static final int MIN_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + SessionOpenEntryDecoder.maxResponseBytesEncodingOffset();

    /**
     * The initial limit for the size of a response, in bytes. It is valid until an entry contains another limit. It does not apply to logs
     * that Balsa's first release created. Such a log is recognized by its first entry, which contains no origin (the log's random id).
     */
    public static final int FIRST_LIMIT = 64 << 10;

    /** Maximum length of the name of an owner in bytes. */
    public static final int MAX_OWNER_LENGTH = 255;

    /** Length of the longest payload in bytes. */
    public static final int MAX_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + SessionOpenEntryDecoder.BLOCK_LENGTH + 1 + MAX_OWNER_LENGTH;

    private SessionOpenPayload() {}

    /**
     * Writes the owner after the block, and returns the offset after the owner.
     *
     * @param owner name of the owner, null for none; otherwise at most {@link #MAX_OWNER_LENGTH} bytes
     */
    public static int putOwner(final MutableDirectBuffer buffer, final int blockEnd, final @Nullable String owner) {
        if (owner == null) {
            return blockEnd;
        }
        final int length = buffer.putStringWithoutLengthUtf8(blockEnd + 1, owner);
        buffer.putByte(blockEnd, (byte) length);
        return blockEnd + 1 + length;
    }

    /**
     * Returns the owner of the session, or null if it has none.
     *
     * @param header decoder that wraps the SBE message header, which is at the start of the entry's payload
     */
    public static @Nullable String owner(final MessageHeaderDecoder header, final int payloadLength) {
        final int blockEnd = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        if (payloadLength <= blockEnd) {
            return null;
        }
        final int length = header.buffer().getByte(header.offset() + blockEnd) & 0xFF;
        return header.buffer()
                .getStringWithoutLengthUtf8(
                        header.offset() + blockEnd + 1, Math.min(length, payloadLength - blockEnd - 1));
    }

    /**
     * Returns the size limit for responses, in bytes, that applies from this entry on.
     *
     * @param header header of the entry
     * @return negative if the limit is conditional, 0 if the entry has no limit
     */
    public static int maxResponseBytes(final MessageHeaderDecoder header, final SessionOpenEntryDecoder entry) {
        return header.blockLength() < SessionOpenEntryDecoder.BLOCK_LENGTH ? 0 : entry.maxResponseBytes();
    }
}
