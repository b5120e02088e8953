package io.balsa.tls;

import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectionKey;

/**
 * The registration of a channel with a {@link TlsSelector}.
 *
 * <p>Threading: the thread of the selector, except {@link #resume}.
 */
final class TlsKey extends AbstractSelectionKey {
    private final TlsSelector selector;
    private final SelectableChannel channel;
    private final TlsChannel source;
    private final SelectionKey innerKey;
    private int interest;
    private int ready;
    private boolean isQueued;

    /** Creates a key for a channel. {@code channel} and {@code source} are the same object. */
    TlsKey(
            final TlsSelector selector,
            final SelectableChannel channel,
            final TlsChannel source,
            final SelectionKey innerKey) {
        this.selector = selector;
        this.channel = channel;
        this.source = source;
        this.innerKey = innerKey;
    }

    /** Updates the operations that the inner channel waits for. Called after each operation of the channel. */
    void refresh() {
        if (isValid() && innerKey.isValid()) {
            final int needed = source.innerInterest(interest);
            if (innerKey.interestOps() != needed) {
                innerKey.interestOps(needed);
            }
            if (!isQueued && hasUnread()) {
                isQueued = true;
                selector.queue(this);
            }
        }
    }

    /**
     * Returns whether the owner waits for bytes that have already arrived. The inner selector does not report such bytes, because they were
     * already read from the socket.
     */
    private boolean hasUnread() {
        return (interest & OP_READ) != 0 && source.hasUnread();
    }

    /**
     * Returns whether the channel still has bytes to read. The selector calls this after it has dequeued this key.
     */
    boolean takeUnread() {
        isQueued = false;
        ready = isValid() && hasUnread() ? OP_READ : 0;
        return ready != 0;
    }

    /** Called when the wrapped channel is ready. Returns whether the selector must report this key as ready. */
    boolean takeReady() {
        return isValid() && innerKey.isValid() && takeReady(innerKey.readyOps());
    }

    /** Called when the channel can continue its handshake. Returns whether the selector must report this key as ready. */
    boolean takeResumed() {
        return isValid() && takeReady(OP_READ);
    }

    private boolean takeReady(final int innerReady) {
        ready = source.onReady(innerReady, interest);
        return ready != 0;
    }

    /** Tells the selector that the channel can continue its handshake. Any thread may call this method. */
    void resume() {
        selector.resume(this);
    }

    @Override
    public SelectableChannel channel() {
        return channel;
    }

    @Override
    public Selector selector() {
        return selector;
    }

    @Override
    public int interestOps() {
        return interest;
    }

    @Override
    public SelectionKey interestOps(final int operations) {
        interest = operations;
        refresh();
        return this;
    }

    @Override
    public int readyOps() {
        return ready;
    }
}
