package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.timer.PagedArray;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.node.snapshot.SnapshotAgent;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The clock of the cluster and its timers, as a state machine sees them. */
class ReplicatedClockTest {
    private final TestLog log = new TestLog();
    private final long session = log.open(9, 9);
    private int sequence;
    private final SnapshotStore store = SnapshotStore.open(
            new SimDisk(),
            Path.of("/data"),
            new StorageIdentity(1, 1, 1),
            new SnapshotConfig(SnapshotConfig.MIN_CHUNK_LENGTH, 1, 1 << 20),
            0);

    @Test
    void shouldGiveEachCommandTheTimeOfTheClusterWhichNeverGoesBack() {
        command("a");
        log.time(1_000);
        command("b");
        log.time(900);
        command("c");
        log.time(1_001);
        command("d");

        assertThat(new Replica().applyAll()).containsExactly("a@0", "b@1000", "c@1000", "d@1001");
    }

    @Test
    void shouldExpireTimersOnceInOrderAndNotEarly() {
        log.time(1_000);
        command("at 7 1500");
        command("at 8 1200");
        command("at 6 1200");
        log.time(1_199);
        command("x");
        log.time(1_500);
        log.time(2_000);

        assertThat(new Replica().applyAll())
                .containsExactly("x@1199", "timer 6 for 1200@1500", "timer 8 for 1200@1500", "timer 7 for 1500@1500");
    }

    @Test
    void shouldNameTheTermOnlyWhileATimerExpires() {
        log.time(1_000);
        command("at 7 1500");
        command("at 8 1600");
        log.time(1_500);
        log.term(3);
        log.time(1_600);
        final Replica replica = new Replica();

        replica.applyAll();

        assertThat(replica.expiryTerms).containsExactly(1L, 3L);
        assertThat(replica.timers().expiryTerm()).isZero();
    }

    @Test
    void shouldMoveAndCancelTimers() {
        log.time(1_000);
        command("at 7 1500");
        command("at 8 1500");
        command("at 7 1700");
        command("cancel 8");
        command("cancel 8");
        log.time(1_600);
        log.time(1_800);

        assertThat(new Replica().applyAll())
                .containsExactly("cancelled 8 true", "cancelled 8 false", "timer 7 for 1700@1800");
    }

    @Test
    void shouldExpireATimerInThePastInTheNextMillisecond() {
        log.time(1_000);
        command("at 7 3");
        log.time(1_000);
        command("x");
        log.time(1_001);

        assertThat(new Replica().applyAll()).containsExactly("x@1000", "timer 7 for 1001@1001");
    }

    /** Otherwise, a timer that starts itself again in the past would never let the node apply another entry. */
    @Test
    void shouldExpireATimerThatATimerHasStartedOnlyWithALaterEntry() {
        log.time(1_000);
        command("at -1 1100");
        log.time(1_200);
        command("x");
        log.time(1_300);

        assertThat(new Replica().applyAll())
                .containsExactly("timer -1 for 1100@1200", "x@1200", "timer -1 for 1201@1300");
    }

    @Test
    void shouldCountATimerAsExpiredWhenTheMachineThrows() {
        log.time(1_000);
        command("at 13 1100");
        command("at 14 1100");
        log.time(1_200);
        log.time(1_300);

        assertThat(new Replica().applyAll()).containsExactly("throws", "timer 14 for 1100@1200");
    }

    @Test
    void shouldLetTimersChangeOnlyWhileTheMachineIsApplying() {
        final Replica replica = new Replica();
        command("x");
        replica.applyAll();

        assertThatThrownBy(() -> replica.timers().schedule(1, 1))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("only while it handles a command");
        assertThatThrownBy(() -> replica.timers().cancel(1)).isInstanceOf(IllegalStateException.class);
        assertThat(replica.timers().expiryMs(1)).isEqualTo(Timers.NOT_SCHEDULED);
    }

    @Test
    void shouldKeepClockAndTimersInSnapshots() {
        log.time(1_000);
        for (int id = 100; id < 100 + 5_000; id++) {
            sequence++;
            log.command(session, sequence, sequence - 1, "at " + id + " " + (2_000 - id % 10));
        }
        final Replica writer = new Replica();
        writer.applyAll();
        writer.takeSnapshot();
        command("x");
        log.time(1_995);

        final Replica reader = new Replica();
        reader.loadSnapshot();

        assertThat(reader.applyAll())
                .isEqualTo(writer.applyAll())
                .hasSize(1 + 2_500)
                .startsWith("x@1000");
        assertThat(reader.apply.state().stateHash())
                .isEqualTo(writer.apply.state().stateHash());
        assertThat(reader.timers().count()).isEqualTo(2_500);
    }

