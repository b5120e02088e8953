package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.testing.Thoroughness;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every property holds whatever happens to a cluster, and the same seed gives the same run. */
@ExtendWith(QuietNodes.class)
class SimulationTest {
    private static final int SEEDS = Thoroughness.cases(1, 10);

    static List<String> plans() {
        return FaultPlan.all().stream().map(FaultPlan::name).toList();
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("plans")
    void shouldFindNoViolationAndRepeatTheRunWithFixedSeeds(final String name) {
        final FaultPlan plan = FaultPlan.of(name);
        long lastHash = 0;
        long terms = 0;
        long committed = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            final RunResult result = check(RunSpec.of(seed, plan, plan.nodesOf(seed)));
            terms += result.ledTerms();
            committed += result.committedIndex();
            lastHash = result.hash();
        }
        final RunResult again = check(RunSpec.of(SEEDS, plan, plan.nodesOf(SEEDS)));

        // A run without events would prove nothing.
        assertThat(terms).isGreaterThanOrEqualTo(SEEDS);
        assertThat(committed).isGreaterThanOrEqualTo(50L * SEEDS);
        assertThat(again.hash()).isEqualTo(lastHash);
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("plans")
    void shouldFindNoViolationWithANewSeed(final String name) {
        final long seed = new SecureRandom().nextInt(Integer.MAX_VALUE);
        final FaultPlan plan = FaultPlan.of(name);
        final RunSpec spec = RunSpec.of(seed, plan, plan.nodesOf(seed));
        System.out.println("a seed of this day: " + spec.replay());

        assertThat(check(spec).committedIndex()).isPositive();
    }

    /**
     * Each of these seeds once showed a bug. When plans change, the faults of a seed change, too. So each bug is also planted for
     * {@code MutantHunt}, or has a test of its own.
     */
    @Slow
    @ParameterizedTest
    @CsvSource({
        "18, storm, 2",
        "1000, storm, 5",
        "131, disk, 3",
        "1024, repair, 3",
        "5307, retire, 5",
        "1001, storm, 3",
        "101, overload, 3",
        "1276287990, loss, 3",
        "46, salvage, 4",
        "230738791, placement, 5",
        "235648528, reshape, 3",
        "235648536, disk, 5",
        "148750742, reuse, 4",
        "102870440, placement, 4",
        "8037, placement, 6",
        "69750952, minority, 3",
        "30, disk, 3",
        "93800520, witness, 3",
        "93800524, placement, 5"
    })
    void shouldFindNoViolationWithSeedsThatOnceShowedABug(final long seed, final String plan, final int nodeCount) {
        assertThat(check(RunSpec.of(seed, FaultPlan.of(plan), nodeCount)).committedIndex())
                .isPositive();
    }

    /** If a long series of runs ends with an exception, the seed of the last run must be known. */
    @Test
    void shouldReportAnUnexpectedExceptionAsAViolation() {
        final RunTrace breaking = new RunTrace() {
            @Override
            public void onPersist(final long timeNs, final int nodeId, final long lastIndex) {
                throw new IllegalStateException("broken on purpose");
            }
        };

        final SimViolation violation =
                RunSpec.of(1, FaultPlan.of("calm"), 3).run(breaking).violation();

        assertThat(violation).isNotNull().hasMessageContaining("broken on purpose");
    }

    private static RunResult check(final RunSpec spec) {
        final RunResult result = spec.run(RunTrace.NONE);
        final SimViolation violation = result.violation();
        if (violation != null) {
            throw new AssertionError(FailureReport.of(spec, violation), violation);
        }
        return result;
    }
}
