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
        final Progress progress = new Progress(new PrintStream(shown, true, UTF_8), false, () -> nowNs, 90);

        progress.phase("one", 90);
        for (int second = 0; second < 59; second++) {
            nowNs = TimeUnit.SECONDS.toNanos(second);
            progress.tick();
        }

        assertThat(shown.toString(UTF_8).lines())
                .containsExactly("[  0 s, about  90 s left] one", "[ 30 s, about  60 s left] one");
    }

    @Test
    void shouldCorrectTheRemainingTimeWhenAPhaseTookLonger() {
        final Progress progress = new Progress(new PrintStream(shown, true, UTF_8), false, () -> nowNs, 90);

        progress.phase("one", 10);
        nowNs = TimeUnit.SECONDS.toNanos(70);
        progress.phase("two", 70, 420);
        nowNs = TimeUnit.SECONDS.toNanos(140);
        progress.phase("three", 70);

        assertThat(shown.toString(UTF_8).lines())
                .containsExactly(
                        "[  0 s, about  90 s left] one",
                        "[ 70 s, about 420 s left] two",
                        "[140 s, about 350 s left] three");
    }
}
