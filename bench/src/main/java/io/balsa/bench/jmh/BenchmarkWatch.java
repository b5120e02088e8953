package io.balsa.bench.jmh;

import io.balsa.bench.result.MicroRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/**
 * Notifies a listener when a benchmark starts and when its result is known. This class also stores why a benchmark failed, because JMH only
 * prints the reason.
 *
 * <p>Threading: the thread that runs the benchmarks.
 */
final class BenchmarkWatch extends ForwardingFormat {
    private static final String FAILURE = "<failure>";

    private final JmhSuite.Listener listener;
    private final List<MicroRecord> measured = new ArrayList<>();
    /**
     * The error of each benchmark that has no result. The key is the benchmark's name with its parameters. The text is empty
     * if no error was seen.
     */
    private final Map<String, String> reasons = new LinkedHashMap<>();

    private int begun;
    private String benchmark = "";
    private boolean tellsReason;

    BenchmarkWatch(final OutputFormat target, final JmhSuite.Listener listener) {
        super(target);
        this.listener = listener;
    }

    /** Returns the results of the benchmarks, in the order in which they ran. */
    List<MicroRecord> measured() {
        return measured;
    }

    /** Returns why benchmarks failed, by name and parameters. The text is empty if the reason is unknown. */
    Map<String, String> reasons() {
        return reasons;
    }

    @Override
    public void startBenchmark(final BenchmarkParams parameters) {
        benchmark = JmhSuite.titleOf(parameters);
        reasons.put(benchmark, "");
        listener.onBenchmark(++begun, benchmark);
        super.startBenchmark(parameters);
    }

    @Override
    public void endBenchmark(final @Nullable BenchmarkResult result) {
        super.endBenchmark(result);
        if (result != null) {
            final MicroRecord record = JmhSuite.recordOf(result);
            reasons.remove(benchmark);
            measured.add(record);
            listener.onMeasured(record);
        }
    }

    @Override
    public void println(final String text) {
        final String line = text.strip();
        if (line.equals(FAILURE)) {
            tellsReason = true;
        } else if (tellsReason && !line.isEmpty()) {
            tellsReason = false;
            reasons.put(benchmark, line.lines().findFirst().orElse(line));
        }
        super.println(text);
    }
}
