package io.balsa.node.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StateAgeTest {
    private final StateAge age = new StateAge(1_000, 40, 3);

    @Test
    void shouldBeAsOldAsTheNoteWhoseEntriesAreApplied() {
        age.tick(1_010, 100, 90);
        age.tick(1_020, 250, 99);
        assertThat(age.ns(1_020)).isEqualTo(20);

        age.tick(1_030, 400, 100);
        assertThat(age.ns(1_030)).isEqualTo(20);

        age.tick(1_040, 400, 400);
        assertThat(age.ns(1_045)).isEqualTo(5);
    }

    @Test
    void shouldProveNothingAfterAPauseUntilItCouldHaveMissedItsLeader() {
        assertThat(age.provenNs(1_005)).isEqualTo(StateAge.NONE);
        age.tick(1_010, 100, 100);

        for (long nowNs = 9_000; nowNs <= 9_020; nowNs += 10) {
            age.tick(nowNs, 100, 100);
        }
        assertThat(age.provenNs(9_020)).isEqualTo(9_020 - 1_010);

        age.tick(9_030, 100, 100);
        assertThat(age.provenNs(9_030)).isZero();
    }

    @Test
    void shouldNotCountARestAsAgeWhenItWasBehindAtItsLastTick() {
        final AtomicLong watchedAtNs = new AtomicLong(1_010);
        age.tick(1_010, 101, 100);
        age.onCurrent(watchedAtNs, true);
        watchedAtNs.set(9_000);
        age.onCurrent(watchedAtNs, false);

        age.tick(9_010, 102, 101);
        assertThat(age.ns(9_010)).isEqualTo(10);

        age.tick(9_500, 102, 101);
        assertThat(age.ns(9_500)).isEqualTo(500);
    }

    @Test
    void shouldGetOlderWhileNoLeaderIsKnown() {
        age.tick(1_010, 100, 100);
        age.tick(1_020, 0, 100);
        age.tick(1_030, 0, 100);

        assertThat(age.ns(1_030)).isEqualTo(20);
    }

    @Test
    void shouldNotBeUpToDateBeforeItHasCaughtUpOnce() {
        assertThat(age.isWithin(100, 1_001)).isFalse();

        age.tick(1_010, 100, 100);

        assertThat(age.isWithin(100, 1_030)).isTrue();
        assertThat(age.isWithin(100, 1_111)).isFalse();
    }
}
