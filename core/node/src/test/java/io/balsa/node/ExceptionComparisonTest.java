package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters whose state machines have no hash, and that try to take a snapshot after each entry. Node 1 leads at first. */
@Slow
class ExceptionComparisonTest {
    private static final int CYCLES_PER_SECOND = 2_000;

    enum Fault {
        NONE,
        COMMAND,
        CODEC,
        TIMER,
        SESSION
    }

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 18)
            .set(NodeSetting.APPEND_BUFFER_BYTES, 1 << 18)
            .set(NodeSetting.SNAPSHOT_ENTRIES, 1));
    private final Counter[] machines = new Counter[SteppedCluster.SIZE + 1];

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"COMMAND,1", "COMMAND,2", "CODEC,1", "TIMER,1", "TIMER,3", "SESSION,2"})
    void shouldStopTheOnlyNodeThatThrowsAndHealItByARestart(final Fault fault, final int nodeId) {
        start(Fault.NONE, Fault.NONE, Fault.NONE);
        machines[nodeId].fault = fault;
        final int otherId = nodeId % 3 + 1;

        cluster.send(1, cluster.open(), 1);
        cluster.await(() -> cluster.node(nodeId).failure() != null && differences(otherId) == 1);

        assertThat(cluster.node(nodeId).failure())
                .isInstanceOf(ApplyException.class)
                .hasRootCauseMessage("planted");
        assertThat(String.valueOf(cluster.lastAnswer(nodeId))).doesNotContain(ResponseStatus.QUERY_FAILED.name());
        restart(nodeId, Fault.NONE);
        cluster.await(() ->
                IntStream.rangeClosed(1, 3).allMatch(id -> machines[id].count == 3 && differences(id) == 0));
    }

    @Test
    void shouldNeitherAnswerNorTakeASnapshotWhileNoPeerCanBeAsked() {
        start(Fault.COMMAND, Fault.NONE, Fault.NONE);
        final long sessionId = cluster.open();
        assertThat(cluster.queryLocally(1)).isEqualTo(ResponseStatus.OK);
        cluster.send(1, sessionId, 1);
        cluster.await(() -> exceptions(1) == 1);

        cluster.cutOff(1, true);
        run(6);

        assertThat(cluster.queryLocally(1)).isEqualTo(ResponseStatus.TOO_OLD);
        assertThat(cluster.node(1).status().snapshotIndex())
                .isLessThan(cluster.node(1).status().appliedIndex());
        cluster.cutOff(1, false);
        cluster.await(() -> cluster.node(1).failure() != null);
    }

    @Test
    void shouldKeepServingWhenEachCommandThrowsOnAllNodes() {
        start(Fault.COMMAND, Fault.COMMAND, Fault.COMMAND);
        final long sessionId = cluster.open();

        for (int sequence = 1; sequence <= 100; sequence++) {
            cluster.send(1, sessionId, sequence);
            cluster.step();
        }

        assertThat(exceptions(1)).as("applied while commands kept arriving").isGreaterThan(80);
        assertThat(cluster.node(1).status().snapshotIndex()).isGreaterThan(sessionId + 1);
        cluster.assertAlike();
        assertNoAlarm();
    }

    @Test
    void shouldContinueWhenTheOthersKnowTheEntriesOnlyFromSnapshots() {
        start(Fault.COMMAND, Fault.COMMAND, Fault.COMMAND);
        cluster.cutOff(3, true);
        cluster.write();
        run(1);
        restart(1, Fault.COMMAND);
        restart(2, Fault.COMMAND);

        cluster.cutOff(3, false);
        cluster.assertAlike();

        assertThat(exceptions(1) + exceptions(2)).isZero();
        assertThat(exceptions(3)).isPositive();
        assertNoAlarm();
    }

    @Test
    void shouldQuarantineTheOnlyNodeThatDoesNotThrow() {
        start(Fault.COMMAND, Fault.COMMAND, Fault.NONE);

        cluster.send(1, cluster.open(), 1);
        run(1);
        assertThat(IntStream.rangeClosed(1, 3).mapToObj(cluster::queryLocally))
                .containsExactly(ResponseStatus.OK, ResponseStatus.OK, ResponseStatus.NOT_LEADER);

        assertThat(IntStream.rangeClosed(1, 3).mapToLong(this::differences)).containsExactly(1L, 1L, 2L);
        assertThat(IntStream.rangeClosed(1, 3)).allMatch(id -> cluster.node(id).failure() == null);
        restart(3, Fault.NONE);
        assertThat(cluster.queryLocally(3)).isEqualTo(ResponseStatus.NOT_LEADER);
    }

    @Test
    void shouldQuarantineANodeThatHasContinuedAfterItsException() {
        start(Fault.COMMAND, Fault.NONE, Fault.NONE);
        cluster.send(1, cluster.open(), 1);
        cluster.await(() -> exceptions(1) == 1);
        cluster.pause(2, true);
        cluster.pause(3, true);
        run(6);

        cluster.pause(2, false);
        cluster.pause(3, false);
        run(3);
        restart(1, Fault.NONE);

        assertThat(cluster.queryLocally(1)).isEqualTo(ResponseStatus.NOT_LEADER);
    }

    @Test
    void shouldOnlyVoteInsteadOfStoppingWhileAnotherNodeIsSilent() {
        start(Fault.COMMAND, Fault.NONE, Fault.NONE);
        cluster.pause(3, true);

        cluster.send(1, cluster.open(), 1);
        run(8);
        assertThat(cluster.queryLocally(1)).isEqualTo(ResponseStatus.NOT_LEADER);
        assertThat(String.valueOf(cluster.lastAnswer(1))).doesNotContain(ResponseStatus.QUERY_FAILED.name());
        assertThat(cluster.node(1).status().leaderId()).isEqualTo(2);
        cluster.open();

        cluster.pause(3, false);
        run(2);
        assertThat(cluster.node(1).failure()).hasMessageContaining("it applies the entries again");
    }

    @Test
    void shouldReplayAnExceptionWhenTheMembersOfThatTimeAreGone() {
        start(Fault.COMMAND, Fault.COMMAND, Fault.COMMAND);
        cluster.stop(1);
        cluster.start(1, new Counter(Fault.COMMAND), config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 0));
        cluster.lead(1);
        cluster.write();
        for (int nodeId = 2; nodeId <= SteppedCluster.SIZE; nodeId++) {
            cluster.change(MembershipChange.builder().remove(nodeId).build());
            cluster.stop(nodeId);
        }

        restart(1, Fault.COMMAND);
        run(2);

        assertThat(exceptions(1)).isPositive();
        assertThat(cluster.queryLocally(1)).isEqualTo(ResponseStatus.OK);
    }

    private void assertNoAlarm() {
        run(1);
        assertThat(log.linesWith("differ")).isEmpty();
        assertThat(IntStream.rangeClosed(1, 3)).allMatch(id -> cluster.queryLocally(id) == ResponseStatus.OK);
    }

    private void start(final Fault... faults) {
        cluster.allowFailures();
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            restart(nodeId, faults[nodeId - 1]);
        }
        cluster.lead(1);
    }

    private void restart(final int nodeId, final Fault fault) {
        machines[nodeId] = new Counter(fault);
        cluster.stop(nodeId);
        cluster.start(nodeId, machines[nodeId], config -> {});
    }

    private void run(final int seconds) {
        IntStream.range(0, seconds * CYCLES_PER_SECOND).forEach(cycle -> cluster.step());
    }

    private long differences(final int nodeId) {
        return cluster.node(nodeId).replica().counters().differentStates();
    }

    private long exceptions(final int nodeId) {
        return cluster.node(nodeId).replica().applier().exceptionCount();
    }

    /** Counts sessions, commands and timers. Each command starts a timer. */
    private static final class Counter implements TimedStateMachine, SessionStateMachine {
        private Fault fault;
        private long count;
        private @Nullable Timers timers;

        Counter(final Fault fault) {
            this.fault = fault;
        }

        private void countUnless(final Fault place) {
            if (fault == place) {
                throw new IllegalStateException("planted");
            }
            count++;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            if (fault == Fault.CODEC) {
                final CommandRejectedException rejection = new CommandRejectedException("unreadable");
                rejection.initCause(new IllegalStateException("planted"));
                throw rejection;
            }
            countUnless(Fault.COMMAND);
            Objects.requireNonNull(timers).schedule(command.index(), command.timeMs() + 1);
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            countUnless(Fault.TIMER);
        }

        @Override
        public void onSessionOpened(final long sessionId) {
            countUnless(Fault.SESSION);
        }

        @Override
        public void onSessionClosed(final long sessionId, final SessionEnd reason) {}

        @Override
        public void useTimers(final Timers newTimers) {
            timers = newTimers;
        }

        @Override
        public void useEvents(final Events events) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public long stateHash() {
            return 0;
        }

        @Override
        public StateSnapshot beginSnapshot() {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
            bytes.putLong(0, count);
            return new StateSnapshot() {
                @Override
                public boolean write(final SnapshotSink sink) throws IOException {
                    sink.write(bytes, 0, Long.BYTES);
                    return false;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
            source.read(bytes, 0, Long.BYTES);
            count = bytes.getLong(0);
        }

        @Override
        public void close() {}
    }
}
