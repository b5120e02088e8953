package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Only a run that does not end is reported. */
class WatchdogTest {
    private final Watchdog watchdog = new Watchdog();

    @Test
    void shouldReportTheRunAndItsPositionWhenItTakesTooLong() {
        watchdog.begin(() -> "--seed 7", 1);

        assertThat(watchdog.look()).isNull();
        assertThat(watchdog.look())
                .startsWith("HANGS     --seed 7")
                .contains("at io.balsa.simulation.command.WatchdogTest");
    }

    @Test
    void shouldReportNothingWhenTheRunHasEnded() {
        watchdog.begin(() -> "--seed 7", 0);
        watchdog.end();

        assertThat(watchdog.look()).isNull();
    }
}
