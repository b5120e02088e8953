package io.balsa.simulation.command;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.run.FailureReport;
import io.balsa.simulation.run.RunSpec;
import io.balsa.simulation.run.Shrinker;
import io.balsa.simulation.scale.FleetRun;
import io.balsa.simulation.scale.ScaleRun;
import io.balsa.testing.ScriptProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command-line program of the simulator. */
public final class SimulateCommand {
    private static final long PROGRESS_NS = 5_000_000_000L;
    private static final double MINUTE_NS = 60e9;
    private static final Logger NODE_EVENTS = Logger.getLogger("io.balsa");

    private final PrintStream out;
    private final long beganNs = System.nanoTime();
    private final Map<String, Violated> violated = new LinkedHashMap<>();
    private final Watchdog watchdog = Watchdog.start(SimulateCommand::giveUp);

    @Option(names = "--seed")
    private long firstSeed = 1;

    @Option(names = "--seeds")
    private long seedCount = Long.MAX_VALUE;
    /** 0 if not given. */
    @Option(names = "--minutes")
    private double minutes;

    @Option(names = "--plan")
    private @Nullable FaultPlan onlyPlan;

    @Option(names = "--intensity")
    private double intensity = 1;

    @Option(names = "--nodes")
    private int nodes;

    @Option(names = "--hosts", split = ",")
    private List<Integer> hostCounts = new ArrayList<>();

    @Option(names = "--pages")
    private Path pages = Path.of(System.getProperty("balsa.home", "."), "target", "simulations");

    @Option(names = "--show")
    private @Nullable ShowCases show;

    @Option(names = "--go-on")
    private boolean goesOn;

    @Option(names = "--afresh")
    private boolean afresh;

    @Option(names = "--mutations")
    private boolean mutations;

    @Option(names = "--mutation")
    private @Nullable String mutation;

    @Option(names = "--faults")
    private @Nullable String faultList;

    private List<FaultPlan> plans = List.of();
    private boolean traced;
    private boolean oneSeed;
    private long seeds;
    private long runs;
    private long simulatedNs;
    private long messages;
    private long toldNs = beganNs;

    /** Number of violations of a property, and the first run with one. */
    private record Violated(int count, RunSpec first) {
        private Violated more() {
            return new Violated(count + 1, first);
        }
    }

    private SimulateCommand(final PrintStream out) {
        this.out = out;
    }

