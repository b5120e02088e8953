package io.balsa.client;

import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.link.MemberAddress;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The connection to one of the nodes chosen for queries.
 *
 * <p>Threading: one owner.
 */
final class ReaderConnection extends MemberConnection {
    /** Pause after all of these nodes have failed. Queries go to the leader meanwhile. */
    private static final long PAUSE_NS = 1_000_000_000L;

    private final Listener listener;

    ReaderConnection(
            final ClientConfig config,
            final List<MemberAddress> readers,
            final ClientWiring wiring,
            final Listener listener,
            final long nowNs) {
        super(config, readers, wiring, nowNs);
        this.listener = listener;
    }

    @Override
    void onFound(final List<MemberAddress> otherMembers) {
        listener.onFound();
    }

    @Override
    void onLost() {
        listener.onLost();
    }

    @Override
    void onBacklog() {
        listener.onBacklog(nowNs());
    }

    @Override
    void onOverloaded() {
        listener.onOverloaded();
    }

    @Override
    public void onBusy() {
        listener.onBusy();
    }

    @Override
    boolean onAnswer(final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        return listener.onMessage(header, buffer, offset, length);
    }

    @Override
    long pauseNs(final long usualNs, final boolean hasListened) {
        return usualNs == 0 ? 0 : PAUSE_NS;
    }
}
