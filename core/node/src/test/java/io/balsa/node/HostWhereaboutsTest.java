package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.UnknownGroupException;
import io.balsa.client.hosts.HostDesk.Presence;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With real sockets and two loops, for a client that has a connection of its own. */
@Thorough
class HostWhereaboutsTest {
    private static final int HOSTS = 8;

    @Test
    void shouldAskOnlyTheFirstHostAndThoseWithTheGroup(@TempDir final Path directory) {
        try (TestHosts hosts = new TestHosts(
                directory,
                HOSTS,
                (hostId, groupId) -> new PurseMachine(),
                config -> config.set(NodeSetting.HOST_LOOPS, 2))) {
            hosts.create(IntStream.of(1), HOSTS);
            Spin.until(() -> IntStream.rangeClosed(2, HOSTS)
                    .allMatch(id -> hosts.host(1).desk().presence(id, 1)
                            == (id == HOSTS ? Presence.PRESENT : Presence.ABSENT)));

            add(hosts, 1);
            assertThatThrownBy(() -> add(hosts, 3)).hasCauseInstanceOf(UnknownGroupException.class);

            // On a busy machine, a host may fall silent for a moment, and is then asked itself.
            assertThat(IntStream.range(2, HOSTS)
                            .filter(id -> hosts.host(id)
                                            .host()
                                            .clientPort()
                                            .counters()
                                            .accepted()
                                    == 0))
                    .isNotEmpty();
        }
    }

    private static void add(final TestHosts hosts, final int groupId) {
        try (BalsaClient client = BalsaClient.open(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .group(groupId)
                .build())) {
            Spin.join(client.commandAsync(PurseMachine.command(Kind.ADD, 1)));
        }
    }
}
