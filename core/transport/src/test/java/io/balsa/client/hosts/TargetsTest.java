package io.balsa.client.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
        assertThat(IntStream.range(0, 8)
                        .map(groupId -> surveysAfterFailure(
                                groupId, 4, failures -> failures.avoidedIds().contains(4))))
                .containsExactly(2, 4, 8, 16, 32, 64, 64, 64);
    }

    @Test
    void shouldAvoidOnlyTheMovesOfAGroupThatFailsEverywhere() {
        surveysAfterFailure(1, 4, failures -> failures.avoidedIds().contains(4));

        assertThat(IntStream.of(4, 5, 4, 5)
                        .map(hostId -> surveysAfterFailure(1, hostId, failures -> {
                            assertThat(failures.avoidedIds()).isEmpty();
                            return failures.failedMoves().get(new Targets.Move(1, hostId));
                        })))
                .containsExactly(4, 2, 8, 4);
    }

    private int surveysAfterFailure(final int groupId, final int hostId, final Predicate<Targets.Failures> isAvoided) {
        assertThat(targets.tryBegin(move(groupId, hostId))).isTrue();
        assertThat(targets.tryBegin(move(9, hostId))).isFalse();
        end(move(groupId, hostId), "no heap");
        for (int surveys = 0; ; surveys++) {
            final Targets.Failures failures = targets.onSurvey(Set.of(0, 1, 2, 3, 4, 5, 6, 7));
            if (!isAvoided.test(failures)) {
                return surveys;
            }
            assertThat(failures.messages())
                    .contains("host " + hostId + " is avoided after a failure: no heap; see the log of that host");
        }
    }

    private void end(final List<BalanceStep> steps, final @Nullable String failure) {
        targets.onStep(steps.get(0), failure);
        targets.onEnd(steps);
    }

    private static List<BalanceStep> move(final int groupId, final int toId) {
        return List.of(BalanceStep.replace(groupId, 1, List.of(1), 1, toId));
    }
}
