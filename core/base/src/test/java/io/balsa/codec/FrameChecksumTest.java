package io.balsa.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameChecksumTest {
    private static final int OFFSET = 24;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1535, 1536, 1537, 3072, 40_000})
    void shouldComputeTheSameChecksumForColdBytes(final int length) {
        final byte[] bytes = new byte[OFFSET + length + 1];
        new SplittableRandom(length).nextBytes(bytes);
        final CRC32C crc = new CRC32C();
        crc.update(bytes, OFFSET, length);
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes.length));
        buffer.putBytes(0, bytes);

        assertThat(new FrameChecksum().compute(buffer, OFFSET, length)).isEqualTo((int) crc.getValue());
        assertThat(FrameChecksum.forColdBytes().compute(buffer, OFFSET, length)).isEqualTo((int) crc.getValue());
        assertThat(FrameChecksum.forColdBytes().compute(new UnsafeBuffer(bytes), OFFSET, length))
                .isEqualTo((int) crc.getValue());
    }
}
