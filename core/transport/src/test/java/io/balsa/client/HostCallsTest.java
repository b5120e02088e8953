package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

class HostCallsTest {
    @Test
    void shouldNameAHostWhoseReportIsTooOld() {
        final byte[] endsAfterTheFlags = ByteBuffer.allocate(27)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) 27)
                .putInt(1)
                .array();

        assertThatThrownBy(() -> HostCalls.decode("127.0.0.1:7", endsAfterTheFlags))
                .isInstanceOf(ClientException.class)
                .hasMessageContainingAll("too old", "address=127.0.0.1:7", "1f54746");
    }
}
