package io.balsa.compare.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the remaining time that a long command shows. */
class ProgressTest {
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private long nowNs;

    @Test
    void shouldRepeatALongPhaseWhenTheOutputIsNoTerminal() {
        final Progress progress = progress(90);

        progress.phase("one", 90);
        for (int second = 0; second < 59; second++) {
            nowNs = TimeUnit.SECONDS.toNanos(second);
            progress.tick();
        }

        assertThat(shown.toString(UTF_8).lines())
                .containsExactly("[  0 s, up to  90 s left] one", "[ 30 s, up to  60 s left] one");
    }

    @Test
    void shouldStretchThePlanWhenAPhaseTookLonger() {
        final Progress progress = progress(100);

        progress.phase("one", 10);
        nowNs = TimeUnit.SECONDS.toNanos(30);
        progress.tick();
        progress.phase("two", 10);

        assertThat(shown.toString(UTF_8).lines())
                .containsExactly(
                        "[  0 s, up to 100 s left] one",
                        "[ 30 s, up to  90 s after this step] one",
                        "[ 30 s, up to 180 s left] two");
    }

    @Test
    void shouldKeepOnlyTheReserveWhenAPhaseEndsEarly() {
        final Progress progress = progress(100);

        progress.phase("one", 80);
        progress.reserve(30);
        progress.phase("two", 10);
        progress.useReserve(25);
        nowNs = TimeUnit.SECONDS.toNanos(35);
        progress.phase("three", 10);

        assertThat(shown.toString(UTF_8).lines())
                .endsWith("[  0 s, up to  50 s left] two", "[ 35 s, up to  15 s left] three");
    }

    @Test
    void shouldCountDownToALimitWhateverThePhasesTake() {
        final Progress progress = progress(Double.POSITIVE_INFINITY).endingBy(60);

        progress.phase("one", 1);
        nowNs = TimeUnit.SECONDS.toNanos(45);
        progress.step("two");
        nowNs = TimeUnit.SECONDS.toNanos(61);
        progress.step("three");

        assertThat(shown.toString(UTF_8).lines())
                .containsExactly(
                        "[  0 s, up to  60 s left] one",
                        "[ 45 s, up to  15 s left] two",
                        "[ 61 s, the time is over] three");
    }

    private Progress progress(final double plannedSeconds) {
        return new Progress(new PrintStream(shown, true, UTF_8), false, () -> nowNs, plannedSeconds);
    }
}
