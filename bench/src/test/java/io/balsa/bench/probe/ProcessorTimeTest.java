package io.balsa.bench.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessorTimeTest {
    private static final long SECOND = 1_000_000_000;
    private static final int CORES = 2;

    /** Ticks of 10 ms, on the two cores that count. Core 0 is busy with other programs. */
    private static ProcessorTime after(final long seconds, final long busyTicks, final long stolenTicks) {
        final long idle = 100L * CORES * seconds - busyTicks - stolenTicks;
        return ProcessorTime.parse(
                "cpu  9 9 9 9 9 9 9 9 0 0\ncpu0 %d 0 0 0 0 0 0 %d 0 0\ncpu1 %d 0 0 0 0 0 0 0 0 0\ncpu10 0 0 0 %d 0 0 0 %d 0 0\n"
                        .formatted(77 * seconds, 23 * seconds, busyTicks, idle, stolenTicks),
                List.of(1, 10),
                0,
                seconds * SECOND);
    }

    @Test
    void shouldReportTheTimeThatTheHostGaveToOthers() {
        assertThat(after(10, 0, 100L * CORES).refusedSince(after(0, 0, 0))).isCloseTo(0.1, within(1e-9));
    }

    @Test
    void shouldReportTheTimeThatAQuotaWithheld() {
        final ProcessorTime start = ProcessorTime.parse("cpu3 0 0 0 0 0 0 0 0", List.of(3), 1_000, 0);
        final ProcessorTime end = ProcessorTime.parse("cpu3 0 0 0 100 0 0 0 0", List.of(3), 1_000 + SECOND / 5, SECOND);

        assertThat(end.refusedSince(start)).isCloseTo(0.2, within(1e-9));
    }

    @Test
    void shouldLeaveOutMeasuredProgramsWhenOthersAreCounted() {
        final ProcessorTime start = after(0, 0, 0);
        final ProcessorTime end = after(10, 500L * CORES, 0);

        assertThat(end.othersSince(start, 4 * SECOND * CORES)).isCloseTo(0.1, within(1e-9));
        assertThat(end.othersSince(start, 6 * SECOND * CORES))
                .as("the kernel counts in steps, so that what is measured may seem to be more than all")
                .isZero();
    }

    @Test
    void shouldRejectTextWithoutStatistics() {
        assertThatThrownBy(() -> ProcessorTime.parse("", List.of(0), 0, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("too few fields in /proc/stat");
    }
}
