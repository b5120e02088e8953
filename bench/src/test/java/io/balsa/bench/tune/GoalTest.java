package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GoalTest {
    private static final Goal GOAL = new Goal(5_000, 3);

    @Test
    void shouldJudgeAWinnerOnlyByItsConfirmation() {
        final List<TrialRecord> trials =
                new ArrayList<>(List.of(trial(Phase.RACE, 1), trial(Phase.RACE, 3), trial(Phase.RACE, 3)));
        assertThat(GOAL.of("a", trials).sentence())
                .isEqualTo(
                        "a meets the goal of p99 within 3.0 ms at 5,000/s: median 3.000 ms, 3 of 3 trials within the goal");

        trials.add(trial(Phase.CONFIRM, 4));
        assertThat(GOAL.of("a", trials).isMet()).isFalse();
    }

    @Test
    void shouldMissTheGoalWhenTrialsFailOrAreMissing() {
        final List<TrialRecord> trials = List.of(trial(Phase.RACE, 1), trial(Phase.RACE, 0));

        assertThat(GOAL.of("a", trials).isMet()).isFalse();
        assertThat(GOAL.of("b", trials).isMet()).isFalse();
    }

    private static TrialRecord trial(final Phase phase, final long p99Ms) {
        return new TrialRecord(
                1,
                phase,
                1,
                "a",
                Map.of(),
                "",
                1,
                p99Ms == 0 ? null : new Figures(1, 1, p99Ms * 1_000_000, 1, 1),
                null);
    }
}
