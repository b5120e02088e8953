package io.balsa.network.tcp;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.network.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.function.IntPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads only the first message of a connection. Later bytes stay in the socket, for the next reader of the connection.
 *
 * <p>Threading: one thread. Ownership: the message is borrowed until {@link #clear}.
 */
final class HandshakeReader {
    /** The state of the message. */
    enum Progress {
        /** Bytes are still missing. */
        INCOMPLETE,
        /** The message is complete and undamaged. */
        COMPLETE,
        /** The connection ended before the message was complete. */
        ENDED,
        /** This is not a valid message. */
        MALFORMED
    }

    private final IntPredicate isPossibleLength;
    private final ByteBuffer bytes;
    private final UnsafeBuffer buffer;
    private final FrameChecksum checksum = new FrameChecksum();

    /**
     * Creates a reader.
     *
     * @param isPossibleLength returns whether a length in bytes is valid for a message; the reader checks the maximum itself
     */
    HandshakeReader(final IntPredicate isPossibleLength, final int maxLength) {
        this.isPossibleLength = isPossibleLength;
        bytes = ByteBuffer.allocateDirect(maxLength);
        buffer = new UnsafeBuffer(bytes);
    }

    void clear() {
        bytes.clear();
    }

    /** Returns whether no byte has arrived. */
    boolean isEmpty() {
        return bytes.position() == 0;
    }

    Progress readFrom(final ReadableByteChannel channel) throws IOException {
        if (bytes.position() < WireFrame.HEADER_LENGTH) {
            bytes.limit(WireFrame.HEADER_LENGTH);
            if (channel.read(bytes) < 0) {
                return Progress.ENDED;
            }
            if (bytes.position() < Integer.BYTES) {
                return Progress.INCOMPLETE;
            }
            final int length = WireFrame.length(buffer, 0);
            if (!isPossibleLength.test(length) || length > bytes.capacity()) {
                return Progress.MALFORMED;
            }
            if (bytes.hasRemaining()) {
                return Progress.INCOMPLETE;
            }
            bytes.limit(length);
        }
        if (channel.read(bytes) < 0) {
            return Progress.ENDED;
        }
        if (bytes.hasRemaining()) {
            return Progress.INCOMPLETE;
        }
        return isSound() ? Progress.COMPLETE : Progress.MALFORMED;
    }

    private boolean isSound() {
        return PeerMessage.schemaId(buffer, 0) == MessageHeaderDecoder.SCHEMA_ID
                && WireFrame.isValid(buffer, 0, length() - WireFrame.HEADER_LENGTH, checksum);
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int length() {
        return bytes.limit();
    }

    /**
     * Returns whether the message has this type and this SBE block length. The block length of a handshake message is the same in every
     * protocol version.
     */
    boolean is(final int templateId, final int blockLength) {
        return PeerMessage.templateId(buffer, 0) == templateId
                && PeerMessage.blockLength(buffer, 0) == blockLength
                && length() >= PeerMessage.BLOCK_OFFSET + blockLength;
    }

    int version() {
        return PeerMessage.version(buffer, 0);
    }
}
