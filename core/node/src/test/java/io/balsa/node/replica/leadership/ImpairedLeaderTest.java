package io.balsa.node.replica.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftOutput;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

/** Tests when a leader with a full disk asks other nodes to become leader. */
class ImpairedLeaderTest {
    private static final int TICKS_BETWEEN = 4;

    private final Raft raft =
            new Raft(RaftConfig.builder(1).preVote(false).build(), RecoveredState.empty(Membership.ofVoters(1, 2, 3)));
    private final ImpairedLeader impairedLeader = new ImpairedLeader(1, TICKS_BETWEEN, false);
    private long sequence;

    /** Accepts all outputs of the core and ignores them. */
    private final RaftOutput output = (RaftOutput) Proxy.newProxyInstance(
            RaftOutput.class.getClassLoader(), new Class<?>[] {RaftOutput.class}, (proxy, method, values) -> {
                if (method.getName().equals("onHardState") || method.getName().equals("onAppend")) {
                    sequence = (long) values[0];
                }
                final Class<?> type = method.getReturnType();
                return type == boolean.class ? Boolean.TRUE : type == long.class ? 0L : null;
            });

    /** Makes this node leader by a transfer. */
    private void lead() {
        raft.onTimeoutNow(2, raft.term());
        win();
    }

    private void win() {
        raft.drain(output);
        raft.onPersisted(sequence);
        raft.onVoteReply(2, raft.term(), false, true);
        raft.drain(output);
        assertThat(raft.isLeader()).isTrue();
    }

    private void tickFull(final int times) {
        for (int i = 0; i < times; i++) {
            impairedLeader.tick(new HandOver(raft, peerId -> false), true, false, false);
        }
    }

    @Test
    void shouldAskTheNextNodeImmediatelyWhenTheDiskIsFull() {
        lead();
        tickFull(1);
        assertThat(raft.status().transferTargetId()).isEqualTo(2);
    }

    /** The other disks were also full. After some time, one of them may have space. */
    @Test
    void shouldAskAgainOnlyAfterAPauseWhenLeadershipReturns() {
        lead();
        tickFull(1);
        raft.stepDown();
        tickFull(1);
        lead();

        tickFull(ImpairedLeader.LONG_REST * TICKS_BETWEEN);
        assertThat(raft.status().transferTargetId()).isZero();
        tickFull(1);
        assertThat(raft.status().transferTargetId()).isEqualTo(3);
    }

    @Test
    void shouldEndThePauseWhenAnotherVoterIsKnownToHaveRoom() {
        lead();
        tickFull(1);
        raft.stepDown();
        tickFull(1);
        lead();
        tickFull(1);

        impairedLeader.tick(new HandOver(raft, peerId -> peerId == 3), true, false, true);

        assertThat(raft.status().transferTargetId()).isEqualTo(2);
    }

    /** No other node has returned the leadership. So their disks may have space. */
    @Test
    void shouldAskImmediatelyWhenItWinsAnOrdinaryElection() {
        lead();
        tickFull(1);
        raft.stepDown();
        tickFull(1);
        raft.campaign();
        win();

        tickFull(1);

        assertThat(raft.status().transferTargetId()).isEqualTo(3);
    }

    /** The other nodes cannot win, for example because they cannot reach each other. Each attempt interrupts the queries. */
    @Test
    void shouldAskLessOftenWhenItWinsEveryElection() {
        int askedCount = 0;
        for (int time = 0; time < 12; time++) {
            raft.campaign();
            win();
            tickFull(10 * TICKS_BETWEEN);
            askedCount += raft.status().transferTargetId() == 0 ? 0 : 1;
            raft.stepDown();
            tickFull(1);
        }

        assertThat(askedCount).isEqualTo(5);
    }

    /** The other disks may have space, because the other nodes always return the leadership to this one. */
    @Test
    void shouldAskAgainSoonerWhenItIsThePreferredLeader() {
        final ImpairedLeader preferred = new ImpairedLeader(1, TICKS_BETWEEN, true);
        int askedCount = 0;
        for (int time = 0; time < 12; time++) {
            lead();
            preferred.tick(new HandOver(raft, peerId -> false), true, false, false);
            askedCount += raft.status().transferTargetId() == 0 ? 0 : 1;
            raft.stepDown();
            for (int tick = 0; tick < 10 * TICKS_BETWEEN; tick++) {
                preferred.tick(new HandOver(raft, peerId -> false), true, false, false);
            }
        }

        assertThat(askedCount).as("it soon keeps the leadership").isBetween(3, 6);
    }

    /** Its information about the disk is from its last command. */
    @Test
    void shouldAskImmediatelyWhenItLeadsAgainAfterALongTime() {
        lead();
        tickFull(1);
        raft.stepDown();
        tickFull(ImpairedLeader.LONG_REST * TICKS_BETWEEN + 2);

        lead();
        tickFull(1);

        assertThat(raft.status().transferTargetId()).isEqualTo(3);
    }
}
