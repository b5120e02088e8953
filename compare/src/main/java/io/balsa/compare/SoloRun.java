package io.balsa.compare;

import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.apache.commons.statistics.descriptive.Median;

/** Runs the benchmarks of one build, and prints their times. One fork each is enough, because no verdict relies on these times. */
public final class SoloRun {
    private SoloRun() {}

    /** Prints the times, and returns the forks that ended within the time limit. */
    public static List<ForkRecord> print(final ForkRunner runner, final Arm arm, final ComparisonPlan plan)
            throws IOException, InterruptedException {
        final Table table =
                new Table("Median per operation, in one fork of " + arm.label(), "<benchmark", "ns", "bytes");
        final Progress progress = new Progress(
                System.out, Terminal.isStandardOutput(), System::nanoTime, Math.min(plan.seconds(), plan.secondsOf(1)));
        final List<ForkRecord> all = new ArrayList<>();
        runner.limit(plan.secondsAtMost());
        for (final ForkPlan benchmark : plan.benchmarks()) {
            progress.phase(benchmark.key(), benchmark.seconds());
            final List<ForkRecord> forks = runner.run(new ForkSchedule.Contest(benchmark, List.of(arm)), 0, 0);
            all.addAll(forks);
            if (forks.isEmpty() || forks.get(0).failure() != null) {
                table.remarkRow(
                        forks.isEmpty()
                                ? "the time was over"
                                : "FAILED: " + forks.get(0).failure(),
                        benchmark.key());
            } else {
                table.row(
                        benchmark.key(),
                        median(forks.get(0), ForkRecord.Iteration::time),
                        median(forks.get(0), ForkRecord.Iteration::allocatedBytes));
            }
        }
        progress.finish();
        System.out.println(TextTables.render(table));
        return all;
    }

    private static String median(final ForkRecord fork, final ToDoubleFunction<ForkRecord.Iteration> figure) {
        return Format.digits(Median.withDefaults()
                .evaluate(fork.iterations().stream().mapToDouble(figure).toArray()));
    }
}
