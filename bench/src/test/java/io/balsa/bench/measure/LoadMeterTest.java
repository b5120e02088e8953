package io.balsa.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.probe.ProcessorTime;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.testing.Spin;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadMeterTest {
    private static final LoadSpec LOAD = new LoadSpec("closed-1", 1, null, 0, 3_600);
    private static final SentLoad SENT = new SentLoad(1, 1, new Outcomes(1, 0, 0), 0, 0, Map.of(), null, null);

    private final AtomicLong cpuNs = new AtomicLong(1_000);
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    private final LoadSender untilFinished = (load, hlog, end) -> {
        Spin.join(end);
        hasEnded.set(true);
        return SENT;
    };

    private LoadMeter meter(final boolean isLocal) {
        return new LoadMeter(
                () -> new Usage(
                        new ClusterUsage(1, 2 * cpuNs.get(), Map.of(), 0, 0),
                        new ProcessUse(3 * cpuNs.get(), 0),
                        cpuNs.get()),
                isLocal,
                () -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKnowTheDisturbanceOnlyOfLocalNodes(final boolean isLocal) throws Exception {
        final boolean isKnown = isLocal && ProcessorTime.read().isPresent();
        final LoadSender sender = (load, hlog, end) -> SENT;

        final MeasuredLoad part = meter(isLocal).measure(sender, LOAD, null, _ -> {});
        final MeasuredLoad whole = meter(isLocal).measureWhole(sender, LOAD, null);

        assertThat(part.disturbance() != null).isEqualTo(isKnown);
        assertThat(whole.disturbance() != null).isEqualTo(isKnown);
    }

    @Test
    void shouldCountTheProcessorTimeWhileTheEventRuns() throws Exception {
        final MeasuredLoad measured = meter(true).measure((_, _, _) -> SENT, LOAD, null, _ -> cpuNs.addAndGet(30));

        assertThat(measured.used().clientsNs()).isEqualTo(30);
        assertThat(measured.used().nodes().cpuNs()).isEqualTo(60);
        assertThat(measured.used().processes().cpuNs()).isEqualTo(90);
    }

    @Test
    void shouldDivideTheCostOfAWholeLoadAmongAllItsCommands() throws Exception {
        final LoadSender sender = (_, _, _) -> {
            cpuNs.addAndGet(4_000);
            return new SentLoad(1, 4, new Outcomes(4, 0, 0), 0, 0, Map.of(), null, null);
        };

        final MeasuredLoad measured = meter(true).measureWhole(sender, LOAD, null);

        assertThat(measured.nodeMicrosPerCommand()).isEqualTo(2);
        assertThat(measured.clientMicrosPerCommand()).isEqualTo(1);
    }

    @Test
    void shouldEndALoadWithItsEvent() throws Exception {
        final LoadSpec load = new LoadSpec("closed-1", 1, null, 0, 3_600, 0, true);

        assertThat(meter(true).measure(untilFinished, load, null, _ -> {}).sent())
                .isSameAs(SENT);
    }

    @Test
    void shouldEndTheLoadWhenTheEventFails() {
        assertThatThrownBy(() -> meter(true).measure(untilFinished, LOAD, null, load -> {
                    throw new IllegalStateException("a node has stopped");
                }))
                .hasMessage("a node has stopped");

        assertThat(hasEnded).isTrue();
    }

    @Test
    void shouldStopWaitingWhenTheLoadFails() {
        final LoadSender broken = (load, hlog, end) -> {
            throw new IllegalStateException("no session");
        };

        assertThatThrownBy(() -> meter(true)
                        .measure(
                                broken,
                                LOAD,
                                null,
                                load -> load.await(load.window().endNs())))
                .hasMessageContainingAll("the load failed: load=closed-1", "no session");
    }
}
