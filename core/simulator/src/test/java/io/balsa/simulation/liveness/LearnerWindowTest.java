package io.balsa.simulation.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.progress.Progress;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Only a full window excuses a learner that falls behind. */
class LearnerWindowTest {
    private final LearnerWindow window = new LearnerWindow();
    private final Progress learner = new Progress(1, 1, 100);

    @Test
    void shouldExcuseALearnerUntilItHasMadeUpWhatItsWindowCost() {
        fillWindowAt(10);
        assertThat(isExcusedAt(100)).isFalse();
        fillWindowAt(20);
        assertThat(isExcusedAt(111)).isTrue();
        fillWindowAt(30);
        assertThat(isExcusedAt(120)).isFalse();
    }

    @Test
    void shouldNotExcuseALearnerWhoseWindowHasRoom() {
        learner.onAppendAccepted(10, 1);

        assertThat(isExcusedAt(100)).isFalse();
        assertThat(isExcusedAt(200)).isFalse();
    }

    @Test
    void shouldNotExcuseALearnerThatFallsBehindDuringEachSnapshot() {
        for (long index = 10; index < 50; index += 10) {
            fillWindowAt(index);
            assertThat(isExcusedAt(index * 10)).isFalse();
            learner.onSnapshotOffered(index + 10);
            assertThat(isExcusedAt(index * 10 + 50)).isFalse();
        }
    }

    private void fillWindowAt(final long matchIndex) {
        learner.onAppendAccepted(matchIndex, 1);
        learner.onAppendSent(1, 10, 0, 0);
        assertThat(learner.isInflightFull()).isTrue();
    }

    private boolean isExcusedAt(final long lastIndex) {
        window.look(Map.of(2, learner), lastIndex);
        return window.isUsedUp(null);
    }
}
