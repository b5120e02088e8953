package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests forks that never answer. */
class TurnsTest {
    @Test
    void shouldGiveUpWhenARunningForkNeverConnects() throws IOException {
        // This process waits for input and never ends by itself.
        final Process silent = new ProcessBuilder("cat").start();
        try (Turns turns = new Turns(ForkPlan.parse("Log.append", 1, 1, 1), new TurnLength(true), new Random(1))) {
            assertThatThrownBy(() -> turns.await(List.of(new Seat(0, silent)), 200))
                    .isInstanceOf(Turns.SilentForkException.class)
                    .hasMessage("the fork never began its first iteration");
        } finally {
            silent.destroyForcibly();
        }
    }
}
