package io.balsa.client.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TargetsTest {
    private final Targets targets = new Targets();

    @Test
    void shouldGiveAHostFurtherGroupsOnlyAfterItsTrial() {
        assertThat(targets.tryBegin(move(1, 4))).isTrue();
        assertThat(targets.tryBegin(move(2, 4))).isFalse();
        assertThat(targets.tryBegin(move(2, 5))).isTrue();

        end(move(1, 4), null);

        assertThat(IntStream.of(3, 4)).allMatch(groupId -> targets.tryBegin(move(groupId, 4)));
    }

    @Test
    void shouldAvoidAHostForTwiceAsManySurveysAfterEachFailure() {
        assertThat(IntStream.range(0, 8).map(trial -> surveysAfterFailure()))
                .containsExactly(2, 4, 8, 16, 32, 64, 64, 64);
    }

    private int surveysAfterFailure() {
        assertThat(targets.tryBegin(move(1, 4))).isTrue();
        assertThat(targets.tryBegin(move(2, 4))).isFalse();
        end(move(1, 4), "no heap");
        int surveys = 0;
        while (targets.onSurvey(Set.of(1)).messages().equals(List.of("host 4 is avoided after a failure: no heap"))) {
            assertThat(targets.tryBegin(move(2, 4))).isFalse();
            surveys++;
        }
        return surveys;
    }

    private void end(final List<BalanceStep> steps, final @Nullable String failure) {
        targets.onStep(steps.get(0), failure);
        targets.onEnd(steps);
    }

    private static List<BalanceStep> move(final int groupId, final int toId) {
        return List.of(BalanceStep.replace(groupId, 1, List.of(1), 1, toId));
    }
}
