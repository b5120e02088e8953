package io.balsa.simulation.run;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.scale.FleetRun;
import io.balsa.simulation.scale.TenantRun;
import io.balsa.simulation.scale.TroubleRun;
import io.balsa.simulation.story.StoryRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Everything that determines a run.
 *
 * @param seed seed for all random choices
 * @param plan plan that the faults are drawn from
 * @param nodeCount 1 to 7
 * @param kept numbers of the drawn faults that happen, from 0, in ascending order
 */
public record RunSpec(long seed, FaultPlan plan, int nodeCount, List<Integer> kept) {
    public static final int MOST_NODES = 7;

    public RunSpec {
        if (nodeCount < 1 || nodeCount > MOST_NODES) {
            throw new IllegalArgumentException("nodes out of range: nodes=" + nodeCount + ", min=1, max=" + MOST_NODES);
        }
        kept = List.copyOf(kept);
    }

    /** Returns a run with all drawn faults. */
    public static RunSpec of(final long seed, final FaultPlan plan, final int nodeCount) {
        final int count = plan.draw(seed, nodeCount).size();
        return new RunSpec(
                seed, plan, nodeCount, IntStream.range(0, count).boxed().toList());
    }

    /** Returns the same run with a different selection of faults. */
    public RunSpec with(final List<Integer> otherKept) {
        return new RunSpec(seed, plan, nodeCount, otherKept);
    }

    /** Returns the faults that happen. */
    public List<Fault> faults() {
        final List<Fault> drawn = plan.draw(seed, nodeCount);
        final List<Fault> chosen = new ArrayList<>();
        for (final int number : kept) {
            if (number < 0 || number >= drawn.size()) {
                throw new IllegalArgumentException(
                        "no such fault: number=" + number + ", drawn=0 to " + (drawn.size() - 1));
            }
            chosen.add(drawn.get(number));
        }
        return chosen;
    }

    /** Executes the run. */
    public RunResult run(final RunTrace trace) {
        if (plan.isOfALog()) {
            return new LogRun(seed).run();
        }
        if (plan.hasGroups()) {
            return new GroupsRun(this).run();
        }
        if (plan.hasTenants()) {
            return new TenantRun(seed).run();
        }
        if (plan.hasPlacement()) {
            return plan.hasBadHosts() ? new TroubleRun(seed).run() : new FleetRun(seed, nodeCount).run(line -> {});
        }
        if (plan.hasStories()) {
            return new StoryRun(seed).run();
        }
        if (plan.hasSlowLinks()) {
            return new SlowLinkRun(seed, nodeCount).run();
        }
        return plan.losesMajorities()
                ? new BeyondRun(seed, nodeCount).run()
                : new Simulation(seed, nodeCount, plan, faults(), trace).run();
    }

    /** Returns the command that repeats the run. */
    public String replay() {
        final boolean all = kept.size() == plan.draw(seed, nodeCount).size();
        return "scripts/simulate --seed " + seed + " --plan " + plan.name() + " --nodes " + nodeCount
                + (plan.intensity() == 1 ? "" : " --intensity " + plan.intensity())
                + (all ? "" : " --faults " + (kept.isEmpty() ? "none" : keptText()));
    }

    private String keptText() {
        return kept.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Parses the numbers of faults in the format of {@link #replay}. */
    public static List<Integer> parseFaults(final String text) {
        return text.equals("none")
                ? List.of()
                : Arrays.stream(text.split(",")).map(Integer::valueOf).toList();
    }
}
