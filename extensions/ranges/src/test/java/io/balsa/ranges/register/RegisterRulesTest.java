package io.balsa.ranges.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Pin;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of the register for splits, merges, pins and late commits. */
class RegisterRulesTest {
    private static final Key LOW = Key.of(new byte[] {1});
    private static final Key HIGH = Key.of(new byte[] {2});
    private static final Key CLIENT = Key.of(new byte[] {'c'});

    private final Directory directory = new Directory();
    private final Horizon horizon = new Horizon();

    @Test
    void shouldNotTakeTheChildOfAnOpenSplitForEnded() {
        final Change split = directory.beginSplit(Route.FIRST_GROUP, HIGH).get(0);
        assertThat(directory.hasEnded(split.rightGroupId())).isFalse();

        directory.end(split.id(), false);

        assertThat(directory.hasEnded(split.rightGroupId())).isTrue();
    }

    @Test
    void shouldNotMergeIntoARangeThatIsChanging() {
        final Change first = directory.beginSplit(Route.FIRST_GROUP, HIGH).get(0);
        directory.end(first.id(), true);
        final Change second = directory.beginSplit(Route.FIRST_GROUP, LOW).get(0);

        assertThat(directory.beginMerge(first.rightGroupId(), HIGH)).isEmpty();

        directory.end(second.id(), true);
        assertThat(directory.beginMerge(first.rightGroupId(), HIGH)).hasSize(1);
    }

    @Test
    void shouldKeepTheHorizonAtTheOldestPin() {
        final Pin pin = new Pin(new Id(3, 1), 1, CLIENT);
        horizon.tryPin(pin);
        horizon.onCommit(9);

        for (long timeMs = 1_000; timeMs <= Horizon.ATTEMPT_MS; timeMs += 1_000) {
            horizon.advance(timeMs);
        }

        assertThat(horizon.version()).isEqualTo(3);
        horizon.unpin(pin.id());
        assertThat(horizon.version()).isEqualTo(9);
    }

    @Test
    void shouldKeepTheValuesThatTheNewestPinCanSee() {
        horizon.tryPin(new Pin(new Id(3, 1), 1, CLIENT));
        horizon.tryPin(new Pin(new Id(8, 2), 1, CLIENT));

        assertThat(horizon.keepBelow()).isEqualTo(9);
    }

    @Test
    void shouldRefuseTheCommitOfASettledAttempt() {
        final Outcomes outcomes = new Outcomes();
        final Id id = new Id(0, 7);
        assertThat(outcomes.settle(id)).isEqualTo(Commit.NONE);

        assertThat(outcomes.commit(id, List.of(Span.ALL), 1, 0)).isEqualTo(Commit.NONE);
    }
}
