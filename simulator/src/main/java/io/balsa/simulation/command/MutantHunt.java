package io.balsa.simulation.command;

import io.balsa.consensus.explorer.Mutant;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.run.RunSpec;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plants one bug after another, and runs simulations until each is found. A checker that never finds anything proves nothing. The run that
 * found a bug the last time comes first. A run counts only if it violates nothing without the bug.
 */
final class MutantHunt {
    /** Maximum number of runs in the search for a bug. */
    static final long MOST_RUNS = 1_000;

    /** Factor for the number of seeds that the last search needed. */
    private static final int PATIENCE = 5;

    private static final String LOG_BUGS = "log/";

    private final Path home;
    private final Path table;
    private final PrintStream out;
    private final List<FaultPlan> plans;
    private final Limits limits;
    private final int nodes;
    private final boolean afresh;
    private final Watchdog watchdog;
    /** The replay commands of the runs that are clean without a bug. One run often finds many bugs. */
    private final Set<String> cleanRuns = new HashSet<>();

    /**
     * The limits of the searches. They do not apply to known runs.
     *
     * @param mostRuns for one bug
     * @param hasTime whether another run may start
     */
    record Limits(long mostRuns, BooleanSupplier hasTime) {}

    /** The result of a hunt, from the best to the worst. */
    enum Outcome {
        FOUND(0),
        /** The known run has missed a bug, and the time for the search is over. */
        UNDECIDED(3),
        MISSED(1);

        final int exitCode;

        Outcome(final int exitCode) {
            this.exitCode = exitCode;
        }
    }

    /**
     * Prepares a search for planted bugs.
     *
     * @param home the checkout whose sources are copied and patched
     * @param plans plans for the search, used in turn
     * @param nodes number of nodes in the clusters; 0 lets the seed decide
     * @param afresh whether to search even if a run is known that finds the bug
     */
    MutantHunt(
            final Path home,
            final PrintStream out,
            final List<FaultPlan> plans,
            final int nodes,
            final Limits limits,
            final boolean afresh,
            final Watchdog watchdog) {
        this.home = home;
        this.out = out;
        this.plans = plans;
        this.limits = limits;
        this.nodes = nodes;
        this.afresh = afresh;
        this.watchdog = watchdog;
        table = tableOf(home);
    }

    /** Searches for the bugs in a list with commas, or for all of them; returns the worst outcome. */
    Outcome run(final @Nullable String only) throws IOException, ReflectiveOperationException {
        return run(only, spec -> spec.run(RunTrace.NONE));
    }

    /**
     * Like {@link #run(String)}.
     *
     * @param original executes a run without a planted bug
     */
    Outcome run(final @Nullable String only, final Function<RunSpec, RunResult> original)
            throws IOException, ReflectiveOperationException {
        final SortedMap<String, FoundBug> known = FoundBug.read(table);
        final Set<Outcome> outcomes = EnumSet.of(Outcome.FOUND);
        out.println(FoundBug.title());
        for (final String bug : only == null ? names(home) : List.of(only.split(",", -1))) {
            final long beganNs = System.nanoTime();
            final FoundBug before = known.get(bug);
            final FoundBug found = hunt(new Mutant(patchOf(home, bug), sourcesOf(home)), before);
            if (found == null && !limits.hasTime().getAsBoolean()) {
                out.println(bug + ": UNDECIDED, the time for a search is over; run scripts/simulate --mutation " + bug);
                outcomes.add(Outcome.UNDECIDED);
            } else if (found == null) {
                out.println(bug + ": NOT FOUND in runs=" + limits.mostRuns());
                outcomes.add(Outcome.MISSED);
            } else if (!isCleanWithout(bug, found, original)) {
                outcomes.add(Outcome.MISSED);
            } else {
                out.printf(Locale.ROOT, "%s (%.1f s)%n", found.row(bug), (System.nanoTime() - beganNs) / 1e9);
                if (!found.equals(before)) {
                    known.put(bug, found);
                    FoundBug.write(table, known);
                }
            }
        }
        return Collections.max(outcomes);
    }

