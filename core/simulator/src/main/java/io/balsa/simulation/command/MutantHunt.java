package io.balsa.simulation.command;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.consensus.explorer.PlantedBug;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.run.RunSpec;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Plants one bug after another, and runs the plan that each one names. A checker that never finds anything proves nothing. A run counts only
 * if it violates nothing without the bug.
 */
final class MutantHunt {
    private final Path home;
    private final PrintStream out;
    private final @Nullable Count count;
    private final Watchdog watchdog;
    private final Function<RunSpec, RunResult> original;
    /** The replay commands of the runs that are clean without a bug. One run often finds many bugs. */
    private final Set<String> cleanRuns = new HashSet<>();

    /**
     * How to count the seeds that find a bug.
     *
     * @param plan replaces the plan that the bug names, unless it is null
     * @param nodes number of nodes in the clusters; 0 lets the seed decide
     * @param hasTime whether the count for another bug may start
     */
    record Count(long seeds, @Nullable FaultPlan plan, int nodes, BooleanSupplier hasTime) {}

    /**
     * Prepares a hunt.
     *
     * @param home the checkout whose sources are copied and patched
     * @param count null stops at the first seed that finds a bug
     * @param original executes a run without a planted bug
     */
    MutantHunt(
            final Path home,
            final PrintStream out,
            final @Nullable Count count,
            final Watchdog watchdog,
            final Function<RunSpec, RunResult> original) {
        this.home = home;
        this.out = out;
        this.count = count;
        this.watchdog = watchdog;
        this.original = original;
    }

    /** Plants the bugs in a list with commas, or all of them; returns the exit code. */
    int run(final @Nullable String only) throws IOException, ReflectiveOperationException {
        boolean areCaught = true;
        for (final String name : only == null ? names() : List.of(only.split(",", -1))) {
            final PlantedBug bug = new PlantedBug(home, name.contains("/") ? name : PlantedBug.NODES + name);
            final String retirement = bug.retirement();
            if (retirement != null) {
                out.println(name + ": " + retirement);
            } else if (count != null && !count.hasTime().getAsBoolean()) {
                out.println(name + ": the time is over, so this bug and the following ones were not planted");
                return areCaught ? 3 : 1;
            } else {
                areCaught &= isCaught(name, bug);
            }
        }
        return areCaught ? 0 : 1;
    }

    private List<String> names() throws IOException {
        return PlantedBug.all(home).stream()
                .map(PlantedBug::name)
                .filter(name -> name.startsWith(PlantedBug.NODES))
                .map(name -> name.substring(PlantedBug.NODES.length()))
                .toList();
    }

    private boolean isCaught(final String name, final PlantedBug bug) throws IOException, ReflectiveOperationException {
        final long beganNs = System.nanoTime();
        final FaultPlan plan = planOf(bug);
        final Mutant.Probe probe = bug.plant().probe(MutantHunt.class, "violated");
        final LongFunction<@Nullable String> run = seed -> {
            final RunSpec spec = specOf(plan, seed);
            watchdog.begin(() -> "with the bug " + name + ": " + spec.replay(), Watchdog.RUN_SECONDS);
            final Object property = probe.call(plan.name(), seed, spec.nodeCount());
            watchdog.end();
            return (String) property;
        };
        final SeedSearch search = count == null ? SeedSearch.find(run) : SeedSearch.count(count.seeds(), run);
        if (search.isCaught() && !isCleanWithout(name, specOf(plan, search.firstSeed()))) {
            return false;
        }
        final double seconds = (System.nanoTime() - beganNs) / 1e9;
        out.printf(Locale.ROOT, "%-42s plan %s: %s (%.1f s)%n", name, plan.name(), search, seconds);
        return search.isCaught();
    }

    private FaultPlan planOf(final PlantedBug bug) throws IOException {
        final FaultPlan chosen = count == null ? null : count.plan();
        if (chosen != null) {
            return chosen;
        }
        final String named = bug.plan();
        if (named == null) {
            throw new IllegalArgumentException("a bug names no plan: patch=" + bug.patch()
                    + "; add the line \"caught by: plan NAME\" to its head");
        }
        return FaultPlan.of(named);
    }

    private RunSpec specOf(final FaultPlan plan, final long seed) {
        return RunSpec.of(seed, plan, count != null && count.nodes() > 0 ? count.nodes() : plan.nodesOf(seed));
    }

    /** Repeats the run that found a bug without that bug. Prints the violation if there still is one. */
    private boolean isCleanWithout(final String name, final RunSpec spec) {
        if (cleanRuns.contains(spec.replay())) {
            return true;
        }
        watchdog.begin(spec::replay, Watchdog.RUN_SECONDS);
        final SimViolation violation = original.apply(spec).violation();
        watchdog.end();
        if (violation != null) {
            out.println(name + ": VIOLATED without the bug, too: " + violation.property() + "; see " + spec.replay());
            return false;
        }
        cleanRuns.add(spec.replay());
        return true;
    }

    /** Runs with the classes of the mutant. Returns the property that a run violates, or null. */
    static @Nullable String violated(final String plan, final long seed, final int nodes) {
        Logger.getLogger("io.balsa").setLevel(Level.OFF);
        final SimViolation violation =
                RunSpec.of(seed, FaultPlan.of(plan), nodes).run(RunTrace.NONE).violation();
        for (Throwable cause = violation; cause != null; cause = cause.getCause()) {
            // Only the patched files are compiled. Such an error ends every run, so it proves nothing about the plan.
            if (cause instanceof IncompatibleClassChangeError) {
                throw new IllegalArgumentException(
                        "a patch does not fit the other classes: cause=" + cause + "; patch its callers, too", cause);
            }
        }
        return violation == null ? null : violation.property();
    }
}
