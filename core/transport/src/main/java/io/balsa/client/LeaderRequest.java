package io.balsa.client;

import io.balsa.client.request.RequestEncoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.link.SendBuffer;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request to the current leader over a separate connection. It sends the request again if the leader changes or cannot answer at
 * the moment. So the request must be safe to repeat.
 *
 * <p>Threading: one owner; blocks.
 */
final class LeaderRequest<T> implements MemberConnection.Listener {
    /** The request to send. */
    interface Question<T> {
        /** Writes the request. */
        void encode(RequestEncoder encoder, SendBuffer out);

        /**
         * Reads the body of an answer.
         *
         * @param leader connection to the leader that answered
         * @return null if the answer is invalid
         */
        @Nullable
        T decode(MemberConnection leader, DirectBuffer buffer, int offset, int length);

        /** Returns whether writes wait during the request. A leader that has tried it in vain is then not asked again. */
        default boolean blocksWrites() {
            return false;
        }
    }

    /**
     * Maximum number of attempts that get no answer. If there are more, the cause is probably not a series of failed
     * leaders. More likely, the leader closes the connection because it does not know this kind of request.
     */
    private static final int MOST_IN_DOUBT = 3;

    private static final Consumer<SelectionKey> NO_ACTION = key -> {};

    private final ClientConfig config;
    private final String name;
    private final Question<T> question;
    private final Selector selector;
    private final NanoClock clock;
    private final LeaderConnection leader;
    private final RequestEncoder encoder = new RequestEncoder();
    private final ReplyDecoder reply = new ReplyDecoder();
    private final long deadlineNs;
    private @Nullable T answer;
    private String lastRefusal = "none";
    /** Number of times that the request was sent and may have taken effect. */
    private int inDoubt;

    /** The last leader that has reported an unknown outcome, 0 for none. */
    private int doubtingId;

    private String doubt = "";
    private long nowNs;

    /** Starts looking for the leader; {@link #poll} continues the search. */
    LeaderRequest(
            final ClientConfig config,
            final String name,
            final Question<T> question,
            final Selector selector,
            final NanoClock clock) {
        this.config = config;
        this.name = name;
        this.question = question;
        this.selector = selector;
        this.clock = clock;
        encoder.credentials(config.credentials());
        nowNs = clock.nanoTime();
        deadlineNs = nowNs + config.requestTimeoutNs();
        leader = new LeaderConnection(config, ClientWiring.of(config, selector), this, nowNs);
    }

    /**
     * Finds the leader, sends the request and disconnects.
     *
     * @param name name of the request, used in error messages
     * @throws NoLeaderException if no leader accepted the request within the request timeout
     * @throws IndeterminateOutcomeException if a leader received the request, but the result is unknown
     * @throws ConnectionRefusedException if a node rejects this client, for example because it belongs to another cluster
     * @throws ClientException if the leader rejected the request; the message has the reason. Also thrown if the thread is interrupted; the
     *     thread stays interrupted
     */
    static <T> T send(final ClientConfig config, final String name, final Question<T> question) {
        try (Selector selector = config.sockets().openSelector()) {
            final LeaderRequest<T> request =
                    new LeaderRequest<>(config, name, question, selector, SystemNanoClock.INSTANCE);
            try {
                T answer = request.poll();
                while (answer == null) {
                    answer = request.poll();
                }
                return answer;
            } finally {
                request.close();
            }
        } catch (final IOException e) {
            throw new ClientException(
                    "cannot send a request to the leader: request=" + name + ", reason=" + e.getMessage(), e);
        }
    }

    /**
     * Does the pending work. If there is still no answer, waits for the next event.
     *
     * @return the answer, or null if the leader has not answered yet
     */
    @Nullable
    T poll() throws IOException {
        nowNs = clock.nanoTime();
        if (nowNs - deadlineNs >= 0 || inDoubt > MOST_IN_DOUBT) {
            throw failure();
        }
        if (Thread.currentThread().isInterrupted()) {
            // Stop here. A selector does not wait on an interrupted thread, so further polls would spin.
            throw interrupted();
        }
        leader.poll(nowNs);
        leader.flush(nowNs);
        if (answer == null) {
            leader.line.updateInterest();
            final long waitNs = Math.min(deadlineNs - nowNs, leader.nextDeadlineNs() - nowNs);
            selector.select(NO_ACTION, Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs)));
        }
        return answer;
    }

    /** Disconnects from the leader. */
    void close() {
        leader.close();
    }

    private ClientException interrupted() {
        final String text = "interrupted during a request to the leader: request=" + name;
        return inDoubt > 0
                ? new IndeterminateOutcomeException(text + "; it may or may not have taken effect")
                : new ClientException(text + "; it had no effect");
    }

    /**
     * Returns the exception for a rejection. If the request was sent before, that earlier attempt may still take effect, even after this
     * rejection.
     */
    private ClientException refusal(final String reason) {
        if (inDoubt == 0) {
            return new ClientException(reason);
        }
        return new IndeterminateOutcomeException("a request to the leader may or may not have taken effect: request="
                + name + "; check the state of the cluster. An earlier attempt may have"
                + " succeeded, but the leader rejected the retry: " + reason);
    }

    private ClientException failure() {
        final String circumstances = "request=" + name + ", timeoutMs="
                + TimeUnit.NANOSECONDS.toMillis(config.requestTimeoutNs()) + ", members=" + config.members()
                + ", problems=" + leader.problems() + ", last refusal=" + lastRefusal
                + (lastRefusal.endsWith(doubt) ? "" : ", earlier answer=" + doubt);
        if (inDoubt > 0) {
            return new IndeterminateOutcomeException("a request to the leader may or may not have taken effect: "
                    + circumstances + "; check the state of the cluster, and repeat the request");
        }
        return new NoLeaderException("no leader accepted the request: " + circumstances
                + "; check that a majority of the nodes is running and that the addresses are correct");
    }

    @Override
    public void onFound() {
        if (question.blocksWrites() && leader.nodeId() == doubtingId) {
            throw new IndeterminateOutcomeException(doubt);
        }
        question.encode(encoder, leader.sendBuffer());
        inDoubt++;
    }

    @Override
    public void onLost() {
        // The request is sent again once a new leader is found.
    }

    @Override
    public boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        if (header.templateId() != ReplyDecoder.TEMPLATE_ID) {
            return false;
        }
        reply.wrap(buffer, offset, header.blockLength(), header.version());
        final int bodyOffset = offset + header.blockLength();
        final int bodyLength = length - header.blockLength();
        final ResponseStatus status = ResponseStatus.find(reply.status());
        if (status == ResponseStatus.OK) {
            answer = question.decode(leader, buffer, bodyOffset, bodyLength);
            return answer != null;
        }
        final String reason = buffer.getStringWithoutLengthUtf8(bodyOffset, bodyLength);
        if (status == ResponseStatus.OUTCOME_UNKNOWN) {
            doubtingId = leader.nodeId();
            doubt = reason;
        } else {
            inDoubt--;
        }
        if (status == ResponseStatus.CHANGE_REFUSED) {
            throw refusal(reason);
        }
        lastRefusal = status + " " + reason;
        leader.onNotLeader();
        return true;
    }
}
