package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests new code that sleeps occasionally. */
class SleepsTest {
    /** Time per operation in ns. One sleep in ten thousand operations is then a hundred sleeps per second. */
    private static final double TIME = 1_000;

    private static List<String> remarks(final @Nullable Double sleepsA, final @Nullable Double sleepsB) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < 9; block++) {
            forks.add(fork(block, "A", sleepsA));
            forks.add(fork(block, "B", sleepsB));
        }
        assertThat(Gate.paired(forks, "A", "B", Question.DEFAULT).get(0).outcome())
                .as("only the times decide")
                .isEqualTo(Outcome.EQUIVALENT);
        return Sleeps.remarks(ForkPairs.of(forks, "A", "B"));
    }

    private static ForkRecord fork(final int block, final String arm, final @Nullable Double sleeps) {
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                block,
                block,
                arm,
                "b",
                Map.of(),
                "ns/op",
                100,
                "2026-01-01T00:00:00Z",
                1,
                List.of(),
                List.of(new Iteration(TIME + 0.1 * block, TIME, 0, 0, null, null, 0, sleeps)),
                Map.of(),
                null,
                null);
    }

    @Test
    void shouldRemarkWhenOneOperationInTenThousandSleeps() {
        assertThat(remarks(0.0, 1e-4)).singleElement().asString().contains("now sleeps 0.1000 times");
    }

    @Test
    void shouldIgnoreASingleSleep() {
        assertThat(remarks(0.0, 1e-6)).isEmpty();
    }

    @Test
    void shouldUseOnlyTheTimesWhenTheOldCodeSleptToo() {
        assertThat(remarks(1e-2, 2e-2)).isEmpty();
    }

    @Test
    void shouldIgnoreSleepsWhenTheyWereNotCounted() {
        assertThat(remarks(null, 1e-4)).isEmpty();
    }
}
