package io.balsa.apply;

import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.log.LogCursor;

/**
 * Checks the length of an entry before it is decoded.
 *
 * <p>Threading: stateless.
 */
final class PayloadLength {
    private PayloadLength() {}

    /** @throws IllegalStateException if the payload does not contain a message header and a block of the given length */
    static void check(final LogCursor cursor, final int blockLength) {
        if (cursor.payloadLength() < MessageHeaderDecoder.ENCODED_LENGTH + blockLength) {
            throw new IllegalStateException("payload too short: payloadLength=" + cursor.payloadLength());
        }
    }
}
