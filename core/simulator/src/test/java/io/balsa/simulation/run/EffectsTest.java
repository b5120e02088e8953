package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Faults have effects: all intended effects occur in the runs of a few seeds. This takes a minute. */
@Thorough
@ExtendWith(QuietNodes.class)
class EffectsTest {
    /**
     * Any change in the behaviour of nodes changes the run of a seed. A missing effect then occurs in one of this many runs of all plans.
     */
    private static final int MOST_SEEDS = 20;

    private final Effects effects = new Effects();

    @Test
    void shouldCauseEveryEffectWithFixedSeeds() {
        runThoseKnownToStrike();
        for (long seed = 1; seed <= MOST_SEEDS; seed++) {
            for (final FaultPlan plan : FaultPlan.all()) {
                if (!effects.missing().isEmpty()) {
                    run(plan.name(), seed);
                }
            }
        }

        assertThat(effects.missing()).isEmpty();
    }

    /** Together, these runs caused every effect, and most of them more than once. */
    private void runThoseKnownToStrike() {
        run("ambush", 3, 7);
        run("clients", 4);
        run("clog", 13, 15);
        run("commands", 1, 2);
        run("disk", 1, 3, 5, 7, 16);
        run("echo", 7, 17);
        run("failover", 1, 2, 3);
        run("loss", 2, 4, 5, 6, 7, 8, 11, 13, 14, 15, 17);
        run("minority", 4, 11);
        run("move", 1, 2, 3, 4, 5);
        run("mute", 7);
        run("overload", 3, 4, 16, 23);
        run("repair", 17);
        run("reshape", 1, 2);
        run("restart", 3, 17);
        run("retire", 2, 4, 7);
        run("reuse", 1);
        run("salvage", 4, 6);
        run("splits", 1);
        run("state", 1, 2, 3, 4, 12, 13);
        run("storm", 8, 9, 13, 14, 16, 18, 19);
        run("upgrade", 5, 7);
    }

    private void run(final String name, final long... seeds) {
        final FaultPlan plan = FaultPlan.of(name);
        for (final long seed : seeds) {
            effects.add(RunSpec.of(seed, plan, plan.nodesOf(seed))
                    .run(RunTrace.NONE)
                    .effects());
        }
    }
}
