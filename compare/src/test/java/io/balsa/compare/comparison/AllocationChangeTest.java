package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the comparison of allocated bytes. JMH allocates memory, too, and that memory is divided by the number of operations. */
class AllocationChangeTest {
    private final Random random = new Random(141);

    /** Returns forks. In each iteration of 100 ms, the harness allocates {@code harnessBytes} in addition to the operations. */
    private List<ForkRecord> forks(final double timeNs, final double bytes, final double harnessBytes) {
        return IntStream.range(0, 12)
                .mapToObj(block -> {
                    final double time = timeNs * Math.exp(0.02 * random.nextGaussian());
                    final double allocated = bytes + harnessBytes * (1 + 0.3 * random.nextDouble()) * time / 1e8;
                    return new ForkRecord(
                            ForkRecord.SCHEMA_VERSION,
                            block,
                            block,
                            "A",
                            "b",
                            Map.of(),
                            "ns/op",
                            100,
                            "2026-01-01T00:00:00Z",
                            1,
                            List.of(),
                            List.of(new ForkRecord.Iteration(time, time, allocated, 0, null, null, 0, null)),
                            Map.of(),
                            null,
                            null);
                })
                .toList();
    }

    private static Outcome outcome(final List<ForkRecord> armA, final List<ForkRecord> armB) {
        return AllocationChange.of("b", armA, armB, 0.02, 0.95, new ArrayList<>())
                .outcome();
    }

    @Test
    void shouldReportWhenAnOperationAllocatesOneMoreObject() {
        final List<ForkRecord> without = forks(80, 0, 10_000);
        final List<ForkRecord> with = forks(80, 24, 10_000);

        assertThat(outcome(without, with)).isEqualTo(Outcome.REGRESSED);
        assertThat(outcome(with, without)).isEqualTo(Outcome.IMPROVED);
        assertThat(outcome(without, forks(80, 0, 10_000))).isEqualTo(Outcome.EQUIVALENT);
    }

    @Test
    void shouldNeedMoreForksWhenMoreBenchmarksAreCompared() {
        final List<ForkRecord> without = forks(80, 0, 10_000).subList(0, 4);
        final List<ForkRecord> with = forks(80, 24, 10_000).subList(0, 4);

        assertThat(AllocationChange.of("b", without, with, 0.02, 0.95, new ArrayList<>())
                        .outcome())
                .isEqualTo(Outcome.REGRESSED);
        assertThat(AllocationChange.of("b", without, with, 0.02, 0.995, new ArrayList<>())
                        .outcome())
                .as("by chance, one of ten looks like this")
                .isEqualTo(Outcome.INCONCLUSIVE);
    }

    @Test
    void shouldReportWhenBothBytesAndTimeAreDoubled() {
        assertThat(outcome(forks(10_000, 5_000, 10_000), forks(20_000, 10_000, 10_000)))
                .isEqualTo(Outcome.REGRESSED);
    }

    @Test
    void shouldReportNoChangeWhenOnlyTheHarnessAllocates() {
        final List<ForkRecord> fast = forks(80_000, 0, 100_000);
        final List<ForkRecord> slow = forks(100_000, 0, 100_000);

        assertThat(AllocationChange.of("b", fast, slow, 0.02, 0.95, new ArrayList<>())
                        .bytesB())
                .isGreaterThan(100);
        assertThat(outcome(fast, slow)).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(outcome(slow, fast)).isEqualTo(Outcome.INCONCLUSIVE);
    }

    @Test
    void shouldLeaveNothingOpenWhenNeitherBuildAllocates() {
        assertThat(outcome(forks(2e7, 0, 500), forks(3e7, 0, 500))).isEqualTo(Outcome.EQUIVALENT);
        assertThat(outcome(forks(3e7, 0, 500), forks(1e5, 0, 500))).isEqualTo(Outcome.EQUIVALENT);
        assertThat(AllocationChange.of("b", forks(1e5, 0, 500), forks(3e7, 0, 500), 0.02, 0.95, new ArrayList<>())
                        .bytesB())
                .isLessThan(1);
    }

    @Test
    void shouldLeaveAFewBytesOpenWhenTooFewForksCouldProveThem() {
        assertThat(outcome(
                        forks(2e7, 0, 500).subList(0, 3), forks(2e7, 200, 500).subList(0, 3)))
                .isEqualTo(Outcome.INCONCLUSIVE);
    }

    @Test
    void shouldJudgeASlowOperationByItsOwnMargin() {
        final List<ForkRecord> then = forks(1e8, 5e6, 10_000);
        final List<ForkRecord> now = forks(1.2e8, 6e6, 10_000);

        assertThat(outcome(then, now)).isEqualTo(Outcome.REGRESSED);
        assertThat(AllocationChange.of("b", then, now, 0.25, 0.95, new ArrayList<>())
                        .outcome())
                .isEqualTo(Outcome.EQUIVALENT);
    }
}
