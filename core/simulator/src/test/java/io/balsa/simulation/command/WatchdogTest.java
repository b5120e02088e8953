package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Only a run that does not end is reported. */
class WatchdogTest {
    private long processorNs = TimeUnit.HOURS.toNanos(1);
    private final Watchdog watchdog = new Watchdog(threadId -> processorNs);

    @Test
    void shouldReportTheRunAndItsPositionWhenItTakesTooLong() {
        watchdog.begin(() -> "--seed 7", 1);

        processorNs += TimeUnit.SECONDS.toNanos(1);
        assertThat(watchdog.look()).isNull();
        processorNs++;
        assertThat(watchdog.look())
                .startsWith("HANGS     --seed 7")
                .contains("at io.balsa.simulation.command.WatchdogTest");
    }

    @Test
    void shouldReportNothingWhileTheRunWaitsForAProcessor() {
        watchdog.begin(() -> "--seed 7", 1);

        for (int look = 0; look < 100; look++) {
            processorNs += TimeUnit.MILLISECONDS.toNanos(10);
            assertThat(watchdog.look()).isNull();
        }
    }

    @Test
    void shouldReportARunThatIsBlocked() throws InterruptedException {
        final CompletableFuture<Void> released = new CompletableFuture<>();
        final Thread blocked = new Thread(() -> {
            watchdog.begin(() -> "--seed 7", 3);
            Spin.join(released);
        });
        blocked.start();

        Spin.poll(() -> watchdog.look() != null);

        released.complete(null);
        blocked.join();
    }

    @Test
    void shouldReportNothingWhenTheRunHasEnded() {
        watchdog.begin(() -> "--seed 7", 0);
        watchdog.end();
        processorNs++;

        assertThat(watchdog.look()).isNull();
    }
}
