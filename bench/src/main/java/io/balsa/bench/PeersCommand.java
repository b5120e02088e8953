package io.balsa.bench;

import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.PeersRun;
import io.balsa.bench.peers.scenario.Scenarios;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.profile.ProfileOptions;
import io.balsa.bench.report.peers.HeadlineTable;
import io.balsa.bench.report.peers.PeersPage;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares Balsa with other replicated systems. */
@Command(
        name = "peers",
        description = {
            "Compares Balsa with other replicated systems. Each system runs as processes on this machine, or on"
                    + " --hosts. The systems take turns and get the same loads. Writes tables and a page with all ratios,"
                    + " including those where Balsa is slower.",
            "The first run builds the adapters and downloads the systems. Install etcd and PostgreSQL yourself:"
                    + " apt-get install etcd-server postgresql.",
            "Exit codes: 0 measured; 3 fewer than two systems could be measured, or a load of --ranges, --placement or"
                    + " --large-state failed; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class PeersCommand implements Callable<Integer> {
    private static final Path MEMORY = Path.of("/dev/shm");

    @Spec
    private CommandSpec spec;

    @Mixin
    private Scenarios scenarios;

    @Mixin
    private ProfileOptions profile;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Parent of the directory for the results of this run. Default: results/peers.")
    private @Nullable Path output;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Directory for the nodes' data during the run. Default: the directory of --output, or /dev/shm"
                            + " with --mode memory.")
    private @Nullable Path dataDirectory;

    private PeersCommand() {}

    /** Makes the profile supply the command's defaults. */
    static void useProfile(final CommandLine command) {
        command.setDefaultValueProvider(command.<PeersCommand>getCommand().profile);
    }

    /** Checks the parsed options, and returns their plan. */
    PeersPlan plan(final Path home) throws IOException {
        try {
            profile.check(spec);
        } catch (final ProfileException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        return scenarios.plan(home);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final PeersPlan plan = plan(home);
        final Path runs = output == null ? home.resolve("results").resolve("peers") : output;
        Files.createDirectories(runs);
        final Path data = dataDirectory != null ? dataDirectory : plan.durable() ? runs : MEMORY;
        Files.createDirectories(data);
        scenarios.checkSpace(data);
        final Environment environment = EnvironmentReader.read(home, data, PeerSetup.JVM_FLAGS);
        if (plan.hosts().names().isEmpty() && environment.dataDisk().inMemory() == plan.durable()) {
            throw new ParameterException(
                    spec.commandLine(),
                    (plan.durable()
                                    ? "--mode durable: the data would be in memory"
                                    : "--mode memory: the data would be on a disk")
                            + ": folder=" + data + "; choose another directory with --data-dir");
        }
        final Instant startedAt = Instant.now();
        final PeersDirectory directory =
                PeersDirectory.create(runs, startedAt, scenarios.topic() + "-" + environment.commit7());
        directory.write(environment);
        System.out.printf(
                "%s, up to %.0f minutes, results in %s%n",
                String.join(", ", plan.systems()), Math.ceil(plan.plannedSeconds() / 60), directory.path());
        final Progress progress =
                new Progress(System.out, Terminal.isStandardOutput(), System::nanoTime, plan.plannedSeconds());
        new PeersRun(plan, scenarios.modules(home), directory, progress, startedAt).execute(data);
        return tell(directory);
    }

    /** Prints the results of a run, writes its report, and returns the exit code. */
    static int tell(final PeersDirectory directory) throws IOException {
        final PeersRecord run = directory.read();
        final HeadlineTable headline = new HeadlineTable(run);
        Files.writeString(directory.table(), headline.markdown(directory.readEnvironment()));
        System.out.println();
        headline.tables().forEach(table -> System.out.print(TextTables.render(table)));
        System.out.println(headline.caption());
        run.warmups().forEach(System.out::println);
        run.unreachedLoads().forEach(System.out::println);
        System.out.println("systems measured: " + run.measured().size() + " of "
                + run.plan().systems().size());
        run.withoutFigures()
                .forEach(system -> System.out.println("not measured: " + system.system() + ": " + system.reason()));
        final List<String> failures = run.plan().hasRanges() || run.plan().hasEvents() ? run.failures() : List.of();
        failures.forEach(System.out::println);
        final Path page = PeersPage.write(directory);
        System.out.println("for a README: " + directory.table().toAbsolutePath().normalize());
        System.out.println("report: " + page.toAbsolutePath().normalize());
        final boolean isComparison =
                run.plan().systems().size() > 1 && !run.plan().hasEvents();
        final long measured = run.measured().stream()
                .map(name -> run.plan().isBalsa(name) ? run.plan().balsa() : name)
                .distinct()
                .count();
        return failures.isEmpty() && measured >= (isComparison ? 2 : 1) ? 0 : Main.EXIT_INVALID;
    }
}
