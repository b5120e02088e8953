package io.balsa.monitoring;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Remembers the texts that were logged most recently, such as the reason for a rejection, so that each text is logged only once. Otherwise,
 * a rejected client that retries forever would fill the log.
 *
 * <p>Threading: any thread.
 */
public final class LoggedReasons {
    private static final int MOST_REASONS = 64;

    private final Set<String> reasons = new LinkedHashSet<>();

    /** Adds a reason. Returns true if the reason was not remembered yet, and so must be logged. */
    public synchronized boolean add(final String reason) {
        final boolean isNew = reasons.add(reason);
        if (reasons.size() > MOST_REASONS) {
            reasons.remove(reasons.iterator().next());
        }
        return isNew;
    }
}
