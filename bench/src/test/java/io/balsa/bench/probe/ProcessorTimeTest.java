package io.balsa.bench.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ProcessorTimeTest {
    private static final long SECOND = 1_000_000_000;
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** Ticks of 10 ms, as the kernel counts them for all cores together. */
    private static ProcessorTime after(final long seconds, final long busyTicks, final long stolenTicks) {
        final long idle = 100L * CORES * seconds - busyTicks - stolenTicks;
        return ProcessorTime.parse(
                "cpu  " + busyTicks + " 0 0 " + idle + " 0 0 0 " + stolenTicks + " 0 0\ncpu0 1 1 1 1 1 1 1 1 0 0\n",
                "",
                seconds * SECOND);
    }

    @Test
    void shouldReportTheTimeThatTheHostGaveToOthers() {
        assertThat(after(10, 0, 100L * CORES).refusedSince(after(0, 0, 0))).isCloseTo(0.1, within(1e-9));
    }

    @Test
    void shouldReportTheTimeThatAQuotaWithheld() {
        final ProcessorTime start = ProcessorTime.parse("cpu 0 0 0 0 0 0 0 0", "usage_usec 5\nthrottled_usec 1000", 0);
        final ProcessorTime end =
                ProcessorTime.parse("cpu 0 0 0 1000 0 0 0 0", "throttled_usec " + (1_000 + 200_000L * CORES), SECOND);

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
        assertThatThrownBy(() -> ProcessorTime.parse("", "", 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("too few fields in /proc/stat");
    }
}
