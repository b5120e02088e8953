package io.balsa.client;

import io.balsa.client.request.RequestEncoder;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.link.SendBuffer;
import java.security.SecureRandom;
import java.util.Properties;
import org.agrona.DirectBuffer;

/**
 * Changes the members or the leader of a running cluster. It sends the request to the current leader and waits until the change has taken
 * effect.
 *
 * <p>A new node gets its id and settings from {@link #join}. Start the node, and then {@linkplain #send send} {@code ADD_VOTER}. If the
 * node has the setting {@code witness}, send {@code ADD_WITNESS} instead. Once the node has caught up, the leader lets it vote. If that
 * takes longer than the request timeout, repeat the request later.
 *
 * <p>A request describes the desired result, so it is safe to repeat. The client repeats it if the leader changes meanwhile.
 *
 * <p>Threading: any thread; the call blocks.
 */
public final class ClusterChange {
    private static final long CORRELATION_ID = 1;

    private ClusterChange() {}

    /**
     * Finds the leader, requests the change and disconnects.
     *
     * @param nodeId the node that becomes leader, is added or is removed; ids start at 1
     * @return the members after the change, such as {@code voters=(1 2 3) learners=(4)}
     * @throws NoLeaderException if no leader accepted the request within the request timeout: nothing changed
     * @throws IndeterminateOutcomeException if the change may or may not take effect, for example if an answer was lost and the retry is
     *     rejected
     * @throws ConnectionRefusedException if a node rejects this client, for example because it belongs to another cluster
     * @throws ClientException if the leader rejected the change; the message contains the reason. The voters are
     *     unchanged, but a node that was rejected as a voter may stay a learner
     */
    public static String send(final ClientConfig config, final ClusterOperation operation, final int nodeId) {
        if (nodeId < 1) {
            throw new IllegalArgumentException("not a node id: nodeId=" + nodeId + "; ids begin at 1");
        }
        return LeaderRequest.send(config, operation + " " + nodeId, new Question(CORRELATION_ID, operation, nodeId));
    }

    /**
     * Adds a new node as a learner, before that node is started. Start the node with the returned settings, its own data directory, and its
     * address in {@code advertise}. Use the same settings whenever the node restarts. No other node needs new settings or a restart.
     *
     * <p>With an id, the call is safe to repeat until the node has started. Without one, each call adds another learner; see
     * {@link #join(ClientConfig, int, long)}.
     *
     * @param nodeId id of the new node; 0 lets the leader choose an unused one
     * @return the settings {@code cluster.id}, {@code node.id}, {@code members} and {@code first.members}
     * @throws ClientException as for {@link #send}
     */
    public static Properties join(final ClientConfig config, final int nodeId) {
        return join(config, nodeId, new SecureRandom().nextLong());
    }

    /**
     * Like {@link #join(ClientConfig, int)}, but the call is safe to repeat until the node has started, also without a node id.
     * A later leader returns the same id.
     *
     * @param requestId a random number that the caller stores before the first call; two nodes must never use the same number
     */
    public static Properties join(final ClientConfig config, final int nodeId, final long requestId) {
        if (nodeId < 0) {
            throw new IllegalArgumentException(
                    "not a node id: nodeId=" + nodeId + "; ids begin at 1; pass 0 to let the leader choose an id");
        }
        final ClusterOperation operation = ClusterOperation.JOIN;
        // The leader recognises a repeated join by its negative, random id.
        final Question question = new Question(requestId | Long.MIN_VALUE, operation, nodeId);
        final Properties settings = new Properties();
        LeaderRequest.send(config, operation.name(), question)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(setting -> settings.setProperty(setting[0], setting[1]));
        return settings;
    }

    /**
     * Turns the two-zone rule on or off. With this rule, a commit needs voters in two zones. To turn it on, all members
     * must be running and have the setting {@code zone}. To turn it off, a majority must be running; a zone may be
     * unreachable. After any request to turn it off, even a failed one, a write might be stored in just one zone.
     *
     * @return the members after the change, such as {@code voters=(1 2 3) two_zones}
     * @throws ClientException as for {@link #send}
     */
    public static String twoZones(final ClientConfig config, final boolean isNeeded) {
        final ClusterOperation operation = isNeeded ? ClusterOperation.REQUIRE_ZONES : ClusterOperation.LIFT_ZONES;
        return LeaderRequest.send(config, operation.name(), new Question(CORRELATION_ID, operation, 0));
    }

    private record Question(long correlationId, ClusterOperation operation, int nodeId)
            implements LeaderRequest.Question<String> {
        @Override
        public void encode(final RequestEncoder encoder, final SendBuffer out) {
            encoder.changeCluster(out, correlationId, operation, nodeId);
        }

        @Override
        public String decode(
                final MemberConnection leader, final DirectBuffer buffer, final int offset, final int length) {
            return buffer.getStringWithoutLengthUtf8(offset, length);
        }

        @Override
        public boolean blocksWrites() {
            return operation == ClusterOperation.LEAD;
        }
    }
}
