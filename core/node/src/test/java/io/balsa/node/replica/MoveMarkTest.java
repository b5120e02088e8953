package io.balsa.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.segment.LogFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveMarkTest {
    @AutoClose
    private final DataDirectory directory =
            DataDirectory.open(new SimDisk(), Path.of("/data"), 7, 1, 1, LogFixture.CONFIG);

    private final MoveMark mark = new MoveMark();

    @Test
    void shouldTakeBackALostMarkOnlyWhenItsReplicaIsLoaded() {
        mark.recall();
        assertThat(mark.isSet()).isFalse();

        mark.load(directory.state());
        mark.recall();

        assertThat(mark.isSet()).isTrue();
    }

    @ParameterizedTest(name = "has moved: {0}")
    @ValueSource(booleans = {false, true})
    void shouldCoverOnlyTheSplitsBeforeTheEndOfAMove(final boolean hasMoved) {
        final Raft raft = new Raft(
                RaftConfig.builder(1).build(),
                new RecoveredState(Membership.ofVoters(1, 2, 3), 1, 0, new TermTable(9, 1), 9, 9, 0));
        raft.onHeartbeat(2, 1, 9, 0);
        mark.load(directory.state());
        mark.watch(raft.status());
        if (hasMoved) {
            mark.set();
        }

        mark.afterApply();

        assertThat(mark.isSet()).isFalse();
        assertThat(mark.covers(9)).isEqualTo(hasMoved);
        assertThat(mark.covers(10)).isFalse();
    }

    @Test
    void shouldNotTakeBackAMarkThatWasCleared() {
        mark.load(directory.state());
        mark.clear();

        mark.recall();

        assertThat(mark.isSet()).isFalse();
    }
}
