package io.balsa.bench.report;

import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.report.Format;
import java.util.Comparator;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A latency as a multiple of the machine's limit, which is the time that the hardware alone needs for a commit. The speed of a disk changes
 * over time, so a load has two limits. One comes from the last probe before the load. The other comes from the first probe after the load.
 * If the two limits differ, the multiple is a range.
 */
final class LimitMultiple {
    private static final String NONE = "-";

    private LimitMultiple() {}

    /** Returns the multiple as text; a dash if the nodes ran on other machines. */
    static String of(final RunRecord run, final LoadRecord load, final long latencyNs) {
        final LoadRecord.Numbers numbers = load.numbers();
        if (numbers == null || numbers.limitMultipleP50() == null) {
            return NONE;
        }
        final LongSummaryStatistics limits = limits(run, load).summaryStatistics();
        final String least = Format.multiple(latencyNs / (double) limits.getMax());
        final String most = Format.multiple(latencyNs / (double) limits.getMin());
        return least.equals(most) ? most : least.substring(0, least.length() - 1) + "-" + most;
    }

    private static LongStream limits(final RunRecord run, final LoadRecord load) {
        final Stream<MachineProbe> before = run.probes().stream()
                .filter(probe -> probe.atSeconds() <= load.startSeconds())
                .max(Comparator.comparingDouble(MachineProbe::atSeconds))
                .stream();
        final Stream<MachineProbe> after = run.probes().stream()
                .filter(probe -> probe.atSeconds() > load.startSeconds())
                .min(Comparator.comparingDouble(MachineProbe::atSeconds))
                .stream();
        return Stream.concat(before, after).mapToLong(probe -> probe.limit().sharedDiskNs());
    }
}
