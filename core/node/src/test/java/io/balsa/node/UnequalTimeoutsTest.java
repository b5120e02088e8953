package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.LeaseLimits;
import io.balsa.testing.Slow;
import org.junit.jupiter.api.Test;

/** Node 1 leads, and has a longer election timeout than the others. */
class UnequalTimeoutsTest extends SteppedHosts implements LeadershipListener {
    private static final int LONG_TICKS = 400;
    /** The state machine knows no queries, so this status shows that it was asked. */
    private static final ResponseStatus ANSWERED = ResponseStatus.QUERY_FAILED;

    private volatile boolean isLeading;

    @Override
    public void onLeading(final long term) {
        isLeading = true;
    }

    @Override
    public void onFollowing() {
        isLeading = false;
    }

    @Slow
    @Test
    void shouldEndTheLeaseBeforeTheOthersElectALeader() {
        try (SteppedCluster cluster = new SteppedCluster(config -> {})) {
            cluster.stop(1);
            cluster.start(1, config -> config.set(NodeSetting.ELECTION_TICKS, LONG_TICKS));
            cluster.assertAlike();
            cluster.lead(1);
            cluster.node(1).addLeadershipListener(this);
            cluster.await(() -> isLeading);
            cluster.cutOff(1, true);
            assertThat(cluster.query(1, -1)).isEqualTo(ANSWERED);

            cluster.await(() -> cluster.node(2).status().leaderId() > 1);

            assertThat(cluster.node(1).status().leaderId()).isEqualTo(1);
            assertThat(isLeading).isFalse();
            assertThat(cluster.query(1, -1)).isNotEqualTo(ANSWERED);
        }
    }

    @Test
    void shouldEndTheLeaseOfAGroupBeforeTheOthersMayVote() {
        settings = config -> config.set(NodeSetting.ELECTION_TICKS, 2 * ELECTION_TICKS);
        start(1);
        settings = config -> config;
        create(2, 1, 2, 3);
        ticksUntil(this::areAllLed);
        if (leaderId(1) != 1) {
            ticksUntil(hosts.get(leaderId(1)).group(1).transferLeadership(1)::isDone);
        }
        hosts.get(1).group(1).addLeadershipListener(this);
        ticksUntil(() -> isLeading);
        network.cut(1, 2);
        network.cut(1, 3);

        run(ELECTION_TICKS - 2);

        assertThat(leaderId(1)).isEqualTo(1);
        assertThat(isLeading).isFalse();
    }

    @Test
    void shouldKeepALimitWhileEarlierAnswersMaySupportALease() {
        final Membership voters = Membership.ofVoters(1, 2);
        final LeaseLimits limits = new LeaseLimits(100, 2);
        limits.onReport(3, 10);
        limits.onReport(2, 70);

        limits.onReport(2, 100);

        limits.tick();
        assertThat(limits.shortfallNs(voters)).isEqualTo(30);
        limits.tick();
        assertThat(limits.shortfallNs(voters)).isZero();
    }
}
