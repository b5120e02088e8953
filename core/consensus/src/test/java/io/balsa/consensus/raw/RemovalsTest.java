package io.balsa.consensus.raw;

import static io.balsa.consensus.raw.ThreeNodes.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Transition;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemovalsTest {
    @Test
    void shouldSkipARepeatedEndOfAJointMembership() {
        final TestGroup group = new TestGroup();
        final ConfChange leave = ConfChange.of(MembershipChange.leaveJoint(), A);
        for (final TestNode node : group.nodes.values()) {
            final Set<ConfChange> seen = new HashSet<>();
            node.rejects = entry -> !seen.add(entry.confChange());
        }
        group.change(MembershipChange.builder().addLearner(4).transition(Transition.EXPLICIT));
        group.raw(2).proposeConfChange(leave);
        group.settle();
        group.change(MembershipChange.builder().remove(3).transition(Transition.EXPLICIT));

        group.raw(1).step(group.sent(MessageType.PROPOSE).get(0));
        group.settle();

        assertThat(group.nodes.values())
                .allMatch(
                        node -> node.appliedIndex == 5 && node.raw.membership().isJoint());
        group.change(MembershipChange.builder());
        assertThat(group.raw(2).membership().voters()).containsExactly(1, 2);
    }

    @Test
    void shouldRepeatTheAutomaticEndWhenItIsRejected() {
        final TestGroup group = new TestGroup();
        group.nodes.values().forEach(node -> node.rejects = entry -> entry.index() == 3);

        group.change(MembershipChange.builder().addLearner(4).addLearner(5));

        assertThat(group.node(2).appliedIndex).isEqualTo(4);
        assertThat(group.raw(2).membership().isJoint()).isFalse();
    }

    /** For some ticks, node 2 does not learn that the removal is committed. Node 1 stops as soon as any node allows it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8, 9, 10, 50})
    void shouldGoOnWhenARemovedLeaderStopsAsSoonAsItMay(final int lossTicks) {
        final TestGroup group = new TestGroup(settings -> {}, 1, 2);
        group.arrives = message -> message.commit() < 2;
        group.change(MembershipChange.builder().remove(1));
        for (int tick = 0; !group.raw(1).mayStop(1) && !group.raw(2).mayStop(1); tick++) {
            assertThat(tick).isLessThan(lossTicks + 50);
            group.arrives = tick < lossTicks ? group.arrives : message -> true;
            group.tick(1);
        }
        assertThat(group.raw(1).mayStop(1)).as("knows about itself").isEqualTo(lossTicks < 9);

        group.nodes.remove(1L);
        group.node(2).restart();
        group.tick(30);

        assertThat(group.leaderId()).isEqualTo(2);
    }

    @Test
    void shouldDeliverItsOwnRemovalWhenTheOthersKnowOfIt() {
        final TestGroup group = new TestGroup();
        group.arrives = message -> message.toId() != 3 || message.commit() < 2;
        group.change(MembershipChange.builder().remove(1));
        group.tick(3);
        assertThat(group.node(1).appliedIndex).isEqualTo(1);

        group.arrives = message -> true;
        group.tick(1);

        assertThat(group.node(1).appliedIndex).isEqualTo(2);
        assertThat(group.raw(1).mayStop(1)).isTrue();
    }

    @Test
    void shouldNeedNoTickToRemoveTheLeaderWhenNothingIsLost() {
        final TestGroup group = new TestGroup();

        group.change(MembershipChange.builder().addLearner(4).remove(1));

        assertThat(group.raw(1).status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(group.raw(1).mayStop(1)).isTrue();
    }

    @Test
    void shouldLetARemovedFollowerStopWhenAQuorumHasAppliedTheRemoval() {
        final TestGroup group = new TestGroup();
        assertThat(group.raw(1).mayStop(3)).isFalse();
        group.arrives = message -> message.toId() != 2 || message.commit() < 2;
        group.change(MembershipChange.builder().remove(3));
        assertThat(group.raw(1).mayStop(3)).isFalse();
        assertThat(group.raw(3).membership().contains(3)).isFalse();
        assertThat(group.raw(3).mayStop(3)).isFalse();

        group.arrives = message -> true;
        group.tick(1);
        assertThat(group.raw(1).mayStop(3))
                .as("the commit is known, but not durable")
                .isFalse();
        group.tick(1);

        assertThat(group.raw(1).mayStop(3)).isTrue();
        assertThat(group.raw(1).mayStop(2)).isFalse();
        assertThat(group.raw(2).mayStop(3)).isFalse();
    }

    @Test
    void shouldTakeALaterEntryAsProofWhenAFollowerReportsNoCommitIndex() {
        final TestGroup group = new TestGroup(settings -> {}, 1);
        final RawNode leader = group.raw(1);
        final Message.Builder answer = ThreeNodes.up(MessageType.APPEND_RESPONSE);
        group.change(MembershipChange.builder().addLearner(3));
        group.change(MembershipChange.builder().addVoter(2));
        leader.step(
                answer.index(group.change(MembershipChange.builder().remove(3))).build());
        group.settle();
        assertThat(leader.membership()).isEqualTo(Membership.ofVoters(1, 2));
        assertThat(leader.mayStop(3)).isFalse();

        leader.step(answer.index(leader.propose(A)).build());

        assertThat(leader.mayStop(3)).isTrue();
    }
}
