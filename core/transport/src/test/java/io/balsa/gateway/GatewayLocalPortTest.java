package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.LocalPort;
import io.balsa.link.Link;
import io.balsa.link.MemberAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class GatewayLocalPortTest {
    private final GatewayConfig config =
            GatewayConfig.builder(new InetSocketAddress(0), 1, 1, 1).build();
    private final GatewayLocalPort port = new GatewayLocalPort(config, new ClientAddresses(config), () -> {});

    /** Otherwise a client that keeps trying would fill the memory, because a node does not accept clients after a fatal error. */
    @Test
    void shouldForgetClientsThatLeaveBeforeTheNodeAcceptsThem() throws IOException {
        connect(port).close();
        connect(port).close();
        connect(port);

        assertThat(port.nextArrived()).isNotNull();
        assertThat(port.nextArrived()).isNull();
    }

    /** A client tries the members in this order. If it differed between processes, a seed would not repeat a simulated run. */
    @Test
    void shouldListTheMembersByNodeId() {
        final ClientAddresses addresses = new ClientAddresses(config);
        addresses.replace(Map.of(1, "a:1", 8, "b:1", 13, "c:1", 26, "d:1", 35, "e:1"), nodeId -> true);

        assertThat(new GatewayLocalPort(config, addresses, () -> {}).members())
                .extracting(MemberAddress::host)
                .containsExactly("a", "b", "c", "d", "e");
    }

    /** A rejected client tries again and again, so the node must not keep its connections. */
    @Test
    void shouldForgetClientsThatItRejects() {
        port.close();

        assertThat(port.connect(0, () -> {})).isNull();

        assertThat(port.nextArrived()).isNull();
    }

    /** After each piece, two threads would wait for each other. On a busy machine, that takes milliseconds. */
    @Test
    void shouldTransferALongAnswerInOnePiece() {
        final int length = 1 << 20;
        final GatewayConfig large = GatewayConfig.builder(new InetSocketAddress(0), 1, 1, 1)
                .maxResponseBytes(length)
                .connectionBufferBytes(2 * length)
                .build();
        final GatewayLocalPort largePort = new GatewayLocalPort(large, new ClientAddresses(large), () -> {});
        connect(largePort);

        final LocalLink node = Objects.requireNonNull(largePort.nextArrived());

        assertThat(node.write(ByteBuffer.allocate(length))).isEqualTo(length);
    }

    private static Link connect(final LocalPort port) {
        return Objects.requireNonNull(port.connect(0, () -> {}));
    }
}
