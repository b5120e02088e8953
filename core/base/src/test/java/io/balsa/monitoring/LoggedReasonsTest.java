package io.balsa.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoggedReasonsTest {
    private final LoggedReasons reasons = new LoggedReasons();

    @Test
    void shouldLogEachReasonOnce() {
        assertThat(reasons.add("a")).isTrue();
        assertThat(reasons.add("b")).isTrue();
        assertThat(reasons.add("a")).isFalse();
    }

    @Test
    void shouldForgetTheOldestReason() {
        for (int i = 0; i <= 64; i++) {
            assertThat(reasons.add("reason " + i)).isTrue();
        }

        assertThat(reasons.add("reason 1")).isFalse();
        assertThat(reasons.add("reason 0")).isTrue();
    }
}
