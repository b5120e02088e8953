package io.balsa.node.replica.requests;

import static io.balsa.node.replica.requests.CommandWaits.RUN_MS;
import static io.balsa.node.replica.requests.CommandWaits.USUAL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommandWaitsTest {
    private long nowMs = -5_000;
    private long appliedIndex;
    private final CommandWaits waits = new CommandWaits(() -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    @Test
    void shouldCountOnlyTheUnusualPartOfAWait() {
        command(USUAL_MS);
        nowMs += 60_000;
        assertThat(waits.lagMs()).isZero();

        command(USUAL_MS + 700);

        assertThat(waits.lagMs()).isEqualTo(700);
    }

    @Test
    void shouldCountTheWaitBeforeAndInTheLog() {
        waits.onRequests(false, true, appliedIndex);
        nowMs += 3_000;
        waits.onRequests(false, true, appliedIndex);
        assertThat(waits.lagMs()).isEqualTo(3_000 - USUAL_MS);

        command(2_000);

        assertThat(waits.lagMs()).isEqualTo(5_000 - USUAL_MS);
    }

    @Test
    void shouldStopCountingWhenTheHeldRequestIsGone() {
        waits.onRequests(false, true, appliedIndex);
        nowMs += 1_000;
        waits.onRequests(false, false, appliedIndex);
        nowMs += 1_000;

        assertThat(waits.lagMs()).isEqualTo(1_000 - USUAL_MS);
    }

    @Test
    void shouldLetTheClockAdvanceWhenRequestsAlwaysWait() {
        waits.onRequests(false, true, appliedIndex);
        for (int round = 1; round <= 10; round++) {
            nowMs += 1_000;
            waits.onRequests(true, true, appliedIndex);

            assertThat(waits.lagMs()).isEqualTo(round * (1_000 - USUAL_MS));
        }
    }

    @Test
    void shouldCatchUpOnlyWithALongJumpAfterTheClockHasRun() {
        command(USUAL_MS + SteadyClock.LEAST_JUMP_MS);
        nowMs += RUN_MS - USUAL_MS - 1;
        assertThat(waits.lagMs()).isEqualTo(SteadyClock.LEAST_JUMP_MS);
        nowMs++;
        assertThat(waits.lagMs()).isZero();

        command(USUAL_MS + SteadyClock.LEAST_JUMP_MS - 1);
        nowMs += 100 * RUN_MS;

        assertThat(waits.lagMs()).isEqualTo(SteadyClock.LEAST_JUMP_MS - 1);
    }

    @Test
    void shouldForgetACommandOfAnEarlierTerm() {
        waits.onAppended(7);
        waits.onRequests(true, false, appliedIndex);
        nowMs += 5_000;

        waits.reset();
        waits.onApplied(appliedIndex);
        nowMs += 5_000;

        assertThat(waits.lagMs()).isZero();
    }

    private void command(final long waitMs) {
        waits.onAppended(appliedIndex + 1);
        waits.onRequests(true, false, appliedIndex);
        nowMs += waitMs;
        waits.onApplied(++appliedIndex);
    }
}
