package io.balsa.bench.load;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.kv.KvResponseLayout;
import io.balsa.kv.KvStatus;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to a key-value cluster with the public client, through one session with many outstanding commands.
 *
 * <p>Threading: see {@link CommandPort}. Allocates nothing as long as the leader does not change.
 */
public final class KvPort implements CommandPort, ReplyHandler, AutoCloseable {
    private static final long POLL_NS = 10_000_000;

    private final PipelinedClient client;
    private KvCommands commands;
    private @Nullable AnswerHandler handler;
    /**
     * The sequence number of the load's first command. A command's tag is its sequence number minus this value. So commands of an earlier
     * load get a negative tag.
     */
    private long firstSequence;

    private boolean isFirst = true;

    /** Opens a client; {@link #awaitConnected} waits for its session. */
    public KvPort(final ClientConfig config, final KvCommands commands) {
        this.commands = commands;
        client = new PipelinedClient(config, this);
    }

    /** Starts another benchmark load on the same session. The tags (numbers) of its commands start at 0 again. */
    public void begin(final KvCommands next) {
        commands = next;
        isFirst = true;
    }

    /**
     * Waits until the cluster accepts commands.
     *
     * @throws IllegalStateException if this takes longer than the timeout
     */
    public void awaitConnected(final Duration timeout) {
        final long startNs = System.nanoTime();
        // Poll first, because the node may have closed the connection since the last poll.
        client.poll();
        while (!client.isConnected()) {
            if (System.nanoTime() - startNs > timeout.toNanos()) {
                throw new IllegalStateException(
                        "timed out waiting for a session with the cluster: seconds=" + timeout.toSeconds());
            }
            client.poll(POLL_NS);
        }
    }

    @Override
    public boolean offer(final long tag) {
        commands.encode(tag);
        final long sequence = client.offerCommand(commands.buffer(), 0, commands.length());
        if (sequence < 0) {
            return false;
        }
        if (isFirst) {
            firstSequence = sequence - tag;
            isFirst = false;
        }
        return true;
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        if (maxWaitNs > 0) {
            client.poll(maxWaitNs);
        } else {
            client.poll();
        }
    }

    @Override
    public void wakeup() {
        client.wakeup();
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final AnswerHandler answers = handler;
        if (answers == null || isFirst || sequence < firstSequence) {
            return;
        }
        final long tag = sequence - firstSequence;
        if (status != ResponseStatus.OK) {
            answers.onAnswer(tag, status.name());
        } else if (length < KvResponseLayout.COMMAND_LENGTH) {
            answers.onAnswer(tag, "truncated response");
        } else {
            final KvStatus outcome = KvStatus.of(KvResponseLayout.status(buffer, offset));
            answers.onAnswer(tag, outcome == KvStatus.OK ? null : outcome.name());
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        throw new IllegalStateException("got a query reply, but sent no query: sequence=" + sequence);
    }

    @Override
    public void close() {
        client.close();
    }
}
