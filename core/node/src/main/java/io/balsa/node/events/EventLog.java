package io.balsa.node.events;

import io.balsa.monitoring.Logs;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to the logger {@code io.balsa.node}.
 *
 * <p>Threading: any thread.
 */
public final class EventLog {
    /** Takes the events of a thread, and decides which of them to log. */
    interface Filter {
        void log(System.Logger.Level level, String format, @Nullable Object[] values);
    }

    static final ThreadLocal<@Nullable Filter> FILTER = new ThreadLocal<>();

    private static final System.Logger LOG = Logs.named("io.balsa.node");

    private EventLog() {}

    /** Logs an event. On the loop of a host with groups, it belongs to the current group; see {@code GroupEvents}. */
    public static void log(final System.Logger.Level level, final String format, final @Nullable Object... values) {
        final Filter groups = FILTER.get();
        if (groups == null) {
            logForHost(level, format, values);
        } else {
            groups.log(level, format, values);
        }
    }

    /** Logs an event of no group. Converts its values to text first, because the logger would format numbers for the user's locale. */
    public static void logForHost(
            final System.Logger.Level level, final String format, final @Nullable Object... values) {
        LOG.log(level, format, Stream.of(values).map(String::valueOf).toArray());
    }
}
