package io.balsa.node;

import io.balsa.client.BalsaClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.testing.Spin;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends commands to groups without allocating. One thread sends. */
final class GroupLoad implements ReplyHandler {
    private final AtomicLong answered = new AtomicLong();
    private final UnsafeBuffer command;
    private volatile ResponseStatus failure;
    private long sent;

    GroupLoad(final int commandBytes) {
        command = new UnsafeBuffer(new byte[commandBytes]);
    }

    /** Sends up to this many commands, as far as the client takes them. */
    void offer(final BalsaClient group, final int count) {
        for (int i = 0; i < count && group.offerCommand(command, 0, command.capacity(), sent, this); i++) {
            sent++;
        }
    }

    /** Waits for all answers, and returns their number. */
    long finish() {
        Spin.until(() -> answered.get() == sent);
        if (failure != null) {
            throw new AssertionError("a command has failed: " + failure);
        }
        return sent;
    }

    @Override
    public void onCommandReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        if (status != ResponseStatus.OK) {
            failure = status;
        }
        answered.incrementAndGet();
    }

    @Override
    public void onQueryReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        throw new AssertionError("no query was sent");
    }
}
