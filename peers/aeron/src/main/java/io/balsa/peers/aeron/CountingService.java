package io.balsa.peers.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Counts commands. The answer contains the first 8 bytes of the command, followed by the count.
 *
 * <p>Threading: the service's agent.
 */
final class CountingService implements ClusteredService {
    /** If an answer cannot be sent to its client within this time, the answer is dropped. */
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    private final IdleStrategy idle = AeronSystem.idle();
    private Cluster.Role role = Cluster.Role.FOLLOWER;
    private long count;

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
        if (session == null || role != Cluster.Role.LEADER) {
            return;
        }
        answer.putLong(0, buffer.getLong(offset));
        answer.putLong(Long.BYTES, count);
        final long deadlineNs = System.nanoTime() + ANSWER_TIMEOUT_NS;
        idle.reset();
        while (session.offer(answer, 0, answer.capacity()) < 0 && System.nanoTime() - deadlineNs < 0) {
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
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason reason) {}

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {}

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshot) {}

    @Override
    public void onTerminate(final Cluster cluster) {}
}
