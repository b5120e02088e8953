package io.balsa.node.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The time of the cluster never goes back, whatever the clock of the machine does. */
class SlewedClockTest {
    private final SlewedClock clock = new SlewedClock();

    @Test
    void shouldFollowTheMachine() {
        assertThat(clock.timeMs(1_000, 0)).isEqualTo(1_000);
        assertThat(clock.timeMs(1_001, 0)).isEqualTo(1_001);
        assertThat(clock.timeMs(90_000, 1_001)).isEqualTo(90_000);
    }

    @Test
    void shouldRunSlowerUntilTheMachineHasCaughtUp() {
        assertThat(clock.timeMs(1_000, 1_150)).isEqualTo(1_150);
        assertThat(clock.timeMs(1_001, 1_150)).isEqualTo(1_150);
        assertThat(clock.timeMs(1_100, 1_150)).isEqualTo(1_240);
        assertThat(clock.timeMs(2_500, 1_240)).isEqualTo(2_500);
        assertThat(clock.timeMs(2_510, 2_500)).isEqualTo(2_510);
    }

    @Test
    void shouldContinueWhenTheMachineIsSetBack() {
        assertThat(clock.timeMs(500_000, 0)).isEqualTo(500_000);
        assertThat(clock.timeMs(1_000, 500_000)).isEqualTo(500_000);
        assertThat(clock.timeMs(1_100, 500_000)).isEqualTo(500_090);
        assertThat(clock.timeMs(900, 500_090)).isEqualTo(500_090);
        assertThat(clock.timeMs(1_000, 500_090)).isEqualTo(500_180);
    }

    @Test
    void shouldContinueWhereAnotherLeaderStopped() {
        assertThat(clock.timeMs(1_000, 0)).isEqualTo(1_000);
        assertThat(clock.timeMs(1_100, 7_000)).isEqualTo(7_000);
        assertThat(clock.timeMs(1_200, 7_000)).isEqualTo(7_090);
    }
}
