package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstTurnsTest {
    @Test
    void shouldTellTheLaterTurnsEachTimeThatTheyHaveDoubled() {
        final List<String> lines = new ArrayList<>();
        final FirstTurns turns = new FirstTurns("A", "B", lines::add);

        for (int round = 0; round < 15; round++) {
            turns.add("B", "closed-4", round < 4 ? 100 : 800, 1_100);
            turns.add("A", "closed-4", 1_000, 1_000);
        }

        assertThat(lines)
                .containsExactly(
                        "provisional, perhaps not warm: closed-4: 10× slower, p50 +10.0%",
                        "provisional, perhaps not warm: closed-4: rate -20.0%, p50 +10.0%");
    }
}
