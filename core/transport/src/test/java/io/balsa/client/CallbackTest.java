package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.Replies.Told;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests requests of a {@link BalsaClient} that end with a callback. The test's thread does the work of the client's thread. */
@Slow
class CallbackTest {
    private static final int MAX_OUTSTANDING = 8;

    private final FakeCluster cluster = new FakeCluster(1);
    private final ClientConfig config = ClientConfig.builder()
            .members(cluster.members())
            .maxOutstanding(MAX_OUTSTANDING)
            .build();
    private final RequestPump pump =
            new RequestPump(config, false, SystemNanoClock.INSTANCE, SelectorProvider.provider());
    private final BalsaClient client = new BalsaClient(config, pump, SystemNanoClock.INSTANCE);
    private final Replies replies = new Replies();

    @AfterEach
    void close() {
        pump.close();
        pump.step();
        cluster.close();
    }

    @Test
    void shouldPassTheCallersIdWhenARequestIsAnswered() {
        assertThat(command("a", 70, replies)).isTrue();
        runUntil(() -> replies.commands.size() == 1);
        final UnsafeBuffer query = new UnsafeBuffer(FakeCluster.bytes("..q"));
        assertThat(client.offerQuery(query, 2, 1, 70, replies)).isTrue();
        runUntil(() -> replies.queries.size() == 1);

        assertThat(replies.commands).containsEntry(70L, new Told(ResponseStatus.OK, "applied a"));
        assertThat(replies.queries).containsEntry(70L, new Told(ResponseStatus.OK, "answer to q after 1"));
    }

    @Test
    void shouldRejectRequestsWhenTheQueueIsFull() {
        IntStream.range(0, MAX_OUTSTANDING)
                .forEach(i -> assertThat(command("c" + i, i, replies)).isTrue());

        assertThat(command("more", 100, replies)).isFalse();
        runUntil(() -> replies.commands.size() == MAX_OUTSTANDING);
        assertThat(command("more", 100, replies)).isTrue();
        runUntil(() -> replies.commands.size() == MAX_OUTSTANDING + 1);

        assertThat(cluster.applied).hasSize(MAX_OUTSTANDING + 1).last().isEqualTo("more");
    }

    /** Some commands are longer than the reusable requests. */
    @Thorough
    @Test
    void shouldKeepEachCommandCompleteWhenLengthsDiffer() {
        final String longText = "x".repeat(4000);
        final ClientConfig small = ClientConfig.builder()
                .members(cluster.members())
                .maxOutstanding(1024)
                .retainedBytes(16 * 1024)
                .build();
        final RequestPump smallPump =
                new RequestPump(small, false, SystemNanoClock.INSTANCE, SelectorProvider.provider());
        final BalsaClient smallClient = new BalsaClient(small, smallPump, SystemNanoClock.INSTANCE);
        for (final String text : new String[] {"a", longText, "bc", "d"}) {
            final UnsafeBuffer buffer = new UnsafeBuffer(FakeCluster.bytes(text));
            smallClient.offerCommand(buffer, 0, buffer.capacity(), cluster.applied.size(), replies);
            final int told = replies.commands.size();
            cluster.runUntil(smallPump::step, () -> replies.commands.size() > told);
        }
        smallPump.close();
        smallPump.step();

        assertThat(cluster.applied).containsExactly("a", longText, "bc", "d");
    }

    /** A handler in Kotlin can also throw checked exceptions. */
    @Test
    void shouldServeOtherCallersWhenAHandlerThrows() {
        command("a", 1, new Thrower());
        command("b", 2, replies);

        runUntil(() -> replies.commands.size() == 1);

        assertThat(cluster.applied).containsExactly("a", "b");
    }

    /** The client's own thread makes room in the queue, so it must never wait for room. */
    @Test
    void shouldAcceptAllRequestsOfAHandlerWhenTheQueueIsFull() {
        final AtomicInteger refused = new AtomicInteger();
        try (BalsaClient open = BalsaClient.open(config)) {
            final UnsafeBuffer text = new UnsafeBuffer(FakeCluster.bytes("a"));
            final ReplyHandler offersMore = new Thrower() {
                @Override
                public void onCommandReply(
                        final long id,
                        final ResponseStatus status,
                        final DirectBuffer buffer,
                        final int offset,
                        final int length) {
                    IntStream.range(0, 3 * MAX_OUTSTANDING)
                            .filter(i -> !open.offerCommand(text, 0, 1, i, replies))
                            .forEach(i -> refused.incrementAndGet());
                }
            };
            open.offerCommand(text, 0, 1, 0, offersMore);

            cluster.runUntil(() -> cluster.applied.size() == 1 + 3 * MAX_OUTSTANDING || refused.get() > 0);
        }
        assertThat(refused).hasValue(0);
    }

    @Test
    void shouldReportWhatIsKnownWhenTheClientIsClosed() {
        cluster.node(1).mute = true;
        command("sent", 1, replies);
        runUntil(() -> cluster.applied.size() == 1);
        command("queued", 2, replies);

        pump.close();
        pump.step();

        assertThat(replies.commandStatus(1)).isEqualTo(ResponseStatus.OUTCOME_UNKNOWN);
        assertThat(replies.commands)
                .containsEntry(
                        2L, new Told(ResponseStatus.SHUTTING_DOWN, "client is closed: the request was not sent"));
        assertThat(command("late", 3, replies)).isFalse();
    }

    private boolean command(final String text, final long id, final ReplyHandler handler) {
        final UnsafeBuffer buffer = new UnsafeBuffer(FakeCluster.bytes(text));
        return client.offerCommand(buffer, 0, buffer.capacity(), id, handler);
    }

    private void runUntil(final BooleanSupplier condition) {
        cluster.runUntil(pump::step, condition);
    }

    private static class Thrower implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            LangUtil.rethrowUnchecked(new TimeoutException("planted"));
        }

        @Override
        public void onQueryReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            throw new IllegalStateException("planted");
        }
    }
}
