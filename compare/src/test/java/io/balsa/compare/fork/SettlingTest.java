package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class SettlingTest {
    private static int length(final IntToDoubleFunction time, final IntToDoubleFunction compilingMs) {
        final Settling settling = new Settling();
        int count = 0;
        while (count < 14 || (count < 100 && !settling.isSettled())) {
            settling.add(time.applyAsDouble(count), 100, compilingMs.applyAsDouble(count));
            count++;
        }
        return count;
    }

    @Test
    void shouldWaitForTheCompiler() {
        assertThat(length(i -> 50, i -> i < 40 && i % 3 == 0 ? 250 : 1)).isEqualTo(45);
    }

    @Test
    void shouldWaitWhileTheSpeedChanges() {
        assertThat(length(i -> Math.pow(0.97, Math.min(i, 30)), i -> 1)).isBetween(30, 40);
        assertThat(length(i -> Math.pow(1.03, Math.min(i, 30)), i -> 1)).isBetween(30, 40);
    }

    @Test
    void shouldNotWaitForBursts() {
        assertThat(length(i -> i % 6 == 0 ? 500 : 50, i -> 1)).isEqualTo(14);
    }

    @Test
    void shouldNotWaitForTheCompilationOfRarePaths() {
        assertThat(length(i -> 50, i -> i < 20 ? 100 : 20)).isEqualTo(25);
    }

    @Test
    void shouldStaySettledUntilTheCompilerWorksAgain() {
        final Settling settling = new Settling();
        settling.add(50, 100, 0);
        for (final double time : new double[] {50, 70, 90}) {
            settling.add(time, 100, 0);
            assertThat(settling.isSettled()).isTrue();
        }

        settling.add(90, 100, 100);

        assertThat(settling.isSettled()).isFalse();
    }
}
