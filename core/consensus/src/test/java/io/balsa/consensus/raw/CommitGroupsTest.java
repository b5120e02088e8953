package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.balsa.consensus.membership.MembershipChange;
import org.junit.jupiter.api.Test;

/** Nodes 1 and 2 are in one group, and the far node in another. */
class CommitGroupsTest {
    private static final long FAR = 0x9c41_77e2_85ab_d3f7L;

    private final TestGroup group = new TestGroup(settings -> {}, 1, 2, FAR);
    private final RawNode leader = group.raw(1);

    CommitGroupsTest() {
        for (final TestNode node : group.nodes.values()) {
            node.raw.enableGroupCommit(true);
            node.raw.assignCommitGroup(1, 7);
            node.raw.assignCommitGroup(2, 7);
            node.raw.assignCommitGroup(FAR, 8);
        }
    }

    @Test
    void shouldCommitOnlyWhatTwoGroupsHave() {
        assertThat(commitsWithout(2)).isTrue();
        assertThat(commitsWithout(FAR)).isFalse();

        group.arrives = message -> true;
        group.tick(1);

        assertThat(leader.status().commitIndex()).isEqualTo(3);
    }

    @Test
    void shouldCommitAtOnceWhenTurnedOff() {
        assertThat(commitsWithout(FAR)).isFalse();

        leader.enableGroupCommit(false);
        group.settle();

        assertThat(group.node(2).appliedIndex).isEqualTo(2);
    }

    @Test
    void shouldNeedOnlyAMajorityWhenAllVotersAreInOneGroup() {
        assertThat(commitsWithout(FAR)).isFalse();

        leader.assignCommitGroup(FAR, 7);
        group.settle();

        assertThat(group.node(2).appliedIndex).isEqualTo(2);
        assertThat(leader.isGroupCommitConsistent()).isFalse();
    }

    @Test
    void shouldWaitForAVoterThatMayBeTheSecondGroup() {
        leader.assignCommitGroup(FAR, 0);
        assertThat(commitsWithout(FAR)).isFalse();

        leader.clearCommitGroups();
        assertThat(commitsWithout(2)).isFalse();

        group.arrives = message -> true;
        group.tick(1);
        assertThat(leader.status().commitIndex()).isEqualTo(3);
    }

    @Test
    void shouldBeConsistentOnlyWhenTheSecondGroupHasCaughtUp() {
        assertThat(leader.isGroupCommitConsistent()).isTrue();
        assertThat(group.raw(2).isGroupCommitConsistent()).isFalse();
        leader.enableGroupCommit(false);
        assertThat(leader.isGroupCommitConsistent()).isFalse();
        assertThat(commitsWithout(FAR)).isTrue();

        leader.enableGroupCommit(true);
        assertThat(leader.isGroupCommitConsistent()).isFalse();
        group.arrives = message -> true;
        group.tick(1);

        assertThat(leader.isGroupCommitConsistent()).isTrue();
    }

    @Test
    void shouldKnowTheGroupOfANewMemberThatArrivesInASnapshot() {
        group.raw(2).assignCommitGroup(4, 8);
        group.start(4);
        group.arrives = message -> message.toId() != 2;
        leader.assignCommitGroup(4, 8);
        group.change(MembershipChange.builder().addVoter(4));
        group.node(1).compact();
        group.arrives = message -> true;
        group.tick(3);
        assertThat(group.sent(MessageType.SNAPSHOT)).isNotEmpty();

        group.arrives = message -> message.toId() != FAR;
        group.elect(2);

        assertThat(group.raw(2).isGroupCommitConsistent()).isTrue();
        assertThat(group.raw(2).statusCopy().progress().get(4L).commitGroup()).isEqualTo(8);
    }

    @Test
    void shouldRefuseANegativeGroup() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> leader.assignCommitGroup(2, -1))
                .withMessageContaining("group=-1");
    }

    private boolean commitsWithout(final long id) {
        group.arrives = message -> message.toId() != id;
        group.write(1);
        return leader.status().commitIndex() == leader.status().lastIndex();
    }
}
