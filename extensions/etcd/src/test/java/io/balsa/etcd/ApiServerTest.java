package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.Ports;
import io.balsa.testing.Thorough;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
final class ApiServerTest {
    private static final int ROUNDS = 100;
    private static final int READ_TIMEOUT_MS = 60_000;

    @TempDir
    private Path folder;

    /** If a thread of Netty is busy when it is told to stop, it may end without closing its channels. */
    @Test
    void shouldReleaseItsPortAndAllConnectionsWhenItCloses() throws Exception {
        final Properties properties = new Properties();
        properties.setProperty("etcd.port", "0");
        final EtcdSettings settings;
        try (GatewayNode node = GatewayNode.start(folder)) {
            settings = EtcdSettings.of(properties, node.node().config());
        }
        final int port = Ports.free();
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);

        for (int round = 0; round < ROUNDS; round++) {
            final ApiServer server = new ApiServer(address, 1, settings, channel -> {}, List.of(), Map.of());
            try (Socket silent = new Socket(address.getAddress(), port);
                    RawClient client = new RawClient(port, 0)) {
                silent.setSoTimeout(READ_TIMEOUT_MS);
                try {
                    client.open(1, "KV/Range");
                    assertThat(client.result()).startsWith("12 unknown method");
                } finally {
                    server.close(0);
                }

                assertThat(silent.getInputStream().read()).isEqualTo(-1);
            }
        }
    }
}
