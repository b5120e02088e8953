package io.balsa.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestWindowTest {
    private static final int MOST = 4096;
    private static final long MS = 1_000_000;

    private RequestWindow window = RequestWindow.forCommands(MOST, 10_000 * MS);
    private boolean hasBacklog;
    private long nowNs;
    private long sequence;

    @Test
    void shouldDoubleInEachRoundTripOfAFastService() {
        assertThat(rounds(1, MS, 0, 8)).isEqualTo(128);
        assertThat(rounds(5, MS, 0, 8)).isEqualTo(MOST);
        assertThat(rounds(5, MS, 0, 8)).isEqualTo(MOST);
    }

    /** The time of a distant cluster does not depend on their number. */
    @Test
    void shouldOpenFullyWhenEachRoundTripIsLong() {
        assertThat(rounds(40, 2000 * MS, 0, 8)).isEqualTo(MOST);
    }

    @Test
    void shouldHoldHalfASecondOfASlowService() {
        rounds(10, MS, 0, 8);

        assertThat(rounds(1, 0, 5 * MS, 8)).isEqualTo(100);
        assertThat(rounds(20, 0, 5 * MS, 8)).isBetween(100, 101);
        assertThat(window.accepts(199)).isTrue();
        assertThat(window.accepts(202)).isFalse();
        assertThat(rounds(3, 0, 1000 * MS, 8)).isEqualTo(16);
        assertThat(rounds(10, MS, 0, 8)).isEqualTo(MOST);
        assertThat(window.accepts(MOST)).isTrue();
    }

    @Test
    void shouldKeepSlowQueriesComingUnlessTheyWaitInTheNode() {
        window = RequestWindow.forQueries(MOST, 10_000 * MS);
        rounds(10, MS, 0, 8);

        assertThat(rounds(5, 700 * MS, 0, 8)).isEqualTo(MOST);
        assertThat(window.accepts(MOST)).isTrue();

        hasBacklog = true;
        assertThat(rounds(3, 0, 5 * MS, 8)).isBetween(100, 101);

        hasBacklog = false;
        assertThat(rounds(15, 700 * MS, 0, 8)).isEqualTo(MOST);
    }

    /** A node of an earlier release reports no backlog. */
    @Test
    void shouldHoldTheQueriesOfHalfATimeoutAtMost() {
        window = RequestWindow.forQueries(MOST, 10_000 * MS);

        assertThat(rounds(20, 0, 10 * MS, 8)).isEqualTo(500);
    }

    @Test
    void shouldHoldFourMebibytesOfAnswers() {
        assertThat(rounds(40, MS, 0, 1 << 20)).isEqualTo(4);
        assertThat(rounds(40, MS, 0, 8 << 20)).isEqualTo(1);
        assertThat(rounds(100, MS, 0, 8)).isEqualTo(MOST);
    }

    @Test
    void shouldHalveAndGrowSlowlyAfterAnOverload() {
        rounds(10, MS, 0, 8);

        window.onOverloaded(640);

        assertThat(window.size()).isEqualTo(320);
        assertThat(rounds(1, MS, 0, 8)).isEqualTo(330);
    }

    /** Sends a whole window and takes its answers, several times. Returns the size of the window. */
    private int rounds(final int count, final long tripNs, final long workNs, final int answerBytes) {
        for (int round = 0; round < count; round++) {
            final long last = sequence + window.size();
            window.onSent(last, true, nowNs);
            nowNs += tripNs;
            while (sequence < last) {
                nowNs += workNs;
                if (hasBacklog) {
                    window.onBacklog(nowNs);
                }
                window.onAnswer(++sequence, answerBytes, nowNs);
            }
        }
        return window.size();
    }
}
