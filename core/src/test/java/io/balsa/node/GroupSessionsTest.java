package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.EventHandler;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.client.ReadMode;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link GroupClient} with real hosts. */
class GroupSessionsTest {
    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    @Thorough
    void shouldDeliverEventsAndLongReadsOfAGroupThatMoves(@TempDir final Path directory) {
        final byte[] large = new byte[400_000];
        Arrays.fill(large, (byte) 7);
        try (TestHosts hosts = new TestHosts(
                        directory,
                        3,
                        (hostId, groupId) -> new Broadcaster(),
                        settings -> settings.adminUsers("*")
                                .set(NodeSetting.HOST_LOOPS, 2)
                                .set(NodeSetting.MAX_COMMAND_BYTES, large.length)
                                .set(NodeSetting.MAX_RESPONSE_BYTES, large.length)
                                .set(NodeSetting.SEGMENT_BYTES, 8 << 20));
                GroupClient client = GroupClient.open(ClientConfig.of(hosts.clientAddresses()), Receiver::new)) {
            hosts.create(IntStream.of(1, 2), 1, 2);
            client.group(1).command(large);
            client.group(2).command(large);

            HostAdmin.of(ClientConfig.of(hosts.clientAddresses()))
                    .drain(hosts.leader(1).status().leaderId(), line -> {});
            Spin.join(hosts.host(3).group(1).submit(large));

            Spin.until(() -> received.size() >= 3);
            assertThat(received).containsExactlyInAnyOrder("1/1", "2/1", "1/2");
            for (final ReadMode mode : List.of(
                    ReadMode.LINEARIZABLE,
                    ReadMode.LEASE,
                    ReadMode.LOCAL,
                    ReadMode.localWithin(Duration.ofSeconds(1)))) {
                assertThat(client.group(2).query(large, mode)).isEqualTo(large);
            }
        }
    }

    @Test
    @Thorough
    void shouldCheckTheOwnersOfSessionsOnBusyLoops(@TempDir final Path directory) {
        final TestAuthority authority = new TestAuthority(directory.resolve("tls"));
        final TlsConfig own = authority.node(TlsMode.REQUIRED, 45, 1);
        try (TestHosts hosts = new TestHosts(
                        directory,
                        1,
                        (hostId, groupId) -> new UserEcho(),
                        settings ->
                                settings.tls(own).set(NodeSetting.HOST_LOOPS, 2).set(NodeSetting.APPLY_THREAD, 1));
                GroupClient client = GroupClient.open(ClientConfig.builder()
                        .members(hosts.clientAddresses())
                        .tls(authority.issue(TlsMode.REQUIRED, "anna"))
                        .build())) {
            hosts.create(IntStream.of(0, 1), 1);
            final Set<String> sessions = new TreeSet<>();
            for (int round = 0; round < 2; round++) {
                for (int id = 0; id < 2; id++) {
                    new GroupLoad(8).offer(hosts.host(1).group(id).client(), 500);
                    sessions.add(id + new String(client.group(id).command(new byte[1]), StandardCharsets.UTF_8));
                }
                hosts.stop(1);
                hosts.start(1);
            }

            assertThat(sessions).hasSize(2).allMatch(text -> text.contains("anna"));
        }
    }

    private static final class UserEcho implements StateMachine {
        @Override
        public int usersSince() {
            return 0;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            response.length(response.buffer()
                    .putStringWithoutLengthUtf8(0, command.user() + " in session " + command.sessionId()));
        }

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }

    private final class Receiver implements EventHandler {
        private final int groupId;

        Receiver(final int groupId) {
            this.groupId = groupId;
        }

        @Override
        public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
            received.add(groupId + "/" + number);
        }

        @Override
        public void onEventsMissed(final long firstNumber, final long lastNumber) {
            received.add("missed");
        }

        @Override
        public void onSessionLost() {
            received.add("lost");
        }
    }

    /** Sends an event to all sessions for each command, and echoes queries. */
    private static final class Broadcaster implements SessionStateMachine {
        private final Set<Long> sessions = new TreeSet<>();
        private Events events;

        @Override
        public void useEvents(final Events own) {
            events = own;
        }

        @Override
        public void onSessionOpened(final long sessionId) {
            sessions.add(sessionId);
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            sessions.remove(sessionId);
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            sessions.forEach(sessionId -> events.send(sessionId, new byte[1]));
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.buffer().putBytes(0, query, offset, length);
            response.length(length);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            throw new UnsupportedOperationException();
        }
    }
}
