package io.balsa.client;

import io.balsa.client.request.RequestEncoder;
import io.balsa.link.SendBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the current leader to take a snapshot. The snapshot contains everything that was acknowledged so far. If the leader changes, the
 * request is sent again; an extra snapshot does no harm.
 *
 * <p>Threading: any thread; the call blocks.
 */
public final class SnapshotRequest {
    /** Name of the request, used in error messages. */
    static final String NAME = "snapshot";

    private static final long CORRELATION_ID = 1;

    private SnapshotRequest() {}

    /**
     * Finds the leader, requests the snapshot and disconnects. Does not wait for the snapshot.
     *
     * @throws NoLeaderException if no leader accepted the request within the request timeout
     * @throws IndeterminateOutcomeException if a leader accepted the request but did not answer in that time
     * @throws ConnectionRefusedException if a node rejects this client, for example because it belongs to another cluster
     */
    public static SnapshotPromise send(final ClientConfig config) {
        return LeaderRequest.send(config, NAME, new Question());
    }

    static final class Question implements LeaderRequest.Question<SnapshotPromise> {
        @Override
        public void encode(final RequestEncoder encoder, final SendBuffer out) {
            encoder.takeSnapshot(out, CORRELATION_ID);
        }

        @Override
        public @Nullable SnapshotPromise decode(
                final MemberConnection leader, final DirectBuffer buffer, final int offset, final int length) {
            return length == Long.BYTES
                    ? new SnapshotPromise(
                            leader.address(), leader.nodeId(), buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN))
                    : null;
        }
    }
}