    @Test
    void shouldKeepTimersInSnapshotsBeforeTheClockIsSet() {
        command("at 7 1500");
        final Replica writer = new Replica();
        writer.applyAll();
        writer.takeSnapshot();
        log.time(2_000);

        final Replica reader = new Replica();
        reader.loadSnapshot();

        assertThat(reader.applyAll()).isEqualTo(writer.applyAll()).containsExactly("timer 7 for 1500@2000");
    }

    @Test
    void shouldExpireTheRemainingTimersAfterASnapshotBetweenThem() {
        log.time(1_000);
        command("at 1 1100");
        command("at 2 1100");
        command("at 3 1100");
        log.time(1_200);
        final Replica writer = new Replica();
        writer.apply.onCommit(log.lastIndex());
        while (writer.journal.isEmpty()) {
            writer.apply.doWork();
        }
        assertThat(writer.apply.appliedIndex()).isLessThan(log.lastIndex());
        writer.takeSnapshot();

        final Replica reader = new Replica();
        reader.loadSnapshot();

        assertThat(reader.applyAll()).containsExactly("timer 2 for 1100@1200", "timer 3 for 1100@1200");
        assertThat(writer.applyAll()).hasSize(3);
        assertThat(reader.apply.state().stateHash())
                .isEqualTo(writer.apply.state().stateHash());
    }

    @Test
    void shouldStopANodeWhoseMachineDoesNotUseTheClock() {
        final long index = log.time(1_000);
        final ApplyAgent apply = log.agent(new JournalMachine(), 1);
        apply.onCommit(index);

        assertThatThrownBy(() -> {
                    while (apply.appliedIndex() < index) {
                        apply.doWork();
                    }
                })
                .isInstanceOf(ApplyException.class)
                .hasMessageContaining("type=TIME")
                .hasMessageEndingWith("Start it with the release that the other nodes run");
    }

    @Test
    void shouldHaveRoomOnlyBelowTheLimitOfTimers() {
        final Replica machine = new Replica();
        final ReplicatedClock clock =
                new ReplicatedClock(machine, new MachineCalls(machine, new CallScratch(1), new ApplyProgress()), 2);
        final PagedArray timers = new PagedArray();
        timers.ensureLongs(4);
        for (int i = 0; i < 4; i++) {
            timers.putLong(i, 100 + i);
        }

        clock.restore(1, timers, 2);
        assertThat(clock.hasRoom()).isFalse();
        clock.restore(1, timers, 1);
        assertThat(clock.hasRoom()).isTrue();
    }

    private void command(final String text) {
        sequence++;
        log.command(session, sequence, sequence - 1, text);
    }

    /** The part of a node that applies commands. The state machine writes down what happens to it. */
    private final class Replica implements TimedStateMachine, StateSnapshot {
        private final List<String> journal = new ArrayList<>();
        private final List<Long> expiryTerms = new ArrayList<>();
        private final ApplyAgent apply = log.agent(this, 1);
        private @Nullable Timers timers;

        private Timers timers() {
            return Objects.requireNonNull(timers);
        }

        private List<String> applyAll() {
            apply.onCommit(log.lastIndex());
            while (apply.appliedIndex() < log.lastIndex()) {
                apply.doWork();
            }
            return journal;
        }

        private void takeSnapshot() {
            final SnapshotAgent writer = new SnapshotAgent(store, () -> {});
            writer.offer(Objects.requireNonNull(apply.state()
                    .snapshots()
                    .beginSnapshot(store.nextHead(apply.appliedIndex(), apply.appliedTerm(), Membership.ofVoters(1)))));
            while (!writer.isEnded()) {
                writer.doWork();
            }
        }

        private void loadSnapshot() {
            try (SnapshotReader reader = store.newReader(Objects.requireNonNull(store.latest()))) {
                apply.state().snapshots().restore(reader);
            }
        }

        @Override
        public void useTimers(final Timers clock) {
            timers = clock;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final String text = command.buffer().getStringWithoutLengthUtf8(command.offset(), command.length());
            final String[] words = text.split(" ", -1);
            switch (words[0]) {
                case "at" -> timers().schedule(Long.parseLong(words[1]), Long.parseLong(words[2]));
                case "cancel" -> journal.add("cancelled " + words[1] + " " + timers().cancel(Long.parseLong(words[1])));
                default -> journal.add(text + "@" + command.timeMs());
            }
            response.length(0);
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            if (timerId == 13) {
                journal.add("throws");
                throw new IllegalStateException("asked to fail");
            }
            expiryTerms.add(timers().expiryTerm());
            journal.add("timer " + timerId + " for " + expiryMs + "@" + timers().timeMs());
            if (timerId < 0) {
                timers().schedule(timerId, 0);
            }
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            response.length(0);
        }

        @Override
        public StateSnapshot beginSnapshot() {
            return this;
        }

        @Override
        public boolean write(final SnapshotSink sink) {
            return false;
        }

        @Override
        public void loadSnapshot(final SnapshotSource source) {
            // The state is not in the snapshot: the test compares what happens afterwards.
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
