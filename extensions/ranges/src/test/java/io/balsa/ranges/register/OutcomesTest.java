package io.balsa.ranges.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Pin;
import io.balsa.ranges.protocol.Span;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The limits of the register, which a simulation seldom reaches. */
class OutcomesTest {
    private final Outcomes outcomes = new Outcomes();

    private Id commitAndAbandon(final long timeMs) {
        final Id id = new Id(outcomes.version(), 7);
        outcomes.commit(id, List.of(Span.ALL), 1, 0);
        outcomes.onFinished(id, timeMs);
        outcomes.expire(timeMs, 0);
        return id;
    }

    @Test
    void shouldNeverCallAnExpiredCommitAborted() {
        final Id id = commitAndAbandon(0);

        outcomes.expire(Outcomes.RESULT_MS - 1, 1);
        assertThat(outcomes.settle(id)).isOne();

        outcomes.expire(Outcomes.RESULT_MS, 1);
        assertThat(outcomes.settle(id)).isEqualTo(Commit.FORGOTTEN);
        assertThat(outcomes.settle(new Id(1, 7))).isEqualTo(Commit.NONE);
    }

    @Test
    void shouldForgetTheOldestResultAtItsLimit() {
        final Id first = commitAndAbandon(0);
        final Id second = commitAndAbandon(0);

        for (int count = 2; count <= Outcomes.MAX_RESULTS; count++) {
            commitAndAbandon(0);
        }

        assertThat(outcomes.settle(first)).isEqualTo(Commit.FORGOTTEN);
        assertThat(outcomes.settle(second)).isEqualTo(2);
    }

    @Test
    void shouldRefusePinsBeyondTheLimitUntilOneExpires() {
        final Horizon horizon = new Horizon();
        for (int nonce = 0; nonce < Horizon.MAX_PINS; nonce++) {
            assertThat(horizon.tryPin(new Pin(new Id(0, nonce), 0, Key.FIRST))).isTrue();
        }

        assertThat(horizon.tryPin(new Pin(new Id(0, -1), 0, Key.FIRST))).isFalse();
        assertThat(horizon.tryPin(new Pin(new Id(0, 0), 0, Key.FIRST)))
                .as("a renewal")
                .isTrue();
        horizon.advance(100 * Horizon.PIN_MS);
        assertThat(horizon.tryPin(new Pin(new Id(0, -1), 0, Key.FIRST)))
                .as("after a jump of the clock")
                .isFalse();
        LongStream.range(0, Horizon.PIN_MS / 1_000)
                .forEach(second -> horizon.advance(100 * Horizon.PIN_MS + 1_000 * second));
        assertThat(horizon.tryPin(new Pin(new Id(0, -1), 0, Key.FIRST))).isTrue();
    }
}
