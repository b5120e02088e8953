package io.balsa.bench.report;

import io.balsa.bench.load.Outcomes;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.MicroRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.report.JUnitSuite;
import io.balsa.compare.report.JUnitSuite.Case;
import io.balsa.compare.report.JUnitSuite.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Writes a run as JUnit XML for a build server. There is one test case for each load, each kill of the leader, and each
 * benchmark. A test case fails if a command was lost or applied twice, or if a benchmark allocates although it must not. Parts that could
 * not be measured are errors. A load above the capacity of the cluster is skipped.
 */
public final class RunJUnit {
    private static final double NS_PER_MS = 1e6;

    private RunJUnit() {}

    /**
     * Renders the run's files and writes the text next to the HTML page.
     *
     * @return the file
     * @throws IOException if a file cannot be read or written
     */
    public static Path write(final RunDirectory directory) throws IOException {
        final RunRecord run = directory.readRun();
        return JUnitSuite.write(
                directory.report().resolveSibling(JUnitSuite.NAME),
                "balsa-bench " + run.id(),
                run.startedAt(),
                run.elapsedSeconds(),
                cases(run));
    }

    static List<Case> cases(final RunRecord run) {
        final List<Case> cases = new ArrayList<>();
        run.loads().forEach(load -> cases.add(of(load)));
        run.failovers().forEach(failover -> cases.add(of(failover)));
        run.benchmarks().forEach(benchmark -> cases.add(of(benchmark)));
        for (final String problem : run.problems()) {
            final Result result = run.regressions().contains(problem) ? Result.FAILED : Result.ERROR;
            cases.add(new Case("run", problem.split("[:,]", 2)[0], 0, result, problem, ""));
        }
        return cases;
    }

    private static Case of(final LoadRecord load) {
        final LoadRecord.Numbers numbers = load.numbers();
        if (numbers == null) {
            final String failure = String.valueOf(load.failure());
            return new Case(
                    "load",
                    load.name(),
                    load.measuredSeconds(),
                    load.aboveCapacity() ? Result.SKIPPED : Result.ERROR,
                    failure,
                    "");
        }
        return new Case(
                "load",
                load.name(),
                load.measuredSeconds(),
                Result.PASSED,
                "",
                String.format(
                        Locale.ROOT,
                        "%.0f commands/s%s, p50 %.3f ms, p99 %.3f ms",
                        numbers.commandsPerSecond(),
                        Optional.ofNullable(load.outcomes())
                                .map(Outcomes::suffix)
                                .orElse(""),
                        numbers.response().p50Ns() / NS_PER_MS,
                        numbers.response().p99Ns() / NS_PER_MS));
    }

    private static Case of(final FailoverRecord failover) {
        final String found = "acknowledged=" + failover.acknowledged() + ", lost=" + failover.lost() + ", repeated="
                + failover.repeated() + ", recoverySeconds=" + failover.recoverySeconds();
        final boolean broken = failover.lost() > 0 || failover.repeated() > 0;
        return new Case(
                "failover", "kill " + failover.round(), 0, broken ? Result.FAILED : Result.PASSED, found, found);
    }

    private static Case of(final MicroRecord benchmark) {
        final int dot = benchmark.name().indexOf('.');
        return new Case(
                benchmark.name().substring(0, Math.max(0, dot)),
                benchmark.name().substring(dot + 1)
                        + (benchmark.parameters().isEmpty()
                                ? ""
                                : benchmark.parameters().toString()),
                0,
                Result.PASSED,
                "",
                String.format(
                        Locale.ROOT,
                        "%.4g %s, %.4g B/op",
                        benchmark.score(),
                        benchmark.unit(),
                        benchmark.allocatedBytesPerOp()));
    }
}
