package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeIdsTest {
    private static final long HASH = 0x9c41_77e2_05ab_d3f6L;
    /** Has the same lower half as {@link #HASH}. */
    private static final long TWIN = 0x05ab_d3f6L;

    private static final long MAX = -1L;
    /** The number that a node uses for its first large id. */
    private static final long FIRST_ALIAS = 1 << 30;

    private final TestGroup group = new TestGroup(settings -> {}, HASH, TWIN, MAX);

    @Test
    void shouldShowOnlyRealIds() {
        final TestNode joiner = group.start(FIRST_ALIAS);
        group.node(HASH).compact();
        group.change(MembershipChange.builder().addVoter(FIRST_ALIAS).addLearner(MAX));
        group.raw(TWIN).transferLeader(FIRST_ALIAS);
        group.tick(2);
        group.node(TWIN).restart();
        group.tick(2);

        for (final TestNode node : group.nodes.values()) {
            assertThat(node.raw.leaderId()).isEqualTo(FIRST_ALIAS);
            assertThat(node.raw.membership()).isEqualTo(node.members);
            assertThat(node.members.voterIds()).containsExactly(TWIN, FIRST_ALIAS, HASH);
            assertThat(node.members.learnerIds()).containsExactly(MAX);
        }
        assertThat(group.node(HASH).storage.hardState().voteId()).isEqualTo(FIRST_ALIAS);
        assertThat(joiner.raw.progress(MAX).orElseThrow().matchIndex()).isEqualTo(4);
        assertThat(group.logger.lines)
                .anyMatch(line -> line.contains("nodeId=18446744073709551615, term=1, leaderId=11259412356044411894"));
    }

    @Test
    void shouldRememberItsVoteAfterARestart() {
        final TestNode voter = group.node(TWIN);
        voter.restart();

        assertThat(voter.raw.idOf(voter.raw.status().votedFor())).isEqualTo(HASH);
    }

    @Test
    void shouldNeverCutAnIdToAnInt() {
        final Message vote = group.sent(MessageType.VOTE).get(0);
        final Membership members = group.raw(HASH).membership();

        for (final Runnable call : List.<Runnable>of(
                vote::from,
                members::voters,
                group.node(TWIN).storage.hardState()::vote,
                new SoftState(Role.FOLLOWER, HASH)::leaderId,
                () -> MembershipChange.builder().remove(HASH).build().nodeId(0),
                () -> new Raft(RaftConfig.builder(1).build(), RecoveredState.empty(members)))) {
            assertThatIllegalStateException()
                    .isThrownBy(call::run)
                    .withMessageContaining("nodeId=11259412356044411894");
        }
    }

    @Test
    void shouldKeepTheLargestIntAsItIs() {
        final TestGroup small = new TestGroup(settings -> {}, Integer.MAX_VALUE, FIRST_ALIAS);

        assertThat(small.raw(FIRST_ALIAS).status().leaderId()).isEqualTo(Integer.MAX_VALUE);
        assertThat(small.raw(FIRST_ALIAS).status().membership().voters()).containsExactly(1 << 30, Integer.MAX_VALUE);
    }
}
