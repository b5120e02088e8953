package io.balsa.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamLimitTest {
    private static final int AFFORDABLE = 2000;

    private final StreamLimit limit = StreamLimit.of(AFFORDABLE, 10);
    private int announced = limit.baseShare();
    private int changes;

    @Test
    void shouldLeaveMostOfTheMemoryFreeWhenAllConnectionsUseTheirBaseShares() {
        assertThat(10 * limit.baseShare()).isLessThan(AFFORDABLE / 2);
        assertThat(StreamLimit.of(AFFORDABLE, 100_000).baseShare()).isGreaterThan(1);
    }

    @Test
    void shouldGrowInFewStepsUpToTheMemoryWhileThereIsPlenty() {
        for (int open = 1; open <= announced; open++) {
            onOpen(open, open, false);
        }

        assertThat(announced).isEqualTo(AFFORDABLE);
        assertThat(changes).isLessThan(20);
    }

    @Test
    void shouldReturnToTheBaseShareWhenTheMemoryIsFull() {
        announced = AFFORDABLE;

        onOpen(1500, 1500, true);

        assertThat(announced).isEqualTo(limit.baseShare());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAlwaysLeaveRoomBesideEndlessCallsAndCallsWithDeadlines(final boolean isFull) {
        for (int open = 1; open <= 100_000; open++) {
            onOpen(open, 0, isFull);

            assertThat(announced).isGreaterThan(open);
        }
    }

    private void onOpen(final int open, final int limited, final boolean isFull) {
        final int next = limit.next(announced, open, limit.target(open, limited, isFull), isFull);
        changes += next == announced ? 0 : 1;
        announced = next;
    }
}
