package io.balsa.peers.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.balsa.bench.peers.system.Feed;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Counts commands. The answer contains the first 8 bytes of the command, followed by the count. Once a client has subscribed, each
 * command also sends it an event; see {@link Feed}.
 *
 * <p>Threading: the service's agent.
 */
final class CountingService implements ClusteredService {
    /** If an answer cannot be sent to its client within this time, the answer is dropped. */
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    private final UnsafeBuffer event = new UnsafeBuffer(new byte[Feed.EVENT_BYTES]);
    private final IdleStrategy idle = AeronSystem.idle();
    private Cluster.Role role = Cluster.Role.FOLLOWER;
    private long count;
    private @Nullable ClientSession subscriber;

    @Override
    public void onStart(final Cluster cluster, final @Nullable Image snapshot) {
        role = cluster.role();
    }

    @Override
    public void onSessionMessage(
            final @Nullable ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        count++;
        final long tag = buffer.getLong(offset);
        subscriber = tag == Feed.SUBSCRIBE ? session : subscriber;
        if (session == null || role != Cluster.Role.LEADER) {
            return;
        }
        answer.putLong(0, tag);
        answer.putLong(Long.BYTES, count);
        send(session, answer);
        if (subscriber != null && tag != Feed.SUBSCRIBE) {
            event.putLong(0, tag);
            send(subscriber, event);
        }
    }

    private void send(final ClientSession session, final DirectBuffer message) {
        final long deadlineNs = System.nanoTime() + ANSWER_TIMEOUT_NS;
        idle.reset();
        while (session.offer(message, 0, message.capacity()) < 0 && System.nanoTime() - deadlineNs < 0) {
            idle.idle();
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        role = newRole;
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {}

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason reason) {
        subscriber = subscriber != null && subscriber.id() == session.id() ? null : subscriber;
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {}

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshot) {}

    @Override
    public void onTerminate(final Cluster cluster) {}
}
