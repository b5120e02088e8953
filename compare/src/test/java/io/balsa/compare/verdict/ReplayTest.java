package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Replay.Answers;
import io.balsa.compare.verdict.SyntheticForks.Habits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplayTest {
    private static final Map<String, Double> ARMS = Map.of("A1", 1.0, "A2", 1.0, "SLOW", 1.1);

    @Test
    void shouldDrawAsManyBlocksAsFitIntoTenMinutes() {
        final Replay replay = new Replay(recording(50, "b", "c"), 1);

        final List<List<Verdict>> comparisons = replay.compare(3, 1, Question.ofPercent(0.001));

        // A block of two arms and two benchmarks takes 32 seconds, and 18 of them fit into ten minutes. No check
        // decides with this margin.
        assertThat(comparisons)
                .hasSize(3)
                .allSatisfy(verdicts -> assertThat(verdicts)
                        .extracting(
                                Verdict::key,
                                verdict -> verdict.estimate() == null
                                        ? 0
                                        : verdict.estimate().n())
                        .containsExactlyInAnyOrder(tuple("b", 18), tuple("c", 18)));
    }

    @Test
    void shouldCountComparisonsByTheirOverallResult() {
        final Replay replay = new Replay(recording(50, "b"), 1);

        assertThat(Answers.of(replay.compare(10, 1, Question.DEFAULT))).isEqualTo(new Answers(0, 1, 0));
        assertThat(Answers.of(replay.compare(10, 1.2, Question.DEFAULT))).isEqualTo(new Answers(1, 0, 0));
        assertThat(Answers.of(replay.compareSlowed(10, Question.DEFAULT))).isEqualTo(new Answers(1, 0, 0));
    }

    @Test
    void shouldRepeatTheVerdictsWhenTheSeedIsTheSame() {
        final List<ForkRecord> recording = recording(20, "b");

        assertThat(new Replay(recording, 7).compare(2, 1.05, Question.DEFAULT))
                .isEqualTo(new Replay(recording, 7).compare(2, 1.05, Question.DEFAULT));
    }

    @Test
    void shouldFailWhenThereIsNothingToCompare() {
        assertThatThrownBy(() -> new Replay(List.of(), 1))
                .hasMessageStartingWith("no block of the recording contains both of the identical arms");
    }

    private static List<ForkRecord> recording(final int blocks, final String... benchmarks) {
        return new SyntheticForks(122, new Habits(0.01, 0.1, 0, 0, 0.1, 0.4), 1).run(blocks, ARMS, benchmarks);
    }
}
