package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a state machine learns about the client sessions. */
class SessionCallsTest {
    private static final int MANY = 9;

    private final TestLog log = new TestLog();

    @Test
    void shouldReportSessionsInTheOrderOfTheLog() {
        final long first = log.open(MANY, MANY);
        log.command(first, 1, 0, "a");
        final long second = log.open(MANY, MANY);
        log.close(TestLog.GATEWAY_ID, first);
        log.close(TestLog.GATEWAY_ID, first);
        log.command(first, 2, 1, "too late");
        log.command(second, 1, 0, "b");

        assertThat(new Replica(0).applyAll())
                .containsExactly("open 1", "a of 1", "open 3", "CLOSED 1", "batch", "b of 3", "batch");
    }

    @Test
    void shouldReportAnEvictedSessionBeforeTheOneThatNeedsItsPlace() {
        log.open(MANY, 2);
        log.open(MANY, 2);
        log.open(MANY, 2);

        assertThat(new Replica(0).applyAll()).containsExactly("open 1", "open 2", "EVICTED 1", "open 3", "batch");
    }

    @Test
    void shouldReportASessionThatIsEvictedForTheReplyToACommand() {
        log.open(TestLog.GATEWAY_ID, MANY, MANY, 1);
        final long second = log.open(TestLog.GATEWAY_ID, MANY, MANY, 1);
        log.command(second, 1, 0, "a");

        assertThat(new Replica(0).applyAll()).containsExactly("open 1", "open 2", "a of 2", "EVICTED 1", "batch");
    }

    /** Nodes with the old build apply the same log, and must have the same state until all have the new build. */
    @Test
    void shouldReportOpenSessionsWhenTheVersionThatKnowsThemStarts() {
        final long first = log.open(MANY, MANY);
        log.close(TestLog.GATEWAY_ID, log.open(MANY, MANY));
        log.open(MANY, MANY);
        log.command(first, 1, 0, "a");
        log.version(1);
        log.version(2);
        log.version(2);
        log.close(TestLog.GATEWAY_ID, first);

        assertThat(new Replica(2).applyAll())
                .containsExactly("a of 1", "open 4", "open 1", "batch", "CLOSED 1", "batch");
    }

    @Test
    void shouldContinueAfterAnException() {
        log.open(MANY, MANY);
        final Replica replica = new Replica(0);
        replica.isFailing = true;

        assertThat(replica.applyAll()).containsExactly("batch");
        assertThat(replica.apply.state().sessions().sessionCount()).isEqualTo(1);
    }

    @Test
    void shouldAllowTimersWhenASessionOpens() {
        log.time(1_000);
        log.open(MANY, MANY);
        log.time(1_500);

        assertThat(new Replica(0).applyAll()).containsExactly("open 2", "timer 2", "batch");
    }

    /** The part of a node that applies entries, four at a time. The state machine writes down what happens to it. */
    private final class Replica implements SessionStateMachine, TimedStateMachine {
        private final List<String> journal = new ArrayList<>();
        private final int since;
        private final ApplyAgent apply;
        private boolean isFailing;
        private @Nullable Timers timers;

        private Replica(final int since) {
            this.since = since;
            apply = log.agent(this, 4);
        }

        private List<String> applyAll() {
            apply.onCommit(log.lastIndex());
            while (apply.appliedIndex() < log.lastIndex()) {
                apply.doWork();
            }
            return journal;
        }

        @Override
        public int commandVersion() {
            return since;
        }

        @Override
        public int sessionsSince() {
            return since;
        }

        @Override
        public void useTimers(final Timers clock) {
            timers = clock;
        }

        @Override
        public void onSessionOpened(final long sessionId) {
            if (isFailing) {
                throw new IllegalStateException("asked to fail");
            }
            journal.add("open " + sessionId);
            if (Objects.requireNonNull(timers).timeMs() > 0) {
                Objects.requireNonNull(timers).schedule(sessionId, 1_200);
            }
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {
            journal.add(reason + " " + sessionId);
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            journal.add("timer " + timerId);
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            journal.add(command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length()) + " of "
                    + command.sessionId());
            response.length(0);
        }

        @Override
        public void onBatchEnd(final long appliedIndex) {
            journal.add("batch");
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.length(0);
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
