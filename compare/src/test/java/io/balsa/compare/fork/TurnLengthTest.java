package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnLengthTest {
    private final TurnLength length = new TurnLength(true);

    private int turns(final String benchmark, final double ns, final String marks) {
        final ForkResult fork = new ForkResult();
        fork.add(
                new TurnOrder(100, false, true, false),
                new TurnReport(
                        ns,
                        1,
                        Stream.of(marks.split(" ", -1)).collect(Collectors.toMap(mark -> mark, mark -> 1.0)),
                        Map.of(),
                        Map.of()));
        return length.turnsPerIteration(ForkPlan.parse(benchmark, 6, 10, 100), List.of(fork, fork));
    }

    @ParameterizedTest
    @CsvSource({
        "A.a, 2e6, oneThread, 10",
        "A.a, 5e6, oneThread, 4",
        "A.a, 11e6, oneThread, 1",
        "A.a, 50, ownThreads, 1",
        "A.a, 50, oneThread fixtures, 1",
        "A.a, 50, oneThread counter.hits, 1",
        "A.a@sample, 50, oneThread, 1",
        "A.a@shot, 50, oneThread, 1"
    })
    void shouldSplitOnlyPlainIterations(
            final String benchmark, final double ns, final String marks, final int expected) {
        assertThat(turns(benchmark, ns, marks)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1.01, 10", "1.09, 3", "1.3, 1", "0.8, 1"})
    void shouldUseLongerTurnsWhenAHandOverChangesTheSpeedOfOneArm(final double factor, final int expected) {
        final Random random = new Random(1);
        for (int count = 0; count < 60; count++) {
            length.add(0, 10, 100 + 2 * random.nextGaussian(), 100);
            length.add(1, 10, 100 * factor + 2 * random.nextGaussian(), 100);
        }

        assertThat(turns("A.a", 100, "oneThread")).isEqualTo(expected);
    }
}