    /** Repeats the run that found a bug without that bug. Prints the violation if there still is one. */
    private boolean isCleanWithout(
            final String bug, final FoundBug found, final Function<RunSpec, RunResult> original) {
        final RunSpec spec = RunSpec.of(found.seed(), FaultPlan.of(found.plan()), found.nodes());
        if (cleanRuns.contains(spec.replay())) {
            return true;
        }
        watchdog.begin(spec::replay, Watchdog.RUN_LOOKS);
        final SimViolation violation = original.apply(spec).violation();
        watchdog.end();
        if (violation != null) {
            out.println(bug + ": VIOLATED without the bug, too: " + violation.property() + "; see " + spec.replay());
            return false;
        }
        cleanRuns.add(spec.replay());
        return true;
    }

    /** Returns the names of all bugs, including those of the shared log that have a row in the table. */
    static List<String> names(final Path home) throws IOException {
        final Stream<String> ofLog =
                FoundBug.read(tableOf(home)).keySet().stream().filter(bug -> bug.startsWith(LOG_BUGS));
        return Stream.concat(namesIn(directoryOf(home)).stream(), ofLog)
                .sorted()
                .toList();
    }

    /** Returns the folders with the source files that a patch may change. */
    static Path[] sourcesOf(final Path home) {
        return new Path[] {home.resolve("consensus/src/main/java"), home.resolve("core/src/main/java")};
    }

    static Path patchOf(final Path home, final String bug) {
        return Mutant.patchOf(home, bug.startsWith(LOG_BUGS) ? bug : "nodes/" + bug);
    }

    /** Returns the names of the bugs with patches in a folder. */
    static List<String> namesIn(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".patch"))
                    .map(name -> name.substring(0, name.length() - ".patch".length()))
                    .sorted()
                    .toList();
        }
    }

    static Path directoryOf(final Path home) {
        return home.resolve("simulator/src/test/mutations/nodes");
    }

    static Path tableOf(final Path home) {
        return directoryOf(home).resolve("found.txt");
    }

    private @Nullable FoundBug hunt(final Mutant mutant, final @Nullable FoundBug before)
            throws IOException, ReflectiveOperationException {
        final Method probe =
                mutant.load(Probe.class.getName()).getMethod("violated", String.class, long.class, int.class);
        if (before != null) {
            final FoundBug still = afresh ? null : run(probe, before.plan(), before.seed(), before.nodes());
            if (still != null) {
                return still;
            }
            // Any change in the behaviour of nodes changes the run of that seed. If a plan needed many seeds before, it
            // will again, so it comes first.
            final FoundBug again = search(probe, List.of(FaultPlan.of(before.plan())), PATIENCE * before.seed());
            if (again != null) {
                return again;
            }
        }
        return search(probe, plans, limits.mostRuns());
    }

    private @Nullable FoundBug search(final Method probe, final List<FaultPlan> searched, final long runs)
            throws ReflectiveOperationException {
        for (long run = 0; run < runs && limits.hasTime().getAsBoolean(); run++) {
            final long seed = 1 + run / searched.size();
            final FaultPlan plan = searched.get((int) (run % searched.size()));
            final FoundBug found = run(probe, plan.name(), seed, nodes > 0 ? nodes : plan.nodesOf(seed));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private @Nullable FoundBug run(final Method probe, final String plan, final long seed, final int size)
            throws ReflectiveOperationException {
        watchdog.begin(
                () -> "with a bug planted: plan=" + plan + ", seed=" + seed + ", nodes=" + size, Watchdog.RUN_LOOKS);
        final Object property = probe.invoke(null, plan, seed, size);
        watchdog.end();
        return property == null ? null : new FoundBug(plan, seed, size, (String) property);
    }

    /** Runs with the classes of the mutant. It returns text, because its objects have different classes. */
    public static final class Probe {
        private Probe() {}

        /** Returns the property that a run violates, or null. */
        public static @Nullable String violated(final String plan, final long seed, final int nodes) {
            Logger.getLogger("io.balsa").setLevel(Level.OFF);
            final SimViolation violation = RunSpec.of(seed, FaultPlan.of(plan), nodes)
                    .run(RunTrace.NONE)
                    .violation();
            return violation == null ? null : violation.property();
        }
    }
}
