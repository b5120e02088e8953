package io.balsa.node.groups;

import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.gateway.port.StatusSource;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.function.Supplier;

/** What the client port sees of a replica. Threading: the replica's loop for {@link #fill}, otherwise any thread. */
record GroupFront(Replica replica, Supplier<StatusSource> status) implements StatusSource {
    @Override
    public void fill(final StatusReplyEncoder reply) {
        status.get().fill(reply);
    }

    @Override
    public long logOrigin() {
        return replica.status().get(Figure.LOG_ORIGIN);
    }

    boolean isMember(final int nodeId) {
        return replica.status().membership().contains(nodeId);
    }
}
