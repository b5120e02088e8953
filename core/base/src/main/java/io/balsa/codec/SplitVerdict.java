package io.balsa.codec;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SplitVerdictEntryDecoder;
import io.balsa.codec.sbe.entry.SplitVerdictEntryEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The payload of a {@link EntryType#SPLIT_VERDICT} entry. A log has at most one for each split.
 *
 * <p>Only the split of a <em>marked</em> command waits for a verdict. A leader marks its commands once all members can apply verdicts. The
 * mark is the version 1 in the message header of the command's entry. Clients must send 0 there, and older releases do not read it.
 *
 * @param index index of the command that splits the group
 */
public record SplitVerdict(long index, boolean isRefused) {
    public static final int LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + SplitVerdictEntryDecoder.BLOCK_LENGTH;

    private static final short MARK = 1;

    /** @param offset offset of the payload of a command's entry */
    public static void mark(final MutableDirectBuffer command, final int offset) {
        command.putShort(offset + MessageHeaderDecoder.versionEncodingOffset(), MARK, LITTLE_ENDIAN);
    }

    /** @param offset offset of the payload of a command's entry */
    public static boolean isMarked(final DirectBuffer command, final int offset) {
        return command.getShort(offset + MessageHeaderDecoder.versionEncodingOffset(), LITTLE_ENDIAN) >= MARK;
    }

    /** @throws IllegalStateException if the payload is too short */
    public static SplitVerdict decode(final DirectBuffer payload, final int offset, final int length) {
        if (length < LENGTH) {
            throw new IllegalStateException("payload too short: payloadLength=" + length);
        }
        final SplitVerdictEntryDecoder entry =
                new SplitVerdictEntryDecoder().wrapAndApplyHeader(payload, offset, new MessageHeaderDecoder());
        return new SplitVerdict(entry.index(), entry.refused() != 0);
    }

    /** Returns the {@link #LENGTH} bytes of the payload. */
    public DirectBuffer encode() {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[LENGTH]);
        new SplitVerdictEntryEncoder()
                .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                .index(index)
                .refused((short) (isRefused ? 1 : 0));
        return payload;
    }
}
