package io.balsa.client;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the typed clients around one {@link BalsaClient}. The last of them closes it, but another thread may be about to wrap it again.
 * That wrapper gets a successor, unless the application has closed the client itself.
 *
 * <p>Threading: any thread.
 */
final class ClientWrappers<C> {
    private long count;
    private @Nullable C current;
    private boolean isClosed;

    /** Returns the client for a new wrapper. */
    synchronized C add(final C first, final Supplier<C> successor) {
        if (current == null) {
            current = first;
        } else if (count == 0 && !isClosed) {
            current = successor.get();
        }
        count++;
        return current;
    }

    /** Returns the client to end, or null if it has further wrappers. */
    synchronized @Nullable C remove() {
        return --count == 0 ? current : null;
    }

    /** Allows no further successor, and returns the client to end. */
    synchronized C close(final C first) {
        isClosed = true;
        return current == null ? first : current;
    }
}
