package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The test kit names the place where a clock, a hash table or a random number makes the replicas differ. */
class DeterminismTest {
    private static final long DAY_MS = 86_400_000;

    @Test
    void shouldNameTheCommandThatReadsTheClock() {
        final String report = reportAbout(() -> new Counters() {
            @Override
            long step(final String name) {
                return name.equals("c") ? System.nanoTime() : 1;
            }
        });

        assertThat(report).startsWith("replicas differ after this command: c, index=");
    }

    /** A table keeps its capacity when it becomes empty, so it has another order after a restart. */
    @Slow
    @Test
    void shouldNameTheCommandThatDependsOnTheOrderOfAHashMap() {
        final String report = reportAbout(() -> new Counters() {
            private final Map<Integer, String> table = new HashMap<>();

            @Override
            long step(final String name) {
                for (int key = 0; key < (counts.isEmpty() ? 100 : 0); key++) {
                    table.put(key, name);
                }
                table.clear();
                table.putAll(Map.of(1, name, 16, name));
                return name.equals("c") ? table.keySet().iterator().next() : 1;
            }
        });

        assertThat(report).startsWith("replicas differ after this command: c, index=");
        assertThat(report).contains("after it loaded a snapshot", "the order of a HashMap");
    }

    @Test
    void shouldNameTheCommandThatStartsATimerAtARandomTime() {
        final String report = reportAbout(() -> new Alarms() {
            @Override
            long step(final String name) {
                if (name.equals("c")) {
                    timers().schedule(1, timers().timeMs() + DAY_MS + new Random().nextLong(Long.MAX_VALUE / 2));
                }
                return 1;
            }
        });

        assertThat(report).startsWith("replicas differ after this command: c, index=");
        assertThat(report).contains(", timer hash ").doesNotContain("bug in Balsa");
    }

    @Test
    void shouldNotBlameTheNextCommandWhenATimerHasARandomEffect() {
        final String report = reportAbout(() -> new Alarms() {
            @Override
            public Long apply(final String name, final CommittedCommand entry) {
                timers().schedule(entry.index(), entry.timeMs() + 1);
                return super.apply(name, entry);
            }

            @Override
            public void onTimer(final long timerId, final long expiryMs) {
                counts.put("luck", new Random().nextLong());
            }
        });

        assertThat(report).startsWith("replicas differ before this command: ");
        assertThat(report).contains("after the previous command: onTimer");
    }

    @Thorough
    @Test
    void shouldAcceptTheSameTimersInAnotherOrder() {
        Simulated.cluster(() -> new Alarms() {
                    @Override
                    long step(final String name) {
                        final List<Long> ids = new ArrayList<>(List.of(1L, 2L, 3L));
                        Collections.shuffle(ids);
                        ids.forEach(id -> timers().schedule(id, timers().timeMs() + 10 * id));
                        timers().cancel(name.length());
                        return 1;
                    }
                })
                .commands(DeterminismTest::name)
                .runs(1)
                .check();
    }

    private static String name(final Random random) {
        return String.valueOf((char) ('a' + random.nextInt(4)));
    }

    private static String reportAbout(final Supplier<? extends Counters> machines) {
        final Simulated<?, ?, ?> cluster = Simulated.cluster(machines).commands(DeterminismTest::name);
        return String.valueOf(
                catchThrowableOfType(AssertionError.class, cluster::check).getMessage());
    }

    /** Counts names, and has timers. */
    private static class Alarms extends Counters implements TimedStateMachine {
        private @Nullable Timers timers;

        final Timers timers() {
            return Objects.requireNonNull(timers);
        }

        @Override
        public void useTimers(final Timers newTimers) {
            timers = newTimers;
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            counts.merge("timer " + timerId, 1L, Long::sum);
        }
    }
}
