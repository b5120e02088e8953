package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.balsa.kv.tools.NodeProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ScreeningTest {
    private static final SearchSpace SPACE =
            SearchSpace.of(new NodeProfile(List.of("-XX:+UseSerialGC"), new Properties()), 2);

    private static List<Screening.Trial> trials(
            final int blocks, final Function<Candidate, @Nullable Figures> machine) {
        final Random random = new Random(5);
        final List<Screening.Trial> trials = new ArrayList<>();
        for (int block = 0; block < blocks; block++) {
            for (final Candidate candidate : ScreenDesign.block(SPACE.factors(), block, random)) {
                trials.add(new Screening.Trial(block, candidate, machine.apply(candidate)));
            }
        }
        return trials;
    }

    private static Figures figures(final double throughput) {
        return new Figures(throughput, 1_000_000, 2_000_000, 4_000_000, 50);
    }

    private static Effect effect(final Screening screening, final String factor, final String level) {
        return screening.effects().stream()
                .filter(effect ->
                        effect.factor().equals(factor) && effect.level().equals(level))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldFindEffectsExactlyWhenThereIsNoNoise() {
        final List<Screening.Trial> trials = trials(
                2,
                candidate -> figures(10_000
                        * (candidate.changes().containsKey("threading.mode") ? 1.2 : 1)
                        * ("-XX:+UseZGC".equals(candidate.labels().get("GC")) ? 0.8 : 1)));

        final Screening screening = Screening.of(SPACE.factors(), trials, Objective.THROUGHPUT);

        assertThat(effect(screening, "threading.mode", "SHARED_INLINE_SYNC").objective())
                .isCloseTo(-Math.log(1.2), within(1e-9));
        assertThat(effect(screening, "commit.eager", "1").trials()).isEqualTo(24);
        assertThat(effect(screening, "GC", "-XX:+UseZGC").throughput()).isCloseTo(-Math.log(0.8), within(1e-9));
        assertThat(effect(screening, "GC", "-XX:+UseZGC").trials()).isEqualTo(12);
        assertThat(effect(screening, "GC", "-XX:+UseParallelGC").objective()).isCloseTo(0, within(1e-9));
        assertThat(effect(screening, "segment.bytes", "16m").cpu()).isCloseTo(0, within(1e-9));
    }

    @Test
    void shouldChargeAChangeWithFailuresWhenOnlyItsTrialsFail() {
        final List<Screening.Trial> trials =
                trials(1, candidate -> candidate.changes().containsKey("inflight.max") ? null : figures(10_000));

        final Screening screening = Screening.of(SPACE.factors(), trials, Objective.THROUGHPUT);

        assertThat(effect(screening, "inflight.max", "16").objective()).isCloseTo(Math.log(2), within(1e-9));
        assertThat(effect(screening, "threading.mode", "SHARED_INLINE_SYNC").objective())
                .isCloseTo(0, within(1e-9));
    }

    @Test
    void shouldLeaveATrialAsideWhenItFailedByAccident() {
        final int[] trial = new int[1];
        final List<Screening.Trial> trials = trials(
                1,
                candidate -> trial[0]++ < 2
                        ? null
                        : figures(10_000 * (candidate.changes().containsKey("threading.mode") ? 1.2 : 1)));

        final Screening screening = Screening.of(SPACE.factors(), trials, Objective.THROUGHPUT);

        assertThat(effect(screening, "threading.mode", "SHARED_INLINE_SYNC").objective())
                .isCloseTo(-Math.log(1.2), within(1e-9));
    }

    @Test
    void shouldReportAnErrorWhenAllTrialsFailed() {
        final List<Screening.Trial> trials = trials(1, candidate -> null);

        assertThatThrownBy(() -> Screening.of(SPACE.factors(), trials, Objective.CPU))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no trial of the screening could be measured: trials=12");
    }

    @Test
    void shouldTakeTheNoiseFromSmallEffectsWhenOneIsLarge() {
        // 1.5 * median(1, 2, 3, 4, 100) = 4.5; beyond 2.5 * 4.5 is only 100; 1.5 * median(1, 2, 3, 4) = 3.75.
        assertThat(Screening.pseudoError(3, 100, 1, 4, 2)).isCloseTo(3.75, within(1e-12));
    }

    @Test
    void shouldCombineHelpfulChangesWhenChallengersAreCreated() {
        final List<Screening.Trial> trials = trials(
                2,
                candidate -> figures(10_000
                        * ("SHARED_INLINE_SYNC".equals(candidate.labels().get("threading.mode")) ? 1.1 : 1)
                        * ("128".equals(candidate.labels().get("ingress.batch and apply.batch")) ? 1.3 : 1)
                        * ("8192".equals(candidate.labels().get("ingress.batch and apply.batch")) ? 1.05 : 1)
                        * (candidate.changes().containsKey("commit.eager") ? 0.9 : 1)));

        final List<Candidate> challengers =
                Screening.of(SPACE.factors(), trials, Objective.THROUGHPUT).challengers(SPACE, 5);

        assertThat(challengers.get(0).words()).isEqualTo("ingress.batch=128, apply.batch=128");
        assertThat(challengers.get(1).words())
                .isEqualTo("ingress.batch=128, apply.batch=128, threading.mode=SHARED_INLINE_SYNC");
        assertThat(challengers).allSatisfy(each -> assertThat(each.changes()).doesNotContainKey("commit.eager"));
    }

    @Test
    void shouldTryAllTogetherWhenThereAreMoreThanChallengers() {
        final List<Effect> effects = List.of(
                new Effect("threading.mode", "", "SHARED_INLINE_SYNC", 12, 0, 0, 0, -0.4),
                new Effect("ingress.batch and apply.batch", "", "128", 12, 0, 0, 0, -0.3),
                new Effect("inflight.max", "", "16", 12, 0, 0, 0, -0.2),
                new Effect("commit.eager", "", "1", 12, 0, 0, 0, -0.1),
                new Effect("huge pages", "", "-XX:+UseTransparentHugePages", 12, 0, 0, 0, -0.001));

        final List<Candidate> challengers = new Screening(effects, 0.01, 0.03).challengers(SPACE, 3);

        assertThat(challengers).extracting(Candidate::name).containsExactly("+1", "+2", "+4");
    }

    @Test
    void shouldTryTheBestWhenNothingStandsOut() {
        final List<Effect> effects = List.of(
                new Effect("threading.mode", "", "SHARED_INLINE_SYNC", 12, 0, 0, 0, -0.02),
                new Effect("ingress.batch and apply.batch", "", "128", 12, 0, 0, 0, -0.01));

        assertThat(new Screening(effects, 0.05, 0.15).challengers(SPACE, 3))
                .extracting(Candidate::words)
                .containsExactly("threading.mode=SHARED_INLINE_SYNC");
    }

    @Test
    void shouldNotMistakeEffectsForNoiseWhenAllOfFewFactorsMatter() {
        final SearchSpace few = SPACE.first(4);
        final Random random = new Random(1);
        final List<Screening.Trial> trials = ScreenDesign.block(few.factors(), 0, random).stream()
                .map(candidate -> new Screening.Trial(
                        0,
                        candidate,
                        figures(Math.exp(0.3 * candidate.changes().size() + 0.05 * random.nextGaussian()))))
                .toList();

        final Screening screening = Screening.of(few.factors(), trials, Objective.THROUGHPUT);

        assertThat(screening.error()).isBetween(0.01, 0.05);
        assertThat(screening.clearGains(few).get(0).changes()).hasSize(4);
    }
}
