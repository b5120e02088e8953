package io.balsa.bench.turns;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.probe.Warmup;
import io.balsa.rig.machine.ProcessUse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnEngineTest {
    private final Set<String> running = new HashSet<>();
    private int pauses;

    @ParameterizedTest
    @CsvSource({"true,30", "false,10"})
    void shouldLoadASettledArmOnlyToKeepAgesEqual(final boolean keepsAgesEqual, final int expected) throws Exception {
        final Map<String, Integer> slices = new HashMap<>();
        try (TurnEngine<Fake> turns = new TurnEngine<>()) {
            turns.start(List.of("level", "rising"), name -> name, Fake::new);
            turns.settle(use -> new Warmup(10, 30, use), keepsAgesEqual, (arm, seconds) -> {
                assertThat(running).containsExactly(arm.name());
                final int slice = slices.merge(arm.name(), 1, Integer::sum);
                return arm.name().equals("level") ? 1 : slice;
            });
        }
        assertThat(slices).isEqualTo(Map.of("level", expected, "rising", 30));
        assertThat(running).isEmpty();
    }

    @Test
    void shouldNeverPauseASingleArm() throws Exception {
        try (TurnEngine<Fake> turns = new TurnEngine<>()) {
            turns.start(List.of("alone"), name -> name, Fake::new);
            assertThat(turns.round(Fake::name)).containsOnlyKeys("alone");
        }
        assertThat(pauses).isZero();
    }

    private final class Fake implements TurnEngine.Participant {
        private final String name;

        Fake(final String name) {
            this.name = name;
            running.add(name);
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public void pause(final boolean isPaused) {
            pauses++;
            assertThat(isPaused ? running.remove(name) : running.add(name)).isTrue();
        }

        @Override
        public void check() {
            assertThat(running).contains(name);
        }

        @Override
        public ProcessUse use() {
            return ProcessUse.NONE;
        }

        @Override
        public void close() {
            running.remove(name);
        }
    }
}
