package io.balsa.network.tcp;

import io.balsa.codec.WireFrame;
import io.balsa.network.PeerMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Creates messages for tests of the transport, which only needs their length. Each contains a number, and bytes that depend on this number
 * and their position. So the receiver can check them.
 */
final class TestFrames {
    static final int MIN_LENGTH = PeerMessage.MIN_LENGTH + Long.BYTES;
    static final ByteBuffer NO_BODY = ByteBuffer.allocateDirect(0);

    private static final int NUMBER_OFFSET = PeerMessage.BLOCK_OFFSET;

    private TestFrames() {}

    static UnsafeBuffer frame(final long number, final int length) {
        final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(length));
        fill(frame, number, length);
        return frame;
    }

    static void fill(final UnsafeBuffer frame, final long number, final int length) {
        for (int i = 0; i < length; i++) {
            frame.putByte(i, fillAt(number, i));
        }
        frame.putInt(WireFrame.LENGTH_OFFSET, length, ByteOrder.LITTLE_ENDIAN);
        frame.putLong(NUMBER_OFFSET, number, ByteOrder.LITTLE_ENDIAN);
    }

    static long number(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + NUMBER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    static boolean isIntact(final DirectBuffer buffer, final int offset, final int length) {
        final long number = number(buffer, offset);
        for (int i = MIN_LENGTH; i < length; i++) {
            if (buffer.getByte(offset + i) != fillAt(number, i)) {
                return false;
            }
        }
        return WireFrame.length(buffer, offset) == length;
    }

    private static byte fillAt(final long number, final int place) {
        return (byte) (number * 31 + place * 7L);
    }
}
