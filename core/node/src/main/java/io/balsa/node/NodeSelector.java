package io.balsa.node;

import io.balsa.network.ReadyKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The selector of a duty cycle. The duty cycle reads all its inputs here, and waits here if there is no work.
 *
 * <p>The attachment of each key is a {@code Consumer<SelectionKey>}, which handles the events of that key.
 *
 * <p>Threading: one thread polls, and any thread may call {@link #wakeUp}. A thread that hands over work must publish the work first and
 * then call {@code wakeUp}. So the polling thread cannot miss the work: it finds the work in its last check before the wait, or the
 * selector wakes it. The flag {@code waiting} avoids a system call while the polling thread is awake.
 */
final class NodeSelector implements Arrivals, AutoCloseable {
    private static final long NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private final Selector selector;
    private final Consumer<SelectionKey> dispatch = ReadyKeys::dispatch;
    private final Consumer<SelectionKey> dispatchAfterWait = this::dispatchAfterWait;
    private Runnable beforeInputs = () -> {};
    private volatile boolean waiting;

    NodeSelector(final SelectorProvider provider) {
        try {
            selector = provider.openSelector();
        } catch (final IOException e) {
            throw new UncheckedIOException("no selector could be opened; is the limit of open files reached?", e);
        }
    }

    Selector selector() {
        return selector;
    }

    @Override
    public int poll() {
        try {
            return selector.selectNow(dispatch);
        } catch (final IOException e) {
            throw new UncheckedIOException("the selector failed", e);
        }
    }

    @Override
    public void prepareToWait() {
        waiting = true;
    }

    /** Waits for events. The timeout is rounded up to milliseconds. */
    @Override
    public int await(final long timeoutNs) {
        try {
            return selector.select(dispatchAfterWait, Math.max(1, (timeoutNs + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI));
        } catch (final IOException e) {
            throw new UncheckedIOException("the selector failed", e);
        } finally {
            waiting = false;
        }
    }

    private void dispatchAfterWait(final SelectionKey key) {
        if (waiting) {
            waiting = false;
            beforeInputs.run();
        }
        // The action may have closed the connection.
        if (key.isValid()) {
            ReadyKeys.dispatch(key);
        }
    }

    @Override
    public boolean tryRunBeforeInputs(final Runnable action) {
        beforeInputs = action;
        return true;
    }

    @Override
    public void cancelWait() {
        waiting = false;
    }

    @Override
    public void wakeUp() {
        if (waiting) {
            selector.wakeup();
        }
    }

    @Override
    public void close() {
        try {
            selector.close();
        } catch (final IOException e) {
            throw new UncheckedIOException("the selector could not be closed", e);
        }
    }
}
