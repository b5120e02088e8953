package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.testing.Slow;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A greedy client uses a group whose members, on hosts, apply commands at different speeds. */
class SlowFollowersTest extends SteppedHosts {
    /** The commands per second of the leader, and the steps per second of the test. */
    private static final int FAST = 400;

    private static final int SLOW = 100;
    private static final UnsafeBuffer COMMAND = new UnsafeBuffer(new byte[Integer.BYTES]);

    private Client client;
    private int leaderId;
    private int outstanding = 16;

    @BeforeEach
    void startGroup() {
        settings = config -> config.set(NodeSetting.APPLY_THREAD, 1).set(NodeSetting.APPLY_BATCH, 1);
        machines = groupId -> new StatelessMachine();
        create(1, 1, 2, 3);
        ticksUntil(this::areAllLed);
        leaderId = leaderId(0);
        client = new Client();
    }

    @AfterEach
    void closeClient() {
        client.close();
    }

    @Slow
    @Test
    void shouldFollowTheFasterOfTwoSlowFollowers() {
        load(10, SLOW, SLOW / 2);

        assertThat(load(20, SLOW, SLOW / 2)).isBetween(SLOW * 8 / 10, SLOW * 12 / 10);
        assertThat(lagOf(1)).isLessThan(4 * SLOW);
    }

    @Test
    void shouldKeepItsSpeedBesideASlowMinority() {
        assertThat(load(5, FAST, SLOW)).isGreaterThan(FAST * 9 / 10);
    }

    @Slow
    @Test
    void shouldFollowTheSlowFollowerWhileTheFastOneIsDown() {
        load(5, FAST, SLOW);
        kill(followerId(1));

        load(2, 0, SLOW);

        assertThat(load(5, 0, SLOW)).isBetween(SLOW * 7 / 10, SLOW);
    }

    @Slow
    @Test
    void shouldFollowFollowersThatNeedASecondForACommand() {
        load(5, 1, 1);
        final long lag = lagOf(1);

        load(30, 1, 1);

        assertThat(lagOf(1)).isLessThan(lag);
    }

    @Test
    void shouldAnswerAQueryBehindAWholeWindowOfCommands() {
        outstanding = 1000;
        load(5, FAST, FAST);
        load(2, 10, 10);

        assertThat(client.client.offerQuery(COMMAND, 0, COMMAND.capacity())).isPositive();
        load(1, 10, 10);

        assertThat(client.client.outstandingQueries()).isZero();
    }

    @Test
    void shouldNotWaitForFollowersThatHang() {
        load(3, SLOW, SLOW);
        load(2, 0, 0);

        assertThat(load(2, 0, 0)).isGreaterThan(FAST * 9 / 10);
    }

    @Slow
    @Test
    void shouldSpeedUpWhenTheFollowersDo() {
        load(3, SLOW, SLOW);
        load(5, FAST, FAST);

        assertThat(load(2, FAST, FAST)).isGreaterThan(FAST * 9 / 10);
    }

    @Test
    void shouldStayLeaderWhenAllHostsAreShortOfProcessorTime() {
        final NodeStatus leader = hosts.get(leaderId).group(0).status();
        kill(followerId(1));
        pausedId = followerId(2);
        client.client.offerCommand(COMMAND, 0, COMMAND.capacity());

        for (int tick = 0; tick < ELECTION_TICKS / 2; tick++) {
            nowNs += 8 * TICK_NS;
            settle();
        }

        assertThat(leader.leaderId()).isEqualTo(leaderId);
        assertThat(ticksUntil(() -> leader.leaderId() == 0))
                .as("with all its ticks, it steps down")
                .isLessThanOrEqualTo(2 * ELECTION_TICKS);
    }

    /** Runs the followers with these commands per second, and returns the answers per second. */
    private int load(final int seconds, final int firstPace, final int secondPace) {
        client.replies.clear();
        for (int step = 0; step < seconds * FAST; step++) {
            nowNs += 1_000_000_000 / FAST;
            while (client.client.outstandingCommands() < outstanding
                    && client.client.offerCommand(COMMAND, 0, COMMAND.capacity()) > 0) {
                client.client.poll();
            }
            step(leaderId, true);
            step(followerId(1), step * firstPace % FAST < firstPace);
            step(followerId(2), step * secondPace % FAST < secondPace);
            client.client.poll();
        }
        assertThat(client.replies).containsOnly(ResponseStatus.OK);
        return client.replies.size() / seconds;
    }

    private void step(final int hostId, final boolean applies) {
        if (hosts.containsKey(hostId)) {
            final SteppedHost host = new SteppedHost(hosts.get(hostId));
            host.doConsensusWork();
            host.doSyncWork();
            host.doConsensusWork();
            if (applies) {
                host.doApplyWork();
            }
        }
    }

    private int followerId(final int number) {
        return (leaderId + number - 1) % 3 + 1;
    }

    private long lagOf(final int follower) {
        final NodeStatus status = hosts.get(followerId(follower)).group(0).status();
        return status.commitIndex() - status.appliedIndex();
    }
}
