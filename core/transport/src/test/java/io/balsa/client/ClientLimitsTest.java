package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.Replies.Told;
import io.balsa.codec.ClientFrame;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The limits change node by node while clients continue to work. */
class ClientLimitsTest {
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 7_000;
    private static final String LONG = "x".repeat(2 * SMALL_BYTES);

    private final FakeCluster cluster = new FakeCluster(2);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldReportAnUnknownOutcomeWhenAnAppliedCommandIsTooLargeForTheNextLeader() {
        cluster.replace(2, cluster.config(2).maxCommandBytes(SMALL_BYTES).build());
        driver.connect();
        cluster.node(1).mute = true;
        driver.command(LONG);
        driver.command("next");
        driver.runUntil(() -> cluster.applied.size() == 2);

        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(replies.commands.get(2L)).isEqualTo(new Told(ResponseStatus.OK, "applied next"));
    }

    @Test
    void shouldReportTooLargeWhenAnUnappliedCommandIsTooLargeForTheNextLeader() {
        cluster.replace(2, cluster.config(2).maxCommandBytes(SMALL_BYTES).build());
        driver.connect();
        cluster.node(1).busy = true;
        driver.command(LONG);
        driver.query(LONG);
        driver.step(10);
        cluster.elect(0);
        cluster.node(1).busy = false;
        driver.step(10);

        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() + replies.queries.size() == 2);

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.TOO_LARGE);
        assertThat(replies.queries.get(1L))
                .isEqualTo(new Told(
                        ResponseStatus.TOO_LARGE, CommandTooLargeException.text(2 * SMALL_BYTES, SMALL_BYTES)));
        assertThat(cluster.applied).isEmpty();
    }

    /** The next leader closes the connection if a frame does not fit its buffer. */
    @Test
    void shouldSendOtherCommandsWhenOneExceedsTheNextLeadersBuffer() {
        final int bufferBytes = ClientFrame.largestLength(SMALL_BYTES, SMALL_BYTES);
        cluster.replace(1, cluster.config(1).maxCommandBytes(LARGE_BYTES).build());
        cluster.replace(
                2,
                cluster.config(2)
                        .maxCommandBytes(SMALL_BYTES)
                        .maxResponseBytes(SMALL_BYTES)
                        .connectionBufferBytes(bufferBytes)
                        .build());
        driver.connect();
        cluster.node(1).forgetful = true;
        driver.command("x".repeat(LARGE_BYTES));
        driver.command("next");
        driver.runUntil(() -> cluster.node(1).received.size() == 2);

        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(cluster.applied).containsExactly("next");
    }

    /**
     * An offer sends all waiting commands. The next leader would close the connection at a large command that the client has not given up
     * yet.
     */
    @Test
    void shouldSendNoLargeCommandWhenTheHandlerOffersAnotherOneMeanwhile() {
        final int bufferBytes = ClientFrame.largestLength(SMALL_BYTES, SMALL_BYTES);
        cluster.replace(1, cluster.config(1).maxCommandBytes(LARGE_BYTES).build());
        cluster.replace(
                2,
                cluster.config(2)
                        .maxCommandBytes(SMALL_BYTES)
                        .maxResponseBytes(SMALL_BYTES)
                        .connectionBufferBytes(bufferBytes)
                        .build());
        final PipelinedClient client =
                driver.open(ClientConfig.of(cluster.members()), new OfferingHandler(replies, driver));
        driver.runUntil(client::isConnected);
        cluster.node(1).forgetful = true;
        for (int i = 0; i < 7; i++) {
            driver.command("x".repeat(LARGE_BYTES));
        }
        driver.runUntil(() -> cluster.node(1).received.size() == 7);

        cluster.kill(1);
        cluster.elect(2);
        driver.runUntil(() -> replies.commands.size() == 8);

        assertThat(replies.commands.get(8L)).isEqualTo(new Told(ResponseStatus.OK, "applied another"));
        assertThat(cluster.node(2).gateway().counters().badFrames()).isZero();
    }

    @Test
    void shouldGrowItsBuffersWhenTheNextLeaderAcceptsLargerCommands() {
        final PipelinedClient client = driver.connect(ClientConfig.builder()
                .members(cluster.members())
                .connectionBufferBytes(ClientFrame.MAX_CONTROL_LENGTH)
                .retainedBytes(ClientFrame.MAX_CONTROL_LENGTH)
                .build());
        driver.command("small");
        driver.runUntil(() -> replies.commands.size() == 1);
        cluster.replace(
                2,
                cluster.config(2)
                        .maxCommandBytes(LARGE_BYTES)
                        .maxResponseBytes(LARGE_BYTES + 100)
                        .build());

        cluster.kill(1);
        cluster.elect(2);
        final String large = "x".repeat(LARGE_BYTES);
        driver.runUntil(() -> client.nodeId() == 2 && client.isConnected());
        driver.command(large);
        driver.runUntil(() -> replies.commands.size() == 2);

        assertThat(replies.commands.get(2L)).isEqualTo(new Told(ResponseStatus.OK, "applied " + large));
    }

    /** Offers another command when the first one has ended. */
    private record OfferingHandler(Replies replies, ClientDriver driver) implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            replies.onCommandReply(sequence, status, buffer, offset, length);
            if (sequence == 1) {
                driver.command("another");
            }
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
