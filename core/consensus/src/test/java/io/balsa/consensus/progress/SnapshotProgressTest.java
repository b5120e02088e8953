package io.balsa.consensus.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the leader's state for a member that is receiving a snapshot (paper, section 7). */
class SnapshotProgressTest {
    private static final long COMMIT_INDEX = 11;

    @Test
    void shouldContinueAfterTheOfferedSnapshot() {
        final Progress progress = offered();

        assertThat(progress.nextIndex()).isEqualTo(12);
        assertThat(progress.matchIndex()).isZero();
        assertThat(progress.isPaused()).isTrue();
        assertThat(progress.needsAppend(20, COMMIT_INDEX)).isFalse();
    }

    @Test
    void shouldIgnoreALateRejectionOfAnEarlierProbe() {
        final Progress progress = offered();

        assertThat(progress.onAppendRejected(10, 0)).isFalse();
        assertThat(progress.onAppendRejected(11, 0)).isFalse();

        assertThat(progress.state()).isEqualTo(ProgressState.SNAPSHOT);
        assertThat(progress.nextIndex()).isEqualTo(12);
    }

    @Test
    void shouldProbeAfterTheMatchIndexWhenTheSnapshotFailed() {
        final Progress progress = offered();

        progress.onSnapshotReport(false);

        assertThat(progress.state()).isEqualTo(ProgressState.PROBE);
        assertThat(progress.nextIndex()).isEqualTo(1);
    }

    @Test
    void shouldStayPausedWhenTheMemberIgnoresTheSnapshotAndRepeatsItsIndex() {
        for (final boolean hasArrived : new boolean[] {true, false}) {
            final Progress progress = offered();
            progress.onSnapshotReport(hasArrived);

            progress.onHeard();
            progress.onAppendAccepted(0, 9);

            assertThat(progress.needsSnapshot(8)).isFalse();
            assertThat(progress.needsAppend(20, COMMIT_INDEX)).isFalse();
        }
    }

    @Test
    void shouldReplicateWhenAnOlderSnapshotIsSufficient() {
        final Progress progress = offered();

        assertThat(progress.onAppendAccepted(9, 9)).isTrue();

        assertThat(progress.state()).isEqualTo(ProgressState.REPLICATE);
        assertThat(progress.nextIndex()).isEqualTo(10);
    }

    @Test
    void shouldNotRepeatTheCommitIndexOfTheSnapshot() {
        final Progress progress = offered();

        progress.onAppendAccepted(11, 9);

        assertThat(progress.needsAppend(11, COMMIT_INDEX)).isFalse();
        assertThat(progress.needsAppend(12, COMMIT_INDEX)).isTrue();
    }

    private static Progress offered() {
        final Progress progress = new Progress(11, 8, Long.MAX_VALUE);
        progress.onHeard();
        progress.onAppendSent(1, 1, COMMIT_INDEX, 0);
        progress.onSnapshotOffered(11);
        return progress;
    }
}
