package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.MembershipChange;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Five nodes, each with room for ten uncommitted entries. */
class UncommittedLimitTest {
    /** An entry with this data counts as 100 bytes. */
    private static final byte[] DATA = new byte[84];

    private final TestGroup group =
            new TestGroup(settings -> settings.raft(c -> c.maxUncommittedBytes(1_000)), 1, 2, 3, 4, 5);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldAcrossTerms(final boolean restarts) {
        group.arrives = message -> message.type() != MessageType.APPEND;
        assertThat(fill(1)).isEqualTo(10);

        for (int term = 0; term < 5; term++) {
            if (restarts) {
                group.node(1).restart();
            }
            group.elect(1);
            assertThat(fill(1)).isZero();
        }

        assertRecovers(1);
    }

    @Test
    void shouldHoldWhenTwoNodesWithoutAQuorumLeadInTurns() {
        group.arrives = message -> message.type() != MessageType.APPEND || message.toId() <= 2;
        assertThat(fill(1)).isEqualTo(10);

        for (int term = 0; term < 6; term++) {
            group.elect(2 - term % 2);
            assertThat(fill(2 - term % 2)).isZero();
        }

        assertRecovers(1);
    }

    @Test
    void shouldNotCountEntriesThatAnotherLeaderHasReplaced() {
        group.arrives = message -> message.toId() == 2;
        IntStream.range(0, 3).forEach(_ -> group.raw(1).propose(DATA));
        group.settle();
        group.arrives = message -> false;
        fill(1);
        group.arrives = message -> message.type() != MessageType.APPEND || message.toId() <= 2;

        group.elect(2);
        assertThat(group.raw(1).statusCopy().uncommittedBytes()).isEqualTo(300);
        group.elect(1);

        assertThat(fill(1)).isEqualTo(7);
    }

    @Test
    void shouldNotCountEntriesThatASnapshotHasReplaced() {
        group.arrives = message -> false;
        fill(1);
        group.arrives = message -> message.toId() != 1;
        group.elect(2);
        group.write(2);
        group.node(2).compact();
        group.raw(2).reportUnreachable(1);
        group.arrives = message -> true;

        group.tick(3);

        assertThat(group.sent(MessageType.SNAPSHOT)).isNotEmpty();
        assertThat(group.raw(1).statusCopy().uncommittedBytes()).isZero();
    }

    @Test
    void shouldCountEntriesFromBeforeTheLimitWasSet() {
        final RawNode leader = group.raw(1);
        group.arrives = message -> false;
        leader.configure(leader.status().config().toBuilder()
                .maxUncommittedBytes(Long.MAX_VALUE)
                .build());
        IntStream.range(0, 8).forEach(_ -> leader.propose(DATA));

        leader.configure(
                leader.status().config().toBuilder().maxUncommittedBytes(1_000).build());

        assertThat(fill(1)).isEqualTo(2);
    }

    /** A proposal above the limit needs a count of 0, so a single byte that is never released would refuse it forever. */
    @Test
    void shouldReleaseEveryByteOfEachKindOfEntry() {
        final Random random = new Random(1);
        for (int round = 0; round < 30; round++) {
            final RawNode follower = group.raw(1 + group.leaderId() % 5);
            follower.propose(new byte[random.nextInt(9)], new byte[random.nextInt(200)]);
            follower.propose(new byte[0]);
            group.change(MembershipChange.builder()
                    .transition(MembershipChange.Transition.IMPLICIT)
                    .addLearner(9));
            group.elect(1 + random.nextInt(5));

            assertThat(group.nodes.values())
                    .allMatch(node -> node.raw.statusCopy().uncommittedBytes() == 0);
            assertThat(group.raw(group.leaderId()).propose(new byte[5_000])).isPositive();
            group.settle();
        }
    }

    @Test
    void shouldAcceptALargeProposalAfterOnlyTheEmptyEntriesOfLeaders() {
        group.arrives = message -> message.type() != MessageType.APPEND || message.toId() <= 2;
        group.elect(1);

        group.elect(2);

        assertThat(group.raw(2).propose(new byte[5_000])).isEqualTo(4);
    }

    /** Returns the number of proposals that a leader accepts. */
    private int fill(final long id) {
        for (int count = 0; count < 100; count++) {
            try {
                group.raw(id).propose(DATA);
            } catch (final RefusedException e) {
                assertThat(e.reason()).isEqualTo(Refusal.BACK_PRESSURED);
                group.settle();
                return count;
            }
        }
        throw new AssertionError("no limit");
    }

    private void assertRecovers(final long id) {
        group.arrives = message -> true;
        group.tick(2);
        assertThat(group.node(5).appliedIndex).isEqualTo(group.raw(id).status().lastIndex());
        assertThat(fill(id)).isEqualTo(10);
    }
}
