package io.balsa.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.platform.Progress;
import io.balsa.rig.machine.ProcessUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays a cluster that answers 2,000 commands per second, and compiles during the first six slices of each load. */
class WarmLoadsTest {
    private static final LoadSpec OPEN = new LoadSpec("open-9000", 0, Arrivals.constant(9_000), 1, 4);
    private static final SentLoad SENT = new SentLoad(2_000, 1, new Outcomes(1, 0, 0), 0, 0, Map.of(), null, null);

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

        warm.measure(OPEN, () -> {
            assertThat(slices.get(OPEN.name())).isGreaterThan(6);
            final ProcessUse used = new ProcessUse(100, measurements++ < cold ? 59 : 1);
            return new MeasuredLoad(OPEN, 0, SENT, Optional.empty(), null, used, List.of(), "", null);
        });

        assertThat(measurements).isEqualTo(expected);
    }
}
