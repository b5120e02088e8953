package io.balsa.bench;

import io.balsa.bench.election.ElectionRecord;
import io.balsa.bench.election.ElectionSweep;
import io.balsa.bench.report.election.ElectionReport;
import io.balsa.bench.report.election.ElectionTables;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Reproduces the election times of the Raft paper. */
@Command(
        name = "elections",
        description = {
            "Simulates thousands of elections with the consensus core, as in figure 16 of the Raft paper. Compares the"
                    + " results with the published curves. Time is simulated, so the same seed gives the same results on"
                    + " every machine.",
            "Exit codes: 0 done; 3 a file cannot be written; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ElectionsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--trials",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of simulated elections for each curve."
                    + " Curves without random timeouts use a tenth of this number. Default: ${DEFAULT-VALUE}.")
    private int trials;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed of all trials. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory for elections.json, elections.md and index.html. Default: results/elections.")
    private @Nullable Path output;

    private ElectionsCommand() {}

    @Override
    public Integer call() throws IOException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final Environment environment = EnvironmentReader.read(home, home, List.of());
        final ElectionRecord record = sweep().run(
                        environment.commit(), environment.dirty(), name -> System.out.println("elections: " + name));
        final ElectionTables tables = new ElectionTables(record);
        System.out.print("\n" + TextTables.render(tables.keyFigures()) + "\n" + TextTables.render(tables.lines()));
        final Path directory = output == null ? home.resolve("results").resolve("elections") : output;
        System.out.println("report: "
                + ElectionReport.write(directory, record).toAbsolutePath().normalize());
        return 0;
    }

    private ElectionSweep sweep() {
        try {
            return new ElectionSweep(trials, seed);
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--trials: " + e.getMessage(), e);
        }
    }
}
