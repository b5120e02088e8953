package io.balsa.node.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RestartPausesTest {
    @Test
    void shouldDoubleUpToALimitAndBeginAgainAfterTenCalmMinutes() {
        final RestartPauses pauses = new RestartPauses();

        final long[] seconds = LongStream.of(0, 5, 15, 35, 75, 674, 1274)
                .map(now -> TimeUnit.NANOSECONDS.toSeconds(pauses.nextNs(TimeUnit.SECONDS.toNanos(now))))
                .toArray();

        assertThat(seconds).containsExactly(5, 10, 20, 40, 80, 80, 5);
    }
}
