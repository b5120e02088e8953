package io.balsa.compare;

import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule;
import io.balsa.compare.platform.Interruption;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.comparison.SoloReport;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.result.StampedDirectory;
import io.balsa.compare.verdict.ForkLengths;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.JmhScore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A run of the benchmarks of one build. In each round, every benchmark runs one fork, so a disturbance hits few forks of each.
 *
 * @param forks the forks that ended within the time limit
 * @param standing {@code PASS}, or {@code INVALID} if a benchmark failed or had no time
 */
public record SoloRun(List<ForkRecord> forks, Standing standing) {
    private static final int FEWEST_ROUNDS = 3;
    private static final int MOST_ROUNDS = 6;

    /** Rounds beyond the fewest run only as far as they fit into this time. */
    private static final double BRIEF_SECONDS = 60;

    /**
     * Runs the benchmarks, prints their times, and writes the page.
     *
     * @param parent the directory of this run is created here
     */
    public static SoloRun measure(final ForkRunner runner, final Arm arm, final ComparisonPlan plan, final Path parent)
            throws IOException, InterruptedException {
        final Path directory = StampedDirectory.create(parent, Instant.now(), "alone");
        final List<String> keys = plan.benchmarks().stream().map(ForkPlan::key).toList();
        final List<ForkRecord> forks = new CopyOnWriteArrayList<>();
        Interruption.reporting(
                () -> new SoloReport(arm.label(), keys, List.copyOf(forks)).tell(directory, System.out),
                () -> run(runner, arm, plan, directory, forks));
        return new SoloRun(forks, new SoloReport(arm.label(), keys, forks).tell(directory, System.out));
    }

    private static List<ForkRecord> run(
            final ForkRunner runner,
            final Arm arm,
            final ComparisonPlan plan,
            final Path directory,
            final List<ForkRecord> forks)
            throws IOException, InterruptedException {
        final int rounds = (int) Math.max(FEWEST_ROUNDS, Math.min(MOST_ROUNDS, BRIEF_SECONDS / plan.secondsOf(1)));
        final Progress progress = new Progress(
                        System.out, Terminal.isStandardOutput(), System::nanoTime, plan.longestSecondsOf(rounds))
                .endingBy(plan.secondsAtMost());
        final List<ForkPlan> open = new ArrayList<>(plan.benchmarks());

        plan.cuts(1).forEach(System.out::println);
        runner.limit(plan.secondsAtMost());
        for (int round = 0; round < rounds && !open.isEmpty() && !runner.isTimeOver(); round++) {
            progress.phase(
                    "fork " + (round + 1) + " of " + rounds + ", benchmarks: " + open.size(), plan.longestSecondsOf(1));
            for (final ForkPlan benchmark : List.copyOf(open)) {
                final ForkPlan warmed = ForkLengths.warmed(plan.fitted(benchmark, 1), forks);
                for (final ForkRecord fork :
                        runner.run(new ForkSchedule.Contest(warmed, List.of(arm)), round, forks.size())) {
                    ForkFile.append(directory.resolve(ForkFile.NAME), fork);
                    forks.add(fork);
                    if (!ForkPairs.measured(fork)) {
                        open.remove(benchmark);
                    } else {
                        final JmhScore score = new JmhScore(fork.scoreUnit());
                        progress.result(fork.key() + ": " + score.text(score.mean(List.of(fork))));
                    }
                }
                progress.tick();
            }
        }
        progress.finish();
        return forks;
    }
}
