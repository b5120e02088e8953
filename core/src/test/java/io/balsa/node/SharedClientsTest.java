package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.GroupClient;
import io.balsa.client.ReadMode;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.rig.Background;
import io.balsa.testing.Spin;
import io.balsa.typed.TypedClient;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Closing one client leaves the others working, and closing the last one ends the session. */
class SharedClientsTest {
    private final SessionEcho machine = new SessionEcho();
    private TestHosts hosts;

    @BeforeEach
    void start(@TempDir final Path directory) {
        hosts = new TestHosts(
                directory, 1, (hostId, groupId) -> groupId == 1 ? machine : new KvStateMachine(), settings -> settings);
        hosts.create(IntStream.of(1, 2), 1);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheSessionThroughEachTryBlock(final boolean isOfHost) {
        try (GroupClient groups = GroupClient.open(hosts.clientAddresses())) {
            final Supplier<BalsaClient> clients = isOfHost ? hosts.host(1).group(1)::client : () -> groups.group(1);

            inThreads(() -> {
                try (var client = new TypedClient<>(clients.get(), SessionEcho.CODECS)) {
                    assertThat(client.command("a")).isEqualTo(client.command("b"));
                }
                try (BalsaClient client = clients.get()) {
                    assertThat(client.command(SessionEcho.COMMAND)).isEqualTo(client.command(SessionEcho.COMMAND));
                }
            });

            Spin.until(machine.sessions::isEmpty);
        }
    }

    @Test
    void shouldReleaseAGroupThatOtherThreadsNeverClose() {
        try (GroupClient groups = GroupClient.open(hosts.clientAddresses())) {
            inThreads(() -> groups.group(1).command(SessionEcho.COMMAND));
            assertThat(machine.sessions).isNotEmpty();

            groups.release(1);

            Spin.until(machine.sessions::isEmpty);
            assertThat(groups.group(1).command(SessionEcho.COMMAND)).isNotEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReleaseAGroupWhenAThreadTakesItsClientOnlyToCloseIt(final boolean isOfHost) {
        try (GroupClient groups = GroupClient.open(hosts.clientAddresses())) {
            final Supplier<BalsaClient> clients = isOfHost ? hosts.host(1).group(1)::client : () -> groups.group(1);
            inThreads(() -> new TypedClient<>(clients.get(), SessionEcho.CODECS).command("a"));
            clients.get().command(SessionEcho.COMMAND);
            assertThat(machine.sessions).hasSize(1);

            clients.get().close();

            Spin.until(machine.sessions::isEmpty);
        }
    }

    @Test
    void shouldFailNoCallWhenOtherThreadsReleaseTheGroup() {
        try (GroupClient groups = GroupClient.open(hosts.clientAddresses())) {
            inThreads(() -> {
                try (BalsaClient client = groups.group(1)) {
                    assertThat(client.command(SessionEcho.COMMAND)).isNotEmpty();
                    groups.group(1).close();
                    assertThat(client.command(SessionEcho.COMMAND)).isNotEmpty();
                }
            });

            Spin.until(machine.sessions::isEmpty);
        }
    }

    @Test
    void shouldFailNoCallWhenAllThreadsCloseOneObject() {
        final RaftGroup group = hosts.host(1).group(1);
        final BalsaClient client = group.client();

        inThreads(() -> {
            try (client) {
                Spin.join(group.submit(SessionEcho.COMMAND));
                client.command(SessionEcho.COMMAND);
            }
        });

        Spin.until(machine.sessions::isEmpty);
    }

    @Test
    void shouldCloseAClientWithItsLastTypedClient() {
        final BalsaClient shared = BalsaClient.open(config(1));
        final var first = new TypedClient<>(shared, SessionEcho.CODECS);
        try (var second = new TypedClient<>(shared, SessionEcho.CODECS)) {
            final long sessionId = first.command("a");

            first.close();
            first.close();

            assertThat(second.command("b")).isEqualTo(sessionId);
            assertThatThrownBy(() -> first.command("c")).isInstanceOf(ClientException.class);
        }
        assertThatThrownBy(() -> shared.command(new byte[1])).hasMessageContaining("closed");
    }

    @Test
    void shouldServeEachTypedClientUntilTheSharedClientIsClosed() {
        final BalsaClient shared = BalsaClient.open(config(1));
        new TypedClient<>(shared, SessionEcho.CODECS).close();

        inThreads(() -> {
            try (var client = new TypedClient<>(shared, SessionEcho.CODECS)) {
                assertThat(client.command("a")).isEqualTo(client.command("b"));
            }
        });
        Spin.until(machine.sessions::isEmpty);

        try (var last = new TypedClient<>(shared, SessionEcho.CODECS)) {
            shared.close();
            assertThatThrownBy(() -> last.command("a")).hasMessageContaining("closed");
        }
        assertThatThrownBy(() -> new TypedClient<>(shared, SessionEcho.CODECS).command("a"))
                .hasMessageContaining("closed");
    }

    @Test
    void shouldKeepTheStoreUsableWhenDerivedClientsAreClosed() {
        final KvClient first = KvClient.open(config(2));
        try (first) {
            first.reading(ReadMode.LOCAL).close();

            inThreads(() -> {
                try (KvClient derived = first.reading(ReadMode.LEASE)) {
                    derived.append(new byte[1], new byte[1]);
                }
            });

            assertThat(first.get(new byte[1]).value()).hasSize(40);
        }
        assertThatThrownBy(() -> first.reading(ReadMode.LOCAL).get(new byte[1])).hasMessageContaining("closed");
    }

    private ClientConfig config(final int groupId) {
        return ClientConfig.builder()
                .members(hosts.clientAddresses())
                .group(groupId)
                .build();
    }

    private static void inThreads(final Runnable block) {
        Stream.generate(() -> Background.run(() -> IntStream.range(0, 10).forEach(round -> block.run())))
                .limit(4)
                .toList()
                .forEach(Spin::join);
    }
}
