package io.balsa.bench;

import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.report.tuning.TuningConsole;
import io.balsa.bench.report.tuning.TuningPage;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.tune.Goal;
import io.balsa.bench.tune.Objective;
import io.balsa.bench.tune.TuneRun;
import io.balsa.bench.tune.TuneRun.TuneRequest;
import io.balsa.bench.tune.TuningDirectory;
import io.balsa.bench.tune.TuningRecord;
import io.balsa.compare.comparison.Baseline;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.platform.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Searches for the best settings on this machine. */
@Command(
        name = "tune",
        description = {
            "Searches for better node settings and JVM flags, on clusters of three processes. First it"
                    + " measures the effect of each change. Then it compares combinations of the best changes."
                    + " Finally, it compares the winner with the original profile in new processes."
                    + " That ends early if the lead is too small to be proven.",
            "The search covers: the garbage collector; huge pages; whether a separate thread syncs the log;"
                    + " whether a leader waits for its own sync; how long an idle thread polls for work;"
                    + " the maximum work per duty cycle; the maximum size of a message; how many messages to a follower"
                    + " may be unacknowledged; the length of a log segment; and when followers learn of commits."
                    + " The log's method of writing to disk is fixed; WriteWayBenchmark compares the alternatives.",
            "A new profile is written only if it is clearly better on the objective and not worse on any other figure."
                    + " But with balanced, a higher throughput may cost processor time."
                    + " Otherwise the original profile remains the best one. The search never changes sync.policy, which"
                    + " decides what an acknowledgement guarantees.",
            "Exit codes: 0 a better profile was written; 2 no better profile was found; 3 the measurement"
                    + " failed; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class TuneCommand implements Callable<Integer> {
    private static final double FEWEST_MINUTES = 5;
    private static final double MOST_MINUTES = 1_440;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            defaultValue = "" + TuneRun.DEFAULT_MINUTES,
            description =
                    "Approximate duration of the search, at least 5 minutes. A longer search finds smaller"
                            + " differences. One below the default may leave out JVM flags and some settings. Default: ${DEFAULT-VALUE}.")
    private double minutes;

    @Option(
            names = "--objective",
            paramLabel = "WORD",
            description = {
                "What to improve. throughput: commands per second when many commands are outstanding;"
                        + " p99.9: the 99.9th percentile of the response time at a fixed rate; cpu:"
                        + " processor time per command at that rate; balanced: all three; p99: the 99th percentile at that rate,"
                        + " even if it costs throughput or processor time. Default: balanced, or p99 with --p99."
            })
    private @Nullable String objective;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "The fixed rate, per second. Default: 30 percent of the throughput.")
    private @Nullable Integer rate;

    @Option(
            names = "--p99",
            paramLabel = "MS",
            description = "The goal for the 99th percentile at --rate, in milliseconds."
                    + " The exit code is then 0 if the best profile meets it, and 2 if not.")
    private @Nullable Double p99Ms;

    @Mixin
    private WorkloadOptions workload;

    @Mixin
    private TopologyOptions topology;

    @Option(
            names = "--from",
            paramLabel = "PROFILE",
            defaultValue = "default",
            description = "The profile to improve. Default: ${DEFAULT-VALUE}.")
    private String from;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "tuned",
            description = "The profile to write. Default: ${DEFAULT-VALUE}.")
    private String name;

    @Option(names = "--force", description = "Replace the profile named by --name, if it exists.")
    private boolean force;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of the random order of trials. Default: a new seed, which the search prints.")
    private @Nullable Long seed;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Parent directory for the results of this search. Default: results/tunings.")
    private @Nullable Path output;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Directory for the nodes' data during the search. The settings are tuned for the disk that holds"
                            + " this directory. Default: the directory of --output.")
    private @Nullable Path dataDirectory;

    @Option(names = "--profiles", paramLabel = "DIR", description = "Directory of the profiles. Default: profiles.")
    private @Nullable Path profiles;

    private TuneCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final TuneRequest request = request(profiles == null ? home.resolve("profiles") : profiles);
        final Path tunings = output == null ? home.resolve("results").resolve("tunings") : output;
        final Path data = dataDirectory == null ? tunings : dataDirectory;
        Files.createDirectories(tunings);
        Files.createDirectories(data);
        final Instant startedAt = Instant.now();
        final Profile profile = request.from();
        final Environment environment =
                EnvironmentReader.read(home, data, profile.nodes().jvmArguments());
        final RunDirectory files =
                RunDirectory.create(tunings, startedAt, request.objective().word(), environment.commit7());
        System.out.printf(
                "tuning profile %s for the objective %s, --minutes %.0f, --seed %d, results in %s%n",
                profile.name(), request.objective().word(), minutes, request.seed(), files.path());
        System.out.print(SettingsText.ofNodes(profile.nodes()));
        final TuningRecord tuning = new TuneRun(
                        request, environment, files, data, startedAt, System.out, Terminal.isStandardOutput())
                .execute();
        System.out.println();
        System.out.print(TuningConsole.render(tuning));
        final Path page = TuningPage.write(TuningDirectory.in(files));
        System.out.println();
        System.out.println("report: " + page.toAbsolutePath().normalize());
        return exitCode(tuning);
    }

    /** Returns the exit code of a search. */
    static int exitCode(final TuningRecord tuning) {
        return Objects.requireNonNullElse(tuning.goalMet(), tuning.promoted()) ? 0 : Main.EXIT_UNDECIDED;
    }

    private TuneRequest request(final Path place) {
        if (!(minutes >= FEWEST_MINUTES && minutes <= MOST_MINUTES)) {
            throw wrong("--minutes: found=" + minutes + ", expected=5 to 1440; a shorter search cannot find anything");
        }
        if (rate != null && rate < 1) {
            throw wrong("--rate: found=" + rate + ", expected=1 or more");
        }
        if (p99Ms != null && (rate == null || !(p99Ms > 0))) {
            throw wrong("--p99: found=" + p99Ms + ", expected=milliseconds above 0, together with --rate");
        }
        final Goal goal = new Goal(rate == null ? 0 : rate, p99Ms == null ? 0 : p99Ms);
        final Objective wanted = Objective.of(Objects.requireNonNullElse(objective, p99Ms == null ? "balanced" : "p99"))
                .orElseThrow(() ->
                        wrong("--objective: unknown: found=" + objective + ", expected=one of " + Objective.words()));
        if (!Baseline.isName(name)) {
            throw wrong("--name: not a valid name: found=" + name + ", expected=letters, digits, '.', '_', '-'");
        }
        if (!force && Files.exists(place.resolve(name))) {
            throw wrong("--name: the profile already exists: " + place.resolve(name)
                    + "; choose another name, or use --force to let a better profile replace it");
        }
        try {
            final Profile profile = topology.applyTo(workload.applyTo(new ProfileCatalog(place).load(from)));
            final long drawn = seed == null ? System.nanoTime() >>> 8 & 0xFFFF_FFFFL : seed;
            return new TuneRequest(profile, name, wanted, goal, minutes, drawn, place);
        } catch (final ProfileException e) {
            throw wrong("--from: " + e.getMessage());
        }
    }

    private ParameterException wrong(final String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
