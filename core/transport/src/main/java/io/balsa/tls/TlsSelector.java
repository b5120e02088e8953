package io.balsa.tls;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A selector for {@link TlsSocket} and {@link TlsListener}. It waits in an inner selector, with which the wrapped channels are registered.
 * It also reports sockets that hold decrypted bytes, because the inner selector does not know about these bytes.
 *
 * <p>Only the {@code select} methods that take an action report ready keys.
 *
 * <p>Threading: one thread, except {@link #wakeup} and {@link #resume}.
 */
final class TlsSelector extends AbstractSelector {
    private static final Consumer<SelectionKey> NO_ACTION = key -> {};
    /**
     * Maximum number of handshakes that one call of {@code select} continues. The other handshakes wait for later calls. When a node becomes
     * leader, all clients connect at once, and the node must still send heartbeats.
     */
    private static final int MOST_RESUMED = 16;

    private final Selector inner;
    private final Consumer<SelectionKey> onInnerReady = this::onInnerReady;
    private final ArrayDeque<TlsKey> unread = new ArrayDeque<>();
    /** Channels for which another thread has finished a step of the handshake. */
    private final Queue<TlsKey> resumed = new ConcurrentLinkedQueue<>();

    private Consumer<SelectionKey> action = NO_ACTION;
    private int reported;

    TlsSelector(final TlsSockets provider, final Selector inner) {
        super(provider);
        this.inner = inner;
    }

    @Override
    protected SelectionKey register(
            final AbstractSelectableChannel channel, final int operations, final @Nullable Object attachment) {
        final TlsChannel source = (TlsChannel) channel;
        try {
            final SelectionKey innerKey = source.inner().register(inner, 0);
            final TlsKey key = new TlsKey(this, channel, source, innerKey);
            key.attach(attachment);
            innerKey.attach(key);
            source.onRegistered(key);
            key.interestOps(operations);
            return key;
        } catch (final ClosedChannelException e) {
            throw new IllegalStateException("the channel was closed during its registration", e);
        }
    }

    /** Records that the key's channel has bytes to read. */
    void queue(final TlsKey key) {
        unread.add(key);
    }

    /** Records that the key's channel can continue its handshake. */
    void resume(final TlsKey key) {
        resumed.add(key);
        inner.wakeup();
    }

    @Override
    public int select(final Consumer<SelectionKey> newAction, final long timeoutMs) throws IOException {
        return select(newAction, timeoutMs, false);
    }

    @Override
    public int selectNow(final Consumer<SelectionKey> newAction) throws IOException {
        return select(newAction, 0, true);
    }

    private int select(final Consumer<SelectionKey> newAction, final long timeoutMs, final boolean isNow)
            throws IOException {
        removeCancelled();
        action = newAction;
        reported = 0;
        for (int left = unread.size(); left > 0; left--) {
            final TlsKey key = unread.remove();
            if (key.takeUnread()) {
                report(key);
            }
        }
        for (int left = MOST_RESUMED; left > 0 && !resumed.isEmpty(); left--) {
            final TlsKey key = resumed.remove();
            if (key.takeResumed()) {
                report(key);
            }
        }
        if (isNow || reported > 0 || !resumed.isEmpty()) {
            inner.selectNow(onInnerReady);
        } else {
            inner.select(onInnerReady, timeoutMs);
        }
        removeCancelled();
        return reported;
    }

    private void onInnerReady(final SelectionKey innerKey) {
        final TlsKey key = (TlsKey) innerKey.attachment();
        if (key.takeReady()) {
            report(key);
        }
    }

    private void report(final TlsKey key) {
        reported++;
        action.accept(key);
        key.refresh();
    }

    /** Removes closed channels. */
    @Override
    public int selectNow() throws IOException {
        removeCancelled();
        // An owner that only polls its channels never empties these queues.
        unread.removeIf(key -> !key.isValid());
        resumed.removeIf(key -> !key.isValid());
        inner.selectNow(NO_ACTION);
        return 0;
    }

    private void removeCancelled() {
        final Set<SelectionKey> cancelled = cancelledKeys();
        synchronized (cancelled) {
            if (!cancelled.isEmpty()) {
                cancelled.forEach(key -> deregister((AbstractSelectionKey) key));
                cancelled.clear();
            }
        }
    }

    @Override
    public Selector wakeup() {
        inner.wakeup();
        return this;
    }

    @Override
    protected void implCloseSelector() throws IOException {
        unread.clear();
        inner.close();
    }

    @Override
    public int select() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int select(final long timeoutMs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SelectionKey> keys() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        throw new UnsupportedOperationException();
    }
}
