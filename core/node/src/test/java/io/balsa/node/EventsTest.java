package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.EventHandler;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedStateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine sends events to clients of a cluster. */
@Slow
class EventsTest {
    private static final Codecs<String, String, String> CODECS = new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);

    /** One client is in the process of a node, the other one is connected through the network. */
    @Test
    void shouldSendEventsToAllClientsAcrossAChangeOfLeader(@TempDir final Path directory) {
        final List<Member> members = List.of(LocalCluster.membersOnFreePorts(3));
        final List<RaftNode> nodes = IntStream.range(0, 3)
                .mapToObj(i -> RaftNode.launch(
                        SmallNode.config()
                                .clusterId(42)
                                .nodeId(i + 1)
                                .members(members.toArray(Member[]::new))
                                .dataDirectory(directory.resolve("node-" + i))
                                .build(),
                        new Chat()))
                .toList();
        final Listener near = new Listener();
        final Listener far = new Listener();
        final String addresses = members.stream()
                .map(member -> "127.0.0.1:" + member.clientPort())
                .collect(Collectors.joining(","));
        try (TypedClient<String, String, String> ana = client(
                        ClientConfig.builder().node(nodes.get(0)).events(near).build());
                TypedClient<String, String, String> bo = client(
                        ClientConfig.builder().members(addresses).events(far).build())) {
            ana.command("ana is here");
            bo.command("bo is here");
            final int leaderId = nodes.get(0).status().leaderId();
            nodes.get(leaderId - 1).close();
            ana.command("a new leader");

            Spin.until(() -> near.heard.size() >= 3 && far.heard.size() >= 3);

            assertThat(near.heard).containsExactly("1 ana is here", "2 bo is here", "3 a new leader");
            assertThat(far.heard).isEqualTo(near.heard);
        } finally {
            nodes.forEach(RaftNode::close);
        }
    }

    /** If an evicted client opened a new session at once, two idle clients would evict each other forever. */
    @Thorough
    @Test
    void shouldReportAnEvictedSessionAndContinueWithTheNextCommand(@TempDir final Path directory) {
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .set(NodeSetting.MAX_SESSIONS, 1)
                .build();
        final Listener first = new Listener();
        final Listener second = new Listener();
        try (RaftNode node = RaftNode.launch(config, new Chat());
                TypedClient<String, String, String> ana =
                        client(ClientConfig.builder().node(node).events(first).build())) {
            ana.command("ana");
            Spin.until(() -> first.heard.size() == 1);
            try (TypedClient<String, String, String> bo =
                    client(ClientConfig.builder().node(node).events(second).build())) {
                Spin.until(() -> first.heard.size() == 2);
                bo.command("bo");
                Spin.until(() -> second.heard.size() == 1);

                ana.command("ana again");
                Spin.until(() -> first.heard.size() == 3 && second.heard.size() == 2);
            }
        }
        assertThat(first.heard).containsExactly("1 ana", "session lost", "1 ana again");
        assertThat(second.heard).containsExactly("1 bo", "session lost");
    }

    /** The new cluster counts its log entries from 1 again, so the new session of the client can have the id of the old one. */
    @Thorough
    @Test
    void shouldSendAllEventsAfterTheClusterHasStartedAgainWithoutItsData(@TempDir final Path directory) {
        final Member[] members = LocalCluster.membersOnFreePorts(1);
        final Listener listener = new Listener();
        final RaftNode old = RaftNode.launch(config(members, directory.resolve("old")), new Chat());
        try (TypedClient<String, String, String> client = client(ClientConfig.builder()
                .members("127.0.0.1:" + members[0].clientPort())
                .events(listener)
                .build())) {
            client.command("a");
            client.command("b");
            Spin.until(() -> listener.heard.size() == 2);
            old.close();
            final RaftNode fresh = RaftNode.launch(config(members, directory.resolve("new")), new Chat());
            try {
                client.command("c");
                client.command("d");
                client.command("e");

                Spin.until(() -> listener.heard.contains("3 e"));
            } finally {
                fresh.close();
            }
        }
        assertThat(listener.heard).containsExactly("1 a", "2 b", "session lost", "1 c", "2 d", "3 e");
    }

    private static NodeConfig config(final Member[] members, final Path directory) {
        return SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(members)
                .dataDirectory(directory)
                .build();
    }

    private static TypedClient<String, String, String> client(final ClientConfig config) {
        return new TypedClient<>(BalsaClient.connect(config), CODECS);
    }

    private static final class Listener implements EventHandler {
        private final List<String> heard = new CopyOnWriteArrayList<>();

        @Override
        public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
            heard.add(number + " " + buffer.getStringWithoutLengthUtf8(offset, length));
        }

        @Override
        public void onEventsMissed(final long firstNumber, final long lastNumber) {
            heard.add("missed " + firstNumber + " to " + lastNumber);
        }

        @Override
        public void onSessionLost() {
            heard.add("session lost");
        }
    }

    /** Sends each command to all sessions. */
    private static final class Chat implements TypedStateMachine<String, String, String>, SessionStateMachine {
        private final TreeSet<Long> sessions = new TreeSet<>();
        private @Nullable Events events;

        @Override
        public Codecs<String, String, String> codecs() {
            return CODECS;
        }

        @Override
        public void useEvents(final Events newEvents) {
            events = newEvents;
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
        public String apply(final String command, final CommittedCommand entry) {
            final UnsafeBuffer event = new UnsafeBuffer(Codec.STRING.encode(command));
            sessions.forEach(sessionId -> Objects.requireNonNull(events).send(sessionId, event, 0, event.capacity()));
            return command;
        }

        @Override
        public String query(final String query) {
            return query;
        }

        @Override
        public byte[] save() {
            return new byte[0];
        }

        @Override
        public void load(final byte[] state) {
            // No snapshot is loaded here.
        }
    }
}
