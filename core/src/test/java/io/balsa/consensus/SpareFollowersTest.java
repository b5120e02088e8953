package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.replica.peers.SpareFollowers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 leads. The test is in this package to use {@link ScriptedRaft}. */
class SpareFollowersTest {
    private static final long HOLD_NS = 10_000_000;
    private static final long COMMIT_NS = 300_000;

    private ScriptedRaft leader;
    private SpareFollowers spares;
    private long nowNs = -HOLD_NS / 2;

    private void lead(final int size, final boolean isEager) {
        leader = ScriptedRaft.settledLeader(size, config -> config.eagerCommit(isEager));
        spares = new SpareFollowers(leader.raft().status(), HOLD_NS, nowNs);
    }

    private int cycleAfter(final long elapsedNs) {
        nowNs += elapsedNs;
        spares.beforeDrain(nowNs, true);
        leader.drain();
        return spares.afterDrain();
    }

    /** Proposes an entry, which only these nodes store. */
    private void write(final long elapsedNs, final int... nodeIds) {
        final long index = leader.raft().propose(1, 1);
        cycleAfter(0);
        for (final int nodeId : nodeIds) {
            if (nodeId == 1) {
                leader.sync();
            } else {
                leader.accept(nodeId, index);
            }
        }
        cycleAfter(elapsedNs);
    }

    private int[] held() {
        return IntStream.rangeClosed(1, leader.raft().membership().memberCount())
                .filter(spares::holds)
                .toArray();
    }

    @Test
    void shouldHoldTheLosersOfARaceForALimitedTime() {
        lead(5, false);
        write(COMMIT_NS, 1, 3, 5);
        assertThat(spares.dueInNs()).isEqualTo(HOLD_NS);

        cycleAfter(HOLD_NS - 1);
        assertThat(held()).containsExactly(2, 4);

        cycleAfter(1);
        assertThat(held()).isEmpty();
        assertThat(spares.dueInNs()).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void shouldLeaveExactlyAMajorityWhenAllAnswerTogether(final int size) {
        lead(size, false);
        write(COMMIT_NS, IntStream.rangeClosed(1, size).toArray());

        assertThat(held()).hasSize((size - 1) / 2).doesNotContain(1);
    }

    @Test
    void shouldKeepTheSameSpareInATie() {
        lead(3, false);
        write(COMMIT_NS, 1, 3);
        cycleAfter(HOLD_NS);
        write(COMMIT_NS, 1, 2, 3);

        assertThat(held()).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldEndTheHoldWhenOnlyOneNodeStoresAnEntry(final int nodeId) {
        lead(3, false);
        write(COMMIT_NS, 1, 2);
        write(0, nodeId);
        assertThat(spares.dueInNs()).isLessThan(HOLD_NS / 5);

        assertThat(cycleAfter(spares.dueInNs() - 1)).isZero();
        assertThat(held()).containsExactly(3);
        assertThat(cycleAfter(1)).isOne();
        assertThat(held()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backlog", "read", "transfer", "change", "step down"})
    void shouldEndTheHoldWhenAFollowerNeedsItsEntries(final String reason) {
        lead(3, false);
        write(COMMIT_NS, 1, 2);
        assertThat(held()).containsExactly(3);

        switch (reason) {
            case "backlog" -> spares.onSent(1 << 20);
            case "read" -> spares.onFollowerRead();
            case "transfer" -> leader.raft().transferLeadership(3);
            case "change" ->
                leader.raft()
                        .proposeMembership(
                                MembershipChange.builder().addLearner(4).build(), 1);
            default -> leader.raft().stepDown();
        }
        cycleAfter(0);

        assertThat(held()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow leader", "distance", "eager", "catch-up", "learner", "witness", "zones"})
    void shouldHoldNoFollower(final String reason) {
        lead(3, reason.equals("eager"));
        switch (reason) {
            case "catch-up" -> leader.disconnect(3);
            case "learner" ->
                leader.change(MembershipChange.builder().addLearner(3).build());
            case "witness" ->
                leader.addVoter(4)
                        .change(MembershipChange.builder().addWitness(5).build());
            case "zones" -> leader.raft().groupCommit(true);
            default -> {}
        }
        final int[] storing = switch (reason) {
            case "slow leader" -> new int[] {2, 3};
            case "witness" -> new int[] {1, 2, 5};
            default -> new int[] {1, 2};
        };
        write(reason.equals("distance") ? HOLD_NS / 2 : COMMIT_NS, storing);

        assertThat(leader.raft().commitIndex()).isEqualTo(leader.raft().lastIndex());
        assertThat(held()).isEmpty();
    }
}
