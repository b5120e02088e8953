package io.balsa.client;

import io.balsa.link.MemberAddress;
import java.util.List;

/**
 * The connection to one of the nodes chosen for queries.
 *
 * <p>Threading: one owner.
 */
final class ReaderConnection extends MemberConnection {
    /** Pause after all of these nodes have failed. Queries go to the leader meanwhile. */
    private static final long PAUSE_NS = 1_000_000_000L;

    ReaderConnection(
            final ClientConfig config,
            final List<MemberAddress> readers,
            final ClientWiring wiring,
            final Listener listener,
            final long nowNs) {
        super(config, readers, wiring, listener, nowNs);
    }

    @Override
    long pauseNs(final long usualNs, final boolean hasListened) {
        return usualNs == 0 ? 0 : PAUSE_NS;
    }
}
