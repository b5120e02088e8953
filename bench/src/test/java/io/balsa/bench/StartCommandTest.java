package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StartCommandTest {
    @Test
    void shouldLetEachBuildGoFirstInEveryOtherPair() {
        assertThat(IntStream.range(0, 6).map(StartCommand::buildOf)).containsExactly(0, 1, 1, 0, 0, 1);
    }

    @Test
    void shouldCompareWithinPairs() {
        assertThat(StartCommand.row("start", new double[][] {{2, 4, 10}, {1.5, 1, 5}}))
                .isEqualToNormalizingWhitespace("start 4.00 s 1.50 s 0.50 (0.25 to 0.75)");
    }
}
