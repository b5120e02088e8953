package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a client whose leader has a full or almost full disk. */
class ClientFullDiskTest {
    private static final String LONG = "x".repeat(100);

    private final FakeCluster cluster = new FakeCluster(2);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldKeepTheOrderWhenOnlyALaterCommandFits() {
        driver.connect();
        cluster.node(1).forgetful = true;
        driver.command(LONG);
        driver.command("short");
        driver.runUntil(() -> cluster.node(1).received.size() == 2);

        cluster.node(2).roomBytes = LONG.length() - 1;
        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> cluster.applied.size() == 1);
        cluster.node(2).roomBytes = Integer.MAX_VALUE;
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(cluster.applied).containsExactly("short");
        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
    }

    /** The leader stops responding before it reports that it had no room for the first command. The later ones were short enough. */
    @Slow
    @Test
    void shouldKeepTheOrderWhenARejectionIsLost() {
        driver.connect();
        final FakeNode leader = cluster.node(1);
        leader.roomBytes = LONG.length() - 1;
        driver.command(LONG);
        driver.command("second");
        driver.command("third");
        driver.pollOnce();
        cluster.runUntil(() -> leader.refusedForSpace == 1);

        leader.paused = true;
        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() == 3);

        assertThat(cluster.applied).containsExactly(LONG, "second", "third");
    }

    /** If a client continues to send while its commands are rejected, the node makes it reconnect once there is room. */
    @Test
    void shouldContinueOnANewConnectionWhenThereIsRoomAgain() {
        final PipelinedClient client = driver.connect();
        final FakeNode leader = cluster.node(1);
        leader.roomBytes = LONG.length() - 1;
        driver.command(LONG);
        driver.command("second");
        driver.command("third");

        driver.runUntil(() -> replies.commands.size() == 3);

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.DISK_FULL);
        assertThat(cluster.applied).containsExactly("second", "third");
        assertThat(client.leadersFound()).isEqualTo(2);
    }

    /** If the client had to send the first command again, the node would have no room for that copy either. */
    @Test
    void shouldReportTheResultOfACommandWhenALaterOneIsRejected() {
        final PipelinedClient client = driver.connect();
        final FakeNode leader = cluster.node(1);
        leader.slow = true;
        driver.command(LONG);
        driver.runUntil(() -> cluster.applied.size() == 1);
        leader.roomBytes = LONG.length() - 1;
        driver.command(LONG);
        driver.command("third");
        driver.runUntil(() -> leader.refusedForSpace == 1);

        leader.answerNow();
        driver.runUntil(() -> replies.commands.size() == 3);

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.OK);
        assertThat(replies.commandStatus(2)).isEqualTo(ResponseStatus.DISK_FULL);
        assertThat(cluster.applied).containsExactly(LONG, "third");
        assertThat(client.leadersFound()).isEqualTo(2);
    }

    /**
     * A node may still read the abandoned command from an earlier connection. Only the acknowledged sequence of the third command prevents
     * that it is applied after that one.
     */
    @Test
    void shouldPreventAnAbandonedCommandBetweenTwoUnansweredOnes() {
        driver.connect();
        cluster.node(1).forgetful = true;
        driver.command("first");
        driver.command(LONG);
        driver.command("third");
        driver.runUntil(() -> cluster.node(1).received.size() == 3);
        final FakeNode leader = cluster.node(2);
        leader.slow = true;
        leader.roomBytes = LONG.length() - 1;
        cluster.kill(1);
        cluster.elect(2);
        // The leader rejects the last two commands, and gets the first one again on a new connection.
        driver.runUntil(() -> leader.received.size() >= 2);

        leader.answerNow();
        driver.runUntil(() -> replies.commands.size() == 3);

        assertThat(replies.commandStatus(2)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(cluster.applied).containsExactly("first", "third");
        assertThat(leader.lastAckedSequence).isEqualTo(2);
    }

    /** The client sends the third command before it reads that the first two were rejected. */
    @Test
    void shouldReportThatACommandWasNotAppliedWhenItFollowsRejectedOnes() {
        driver.connect();
        final FakeNode leader = cluster.node(1);
        leader.roomBytes = LONG.length() - 1;
        driver.command(LONG);
        driver.command("second");
        driver.pollOnce();
        cluster.runUntil(() -> leader.refusedForSpace == 1);
        cluster.step();
        driver.command(LONG);

        driver.runUntil(() -> replies.commands.size() == 3);

        assertThat(replies.commandStatus(3)).isEqualTo(ResponseStatus.DISK_FULL);
        assertThat(cluster.applied).containsExactly("second");
    }

    @Test
    void shouldAnswerQueriesWhenThereIsNoRoomForASession() {
        cluster.node(1).roomBytes = 0;
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()));

        driver.runUntil(() -> driver.query("q") > 0);
        driver.runUntil(() -> replies.queries.size() == 1 && cluster.node(1).refusedForSpace > 1);

        assertThat(client.isConnected()).isFalse();
        assertThat(client.leadersFound()).isEqualTo(1);
        assertThat(client.whyNotSent()).contains("the disk of the leader is full", cluster.address(1));

        cluster.node(1).roomBytes = Integer.MAX_VALUE;
        driver.runUntil(client::isConnected);
        assertThat(client.leadersFound()).isEqualTo(1);
    }

    /** The leader had room for the first request, but the others did not, so the session was never created. */
    @Test
    void shouldNoticeThatTheDisksAreFullWhenTheFirstRequestForASessionIsNotAnswered() {
        final FakeNode leader = cluster.node(1);
        leader.forgetful = true;
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()));
        driver.runUntil(() -> client.leadersFound() == 1);
        driver.step(10);
        assertThat(client.isDiskFull()).isFalse();

        leader.roomBytes = 0;
        driver.runUntil(() -> {
            driver.clock().advanceMillis(10);
            return client.isDiskFull();
        });

        assertThat(client.leadersFound()).isEqualTo(1);
    }
}
