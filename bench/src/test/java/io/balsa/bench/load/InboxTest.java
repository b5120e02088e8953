package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.EventHandler;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class InboxTest implements ReplyHandler, EventHandler {
    private final Inbox inbox = new Inbox();
    private final List<String> seen = new ArrayList<>();

    @Test
    void shouldDeliverEverythingOnceAndInOrder() {
        final String large = "x".repeat(100_001);
        final DirectBuffer bytes = new UnsafeBuffer(("abc" + large).getBytes(StandardCharsets.US_ASCII));
        inbox.onCommandReply(1, ResponseStatus.OK, bytes, 1, 2);
        inbox.onEvent(7, bytes, 3, large.length());
        inbox.onEventsMissed(8, 9);
        inbox.onQueryReply(2, ResponseStatus.QUERY_FAILED, bytes, 0, 0);
        inbox.onSessionLost();

        assertThat(inbox.drain(this, this, Long.MAX_VALUE)).isEqualTo(2);
        assertThat(inbox.drain(this, this, 0)).isZero();
        assertThat(seen)
                .containsExactly("command 1 OK bc", "event 7 " + large, "missed 8 9", "query 2 QUERY_FAILED ", "lost");
    }

    @Test
    void shouldNotWaitAfterAWakeup() {
        inbox.wakeup();

        assertThat(inbox.drain(this, this, Long.MAX_VALUE)).isZero();
    }

    @Test
    void shouldWakeTheReaderForEachReplyOfAnotherThread() throws InterruptedException {
        final int count = 1_000;
        final Thread client = Thread.ofPlatform().start(() -> {
            for (int id = 0; id < count; id++) {
                inbox.onCommandReply(id, ResponseStatus.OK, new UnsafeBuffer(new byte[1]), 0, 0);
                Thread.yield();
            }
        });

        while (seen.size() < count && !Thread.currentThread().isInterrupted()) {
            inbox.drain(this, this, Long.MAX_VALUE);
        }

        client.join();
        assertThat(seen).hasSize(count).doesNotHaveDuplicates().endsWith("command 999 OK ");
    }

    @Override
    public void onCommandReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        seen.add("command " + id + " " + status + " " + buffer.getStringWithoutLengthUtf8(offset, length));
    }

    @Override
    public void onQueryReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        seen.add("query " + id + " " + status + " " + buffer.getStringWithoutLengthUtf8(offset, length));
    }

    @Override
    public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        seen.add("event " + number + " " + buffer.getStringWithoutLengthUtf8(offset, length));
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long lastNumber) {
        seen.add("missed " + firstNumber + " " + lastNumber);
    }

    @Override
    public void onSessionLost() {
        seen.add("lost");
    }
}
