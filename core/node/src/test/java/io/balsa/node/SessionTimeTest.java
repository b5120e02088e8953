package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedStateMachine;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state machine can start a timer when a session opens or ends. So the clock must be right then, although there was no command. */
@Slow
class SessionTimeTest {
    @Test
    void shouldSetTheClockBeforeASessionOpensAndEnds(@TempDir final Path directory) {
        final long startMs = System.currentTimeMillis();
        final Visits visits = new Visits();
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        try (RaftNode node = RaftNode.launch(config, visits)) {
            try (TypedClient<Long, Long, Long> client = new TypedClient<>(BalsaClient.of(node), visits.codecs())) {
                client.command(1L);
            }

            Spin.until(() -> visits.endedMs >= 0);
        }
        assertThat(visits.openedMs).isGreaterThanOrEqualTo(startMs);
        assertThat(visits.endedMs).isGreaterThanOrEqualTo(visits.openedMs);
    }

    /** Notes the time at which a session opens and ends. */
    private static final class Visits
            implements TypedStateMachine<Long, Long, Long>, SessionStateMachine, TimedStateMachine {
        private @Nullable Timers timers;
        private volatile long openedMs = -1;
        private volatile long endedMs = -1;

        @Override
        public Codecs<Long, Long, Long> codecs() {
            return new Codecs<>(Codec.LONG, Codec.LONG, Codec.LONG);
        }

        @Override
        public void useTimers(final Timers newTimers) {
            timers = newTimers;
        }

        @Override
        public void onSessionOpened(final long sessionId) {
            openedMs = Objects.requireNonNull(timers).timeMs();
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            endedMs = Objects.requireNonNull(timers).timeMs();
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            // No timer is started.
        }

        @Override
        public Long apply(final Long command, final CommittedCommand entry) {
            return command;
        }

        @Override
        public Long query(final Long query) {
            return query;
        }

        @Override
        public byte[] save() {
            return new byte[0];
        }

        @Override
        public void load(final byte[] state) {
            // The times are only for the test.
        }
    }
}
