package io.balsa.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestWindowTest {
    private static final int MOST = 4096;

    private final RequestWindow window = new RequestWindow(MOST);
    private long nowNs;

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
    void shouldHalveAfterAnOverloadAndGrowSlowlyAfterTheSecond() {
        window.onOverloaded(640, nowNs);
        assertThat(window.size()).isEqualTo(320);
        assertThat(rounds(1, 8)).isEqualTo(1280);

        window.onOverloaded(640, nowNs);
        assertThat(rounds(1, 8)).isEqualTo(373);
        nowNs += 500_000_000;
        assertThat(rounds(6, 8))
                .as("quickly, when the node has not complained again")
                .isEqualTo(MOST);
    }

    @Test
    void shouldReturnQuicklyToWhatTheNodeHasRecentlyTaken() {
        window.shrinkTo(100, nowNs);
        rounds(1, 8);

        window.shrinkTo(4, nowNs);

        assertThat(rounds(2, 8)).isBetween(52, 56);
    }

    /** A node takes a fixed number of requests at a time, and defers the rest. The client has learned that after 200 answers. */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 20", "6, 20", "2, 2000", "100, 1"})
    void shouldSendEachRequestAboutOnce(final int takenCount, final int answerMs) {
        window.shrinkTo(takenCount, nowNs);
        int deferredCount = 0;
        long surplusSinceNs = nowNs;

        for (int answer = 0; answer < 1200; answer++) {
            nowNs += answerMs * 1_000_000L;
            window.onAnswer(8, nowNs);
            if (window.size() <= takenCount) {
                surplusSinceNs = nowNs;
            } else if (nowNs - surplusSinceNs >= 100_000_000) {
                deferredCount += answer < 200 ? 0 : window.size() - takenCount;
                window.shrinkTo(takenCount, nowNs);
            }
        }

        assertThat(deferredCount).isBetween(1, 170);
    }

    /** Sends a whole window and takes its answers, several times. Returns the size of the window. */
    private int rounds(final int count, final int answerBytes) {
        for (int round = 0; round < count; round++) {
            for (int left = window.size(); left > 0; left--) {
                window.onAnswer(answerBytes, nowNs);
            }
        }
        return window.size();
    }
}
