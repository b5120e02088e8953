package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Only the faults needed for a failure remain, and the report contains everything needed to repeat the run. */
@ExtendWith(QuietNodes.class)
class ShrinkerTest {
    private final RunSpec spec = RunSpec.of(2, FaultPlan.of("storm"), 3);

    @Test
    void shouldKeepNoFaultWhenNoneIsNeeded() {
        assertThat(Shrinker.shrink(spec, any -> true).kept()).isEmpty();
    }

    @Test
    void shouldKeepOnlyTheNeededFaults() {
        assertThat(spec.kept()).hasSizeGreaterThan(10);

        assertThat(Shrinker.shrink(spec, run -> run.kept().contains(4)).kept()).containsExactly(4);
        assertThat(Shrinker.shrink(spec, run -> run.kept().containsAll(List.of(1, 7, 9)))
                        .kept())
                .containsExactly(1, 7, 9);
    }

    @Test
    void shouldKeepAllFaultsWhenEachIsNeeded() {
        assertThat(Shrinker.shrink(spec, spec::equals)).isEqualTo(spec);
    }

    @Slow
    @Test
    void shouldReportSeedPropertyReplayCommandAndFaults() {
        final RunSpec small = spec.with(List.of(4));

        final String report = FailureReport.of(spec, new SimViolation("log matching", "index=7"), small);

        assertThat(report.lines())
                .startsWith(
                        "VIOLATED  log matching",
                        "seed      2",
                        "what      index=7",
                        "replay    scripts/simulate --seed 2 --plan storm --nodes 3 --faults 4",
                        "faults    1 of the " + spec.kept().size() + " that were drawn:",
                        "          " + spec.faults().get(4));
    }
}
