package io.balsa.bench;

import io.balsa.bench.start.ScriptedCluster;
import io.balsa.compare.history.Parts;
import io.balsa.tools.CommandLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares the start-up times of this build with those of another build. */
@Command(
        name = "start",
        description =
                "Measures the start of three nodes, one 'cluster get', and a restart after kill -9, in turns with another build."
                        + " Takes about three minutes, and needs 5 GB of disk for a million keys.",
        mixinStandardHelpOptions = true)
final class StartCommand implements Callable<Integer> {
    private static final int CALLS = 3;

    private final Path home = Path.of(System.getProperty("balsa.home", ""));

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "Checkout or package of the other build. Default: this build, which shows the noise.")
    private Path other = home;

    @Option(names = "--pairs", paramLabel = "COUNT", description = "Turns of each build. Default: ${DEFAULT-VALUE}.")
    private int pairs = 5;

    @Option(
            names = "--keys",
            paramLabel = "COUNT",
            description = "Keys at the restart; 0 for no restart. Default: ${DEFAULT-VALUE}.")
    private int keys = 1_000_000;

    private StartCommand() {}

    @Override
    public Integer call() throws IOException {
        CommandLines.checkAtLeast("--pairs", pairs, 1);
        CommandLines.checkAtLeast("--keys", keys, 0);
        progress("preparing both builds");
        final List<Path> builds = List.of(ScriptedCluster.prepare(other), ScriptedCluster.prepare(home));
        final double[][] starts = new double[2][pairs];
        final double[][] calls = new double[2][pairs * CALLS];
        for (int turn = 0; turn < 2 * pairs; turn++) {
            progress("start " + (turn + 1) + " of " + 2 * pairs);
            try (ScriptedCluster cluster = new ScriptedCluster(builds.get(buildOf(turn)))) {
                starts[buildOf(turn)][turn / 2] = cluster.time("start");
                cluster.time("put", "city", "Lisbon");
                for (int call = 0; call < CALLS; call++) {
                    calls[buildOf(turn)][turn / 2 * CALLS + call] = cluster.time("get", "city");
                }
            }
        }
        final String restarts = keys == 0 ? "" : row(String.format("restart, %,d keys", keys), restarts(builds));
        spec.commandLine()
                .getOut()
                .printf("%-26s %8s %8s   %s%n", "medians", "other", "this", "ratio (lowest to highest pair)")
                .append(row("cluster start", starts))
                .append(row("cluster get", calls))
                .append(restarts)
                .flush();
        return 0;
    }

    private double[][] restarts(final List<Path> builds) throws IOException {
        final double[][] seconds = new double[2][pairs];
        try (ScriptedCluster first = new ScriptedCluster(builds.get(0));
                ScriptedCluster second = new ScriptedCluster(builds.get(1))) {
            final List<ScriptedCluster> clusters = List.of(first, second);
            for (final ScriptedCluster cluster : clusters) {
                progress(String.format("writing %,d keys", keys));
                cluster.time("start");
                cluster.fill(keys);
                cluster.kill();
            }
            for (int turn = 0; turn < 2 * pairs; turn++) {
                progress("restart " + (turn + 1) + " of " + 2 * pairs);
                final ScriptedCluster cluster = clusters.get(buildOf(turn));
                seconds[buildOf(turn)][turn / 2] = cluster.restart(keys);
                cluster.kill();
            }
        }
        return seconds;
    }

    /** The order is 0 1, 1 0, 0 1, so that a drift of the machine favours neither build. */
    static int buildOf(final int turn) {
        return (turn + 1) / 2 % 2;
    }

    /** @param seconds the times of the other build and of this build, pair by pair */
    static String row(final String name, final double[][] seconds) {
        final double[] ratios = IntStream.range(0, seconds[0].length)
                .mapToDouble(pair -> seconds[1][pair] / seconds[0][pair])
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT,
                "%-26s %6.2f s %6.2f s   %.2f (%.2f to %.2f)%n",
                name,
                Parts.median(seconds[0]),
                Parts.median(seconds[1]),
                Parts.median(ratios),
                ratios[0],
                ratios[ratios.length - 1]);
    }

    private void progress(final String text) {
        spec.commandLine().getErr().println(text);
    }
}
