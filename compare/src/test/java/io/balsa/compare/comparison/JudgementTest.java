package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the forks of a comparison are judged. */
class JudgementTest {
    private static ComparisonRecord judged(final Kind kind, final int blocks, final List<ForkRecord> forks) {
        return Judgement.of(SampleForks.begun(kind, blocks), forks, NoiseHistory.NONE);
    }

    @Test
    void shouldHaveNoProblemsWhenAllForksRan() {
        final ComparisonRecord found = judged(Kind.BRANCHES, 8, SampleForks.pairs(8, 1.2));

        assertThat(found.problems()).isEmpty();
        assertThat(found.verdicts())
                .singleElement()
                .extracting(Verdict::outcome)
                .isEqualTo(Outcome.REGRESSED);
        assertThat(found.allocations()).hasSize(1);
        assertThat(found.elapsedSeconds()).isEqualTo(8);
    }

    @Test
    void shouldJudgeTheExistingForksWhenTheComparisonWasKilled() {
        final ComparisonRecord begun = SampleForks.begun(Kind.BRANCHES, 9);
        final ComparisonRecord found = Judgement.ofKilled(begun, SampleForks.pairs(8, 1.2), NoiseHistory.NONE);

        assertThat(found.verdicts())
                .singleElement()
                .extracting(Verdict::outcome)
                .isEqualTo(Outcome.REGRESSED);
        assertThat(found.problems())
                .containsExactly("cut short: the comparison was killed before all forks had run (pairs=8);"
                        + " the verdicts use only the finished forks");
        assertThat(Judgement.ofKilled(begun, List.of(), NoiseHistory.NONE).problems())
                .containsExactly("cut short: the comparison was killed before all forks had run (pairs=0);"
                        + " the verdicts use only the finished forks");
    }

    @Test
    void shouldNameBenchmarkAndCauseWhenAForkFailed() {
        final List<ForkRecord> forks = new ArrayList<>(SampleForks.pairs(8, 1));
        forks.set(3, SampleForks.fork(1, "B", 0, "exit=134"));

        final ComparisonRecord found = judged(Kind.BRANCHES, 8, forks);

        assertThat(found.problems())
                .containsExactly(
                        "1 fork failed: benchmark=Log.append; the first failure was in the new build: exit=134");
        assertThat(found.verdicts())
                .singleElement()
                .extracting(Verdict::outcome)
                .isEqualTo(Outcome.EQUIVALENT);
    }

    @Test
    void shouldReportWhenTheBaselineWasMeasuredInAnotherWay() {
        final List<ForkRecord> forks = SampleForks.pairs(8, 1).stream()
                .map(fork -> fork.arm().equals("A") ? withIterationMs(fork, 500) : fork)
                .toList();
        final List<ForkRecord> old = SampleForks.pairs(8, 1).stream()
                .map(fork -> fork.arm().equals("A") ? withIterationMs(fork, 0) : fork)
                .toList();

        assertThat(judged(Kind.BASELINE, 8, forks).problems())
                .containsExactly("measured differently than in the baseline master: benchmark=Log.append, then=0+1"
                        + " iterations of 500 ms, now=0+1 iterations of 100 ms; save the baseline again, or use"
                        + " its settings");
        assertThat(judged(Kind.BASELINE, 8, old).problems()).isEmpty();
    }

    private static ForkRecord withIterationMs(final ForkRecord fork, final int iterationMs) {
        return new ForkRecord(
                fork.schemaVersion(),
                fork.block(),
                fork.order(),
                fork.arm(),
                fork.benchmark(),
                fork.parameters(),
                fork.unit(),
                iterationMs,
                fork.startedAt(),
                fork.seconds(),
                fork.warmup(),
                fork.iterations(),
                fork.percentiles(),
                fork.histogram(),
                fork.failure());
    }

    @Test
    void shouldReportWhenABenchmarkIsNotInTheBaseline() {
        final List<ForkRecord> alone = SampleForks.pairs(8, 1).stream()
                .filter(fork -> fork.arm().equals("B"))
                .toList();

        final ComparisonRecord found = judged(Kind.BASELINE, 8, alone);

        assertThat(found.verdicts()).isEmpty();
        assertThat(found.problems())
                .containsExactly(
                        "not in the baseline master: benchmark=Log.append; save the baseline again, or choose other"
                                + " benchmarks");
    }
}
