package io.balsa.network.tcp;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;

class PeerSocketsTest {
    /** Simulates a machine or JVM without IPv6. */
    @Test
    void shouldThrowAnIoExceptionWhenTheAddressFamilyIsNotSupported() throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.INET)) {
            assertThatThrownBy(() -> PeerSockets.connect(channel, new InetSocketAddress("::1", 1)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot use this type of address");
        }
    }

    @Test
    void shouldThrowAnIoExceptionWhenTheHostIsUnknown() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            assertThatThrownBy(() -> PeerSockets.connect(channel, InetSocketAddress.createUnresolved("nowhere", 1)))
                    .isInstanceOf(IOException.class);
        }
    }
}
