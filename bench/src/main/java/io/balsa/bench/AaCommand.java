package io.balsa.bench;

import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.jmh.Handicap;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.SideBySide;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.NoiseStore;
import io.balsa.compare.comparison.RecordedArms;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.comparison.DetectionCurve;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Replay;
import io.balsa.compare.verdict.Replay.Answers;
import io.balsa.compare.verdict.Starts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares this build with itself. */
@Command(
        name = "aa",
        description = {
            "Compares this build with itself, to check whether comparisons on this machine can be trusted. The results"
                    + " are saved in results/aa.",
            "With --record, it also runs a third build that is 10%% slower,"
                    + " and uses 140 forks (JVMs) of each build. It then simulates ten-minute comparisons with"
                    + " these results, and shows how often their verdict is right.",
            "With --load, it compares two clusters, and always simulates such comparisons. The results stay in"
                    + " results/comparisons. Then --record only changes the default duration to an hour.",
            "Exit codes: 0 done; 1 identical code got the verdict REGRESSED;"
                    + " 3 the comparison is invalid; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class AaCommand implements Callable<Integer> {
    /**
     * Number of blocks that {@code --record} measures. A block consists of one fork (benchmark JVM) of each build. With three benchmarks,
     * 120 of these blocks are already enough for two comparisons of ten minutes.
     */
    private static final int RECORDED_BLOCKS = 140;

    private static final int REPLAYED = 100;
    private static final long REPLAY_SEED = 1;

    /** The artificial slowdown, as a fraction, of the additional build that {@code --record} measures. */
    private static final double HANDICAP = 0.10;

    /** The slowdown that the replays of clusters simulate. */
    private static final double LOAD_SLOWDOWN = 1.15;

    @Option(names = "--record", description = "Also run a build that is 10 percent slower. This takes an hour.")
    private boolean record;

    @Option(
            names = "--curve",
            paramLabel = "FILE",
            description = "Do not measure. Simulate comparisons with all results in results/aa, and write an SVG chart."
                    + " The chart shows how reliably a slowdown of each size is detected.")
    private @Nullable Path curve;

    @Mixin
    private CompareOptions options;

    @Option(names = "--load", description = LoadOptions.DESCRIPTION)
    private boolean comparesClusters;

    @Mixin
    private LoadOptions load;

    private AaCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        load.rejectOthers(comparesClusters);
        if (comparesClusters) {
            return compareClusters(home);
        }
        final BenchSettings settings = options.settings(home);
        if (curve != null) {
            final Question question = Question.ofPercent(settings.seconds(BenchSetting.COMPARE_MARGIN));
            Files.writeString(
                    curve, DetectionCurve.draw(NoiseStore.allOf(home.resolve("results")), REPLAYED, question));
            System.out.println("curve: " + curve.toAbsolutePath().normalize());
            return 0;
        }
        final Comparisons comparisons = options.open(home, options.profile(home));
        final Suite suite = comparisons.suite();
        final SideBySide sides = comparisons.sides();
        final Arm own = suite.here("A");
        final RecordedArms arms = new RecordedArms(own, List.of(Handicap.flag(HANDICAP)));
        final String words = "aa-" + own.commit7();
        final SideBySide.Found found = record
                ? sides.record(words, arms, RECORDED_BLOCKS)
                : sides.compare(ComparisonRecord.Kind.SELF, words, arms.one(), arms.other(), List.of());
        final int code = ComparisonOutcome.conclude(home, found);
        final List<ForkRecord> forks = found.directory().readForks();
        if (found.record().problems().isEmpty()) {
            System.out.println("noise: "
                    + suite.noise()
                            .add(found.directory().id(), forks)
                            .toAbsolutePath()
                            .normalize());
        }
        if (record) {
            tell(new Replay(forks, REPLAY_SEED));
        }
        return code == Main.EXIT_UNDECIDED ? 0 : code;
    }

    private int compareClusters(final Path home) throws IOException, InterruptedException {
        if (record) {
            options.defaultMinutes(60);
        }
        final Comparisons comparisons = options.open(home, load.checked(options.profile(home)));
        final Suite suite = comparisons.suite();
        final LoadArm one = comparisons.cluster(suite.here(Replay.ARM_A));
        final SideBySide.Found found = comparisons
                .ofClusters()
                .compare(
                        ComparisonRecord.Kind.SELF,
                        "aa-" + one.build().commit7(),
                        one,
                        new LoadArm(suite.here(Replay.ARM_SAME), one.cluster()),
                        false);
        final int code = ComparisonOutcome.conclude(home, found);
        replayStarts(found.directory());
        return code == Main.EXIT_UNDECIDED ? 0 : code;
    }

    /** Prints the error rates of replays, if the directory holds a comparison of identical clusters. */
    static void replayStarts(final ComparisonDirectory directory) throws IOException {
        final ComparisonRecord found = directory.read();
        final List<ForkRecord> starts = directory.readForks();
        if (found.kind() != ComparisonRecord.Kind.SELF
                || !Starts.areIn(starts)
                || found.verdicts().isEmpty()) {
            return;
        }
        final Replay replay = new Replay(starts, REPLAY_SEED);
        final Answers identical = Answers.of(replay.compare(10 * REPLAYED, 1, found.question()));
        final Answers slowed = Answers.of(replay.compare(10 * REPLAYED, LOAD_SLOWDOWN, found.question()));
        System.out.printf(
                "ten-minute comparisons were simulated with these %d pairs of starts: %s of them accept identical code,"
                        + " %s report it as slower, and %s detect a slowdown of %s%n",
                starts.stream().map(ForkRecord::block).distinct().count(),
                Format.share(identical.notSlower()),
                Format.share(identical.slower()),
                Format.share(slowed.slower()),
                Format.share(LOAD_SLOWDOWN - 1));
    }

    private static void tell(final Replay replay) {
        final Answers identical = Answers.of(replay.compare(REPLAYED, 1, Question.DEFAULT));
        final Answers slowed = Answers.of(replay.compareSlowed(REPLAYED, Question.DEFAULT));
        System.out.printf(
                Locale.ROOT,
                "ten-minute comparisons were simulated with these results: %.0f%% of them accept identical code,"
                        + " %.0f%% report it as slower, and %.0f%% detect the artificial slowdown%n",
                100 * identical.notSlower(),
                100 * identical.slower(),
                100 * slowed.slower());
    }
}
