package io.balsa.bench.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.measure.Usage;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.platform.Progress;
import io.balsa.rig.machine.ProcessUse;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays a cluster that answers 2,000 commands per second, and compiles during the first six slices of each load. */
class WarmLoadsTest {
    private static final LoadSpec OPEN = new LoadSpec("open-9000", 0, Arrivals.constant(9_000), 1, 4);
    private static final SentLoad SENT = sent(2_000, null, null);

    private final Map<String, Integer> slices = new HashMap<>();
    private ProcessUse use = ProcessUse.NONE;
    private int measurements;
    private final WarmLoads warm = new WarmLoads(
            (load, hlog, end) -> {
                assertThat(load.ratePerSecond()).isLessThanOrEqualTo(2_000);
                use = use.plus(new ProcessUse(100, slices.merge(load.name(), 1, Integer::sum) <= 6 ? 90 : 0));
                return SENT;
            },
            () -> use,
            new Progress(System.out, false, () -> 0, 0).silent());

    @Test
    void shouldSettleOnlyWhenEveryLoadIsWarm() throws Exception {
        final BenchSettings settings = BenchSettings.of(Map.of());

        assertThat(warm.warmUp(settings, 256, LoadSpec.openLoops(settings)).remark())
                .isNull();

        assertThat(slices.values()).hasSize(6).allMatch(count -> count > 6);
    }

    @ParameterizedTest
    @CsvSource({"120, 0, 1", "120, 1, 2", "120, 9, 3", "18, 9, 1"})
    void shouldRepeatAColdLoadWithinTheLimit(final String limit, final int cold, final int expected) throws Exception {
        warm.warmUp(BenchSettings.of(Map.of("warmup.limit.seconds", limit)), 256, List.of());

        warm.measure(OPEN, false, load -> {
            assertThat(slices.get(OPEN.name())).isGreaterThan(6);
            final ProcessUse used = new ProcessUse(100, measurements++ < cold ? 59 : 1);
            return observed(OPEN, SENT, used);
        });

        assertThat(measurements).isEqualTo(expected);
    }

    @Test
    void shouldPrintColdFiguresWheneverTheRateHasRisen() throws Exception {
        final ByteArrayOutputStream shown = new ByteArrayOutputStream();
        final Iterator<Integer> rates = List.of(100, 101, 300, 200).iterator();
        final Progress progress = new Progress(new PrintStream(shown, true, UTF_8), false, () -> 0, 0);

        new WarmLoads((load, hlog, end) -> sent(rates.next(), null, null), () -> use, progress)
                .warmUp(BenchSettings.of(Map.of("warmup.seconds", "4")), 256, List.of());

        assertThat(shown.toString(UTF_8).lines().filter(line -> line.endsWith("(cold)")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("100 commands/s, p50"),
                        line -> assertThat(line).contains("300 commands/s, p50"));
    }

    /** The first try misses its rate, and the second holds it. */
    @ParameterizedTest
    @CsvSource({
        "9000, 2100, , 1, true",
        "1000, 950, , 2, false",
        "9000, 5000, , 2, false",
        "1000, 950, TOO_LARGE, 1, false",
        "9000, 0, , 1, false"
    })
    void shouldBlameTheCapacityOnlyWhenAMissHasNoOtherCause(
            final int rate, final int achieved, final String failure, final int tries, final boolean isAbove)
            throws Exception {
        warm.warmUp(BenchSettings.of(Map.of("warmup.seconds", "1")), 256, List.of());

        final MeasuredLoad measured = warm.measure(
                        new LoadSpec("open", 0, Arrivals.constant(rate), 1, 4), true, load -> {
                            final SentLoad sent =
                                    measurements++ == 0 ? sent(achieved, failure, "missed") : sent(rate, null, null);
                            return observed(load, sent, ProcessUse.NONE);
                        })
                .measured();

        assertThat(measurements).isEqualTo(tries);
        assertThat(measured.isAboveCapacity()).isEqualTo(isAbove);
    }

    private static ObservedLoad observed(final LoadSpec load, final SentLoad sent, final ProcessUse used) {
        final Usage usage = new Usage(new ClusterUsage(1, 0, Map.of(), 0, 0), used, 0);
        return new ObservedLoad(new MeasuredLoad(load, sent, usage, 1, null, 0), 0, List.of(), Map.of(), null);
    }

    private static SentLoad sent(final double rate, final String failure, final String shortfall) {
        final String latencies = LatencyHistogram.encode(LatencyHistogram.create());
        return new SentLoad(rate, 1, new Outcomes(1, 0, 0), 0, 0, Map.of("warmup", latencies), failure, shortfall);
    }
}
