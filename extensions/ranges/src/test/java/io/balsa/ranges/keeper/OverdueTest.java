package io.balsa.ranges.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.RequestRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OverdueTest {
    private static List<Long> timesOfAttempts(final RuntimeException error, final long untilNs) {
        final Overdue<String> overdue = new Overdue<>();
        final List<Long> times = new ArrayList<>();
        LongStream.rangeClosed(0, untilNs).forEach(nowNs -> {
            overdue.see("split", nowNs, 1, () -> {
                times.add(nowNs);
                return CompletableFuture.failedFuture(error).thenRun(() -> {});
            });
            overdue.endRound();
        });
        return times;
    }

    @Test
    void shouldPauseLongerAfterEachRejectionUpToALimit() {
        assertThat(timesOfAttempts(new RequestRejectedException("used before"), 600))
                .containsExactly(1L, 5L, 21L, 85L, 341L, 597L);
    }

    @Test
    void shouldKeepItsPaceAfterOtherFailures() {
        assertThat(timesOfAttempts(new IllegalStateException(), 3)).containsExactly(1L, 2L, 3L);
    }
}
