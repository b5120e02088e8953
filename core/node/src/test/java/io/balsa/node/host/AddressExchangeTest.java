package io.balsa.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.gateway.port.ClientPort;
import io.balsa.network.Announcement;
import io.balsa.network.Transport;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class AddressExchangeTest {
    private final NodeConfig config = NodeConfig.builder()
            .clusterId(7)
            .nodeId(1)
            .members(new Member(1, "one", 1, 2), new Member(2, "two", 1, 2))
            .dataDirectory(Path.of("/data"))
            .build();
    private final AddressExchange exchange = new AddressExchange(
            config, new AddressFile(config, new SimDisk(), () -> 0, new StorageIdentity(7, 1, 1)), false);

    private static <T> T ignoring(final Class<T> port) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> null));
    }

    /** A node with an empty disk begins again with the first generation. */
    @Test
    void shouldPreferTheIntroductionOfANodeToWhatOthersSayAboutIt() {
        exchange.connect(ignoring(Transport.class), ignoring(ClientPort.class));
        exchange.onAnnouncement(new Announcement(2, 5, "before:1:2"));

        exchange.onIntroduction(new Announcement(2, 1, "after:1:2"));

        assertThat(exchange.members()).contains(new Member(2, "after", 1, 2));
    }
}
