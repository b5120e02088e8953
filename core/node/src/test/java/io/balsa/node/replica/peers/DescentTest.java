package io.balsa.node.replica.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.log.state.Origin;
import io.balsa.statemachine.StateHash;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DescentTest {
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void shouldFindTheSplitInTheOriginThatReleasesHaveStored() {
        for (int i = 0; i < 1000; i++) {
            final Descent split =
                    new Descent(random.nextInt(Integer.MAX_VALUE) >> (i % 32), random.nextLong(2, 1L << 40));
            final Origin stored = new Origin(
                    StateHash.mix(StateHash.mix(StateHash.SEED, split.parentId()), split.index()) | 1,
                    split.index(),
                    1);

            assertThat(split.origin()).isEqualTo(stored);
            assertThat(Descent.of(stored)).isEqualTo(split);
        }
    }

    @Test
    void shouldFindNoSplitAmongTheIndexesThatARestoreHasSkipped() {
        final long start = 10 * Origin.RESTORE_STEP;

        assertThat(Descent.isChild(new Descent(1, start + 5).origin().number(), 1, start + 9))
                .isTrue();
        assertThat(Descent.isChild(new Descent(1, start - 5).origin().number(), 1, start + 9))
                .isFalse();
    }

    @Test
    void shouldFindNoSplitInARandomOrigin() {
        assertThat(Descent.of(Origin.NONE)).isNull();
        assertThat(random.longs(1000)).allMatch(number -> Descent.of(new Origin(number, 5, 1)) == null);
    }
}
