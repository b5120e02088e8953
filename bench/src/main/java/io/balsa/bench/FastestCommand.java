package io.balsa.bench;

import io.balsa.bench.compare.FastestCommit;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.SideBySide;
import io.balsa.compare.build.Commits;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.report.comparison.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares this work tree with the fastest commit so far. */
@Command(
        name = "fastest",
        description = {
            "Compares clusters of this work tree and of the commit in results/fastest.txt, as compare --load does. The"
                    + " loads have 1, 256 and 4,096 outstanding commands, and the margin is 5%%.",
            "The command writes the current commit to that file if the result is PASS, a figure is IMPROVED, no"
                    + " figure is certainly worse, and the work tree has no local changes.",
            "Exit codes: 0 PASS; 1 REGRESSED; 2 cannot tell; 3 the comparison is invalid; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class FastestCommand implements Callable<Integer> {
    private static final String PROFILE = "quick";
    private static final String MARGIN_PERCENT = "5";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            defaultValue = "60",
            description = "Time limit for measuring. Default: ${DEFAULT-VALUE}.")
    private double minutes;

    @Option(names = "--resume", description = "Continue the latest comparison of the same two builds.")
    private boolean resumes;

    private FastestCommand() {}

    /** There are no options for loads, settings or the margin, because these decide which commit is the fastest. */
    private Profile profile(final Path home) throws ProfileException {
        final Profile usual = new ProfileCatalog(home.resolve("profiles")).load(PROFILE);
        try {
            return new Profile(
                    usual.name(),
                    usual.settings()
                            .with(BenchSetting.TURNS_LOADS, FastestCommit.LOADS)
                            .with(BenchSetting.TURNS_MARGIN, MARGIN_PERCENT)
                            .with(BenchSetting.COMPARE_MINUTES, Double.toString(minutes)),
                    usual.nodes());
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--minutes: " + e.getMessage(), e);
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ProfileException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final Profile profile = profile(home);
        final FastestCommit fastest = new FastestCommit(home.resolve("results").resolve("fastest.txt"));
        final String commit = fastest.read();
        if (!new Commits(home).has(commit)) {
            throw new IOException(
                    "the history lacks the fastest commit: commit=" + commit + "; run git fetch --unshallow");
        }
        final Path folder = Files.createDirectories(home.resolve("results").resolve("comparisons"));
        final Comparisons comparisons = new Comparisons(Suite.find(home, folder), profile, folder, new SharedOptions());
        final Arm armA = comparisons.build("A", commit);
        final Arm armB = comparisons.build("B", Commits.HERE);
        // A PASS is certain long before a gain is, so it does not end the comparison.
        final SideBySide.Found found = comparisons
                .ofClusters()
                .until((soFar, loads) -> LoadComparison.isDecided(soFar, loads)
                        && (Standing.of(soFar) != Standing.PASS || FastestCommit.isBeaten(soFar)))
                .compare(
                        ComparisonRecord.Kind.BRANCHES,
                        Comparisons.words("fastest", armA, armB),
                        comparisons.cluster(armA),
                        comparisons.cluster(armB),
                        resumes);
        final int code = ComparisonOutcome.conclude(home, found);
        System.out.println(fastest.update(found.record()));
        return code;
    }
}
