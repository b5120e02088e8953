package io.balsa.bench.load;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.EventHandler;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.client.ReplicaReport;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A {@link GroupClient} of hosts, with one connection to each host. The client has a thread of its own, so each latency includes two
 * hand-overs between threads, as it does for an application.
 */
final class HostsClient implements LoadClient, ReplyHandler {
    private static final long SURVEY_PAUSE_NS = 100_000_000;

    private final HostAdmin admin;
    private final GroupClient client;
    private final BalsaClient[] groups;
    private final EventHandler events;
    private final Inbox inbox = new Inbox();
    private final Long2ObjectHashMap<Receiver> receivers = new Long2ObjectHashMap<>();
    private long nextId;
    private long nextSurveyNs = System.nanoTime();
    private boolean hasLeaders;

    /**
     * Opens a client for the groups from 0 on.
     *
     * @param isSubscriber whether the sessions ask for events
     */
    HostsClient(
            final ClientConfig config, final int groupCount, final boolean isSubscriber, final EventHandler events) {
        this.events = events;
        admin = HostAdmin.of(config);
        client = GroupClient.open(config, _ -> isSubscriber ? inbox : null);
        groups = IntStream.range(0, groupCount).mapToObj(client::group).toArray(BalsaClient[]::new);
    }

    @Override
    public boolean isConnected() {
        return hasLeaders;
    }

    @Override
    public boolean trySend(
            final int groupId,
            final boolean isQuery,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Receiver receiver) {
        final boolean isTaken = isQuery
                ? groups[groupId].offerQuery(buffer, offset, length, nextId, inbox)
                : groups[groupId].offerCommand(buffer, offset, length, nextId, inbox);
        if (isTaken) {
            receivers.put(nextId++, receiver);
        }
        return isTaken;
    }

    @Override
    public int poll(final long maxWaitNs) {
        if (!hasLeaders && System.nanoTime() - nextSurveyNs >= 0) {
            hasLeaders = surveyLeaders();
            nextSurveyNs = System.nanoTime() + SURVEY_PAUSE_NS;
        }
        return inbox.drain(this, events, maxWaitNs);
    }

    /** A request fails while the hosts are still creating its group. A survey finds that out without a request to the state machine. */
    private boolean surveyLeaders() {
        try {
            final Map<Integer, List<ReplicaReport>> found = admin.survey().groups();
            return IntStream.range(0, groups.length)
                    .allMatch(groupId ->
                            found.getOrDefault(groupId, List.of()).stream().anyMatch(ReplicaReport::isLeader));
        } catch (final ClientException _) {
            // No host answers yet. The caller has a timeout.
            return false;
        }
    }

    @Override
    public void onCommandReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        Objects.requireNonNull(receivers.remove(id)).onReply(status, buffer, offset, length);
    }

    @Override
    public void onQueryReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        onCommandReply(id, status, buffer, offset, length);
    }

    @Override
    public void wakeup() {
        inbox.wakeup();
    }

    @Override
    public void close() {
        client.close();
    }
}
