package io.balsa.node.events;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to the logger {@code io.balsa.node}.
 *
 * <p>Threading: stateless.
 */
public final class EventLog {
    private static final System.Logger LOG = System.getLogger("io.balsa.node");

    private EventLog() {}

    /** Logs an event. Converts its values to text first, because the logger would format numbers for the user's locale. */
    public static void log(final System.Logger.Level level, final String format, final @Nullable Object... values) {
        LOG.log(level, format, Stream.of(values).map(String::valueOf).toArray());
    }
}
