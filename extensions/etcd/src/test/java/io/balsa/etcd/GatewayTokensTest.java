package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.KvException;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvUsers;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class GatewayTokensTest {
    @TempDir
    private Path folder;

    @Test
    void shouldRejectAGatewayTokenThatAClientSends() throws Exception {
        try (GuardedCluster cluster = new GuardedCluster(folder, 1, Duration.ZERO)) {
            final KvUsers root = cluster.users(cluster.login("root"));
            root.enable();
            root.read();
            final GatewayNode node = cluster.nodes.get(0);
            final String token = HexFormat.of().formatHex(node.store().callers().rootToken());

            for (final String sent : List.of(token, "Bearer " + token.toUpperCase(Locale.ROOT))) {
                assertThat(node.post("kv/range", "{'key':'YQ=='}", sent)).contains("invalid auth token");
            }
        }
    }

    @Test
    void shouldEndATokenWithItsSecretOrItsPasswordWhileTheSecretIsStored() throws Exception {
        try (GuardedCluster cluster =
                new GuardedCluster(folder, 1, Duration.ZERO, KvRequestLayout.CONCEALED_SINCE - 1)) {
            final KvUsers root = cluster.users(cluster.login("root"));
            final Supplier<byte[]> tokens = () -> {
                // The node publishes its callers before it answers a query.
                root.read();
                return cluster.nodes.get(0).store().callers().gatewayToken("ann");
            };
            final KvRights.User withoutPassword = new KvRights.User(null, List.of());
            final List<Runnable> ends =
                    List.of(root::enable, () -> root.change(rights -> rights.withUser("ann", withoutPassword)), () -> {
                        root.disable();
                        root.change(rights -> rights.enabled(true));
                    });
            assertThat(tokens.get()).isNull();
            root.enable();

            for (final Runnable end : ends) {
                final KvUsers ann = cluster.users(tokens.get());
                root.enable(rights -> rights, true);
                assertThat(ann.readOwn().users()).containsOnlyKeys("ann");
                end.run();
                assertThatThrownBy(ann::readOwn)
                        .isInstanceOfSatisfying(
                                KvException.class, e -> assertThat(e.status()).isEqualTo(KvStatus.INVALID_TOKEN));
            }
        }
    }
}
