package io.balsa.bench;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.bench.turns.SnapshotTurns;
import io.balsa.bench.turns.SnapshotTurns.Round;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.history.Parts;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import io.balsa.kv.tools.NodeProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures how much a snapshot slows down the clients of a cluster. */
@Command(
        name = "snapshot",
        description = {
            "Measures how much a snapshot slows down clients. Fills three nodes with state and sends commands at a"
                    + " fixed rate, alternately with and without a snapshot. Prints how much the snapshot raises the"
                    + " 99.9th percentile of the latency.",
            "Exit codes: 0 measured; 3 a load failed, for example because it did not reach its rate,"
                    + " or no snapshot was written; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class SnapshotCommand implements Callable<Integer> {
    private static final double NS_PER_MS = 1e6;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--megabytes",
            paramLabel = "N",
            defaultValue = "1024",
            description = "Size of each node's state. Each node needs about five times this size on disk. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int megabytes;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Commands per second. Default: ${DEFAULT-VALUE}.")
    private int ratePerSecond;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "25",
            description = "Measured duration of each load. It must exceed the time to write the snapshot;"
                    + " see snapshot.write.bytes.per.second. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of rounds. Each round runs one load with a snapshot and one load without. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "quick",
            description =
                    "The profile for the node settings and the size of commands: a directory in profiles/. Default:"
                            + " ${DEFAULT-VALUE}.")
    private String profileName;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for the nodes' data during the run. The run measures the disk that holds this"
                    + " directory. Default: results/snapshots.")
    private @Nullable Path dataDirectory;

    private SnapshotCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (megabytes < 1 || ratePerSecond < 1 || rounds < 1 || !(seconds > 0)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "nothing to measure: --megabytes=" + megabytes + ", --rate=" + ratePerSecond + ", --seconds="
                            + seconds + ", --rounds=" + rounds);
        }
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final Profile profile = profile(home.resolve("profiles"));
        final Path results = home.resolve("results").resolve("snapshots");
        final Path data = dataDirectory == null ? results : dataDirectory;
        final NodeProfile nodes = withoutOwnSnapshots(profile.nodes());
        Files.createDirectories(data);
        final Environment environment = EnvironmentReader.read(home, data, nodes.jvmArguments());
        final RunDirectory files = RunDirectory.create(results, Instant.now(), profile.name(), environment.commit7());
        files.write(environment);
        final double plannedSeconds =
                ClusterTurns.warmupSeconds(profile.settings()) + 2 * rounds * (SnapshotTurns.WARMUP_SECONDS + seconds);
        System.out.printf(
                "%d rounds, up to %.0f s once the store is filled, raw latencies in %s%n",
                rounds, plannedSeconds, files.path());
        final Progress progress =
                new Progress(System.out, Terminal.isStandardOutput(), System::nanoTime, plannedSeconds);
        final Measured measured = measure(profile, nodes, files, data, progress);
        progress.finish();
        System.out.print("\n" + TextTables.render(table(measured.rounds())));
        System.out.printf(
                "%d MB of state, %s commands/s: a snapshot multiplies the p99.9 latency by %.2f (median of %d"
                        + " rounds)%n",
                megabytes,
                Format.count(ratePerSecond),
                Parts.median(
                        measured.rounds().stream().mapToDouble(Round::ratio).toArray()),
                rounds);
        measured.remarks().forEach(System.out::println);
        return 0;
    }

    private record Measured(List<Round> rounds, List<String> remarks) {}

    private Measured measure(
            final Profile profile,
            final NodeProfile nodes,
            final RunDirectory files,
            final Path data,
            final Progress progress)
            throws IOException, InterruptedException {
        final List<Round> measured = new ArrayList<>();
        final SnapshotTurns loads = new SnapshotTurns(files, ratePerSecond, seconds);
        try (ClusterTurns turns = new ClusterTurns(profile.settings(), data, progress)) {
            turns.start(List.of(new ClusterArm(
                    profile.name(), ClusterSpec.of(profile).withNodes(nodes), List.of(), files.nodes())));
            progress.phase("put %,d MB into the store".formatted(megabytes), 0);
            turns.round(arm -> SnapshotTurns.fill(arm.cluster(), megabytes));
            turns.warmUp(List.of(loads.load("warmup")));
            while (measured.size() < rounds) {
                final int number = measured.size() + 1;
                progress.phase("round " + number + " of " + rounds, 2 * (SnapshotTurns.WARMUP_SECONDS + seconds));
                measured.addAll(turns.round(arm -> loads.run(arm, number)).values());
            }
            return new Measured(measured, turns.remarks());
        }
    }

    /** Turns automatic snapshots off. Then only the leader writes snapshots, and only when the run requests them. */
    private static NodeProfile withoutOwnSnapshots(final NodeProfile nodes) {
        final Properties properties = new Properties();
        properties.putAll(nodes.nodeProperties());
        properties.setProperty("snapshot.entries", "0");
        return new NodeProfile(nodes.jvmArguments(), properties);
    }

    private Profile profile(final Path place) {
        try {
            return new ProfileCatalog(place).load(profileName);
        } catch (final ProfileException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private static Table table(final List<Round> rounds) {
        final Table table = new Table(
                "Response times in ms, without and with a snapshot being written",
                "round",
                "p50",
                "with",
                "p99",
                "with",
                "p99.9",
                "with",
                "ratio of p99.9");
        for (int i = 0; i < rounds.size(); i++) {
            final Round round = rounds.get(i);
            table.row(
                    Integer.toString(i + 1),
                    ms(round.without().p50Ns()),
                    ms(round.with().p50Ns()),
                    ms(round.without().p99Ns()),
                    ms(round.with().p99Ns()),
                    ms(round.without().p999Ns()),
                    ms(round.with().p999Ns()),
                    Format.digits(round.ratio()));
        }
        return table;
    }

    private static String ms(final long ns) {
        return Format.digits(ns / NS_PER_MS);
    }
}
