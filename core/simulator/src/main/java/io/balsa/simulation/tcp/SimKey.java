package io.balsa.simulation.tcp;

import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.spi.AbstractSelectionKey;

/** The registration of a channel with a selector. */
final class SimKey extends AbstractSelectionKey {
    private final SimSelector selector;
    private final SelectableChannel channel;
    private final SimChannel source;
    private int interestOps;
    private boolean isQueued;

    /** Creates a key for a channel, which is also {@code source}. */
    SimKey(final SimSelector selector, final SelectableChannel channel, final SimChannel source) {
        this.selector = selector;
        this.channel = channel;
        this.source = source;
    }

    /** The channel may be ready. */
    void onReady() {
        selector.onReady(this);
    }

    /** Sets whether the selector must check the key; returns the previous value. */
    boolean queue(final boolean queued) {
        final boolean before = isQueued;
        isQueued = queued;
        return before;
    }

    boolean isReady() {
        return isValid() && readyOps() != 0;
    }

    @Override
    public int readyOps() {
        return source.readyOps() & interestOps;
    }

    @Override
    public int interestOps() {
        return interestOps;
    }

    @Override
    public SelectionKey interestOps(final int ops) {
        interestOps = ops;
        onReady();
        return this;
    }

    @Override
    public SelectableChannel channel() {
        return channel;
    }

    @Override
    public SimSelector selector() {
        return selector;
    }
}
