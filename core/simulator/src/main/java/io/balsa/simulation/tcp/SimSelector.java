package io.balsa.simulation.tcp;

import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelector;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The selector of a simulated process. No thread waits in it: it reports that it would have waited, and the program is run again later.
 *
 * <p>Threading: one thread.
 */
public final class SimSelector extends AbstractSelector {
    /** The owner of the selector. */
    @FunctionalInterface
    public interface Owner {
        /** Called if a channel is ready or the selector was woken. */
        void onReady();

        /** Called if a selection found nothing and would have waited. */
        default void onWait(final long timeoutMs) {
            throw new IllegalStateException("a node that is stepped does not wait");
        }
    }

    private final Owner owner;
    /** Ready keys, in the order in which they became ready. */
    private final ArrayDeque<SimKey> ready = new ArrayDeque<>();

    SimSelector(final SimSockets process, final Owner owner) {
        super(process);
        this.owner = owner;
    }

    @Override
    protected SelectionKey register(
            final AbstractSelectableChannel channel, final int ops, final @Nullable Object attachment) {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
        final SimChannel source = (SimChannel) channel;
        final SimKey key = new SimKey(this, channel, source);
        key.attach(attachment);
        source.onRegistered(key);
        key.interestOps(ops);
        return key;
    }

    /** A channel may be ready. */
    void onReady(final SimKey key) {
        if (look(key)) {
            owner.onReady();
        }
    }

    private boolean look(final SimKey key) {
        if (!key.isReady() || key.queue(true)) {
            return false;
        }
        ready.add(key);
        return true;
    }

    @Override
    public int selectNow(final Consumer<SelectionKey> action) {
        cancelledKeys().clear();
        int selected = 0;
        for (int left = ready.size(); left > 0; left--) {
            final SimKey key = ready.remove();
            key.queue(false);
            if (key.isReady()) {
                action.accept(key);
                selected++;
                look(key);
            }
        }
        return selected;
    }

    @Override
    public int select(final Consumer<SelectionKey> action, final long timeoutMs) {
        final int selected = selectNow(action);
        if (selected == 0) {
            owner.onWait(timeoutMs);
        }
        return selected;
    }

    /** Removes closed channels. Callers that need the ready keys pass an action. */
    @Override
    public int selectNow() {
        cancelledKeys().clear();
        return 0;
    }

    @Override
    public Selector wakeup() {
        owner.onReady();
        return this;
    }

    @Override
    protected void implCloseSelector() {
        ready.clear();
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
