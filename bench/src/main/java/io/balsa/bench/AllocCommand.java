package io.balsa.bench;

import io.balsa.bench.gate.AllocationGate;
import io.balsa.bench.jmh.HarnessAllocation;
import io.balsa.bench.jmh.PathOrder;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.MicroRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks that the commit path allocates nothing. */
@Command(
        name = "alloc",
        description = {
            "Runs the benchmarks of the commit path with the allocation profiler. This takes about six minutes. A"
                    + " benchmark that allocates runs again under async-profiler, which draws a flame graph of the"
                    + " allocations.",
            "Exit codes: 0 nothing allocates; 1 something allocates; 3 the measurement failed; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class AllocCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--include",
            paramLabel = "REGEX",
            defaultValue = PathOrder.STEADY,
            description = "Run only benchmarks whose name contains a match of REGEX. Default: the benchmarks of"
                    + " the commit path.")
    private String include;

    @Option(
            names = "--brief",
            description =
                    "Run each benchmark only with the first value of each parameter. This takes about two minutes.")
    private boolean brief;

    @Option(
            names = "--iteration-ms",
            paramLabel = "MS",
            defaultValue = "200",
            description = "Duration of each iteration. Each benchmark runs three warm-up iterations and three measured"
                    + " iterations. Default: ${DEFAULT-VALUE}.")
    private String iterationMs;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory for logs and flame graphs. Default: target/allocation.")
    private @Nullable Path output;

    private AllocCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException, ProfileException {
        final PrintWriter out = spec.commandLine().getOut();
        final BenchSettings settings = BenchSettings.of(Map.of(
                BenchSetting.JMH_INCLUDE.key(),
                include,
                BenchSetting.JMH_PARAMETERS.key(),
                AllocationGate.PARAMETERS,
                BenchSetting.JMH_ITERATION_MS.key(),
                iterationMs,
                BenchSetting.JMH_WARMUP_ITERATIONS.key(),
                "3",
                BenchSetting.JMH_ITERATIONS.key(),
                "3",
                BenchSetting.JMH_FORKS.key(),
                "1"));
        final AllocationGate gate = new AllocationGate(
                settings,
                brief,
                output == null ? Path.of(System.getProperty("balsa.home", "."), "target", "allocation") : output);
        final int count = gate.count();
        final AllocationGate.Verdict verdict = gate.run((number, name) -> {
            out.printf("%d of %d  %s%n", number, count, name);
            out.flush();
        });
        for (final MicroRecord record : verdict.measured()) {
            out.printf("%12.4f B/op  %s %s%n", record.allocatedBytesPerOp(), record.name(), record.parameters());
        }
        for (final AllocationGate.Offender offender : verdict.offenders()) {
            out.printf(
                    "allocates: benchmark=%s, parameters=%s, bytesPerOp=%.4f, limit=%s; %s%n",
                    offender.record().name(),
                    offender.record().parameters(),
                    offender.record().allocatedBytesPerOp(),
                    HarnessAllocation.LIMIT_BYTES,
                    offender.where());
        }
        verdict.failures().forEach(out::println);
        if (verdict.offenders().isEmpty() && verdict.failures().isEmpty()) {
            out.println("nothing allocates; any bytes shown above come from the profiler,"
                    + " which allocates a few objects in each iteration");
        }
        out.flush();
        if (!verdict.offenders().isEmpty()) {
            return Main.EXIT_REGRESSION;
        }
        return verdict.failures().isEmpty() ? 0 : Main.EXIT_INVALID;
    }
}
