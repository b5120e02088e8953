package io.balsa.testkit;

import static io.balsa.testkit.Highest.reportAbout;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The test kit fails a command that throws and leaves a change, and only such a command. */
@Slow
class ThrownCommandsTest {
    private static final String THROWS = "a command throws java.lang.IllegalStateException: no payee after it has ";

    @Test
    void shouldNameASingleCommandThatThrowsHalfway() {
        assertThat(reportAbout(typed(() -> new Counters() {
                    @Override
                    public Long apply(final String name, final CommittedCommand entry) {
                        final long count = super.apply(name, entry);
                        // The states are compared at every 16th index.
                        if (count > 20 && entry.index() % 16 != 0 && counts.putIfAbsent("thrown", 1L) == null) {
                            throw new IllegalStateException("no payee");
                        }
                        return count;
                    }
                })))
                .startsWith(THROWS + "changed the state: a, index=");
    }

    @Test
    void shouldNameItWithoutAHash() {
        assertThat(reportAbout(HalfDone::new)).startsWith(THROWS + "changed the state (seen in a snapshot");
    }

    @Test
    void shouldNameItBeforeTheModelDiffers() {
        assertThat(reportAbout(Highest.cluster(HalfDone::new).model(() -> command -> {
                    if (new UnsafeBuffer(command).getLong(0) % 7 == 0) {
                        throw new IllegalStateException("no payee");
                    }
                    return Highest.bytes(0);
                })))
                .startsWith(THROWS + "changed the state");
    }

    @Test
    void shouldNameAnEventBeforeARejection() {
        assertThat(reportAbout(typed(() -> new Listening() {
                    @Override
                    public Long apply(final String name, final CommittedCommand entry) {
                        final byte[] before = save();
                        super.apply(name, entry);
                        load(before);
                        throw new CommandRejectedException("too late");
                    }
                })))
                .startsWith("a rejected command has sent an event: a, index=");
    }

    @Test
    void shouldNameATimerBeforeAnException() {
        assertThat(reportAbout(typed(() -> new Scheduling(false)))).startsWith(THROWS + "changed a timer");
    }

    @Test
    void shouldPassACommandThatUndoesItsChanges() {
        assertThat(reportAbout(typed(() -> new Scheduling(true)))).isEqualTo("passed");
    }

    @Test
    void shouldNameATimerThatThrowsHalfway() {
        assertThat(reportAbout(typed(() -> new Scheduling(true) {
                    @Override
                    public void onTimer(final long timerId, final long expiryMs) {
                        super.onTimer(timerId, expiryMs);
                        throw new IllegalStateException("no payee");
                    }
                })))
                .startsWith("a timer throws java.lang.IllegalStateException: no payee after it has changed the state");
    }

    @Thorough
    @Test
    void shouldNameASplitBeforeARejection() {
        assertThat(reportAbout(Simulated.groups(
                        groupId -> new Counters() {
                            @Override
                            public Long apply(final String command, final CommittedCommand entry) {
                                if (command.startsWith("split")) {
                                    entry.split(ShelfKeys.word(command, 2), new Counters());
                                    throw new CommandRejectedException("too small");
                                }
                                return 0L;
                            }
                        },
                        new ShelfKeys())))
                .startsWith("group 0: a rejected command has split the group");
    }

    @Test
    void shouldPassASnapshotWithTheTimeOfDay() {
        final AtomicLong clock = new AtomicLong();
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        clock.incrementAndGet();
                        if (numberIn(command) % 2 == 0) {
                            throw new IllegalStateException("no payee");
                        }
                        super.apply(command, response);
                    }

                    @Override
                    public StateSnapshot beginSnapshot() {
                        return StateSnapshot.copyOf(sink -> {
                            sink.write(new UnsafeBuffer(bytes(clock.get())), 0, Long.BYTES);
                            sink.write(best, 0, Long.BYTES);
                        });
                    }

                    @Override
                    public void loadSnapshot(final SnapshotSource source) {
                        super.loadSnapshot(source);
                        super.loadSnapshot(source);
                    }
                }))
                .isEqualTo("passed");
    }

    @Test
    void shouldBlameNoExceptionForARandomHash() {
        final Random random = new Random(1);
        assertThat(reportAbout(typed(() -> new Counters() {
                    @Override
                    long step(final String name) {
                        throw new CommandRejectedException("closed");
                    }

                    @Override
                    public long stateHash() {
                        return random.nextLong();
                    }
                })))
                .startsWith("replicas differ");
    }

    @Test
    void shouldHideACommandOfALaterVersionFromTheModel() {
        assertThat(reportAbout(Highest.cluster(() -> new Highest() {
                            @Override
                            public void apply(final CommittedCommand command, final ResponseWriter response) {
                                command.requireVersion((int) numberIn(command) % 2);
                                answer(response, numberIn(command));
                            }
                        })
                        .model(() -> command -> command)))
                .isEqualTo("passed");
    }

    private static Simulated<String, String, Long> typed(final Supplier<Counters> machines) {
        return Simulated.cluster(machines).commands(random -> "a").runs(1);
    }

    /** Moves an amount out and in again, but some amounts never come back. */
    private static final class HalfDone extends Highest {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            best.putLong(0, best.getLong(0) - numberIn(command));
            if (numberIn(command) % 7 == 0) {
                throw new IllegalStateException("no payee");
            }
            best.putLong(0, best.getLong(0) + numberIn(command));
            answer(response, best.getLong(0));
        }
    }

    /** Each command counts and starts a timer. Every third then takes the count back, and throws. */
    private static class Scheduling extends Counters implements TimedStateMachine {
        private final boolean cancels;
        private Timers timers;

        Scheduling(final boolean cancels) {
            this.cancels = cancels;
        }

        @Override
        public void useTimers(final Timers newTimers) {
            timers = newTimers;
        }

        @Override
        public Long apply(final String name, final CommittedCommand entry) {
            final byte[] before = save();
            final long count = super.apply(name, entry);
            timers.schedule(entry.index(), entry.timeMs() + 5);
            if (entry.index() % 3 == 0) {
                load(before);
                if (cancels) {
                    timers.cancel(entry.index());
                }
                throw new IllegalStateException("no payee");
            }
            return count;
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            counts.merge("expired", 1L, Long::sum);
        }
    }
}
