package io.balsa.bench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
        return new LoadMeter(() -> new ProcessUse(cpuNs.get(), 0), isLocal, () -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKnowTheDisturbanceOnlyOfLocalNodes(final boolean isLocal) throws Exception {
        final boolean isKnown = isLocal && ProcessorTime.read().isPresent();
        final LoadSender sender = (load, hlog, end) -> SENT;

        final LoadMeter.Measured<?> part = meter(isLocal).measure(sender, LOAD, null, load -> "seen");
        final LoadMeter.Measured<?> whole = meter(isLocal).measureWhole(sender, LOAD, null);

        assertThat(part.disturbance() != null).isEqualTo(isKnown);
        assertThat(whole.disturbance() != null).isEqualTo(isKnown);
    }

    @Test
    void shouldCountTheProcessorTimeWhileTheObserverRuns() throws Exception {
        final LoadMeter.Measured<Long> measured =
                meter(true).measure((load, hlog, end) -> SENT, LOAD, null, load -> cpuNs.addAndGet(30));

        assertThat(measured.use().cpuNs()).isEqualTo(30);
        assertThat(measured.seen()).isEqualTo(1_030);
    }

    @Test
    void shouldEndTheLoadWhenTheObserverFinishesIt() throws Exception {
        final LoadMeter.Measured<String> measured = meter(true).measure(untilFinished, LOAD, null, load -> {
            load.finish();
            return "seen";
        });

        assertThat(measured.sent()).isSameAs(SENT);
    }

    @Test
    void shouldEndTheLoadWhenTheObserverFails() {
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
