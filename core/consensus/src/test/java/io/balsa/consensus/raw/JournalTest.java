package io.balsa.consensus.raw;

import static io.balsa.consensus.raw.ThreeNodes.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import org.junit.jupiter.api.Test;

class JournalTest {
    private final TestGroup group = new TestGroup();

    @Test
    void shouldLogElectionsAndChanges() {
        group.change(MembershipChange.builder().addLearner(4));
        group.raw(1).transferLeader(2);
        group.settle();

        assertThat(group.logger.lines)
                .containsSubsequence(
                        "the role or the leader has changed: nodeId=1, term=0, leaderId=0, role=PRE_CANDIDATE",
                        "voted: nodeId=2, term=1, leaderId=0, candidateId=1",
                        "the role or the leader has changed: nodeId=1, term=1, leaderId=1, role=LEADER",
                        "applied a change of the members: nodeId=3, term=1, leaderId=1, Entry[index=2, term=1,"
                                + " ADD_LEARNER(4) AUTO], voters=(1 2 3) learners=(4)",
                        "a transfer has ended: nodeId=1, term=2, leaderId=2, targetId=2, succeeded=true");
    }

    @Test
    void shouldNotTouchTheLoggerForCommandsReadsOrHeartbeats() {
        group.logger.askedCount = 0;

        group.write(20);
        group.raw(2).readIndex(A);
        group.tick(30);

        assertThat(group.logger.askedCount).isZero();
    }
}
