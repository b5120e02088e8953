package io.balsa.apply.share;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExecutorQueueTest {
    private final ExecutorQueue queue = new ExecutorQueue();

    @BeforeEach
    void runAHundredAnswers() {
        for (int number = 1; number <= 100; number++) {
            queue.onBegin(number);
            queue.onEnd(1000);
        }
    }

    @Test
    void shouldDivideTheQueueAmongTheThreads() {
        queue.onBegin(101);
        queue.onBegin(102);

        assertThat(queue.neededNs(104)).isZero();
        assertThat(queue.neededNs(139)).isBetween(24_000L, 25_000L);
    }

    @Test
    void shouldNotCountLongPollsThatTheExecutorKeeps() {
        assertThat(queue.neededNs(1000)).as("while nothing runs").isZero();

        queue.onBegin(1000);

        assertThat(queue.neededNs(1001))
                .as("after a later answer has passed them")
                .isZero();
    }
}