    /** Runs the program. */
    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run("simulate", arguments, () -> run(arguments, System.out));
    }

    /** Returns the exit code. */
    static int run(final String[] arguments, final PrintStream out) throws IOException, ReflectiveOperationException {
        final SimulateCommand command = new SimulateCommand(out);
        try {
            command.check(new CommandLine(command)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .registerConverter(FaultPlan.class, FaultPlan::of)
                    .registerConverter(ShowCases.class, ShowCases::of)
                    .parseArgs(arguments));
        } catch (final ParameterException e) {
            return refuse(e.getCause() instanceof IllegalArgumentException bad ? bad.getMessage() : e.getMessage());
        } catch (final NumberFormatException e) {
            return refuse("not a list of numbers: faults=" + command.faultList);
        } catch (final IllegalArgumentException e) {
            return refuse(e.getMessage());
        }
        NODE_EVENTS.setLevel(Level.OFF);
        if (!command.hostCounts.isEmpty()) {
            return command.plans.size() == 1 && command.plans.get(0).hasPlacement()
                    ? command.runFleets()
                    : command.countCosts();
        }
        if (command.show != null) {
            out.println(command.show.write(command.pages));
            return 0;
        }
        return command.mutations ? command.huntMutants() : command.simulate();
    }

    private static int refuse(final @Nullable String what) {
        System.err.println("simulate: " + what + "; see scripts/simulate --help");
        return 2;
    }

    private void check(final ParseResult given) {
        oneSeed = given.hasMatchedOption("--seed");
        traced = given.hasMatchedOption("--pages");
        mutations |= mutation != null;
        plans = (onlyPlan == null ? FaultPlan.all() : List.of(onlyPlan))
                .stream().map(plan -> plan.withIntensity(intensity)).toList();
        require(seedCount >= 1, "seeds out of range: seeds=" + seedCount + ", min=1");
        require(
                minutes > 0 || !given.hasMatchedOption("--minutes"),
                "minutes out of range: minutes=" + minutes + ", above=0");
        require(
                (nodes >= 1 && nodes <= RunSpec.MOST_NODES) || !given.hasMatchedOption("--nodes"),
                "nodes out of range: nodes=" + nodes + ", min=1, max=" + RunSpec.MOST_NODES);
        hostCounts.forEach(hosts -> require(
                hosts >= ScaleRun.LEAST_HOSTS && hosts <= ScaleRun.MOST_HOSTS,
                "hosts out of range: hosts=" + hosts + ", min=" + ScaleRun.LEAST_HOSTS + ", max="
                        + ScaleRun.MOST_HOSTS));
        require(
                !mutations || intensity == 1,
                "planted bugs are looked for in the plans as they are: --mutations takes no --intensity");
        require(!mutations || !oneSeed, "planted bugs are looked for from seed 1 on: --mutations takes no --seed");
        if (faultList != null) {
            require(
                    oneSeed && onlyPlan != null,
                    "which faults there are follows from seed and plan: --faults needs --seed and --plan");
            // This fails for a fault that the run does not have.
            spec(firstSeed, plans.get(0)).faults();
        }
    }

    private static void require(final boolean condition, final String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    private int simulate() throws IOException {
        if (minutes == 0 && seedCount == Long.MAX_VALUE) {
            if (oneSeed) {
                seedCount = 1;
            } else {
                minutes = 1;
            }
        }
        for (long i = 0; i < seedCount; i++) {
            for (final FaultPlan plan : plans) {
                if (!hasTime()) {
                    return sumUp();
                }
                if (!holds(spec(firstSeed + i, plan)) && !goesOn) {
                    return 1;
                }
            }
            seeds++;
        }
        return sumUp();
    }

    private boolean hasTime() {
        return minutes == 0 || System.nanoTime() - beganNs <= minutes * MINUTE_NS;
    }

    private int sumUp() {
        tell("done");
        violated.forEach((property, found) -> out.printf(
                "VIOLATED  %d times: %s; first by %s%n",
                found.count(), property, found.first().replay()));
        return violated.isEmpty() ? 0 : 1;
    }

    private int runFleets() {
        for (final int hosts : hostCounts) {
            final SimViolation violation = new FleetRun(firstSeed, hosts)
                    .run(line -> out.println("hosts=" + hosts + " " + line))
                    .violation();
            if (violation != null) {
                out.println("VIOLATED  " + violation.getMessage());
                return 1;
            }
        }
        return 0;
    }

    private int countCosts() {
        try {
            ScaleRun.print(firstSeed, hostCounts, out, System.err);
            return 0;
        } catch (final SimViolation violation) {
            out.println("VIOLATED  " + violation.getMessage());
            return 1;
        }
    }

    private static void giveUp(final String hang) {
        System.out.print(hang);
        System.out.flush();
        Runtime.getRuntime().halt(1);
    }

    private RunSpec spec(final long seed, final FaultPlan plan) {
        final RunSpec whole = RunSpec.of(seed, plan, nodes > 0 ? nodes : plan.nodesOf(seed));
        return faultList == null ? whole : whole.with(RunSpec.parseFaults(faultList));
    }

    private boolean holds(final RunSpec spec) throws IOException {
        watchdog.begin(spec::replay, Watchdog.RUN_SECONDS);
        final RunResult result = spec.run(RunTrace.NONE);
        watchdog.end();
        runs++;
        simulatedNs += result.simulatedNs();
        messages += result.messages();
        if (System.nanoTime() - toldNs > PROGRESS_NS) {
            toldNs = System.nanoTime();
            tell("seed=" + spec.seed() + " plan=" + spec.plan().name());
        }
        final SimViolation violation = result.violation();
        if (violation == null) {
            if (traced && oneSeed) {
                out.println(RunFiles.writeAll(pages, spec));
            }
            return true;
        }
        final Violated before = violated.get(violation.property());
        violated.put(violation.property(), before == null ? new Violated(1, spec) : before.more());
        if (before == null) {
            explain(spec, violation);
        }
        return false;
    }

    private void explain(final RunSpec spec, final SimViolation violation) throws IOException {
        watchdog.begin(() -> "while it is shrunk: " + spec.replay(), Watchdog.SHRINK_SECONDS);
        final RunSpec small = Shrinker.shrink(spec, violation.property());
        out.print(FailureReport.of(spec, violation, small));
        out.println("page      " + RunFiles.writeAll(pages, small));
        watchdog.end();
    }

    private void tell(final String where) {
        final double seconds = (System.nanoTime() - beganNs) / 1e9;
        out.printf(
                "%s: seeds=%d seeds/s=%.1f runs=%d runs/s=%.1f simulated-s/s=%.0f messages/s=%.0f%n",
                where, seeds, seeds / seconds, runs, runs / seconds, simulatedNs / 1e9 / seconds, messages / seconds);
    }

    private int huntMutants() throws IOException, ReflectiveOperationException {
        final MutantHunt.Count count = new MutantHunt.Count(
                seedCount == Long.MAX_VALUE ? SeedSearch.MOST_SEEDS : seedCount,
                plans.size() == 1 ? plans.get(0) : null,
                nodes,
                this::hasTime);
        try {
            final Path home = Path.of(System.getProperty("balsa.home", "."));
            return new MutantHunt(home, out, afresh ? count : null, watchdog, spec -> spec.run(RunTrace.NONE))
                    .run(mutation);
        } catch (final IllegalArgumentException e) {
            return refuse(e.getMessage());
        }
    }
}
