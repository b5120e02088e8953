package io.balsa.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestWindowTest {
    private static final int MOST = 4096;

    private final RequestWindow window = new RequestWindow(MOST);

    @Test
    void shouldBeOpenFromTheStart() {
        assertThat(window.size()).isEqualTo(MOST);
        assertThat(rounds(5, 8)).isEqualTo(MOST);
    }

    @Test
    void shouldHoldFourMebibytesOfAnswers() {
        assertThat(rounds(40, 1 << 20)).isEqualTo(4);
        assertThat(rounds(40, 8 << 20)).isEqualTo(1);
        assertThat(rounds(100, 8)).isEqualTo(MOST);
    }

    @Test
    void shouldHalveAndGrowSlowlyAfterAnOverload() {
        rounds(10, 8);

        window.onOverloaded(640);

        assertThat(window.size()).isEqualTo(320);
        assertThat(rounds(1, 8)).isEqualTo(360);
        assertThat(rounds(8, 8)).as("quickly, beyond the old size").isEqualTo(MOST);
    }

    /** Sends a whole window and takes its answers, several times. Returns the size of the window. */
    private int rounds(final int count, final int answerBytes) {
        for (int round = 0; round < count; round++) {
            for (int left = window.size(); left > 0; left--) {
                window.onAnswer(answerBytes);
            }
        }
        return window.size();
    }
}
