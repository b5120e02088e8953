package io.balsa.node;

import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The client that {@link RaftNode#submit} and {@link RaftGroup#submit} use. Most nodes never need this client, so it is created at the first
 * request. It is closed with the node.
 *
 * <p>Threading: any thread.
 */
final class OwnClient<C extends AutoCloseable> implements AutoCloseable {
    private final Supplier<C> opener;
    private volatile @Nullable C client;
    private boolean closed;

    OwnClient(final Supplier<C> opener) {
        this.opener = opener;
    }

    C get() {
        final C opened = client;
        return opened == null ? open() : opened;
    }

    private synchronized C open() {
        C opened = client;
        if (opened == null) {
            opened = opener.get();
            if (closed) {
                CloseHelper.close(opened);
            }
            client = opened;
        }
        return opened;
    }

    /** Closes the client. Unanswered requests and all later requests fail. */
    @Override
    public void close() {
        final C opened;
        synchronized (this) {
            closed = true;
            opened = client;
        }
        CloseHelper.close(opened);
    }
}
