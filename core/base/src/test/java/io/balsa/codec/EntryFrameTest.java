package io.balsa.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class EntryFrameTest {
    private static final int OFFSET = 40;
    private static final int MOST_PAYLOAD = 70;

    private final FrameChecksum checksum = new FrameChecksum();
    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(16 * 1024));
    private final Random random = new Random(1);

    /** Writes a frame over other bytes. Returns the offset of the next frame. */
    private int put(final int offset, final int payloadLength, final long index) {
        final byte[] payload = new byte[payloadLength];
        random.nextBytes(payload);
        EntryFrame.putHeader(buffer, offset, payloadLength, 3, index, EntryType.COMMAND);
        buffer.putBytes(offset + EntryFrame.HEADER_LENGTH, payload);
        EntryFrame.seal(buffer, offset, checksum);
        return offset + EntryFrame.alignedLength(payloadLength);
    }

    private void fill() {
        final byte[] bytes = new byte[buffer.capacity()];
        random.nextBytes(bytes);
        buffer.putBytes(0, bytes);
    }

    @Test
    void shouldReadTheWrittenValues() {
        for (int payloadLength = 0; payloadLength <= MOST_PAYLOAD; payloadLength++) {
            fill();
            final int end = put(OFFSET, payloadLength, 7);

            assertThat(EntryFrame.length(buffer, OFFSET)).isEqualTo(EntryFrame.HEADER_LENGTH + payloadLength);
            assertThat(EntryFrame.term(buffer, OFFSET)).isEqualTo(3);
            assertThat(EntryFrame.index(buffer, OFFSET)).isEqualTo(7);
            assertThat(EntryFrame.type(buffer, OFFSET)).isEqualTo(EntryType.COMMAND);
            assertThat(end % EntryFrame.ALIGNMENT).isZero();
            assertThat(EntryFrame.isValid(buffer, OFFSET, end - OFFSET, checksum))
                    .isTrue();
            assertThat(EntryFrame.isValid(buffer, OFFSET, end - OFFSET - 1, checksum))
                    .as("one byte of it is missing")
                    .isFalse();
            assertThat(EntryFrame.longestPayload(end - OFFSET))
                    .as("fits into as many bytes")
                    .isGreaterThanOrEqualTo(payloadLength);
            assertThat(EntryFrame.alignedLength(EntryFrame.longestPayload(end - OFFSET)))
                    .isEqualTo(end - OFFSET);
        }
    }

    @Test
    void shouldRejectAFrameWhenAnyBitIsFlipped() {
        for (int payloadLength = 0; payloadLength <= MOST_PAYLOAD; payloadLength += 13) {
            fill();
            final int end = put(OFFSET, payloadLength, 7);
            for (int bit = 8 * OFFSET; bit < 8 * end; bit++) {
                final byte whole = buffer.getByte(bit / 8);
                buffer.putByte(bit / 8, (byte) (whole ^ (1 << (bit % 8))));
                assertThat(EntryFrame.isValid(buffer, OFFSET, buffer.capacity() - OFFSET, checksum))
                        .as("payload of %d bytes, bit %d", payloadLength, bit - 8 * OFFSET)
                        .isFalse();
                buffer.putByte(bit / 8, whole);
            }
        }
    }

    /** This is the purpose of the seal: frames of any lengths can be checked together. */
    @Test
    void shouldHaveAChecksumOfZeroForConsecutiveFrames() {
        final int[] begins = new int[MOST_PAYLOAD + 1];
        int end = OFFSET;
        for (int i = 0; i < begins.length; i++) {
            begins[i] = end;
            end = put(end, random.nextInt(MOST_PAYLOAD), i + 1);
        }
        for (int first = 0; first < begins.length; first++) {
            for (int last = first + 1; last < begins.length; last++) {
                final CRC32C crc = new CRC32C();
                crc.update(
                        buffer.byteBuffer().duplicate().position(begins[first]).limit(begins[last]));
                assertThat(crc.getValue()).isZero();
                assertThat(EntryFrame.areSealed(buffer, begins[first], begins[last] - begins[first], checksum))
                        .isTrue();
            }
        }
    }

    @Test
    void shouldFindNoFrameInZerosOrWithAnInvalidLength() {
        assertThat(EntryFrame.wholeLength(buffer, 0, buffer.capacity())).isEqualTo(EntryFrame.INVALID);
        for (final int length : new int[] {-1, 23, 16 * 1024 - 3, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            buffer.putInt(0, length, EntryFrame.BYTE_ORDER);
            assertThat(EntryFrame.wholeLength(buffer, 0, buffer.capacity()))
                    .as("length %d", length)
                    .isEqualTo(EntryFrame.INVALID);
        }
        buffer.putInt(0, 16 * 1024 - 4, EntryFrame.BYTE_ORDER);
        assertThat(EntryFrame.wholeLength(buffer, 0, buffer.capacity())).isEqualTo(16 * 1024 - 4);
    }
}
