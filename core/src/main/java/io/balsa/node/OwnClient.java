package io.balsa.node;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The client that {@link RaftNode#submit} and {@link RaftNode#query} use. Most nodes never need this client, so it is created at the first
 * request. It is closed with the node.
 *
 * <p>Threading: any thread.
 */
final class OwnClient implements AutoCloseable {
    private final ClientConfig.LocalNode node;
    private volatile @Nullable BalsaClient client;
    private boolean closed;

    OwnClient(final ClientConfig.LocalNode node) {
        this.node = node;
    }

    BalsaClient get() {
        final BalsaClient opened = client;
        return opened == null ? open() : opened;
    }

    private synchronized BalsaClient open() {
        BalsaClient opened = client;
        if (opened == null) {
            opened = BalsaClient.of(node);
            if (closed) {
                opened.close();
            }
            client = opened;
        }
        return opened;
    }

    /** Closes the client. Unanswered requests and all later requests fail. */
    @Override
    public void close() {
        final BalsaClient opened;
        synchronized (this) {
            closed = true;
            opened = client;
        }
        CloseHelper.close(opened);
    }
}
