package io.balsa.ranges.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.ranges.RangeServer;
import io.balsa.ranges.RangeSettings;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class OpenSnapshotsTest {
    @Test
    void shouldLetOnlyAnAdministratorEndASnapshot(@TempDir final Path folder) throws IOException {
        final TestAuthority authority = new TestAuthority(folder.resolve("tls"));
        final Member member = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
        final NodeConfig config = NodeConfig.builder()
                .clusterId(1)
                .nodeId(1)
                .members(member)
                .dataDirectory(folder.resolve("data"))
                .tls(authority.node(TlsMode.REQUIRED, 1, 1))
                .build();
        final ClientConfig ofShop = ClientConfig.builder()
                .members(member.clientAddress())
                .tls(authority.issue(TlsMode.REQUIRED, "shop"))
                .build();
        try (RangeServer server = RangeServer.launch(config, RangeSettings.DEFAULTS);
                RangeStore store = RangeStore.open(ofShop);
                Snapshot _ = store.snapshot();
                OpenSnapshots shop = new OpenSnapshots(ofShop);
                OpenSnapshots host = new OpenSnapshots(ClientConfig.of(server.host()))) {
            final String name = shop.list().getFirst().id().toString();

            assertThatThrownBy(() -> shop.end(name)).hasMessageContaining("not an administrator: user=shop");
            host.end(name);

            assertThat(shop.list()).isEmpty();
        }
    }
}
