package io.balsa.consensus.raw;

import static io.balsa.consensus.raw.ThreeNodes.A;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RawStatusTest {
    private static final long LARGE = 1L << 40;

    private final TestGroup group = new TestGroup(settings -> {}, 1, 2, LARGE);
    private final RawNode leader = group.raw(1);

    @Test
    void shouldStayAsItWasWhileTheNodeGoesOn() {
        final RawStatus before = leader.statusCopy();
        final String text = before.toString();
        assertThat(leader.statusCopy()).isEqualTo(before);

        group.write(2);
        group.elect(LARGE);

        assertThat(before).hasToString(text);
        assertThat(text)
                .contains("role=LEADER", "appliedIndex=1", LARGE + "=MemberProgress[state=REPLICATE, matchIndex=1");
        assertThat(leader.statusCopy())
                .extracting(RawStatus::leaderId, RawStatus::voteId, RawStatus::appliedIndex)
                .containsExactly(LARGE, LARGE, 4L);
        assertThat(leader.statusCopy().progress()).isEmpty();
        assertThat(leader.status().toString()).contains("role=FOLLOWER, term=2", "commitIndex=4");
    }

    @Test
    void shouldCountReadsAndBytesUntilTheyAreConfirmed() {
        group.arrives = message -> message.fromId() != 1;
        leader.readIndex(A);
        group.raw(2).readIndex(A);
        group.write(2);
        assertThat(leader.statusCopy())
                .extracting(RawStatus::pendingReads, RawStatus::uncommittedBytes)
                .containsExactly(2, 34L);

        group.arrives = message -> true;
        group.tick(1);

        assertThat(leader.statusCopy())
                .extracting(RawStatus::pendingReads, RawStatus::uncommittedBytes)
                .containsExactly(0, 0L);
    }

    @Test
    void shouldShowALoadedSnapshotAsApplied() {
        group.arrives = message -> message.toId() != 2;
        group.write(3);
        group.node(1).compact();
        final TestNode follower = group.node(2);
        follower.raw.step(ThreeNodes.down(MessageType.SNAPSHOT)
                .snapshot(group.node(1).storage.snapshot(1))
                .build());

        final Ready ready = follower.raw.ready();
        follower.storage.save(ready);
        assertThat(follower.raw.statusCopy().appliedIndex()).isEqualTo(1);
        follower.raw.advance(ready);

        assertThat(follower.raw.statusCopy().appliedIndex()).isEqualTo(4);
    }
}
