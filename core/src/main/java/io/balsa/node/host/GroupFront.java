package io.balsa.node.host;

import io.balsa.client.SessionGuard;
import io.balsa.client.StatusSource;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the client port ask a replica directly. These calls are rare. If the replica is on another loop, they wait for the end of its cycle.
 *
 * <p>Threading: the first loop.
 *
 * @param lock held by the replica's loop during a cycle
 */
record GroupFront(Replica replica, Supplier<StatusSource> status, Lock lock) implements StatusSource, SessionGuard {
    @Override
    public void fill(final StatusReplyEncoder reply) {
        lock.lock();
        try {
            status.get().fill(reply);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long logOrigin() {
        return replica.parts().status().get(Figure.LOG_ORIGIN);
    }

    /** Without users, sessions have no owners, and there is no need to wait. */
    private boolean hasUsers() {
        return replica.parts().apply().users().areKnown();
    }

    boolean isMember(final int nodeId) {
        return replica.parts().status().membership().contains(nodeId);
    }

    @Override
    public @Nullable String ownerFor(final String user) {
        return replica.sessionOwners().ownerFor(user);
    }

    @Override
    public boolean canOpenOwned() {
        if (!hasUsers()) {
            return true;
        }
        lock.lock();
        try {
            return replica.sessionOwners().canOpenOwned();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Decision mayUse(final long sessionId, final String user) {
        if (!hasUsers()) {
            return Decision.YES;
        }
        lock.lock();
        try {
            return replica.sessionOwners().mayUse(sessionId, user);
        } finally {
            lock.unlock();
        }
    }
}
