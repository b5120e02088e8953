package io.balsa.bench;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.tls.Conscrypt;
import io.balsa.bench.tls.Encryption;
import io.balsa.bench.tls.TlsCost;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.MarkdownTables;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures what TLS costs. */
@Command(
        name = "tls",
        description = {
            "Measures what TLS costs. Puts load on three clusters, one at a time. They use plain connections, the"
                    + " JDK's TLS, and Conscrypt's TLS. Prints rate, processor time and allocation. This takes about"
                    + " five minutes.",
            "Exit codes: 0 measured; 3 a load failed; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class TlsCommand implements Callable<Integer> {
    private static final int MOST_OUTSTANDING = 1 << 16;
    /** Unmeasured time at the start of a turn, in which the nodes connect again after their pause. */
    private static final double LEAD_SECONDS = 0.5;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            defaultValue = "256",
            description = "Number of commands that are outstanding at any time. Default: ${DEFAULT-VALUE}.")
    private int outstanding;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "3",
            description = "Measured duration of each load. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "9",
            description = "Number of rounds. Each round measures every cluster once. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "quick",
            description = "The profile for the node settings, the size of commands and the warm-up: a directory in"
                    + " profiles/. Default: ${DEFAULT-VALUE}.")
    private String profileName;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory for the results, and for the nodes' data during the run. The benchmark measures"
                    + " the disk of this directory. Default: results/tls.")
    private @Nullable Path output;

    private TlsCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (outstanding < 1 || outstanding > MOST_OUTSTANDING || rounds < 1 || !(seconds >= 0.1 && seconds <= 3600)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "out of range: --outstanding=" + outstanding + ", --seconds=" + seconds + ", --rounds=" + rounds
                            + "; use 1 to " + MOST_OUTSTANDING + " commands, 0.1 to 3600 seconds, and 1 round or more");
        }
        final Profile profile = profile();
        final Set<Encryption> kinds = EnumSet.allOf(Encryption.class);
        final boolean isLocal = Topology.of(profile.settings()).hosts().isEmpty();
        (isLocal ? Conscrypt.problem() : Optional.of("Conscrypt is not set up on other hosts")).ifPresent(problem -> {
            kinds.remove(Encryption.CONSCRYPT);
            System.out.println(problem + "; measuring without it");
        });
        Files.createDirectories(output());
        final Environment environment =
                EnvironmentReader.read(home(), output(), profile.nodes().jvmArguments());
        final RunDirectory files = RunDirectory.create(output(), Instant.now(), profile.name(), environment.commit7());
        files.write(environment);
        final Table table = measure(profile, kinds, files).table(outstanding);
        System.out.print("\n" + TextTables.render(table));
        Files.writeString(files.path().resolve("table.txt"), TextTables.render(table, Integer.MAX_VALUE));
        Files.writeString(files.path().resolve("report.md"), MarkdownTables.render(table));
        return 0;
    }

    private static Path home() {
        return Path.of(System.getProperty("balsa.home", ""));
    }

    private Path output() {
        return output == null ? home().resolve("results").resolve("tls") : output;
    }

    private TlsCost measure(final Profile profile, final Set<Encryption> kinds, final RunDirectory files)
            throws IOException, InterruptedException {
        final double plannedSeconds =
                kinds.size() * (ClusterTurns.warmupSeconds(profile.settings()) + rounds * (LEAD_SECONDS + seconds));
        System.out.printf("%d rounds, up to %.0f s, raw latencies in %s%n", rounds, plannedSeconds, files.path());
        final Progress progress =
                new Progress(System.out, Terminal.isStandardOutput(), System::nanoTime, plannedSeconds);
        final List<Map<Encryption, TlsCost.Turn>> measured = new ArrayList<>();
        final List<ClusterArm> arms = new ArrayList<>();
        for (final Encryption encryption : kinds) {
            arms.add(encryption.arm(ClusterSpec.of(profile), files.nodes()));
        }
        try (ClusterTurns turns = new ClusterTurns(profile.settings(), output(), progress)) {
            turns.start(arms);
            turns.warmUp(List.of(load("warmup")));
            while (measured.size() < rounds) {
                final int number = measured.size() + 1;
                progress.phase("round " + number + " of " + rounds, arms.size() * (LEAD_SECONDS + seconds));
                final Map<Encryption, TlsCost.Turn> round = new EnumMap<>(Encryption.class);
                turns.round(arm -> arm.measure(load(arm.name() + "-" + number), files)
                                .sustained())
                        .forEach((name, turn) -> round.put(
                                Encryption.ofArm(name),
                                new TlsCost.Turn(
                                        turn.sent().commandsPerSecond(),
                                        turn.nodeMicrosPerCommand(),
                                        turn.perCommand(turn.used().nodes().leaderAllocatedBytes()))));
                measured.add(round);
            }
            progress.finish();
            turns.remarks().forEach(System.out::println);
        }
        return new TlsCost(measured);
    }

    private LoadSpec load(final String name) {
        return new LoadSpec(name, outstanding, null, LEAD_SECONDS, seconds);
    }

    private Profile profile() {
        try {
            return new ProfileCatalog(home().resolve("profiles")).load(profileName);
        } catch (final ProfileException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }
}
