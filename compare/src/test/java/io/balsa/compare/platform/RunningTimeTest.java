package io.balsa.compare.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunningTimeTest {
    private final AtomicLong ms = new AtomicLong(777);
    private final RunningTime time = new RunningTime(() -> TimeUnit.MILLISECONDS.toNanos(ms.get()));

    @Test
    void shouldCountALongWaitButNoStop() {
        final long startNs = time.nowNs();

        for (int reading = 0; reading < 100; reading++) {
            ms.addAndGet(2_000);
            time.nowNs();
        }
        ms.addAndGet(125_000);

        assertThat(time.elapsedMs(startNs)).isEqualTo(200_000);
        assertThat(time.stoppedNs()).isEqualTo(TimeUnit.SECONDS.toNanos(125));
    }
}
