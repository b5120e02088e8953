package io.balsa.ranges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.testing.Slow;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class AdministrationTest {
    private static final byte[] KEY = {1};
    private static final String REFUSAL = "this client is not an administrator: user=shop";

    @TempDir
    private Path folder;

    private TestAuthority authority;

    @Test
    void shouldLetOnlyAdministratorsBackUpRestoreAndDiscardVersions() throws IOException {
        authority = new TestAuthority(folder.resolve("tls"));
        final Path backup = folder.resolve("backup");
        try (LocalStore hosts = start(1);
                RangeStore shop = RangeStore.open(config(hosts, "shop"));
                RangeStore anna = RangeStore.open(config(hosts, "anna"));
                GroupClient groups = GroupClient.open(config(hosts, "shop"))) {
            LocalStore.awaitFormatTwo(shop);
            assertThatThrownBy(() -> shop.backup(backup, _ -> {})).hasMessageContaining(REFUSAL);
            assertThatThrownBy(() -> groups.group(1)
                            .command(Out.of(RangeOperation.SWEEP).number(1000).toBytes()))
                    .hasMessageContaining(REFUSAL);
            shop.run(tx -> {
                tx.put(KEY, KEY);
                return null;
            });

            anna.backup(backup, _ -> {});
        }

        try (LocalStore hosts = start(2);
                RangeStore shop = RangeStore.open(config(hosts, "shop"));
                RangeStore anna = RangeStore.open(config(hosts, "anna"))) {
            assertThatThrownBy(() -> shop.restore(backup, _ -> {}))
                    .hasMessageContaining(REFUSAL)
                    .hasMessageNotContaining("upgrade");

            anna.restore(backup, _ -> {});

            try (Snapshot restored = shop.snapshot()) {
                assertThat(restored.get(KEY)).isEqualTo(KEY);
            }
        }
    }

    private LocalStore start(final int clusterId) throws IOException {
        final LocalStore hosts = LocalStore.unstarted(folder.resolve("store-" + clusterId), 1, RangeSettings.DEFAULTS);
        hosts.changes.putAll(authority
                .issue(TlsMode.REQUIRED, "host-of-" + clusterId, "-ext", "san=uri:urn:balsa:" + clusterId + ":1")
                .toProperties());
        hosts.changes.setProperty("cluster.id", Integer.toString(clusterId));
        hosts.changes.setProperty("admin.users", "anna");
        hosts.start(1);
        return hosts;
    }

    private ClientConfig config(final LocalStore hosts, final String user) {
        return ClientConfig.builder()
                .members(hosts.addresses())
                .tls(authority.issue(TlsMode.REQUIRED, user))
                .build();
    }
}
