package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.Replies.Told;
import io.balsa.gateway.ring.EgressRing;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which outcome the client reports for commands without a normal answer: after a timeout, an evicted session or a rejection. */
class PipelinedClientOutcomeTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldReportAnUnknownOutcomeWhenTheDeadlinePasses() {
        driver.connect();
        cluster.node(1).mute = true;
        driver.command("c0");
        driver.query("q0");
        driver.runUntil(() -> cluster.applied.size() == 1);

        driver.clock().advanceMillis(10_000);
        driver.runUntil(() -> replies.commands.size() == 1 && replies.queries.size() == 1);

        assertThat(replies.commands.get(1L)).isEqualTo(new Told(ResponseStatus.OUTCOME_UNKNOWN, ""));
        assertThat(replies.queries.get(1L)).isEqualTo(new Told(ResponseStatus.OUTCOME_UNKNOWN, ""));
    }

    @Test
    void shouldReportNothingBeforeTheDeadline() {
        driver.connect();
        cluster.node(1).mute = true;
        driver.command("c0");
        final long elapsedNs = driver.clock().nanoTime();
        driver.runUntil(() -> cluster.applied.size() == 1);

        driver.clock().set(elapsedNs + Duration.ofMillis(10_000).toNanos() - 1);
        driver.pollOnce();
        assertThat(replies.commands).isEmpty();

        driver.clock().set(elapsedNs + Duration.ofMillis(10_000).toNanos());
        driver.pollOnce();
        assertThat(replies.commands).hasSize(1);
    }

    @Test
    void shouldIgnoreTheAnswerWhenItComesAfterTheDeadline() {
        driver.connect();
        cluster.node(1).busy = true;
        driver.command("late");
        driver.step(10);
        driver.clock().advanceMillis(10_000);
        driver.runUntil(() -> replies.commands.size() == 1);

        cluster.node(1).busy = false;
        driver.runUntil(() -> cluster.applied.size() == 1);
        driver.command("next");
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(replies.commandStatus(1L)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(replies.commands.get(2L)).isEqualTo(new Told(ResponseStatus.OK, "applied next"));
    }

    @Test
    void shouldReportNotAppliedWhenEveryNodeThatGotTheCommandRejectedIt() {
        driver.connect();
        cluster.node(1).busy = true;
        driver.command("c0");
        driver.step(10);
        cluster.elect(0);
        cluster.node(1).busy = false;
        driver.step(10);

        driver.clock().advanceMillis(10_000);
        driver.runUntil(() -> replies.commands.size() == 1);

        assertThat(replies.commandStatus(1L)).isEqualTo(ResponseStatus.NOT_LEADER);
        assertThat(cluster.applied).isEmpty();
    }

    @Test
    void shouldNotSendAgainWhenTheDeadlineHasPassed() {
        final PipelinedClient client = driver.connect();
        cluster.node(1).forgetful = true;
        driver.command("given up");
        driver.step(10);
        driver.clock().advanceMillis(5_000);
        driver.command("kept");
        driver.step(10);
        driver.clock().advanceMillis(5_000);
        driver.runUntil(() -> replies.commands.size() == 1);

        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> client.outstandingCommands() == 0);

        assertThat(replies.commandStatus(1L)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(cluster.applied).containsExactly("kept");
    }

    /** A node may still read the abandoned command from an earlier connection, after it has accepted the later one. */
    @Test
    void shouldPreventAnAbandonedCommandWhenALaterOneIsSentAgain() {
        driver.connect();
        cluster.node(1).forgetful = true;
        driver.command("given up");
        driver.clock().advanceMillis(5_000);
        driver.command("kept");
        driver.runUntil(() -> cluster.node(1).received.size() == 2);
        driver.clock().advanceMillis(5_000);
        driver.runUntil(() -> replies.commands.size() == 1);

        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(cluster.applied).containsExactly("kept");
        assertThat(cluster.node(2).lastAckedSequence).isEqualTo(1);
    }

    @Test
    void shouldReportNotAppliedAndOpenANewSessionWhenTheSessionWasEvicted() {
        final PipelinedClient client = driver.connect();
        driver.command("c0");
        driver.runUntil(() -> replies.commands.size() == 1);
        cluster.sessions.clear();

        driver.command("c1");
        driver.command("c2");
        driver.runUntil(() -> replies.commands.size() == 3 && client.isConnected());
        final long sequence = driver.command("c3");
        driver.runUntil(() -> replies.commands.size() == 4);

        assertThat(replies.commandStatus(2L)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
        assertThat(replies.commandStatus(3L)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
        assertThat(sequence).isEqualTo(4);
        assertThat(replies.commands.get(4L)).isEqualTo(new Told(ResponseStatus.OK, "applied c3"));
        assertThat(cluster.applied).containsExactly("c0", "c3");
        assertThat(cluster.sessions.values())
                .singleElement()
                .satisfies(session -> assertThat(session).containsOnlyKeys(1L));
    }

    @Test
    void shouldReportAnUnknownOutcomeWhenTheSessionWasEvictedAndACommandWasSentTwice() {
        driver.connect();
        cluster.node(1).mute = true;
        driver.command("c0");
        driver.runUntil(() -> cluster.applied.size() == 1);

        cluster.kill(1);
        cluster.sessions.clear();
        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() == 1);

        assertThat(replies.commands.get(1L)).isEqualTo(new Told(ResponseStatus.OUTCOME_UNKNOWN, ""));
    }

    /**
     * Both commands were applied in the old session. The rejection is only about the second copy, and the client does not know the result
     * of the first.
     */
    @Test
    void shouldReportAnUnknownOutcomeWhenOnlyTheSecondCopyWasRejected() {
        driver.connect();
        cluster.node(1).mute = true;
        cluster.node(2).mute = true;
        driver.command("c0");
        driver.command("c1");
        driver.runUntil(() -> cluster.applied.size() == 2);
        final long sessionId = cluster.sessions.keySet().iterator().next();
        cluster.sessions.clear();
        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> cluster.node(2).received.size() == 2);

        final EgressRing egress = cluster.node(2).egress();
        egress.offerCommandRefusal(cluster.node(2).lastConnectionId, sessionId, 2, ResponseStatus.SHUTTING_DOWN.code());
        egress.offerCommandReply(
                sessionId, 1, ResponseStatus.SESSION_UNKNOWN.code(), new UnsafeBuffer(new byte[0]), 0, 0);
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(replies.commandStatus(1L)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(replies.commandStatus(2L)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
    }

    @Test
    void shouldReportTheOtherCommandsOfALostSessionWhenTheHandlerThrows() {
        final ThrowingOnce handler = new ThrowingOnce(replies, new AtomicBoolean());
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()), handler);
        driver.runUntil(client::isConnected);
        cluster.sessions.clear();
        driver.command("c0");
        driver.command("c1");
        driver.command("c2");

        assertThatThrownBy(() -> driver.runUntil(() -> false)).hasMessage("planted");
        driver.runUntil(client::isConnected);

        assertThat(replies.order).containsExactly(2L, 3L);
        assertThat(replies.commandStatus(3L)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
        assertThat(driver.command("c3")).isEqualTo(4);
        driver.runUntil(() -> replies.commands.size() == 3);
        assertThat(cluster.applied).containsExactly("c3");
    }

    @Test
    void shouldPreventACommandThatIsAbandonedInThePollThatFindsTheLeader() {
        final PipelinedClient client = driver.connect();
        cluster.node(1).forgetful = true;
        driver.command("given up");
        driver.clock().advanceMillis(5_000);
        driver.command("kept");
        driver.runUntil(() -> cluster.node(1).received.size() == 2);
        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> cluster.node(2).gateway().counters().accepted() == 1);
        driver.pollOnce();
        for (int i = 0; i < 5; i++) {
            cluster.step();
        }

        driver.clock().advanceMillis(5_000);
        driver.pollOnce();
        assertThat(client.leadersFound()).isEqualTo(2);
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(cluster.applied).containsExactly("kept");
        assertThat(cluster.node(2).lastAckedSequence).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLY_EVICTED", "RESPONSE_TOO_LARGE", "WINDOW_EXCEEDED"})
    void shouldReportTheStatusWhenARetryWouldNotHelp(final ResponseStatus status) {
        driver.connect();
        cluster.node(1).commandStatus = status;

        driver.command("c0");
        driver.runUntil(() -> replies.commands.size() == 1);

        assertThat(replies.commandStatus(1L)).isEqualTo(status);
    }

    /** Throws an exception at the first command, as a user's code may do. */
    private record ThrowingOnce(Replies replies, AtomicBoolean hasThrown) implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (!hasThrown.getAndSet(true)) {
                throw new IllegalStateException("planted");
            }
            replies.onCommandReply(sequence, status, buffer, offset, length);
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            replies.onQueryReply(sequence, status, buffer, offset, length);
        }
    }
}
