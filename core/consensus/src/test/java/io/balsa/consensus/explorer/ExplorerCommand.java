package io.balsa.consensus.explorer;

import io.balsa.testing.ScriptProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The command-line program of the explorer. */
public final class ExplorerCommand {
    private static final long PROGRESS_NS = 2_000_000_000L;

    private final PrintStream out;
    private final List<String> plans = new ArrayList<>(Plan.names());
    private int depth = 100;
    private int states = 5_000_000;
    private int nodes = 3;
    private @Nullable String mutation;
    private long toldNs = System.nanoTime();

    private ExplorerCommand(final PrintStream out) {
        this.out = out;
    }

    /** Runs the program. */
    public static void main(final String[] arguments) throws Exception {
        ScriptProgram.run("explore", arguments, () -> run(arguments));
    }

    /** Returns the exit code. */
    public static int run(final String[] arguments) throws Exception {
        final ExplorerCommand command = new ExplorerCommand(System.out);
        final String wrong = command.parse(arguments);
        if (!wrong.isEmpty()) {
            System.err.println("explore: " + wrong + "; see scripts/explore --help");
            return 2;
        }
        return command.mutation == null ? command.explore() : command.exploreMutant(arguments);
    }

    private String parse(final String[] arguments) {
        for (int i = 0; i < arguments.length; i += 2) {
            if (i + 1 == arguments.length) {
                return "an option needs a value: option=" + arguments[i];
            }
            final String value = arguments[i + 1];
            try {
                switch (arguments[i]) {
                    case "--plan" -> {
                        plans.clear();
                        plans.add(Plan.of(value, nodes).name());
                    }
                    case "--depth" -> depth = Integer.parseInt(value);
                    case "--states" -> states = Integer.parseInt(value);
                    case "--nodes" -> nodes = Integer.parseInt(value);
                    case "--mutation" -> mutation = value;
                    default -> {
                        return "no such option: option=" + arguments[i];
                    }
                }
            } catch (final NumberFormatException e) {
                return "not a number: option=" + arguments[i] + ", value=" + value;
            } catch (final IllegalArgumentException e) {
                return String.valueOf(e.getMessage());
            }
        }
        return nodes < 2 || nodes > 4 ? "nodes out of range: nodes=" + nodes + ", min=2, max=4" : "";
    }

    private int explore() {
        for (final String name : plans) {
            final Plan plan = Plan.of(name, nodes);
            final long beganNs = System.nanoTime();
            final Explorer.Result result =
                    new Explorer(plan, states, (at, count) -> progress(name, at, count)).explore(depth);
            final double seconds = (System.nanoTime() - beganNs) / 1e9;
            out.printf(
                    "%-12s states=%d states/s=%.0f depth=%d%s core-states=%d core-runs=%d %s%n",
                    name,
                    result.states(),
                    result.states() / seconds,
                    result.depth(),
                    result.complete() ? " (nothing beyond)" : "",
                    result.coreStates(),
                    result.coreRuns(),
                    result.violation() == null ? "ok" : "VIOLATED");
            if (result.violation() != null) {
                out.println(ScenarioScript.of(plan, result));
                return 1;
            }
        }
        return 0;
    }

    private void progress(final String plan, final int at, final long count) {
        final long nowNs = System.nanoTime();
        if (nowNs - toldNs >= PROGRESS_NS) {
            toldNs = nowNs;
            System.err.printf("%s: depth=%d states=%d%n", plan, at, count);
        }
    }

    /** Runs this program again with a core that contains a planted bug. */
    private int exploreMutant(final String[] arguments) throws IOException, ReflectiveOperationException {
        final List<String> rest = new ArrayList<>(List.of(arguments));
        final int at = rest.indexOf("--mutation");
        rest.subList(at, at + 2).clear();
        final Path home = Path.of(System.getProperty("balsa.home", "."));
        final Mutant mutant;
        try {
            mutant = new PlantedBug(home, mutation).plant();
        } catch (final IllegalArgumentException e) {
            System.err.println("explore: " + e.getMessage() + "; see scripts/explore --help");
            return 2;
        }
        final Object others = rest.toArray(new String[0]);
        return (int) Objects.requireNonNull(
                mutant.probe(ExplorerCommand.class, "run").call(others));
    }
}
