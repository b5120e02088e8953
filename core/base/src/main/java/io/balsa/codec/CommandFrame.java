package io.balsa.codec;

import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;

/**
 * The layout of a command on a client connection. The bytes after the header of the wire frame are the payload of the log entry.
 *
 * <pre>
 *   0        4        8                16          24         32              40
 *   +--------+--------+----------------+-----------+----------+---------------+-------------+
 *   | length | crc32c | message header | sessionId | sequence | ackedSequence | command ... |
 *   +--------+--------+----------------+-----------+----------+---------------+-------------+
 *                     |<------------------- payload of the log entry ---------------------->|
 * </pre>
 */
public final class CommandFrame {
    /** Number of bytes before the command in the payload of a COMMAND entry. */
    public static final int ENTRY_HEAD_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + CommandEntryDecoder.BLOCK_LENGTH;
    /** Number of bytes before the command in the whole frame. */
    public static final int HEAD_LENGTH = WireFrame.HEADER_LENGTH + ENTRY_HEAD_LENGTH;
    /** Offset of the acknowledged sequence in the whole frame. */
    public static final int ACKED_SEQUENCE_OFFSET = WireFrame.HEADER_LENGTH
            + MessageHeaderDecoder.ENCODED_LENGTH
            + CommandEntryDecoder.ackedSequenceEncodingOffset();

    /**
     * The sequence of an empty command that only marks its session as recently used. A leader appends it, and no client may send it. Every
     * release counts this sequence as acknowledged, and therefore never passes the command to the state machine.
     */
    public static final long KEEP_ALIVE = 0;

    private CommandFrame() {}
}
