package io.balsa.node.events;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Names the group in the events of a loop, and limits their number. Without a limit, the loss of one host would log thousands of elections.
 *
 * <p>The loop says which group it works for, so the parts of a replica log in the same way on a node and on a host.
 *
 * <p>Threading: the loop.
 */
public final class GroupEvents implements EventLog.Filter {
    /** The fault runs raise this, because they judge each hand-over. */
    private static final int LINES_PER_KIND = Integer.getInteger("balsa.event.lines", 10);

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(10);

    /** The events of one format in this period, and the last of them. */
    private record Kind(int count, int groupId, System.Logger.Level level, List<@Nullable Object> values) {}

    private final Map<String, Kind> kinds = new LinkedHashMap<>();
    private long periodStartNs;
    private int groupId;

    /** Takes the events of this thread until {@link #detach}. */
    public void attach() {
        EventLog.FILTER.set(this);
    }

    public void detach() {
        EventLog.FILTER.set(null);
    }

    /** Sets the group of the following events. */
    public void enter(final int id) {
        groupId = id;
    }

    @Override
    public void log(final System.Logger.Level level, final String format, final @Nullable Object[] values) {
        final Kind before = kinds.get(format);
        final int count = before == null ? 1 : before.count() + 1;
        kinds.put(format, new Kind(count, groupId, level, Arrays.asList(values)));
        if (count <= LINES_PER_KIND) {
            EventLog.logForHost(level, "group " + groupId + ": " + format, values);
        }
    }

    public void tick(final long nowNs) {
        if (kinds.isEmpty() || periodStartNs == 0) {
            periodStartNs = nowNs;
        } else if (nowNs - periodStartNs >= PERIOD_NS) {
            flush();
            periodStartNs = nowNs;
        }
    }

    /** Ends the period, and reports how many events were left out. */
    public void flush() {
        kinds.forEach((format, kind) -> {
            if (kind.count() > LINES_PER_KIND) {
                EventLog.logForHost(
                        kind.level(),
                        (kind.count() - LINES_PER_KIND) + " more events of this kind, the last in group "
                                + kind.groupId() + ": " + format,
                        kind.values().toArray());
            }
        });
        kinds.clear();
    }
}
