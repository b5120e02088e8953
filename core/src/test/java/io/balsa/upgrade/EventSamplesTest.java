package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ForeignFrames;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.Subscribers;
import io.balsa.testing.Samples;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the data directory of a node whose clients have not read their events. */
@Slow
class EventSamplesTest {
    @Test
    void shouldKeepTheSharedEventsOfASnapshotAndTheReleasesOfTheLog(@TempDir final Path folder) throws IOException {
        Samples.unpack("f5168b4-events", folder);
        final NodeConfig config;
        try (SampleMembers members = new SampleMembers(1)) {
            config = members.config(7, 1, folder.resolve("data")).build();
        }
        try (RaftNode node = RaftNode.launch(config, new Relay())) {
            Spin.until(() -> node.status().leaderId() == 1);

            for (final String row : Files.readAllLines(folder.resolve("unread.txt"))) {
                final List<String> words = List.of(row.split(" ", -1));
                assertThat(unread(config, Long.parseLong(words.getFirst()), words.getLast()))
                        .isEqualTo(words.subList(1, words.size()));
            }
        }
    }

    /** Asks for all events of a session. They fit into one answer. */
    private static List<String> unread(final NodeConfig config, final long sessionId, final String last)
            throws IOException {
        try (Socket socket = new Socket(config.self().host(), config.self().clientPort())) {
            socket.getOutputStream().write(ForeignFrames.hello(config.clusterId()));
            socket.getOutputStream().write(ForeignFrames.receiveEvents(sessionId));
            final StringBuilder text = new StringBuilder();
            while (text.indexOf(last) < 0) {
                final byte[] next = socket.getInputStream().readNBytes(1);
                assertThat(next).as("the node has closed the connection").isNotEmpty();
                text.append(new String(next, ISO_8859_1));
            }
            return Pattern.compile("<event-\\d+>")
                    .matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .toList();
        }
    }

    /** Sends each command to all sessions. */
    static final class Relay implements SessionStateMachine {
        private final Subscribers subscribers = new Subscribers();
        private Events events;

        @Override
        public void useEvents(final Events newEvents) {
            events = newEvents;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            subscribers.send(events, command.buffer(), command.offset(), command.length());
        }

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void onSessionOpened(final long sessionId) {
            subscribers.add(sessionId);
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            subscribers.remove(sessionId);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            return StateSnapshot.copyOf(subscribers::save);
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            subscribers.load(source);
        }

        @Override
        public void close() {}
    }
}
