package io.balsa.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SpinTest {
    @Test
    void shouldEndEachKindOfWaitAtAnInterruptAndQuoteIt() {
        assertInterrupted(() -> Spin.until(() -> false), "Spin.until(() -> false)");
        assertInterrupted(() -> Spin.poll(() -> false), "Spin.poll(() -> false)");
        assertInterrupted(() -> Spin.stepUntil(() -> {}, () -> false), "Spin.stepUntil(");
        assertInterrupted(() -> Spin.join(new CompletableFuture<>()), "Spin.join(");
    }

    private static void assertInterrupted(final Runnable wait, final String code) {
        Thread.currentThread().interrupt();

        assertThatThrownBy(wait::run).hasMessageContainingAll("was interrupted", "SpinTest.java:", code);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void shouldEndAWaitThatHasBegunBeforeATestFailed() {
        assertThatThrownBy(() -> Spin.stepUntil(Spin::onTestFailed, () -> false))
                .hasMessageContaining("outlasted a failed test");
    }

    @Test
    void shouldNameTheLastErrorAtTheDeadline() {
        assertThatThrownBy(() -> Spin.poll("a leader", Duration.ofMillis(1), IllegalStateException.class, () -> {
                    throw new IllegalStateException("no answer");
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("has timed out", "waitingFor=a leader", "no answer");
    }

    @Test
    void shouldAskAgainOnlyAfterTheExpectedError() {
        final AtomicInteger calls = new AtomicInteger();

        assertThatThrownBy(() -> Spin.poll("a leader", Spin.LIMIT, IllegalStateException.class, () -> {
                    throw calls.incrementAndGet() < 3 ? new IllegalStateException() : new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);
    }
}
