package io.balsa.client.request;

import io.balsa.monitoring.Metric;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/** The total time during which requests have waited, for each {@link WaitReason}. Threading: any thread. */
public final class WaitTimes {
    private final AtomicLongArray totalsNs = new AtomicLongArray(WaitReason.values().length);

    public long totalNs(final WaitReason reason) {
        return totalsNs.get(reason.ordinal());
    }

    public void add(final WaitReason reason, final long waitedNs) {
        totalsNs.addAndGet(reason.ordinal(), waitedNs);
    }

    /** Returns a counter for each of these reasons. */
    public List<Metric> metrics(final String prefix, final List<WaitReason> reasons) {
        return reasons.stream()
                .<Metric>map(reason -> new Metric.Counter(
                        prefix + reason.label() + "_seconds_total",
                        "Time during which requests have waited because " + reason.explanation() + ".",
                        () -> totalNs(reason) / 1e9))
                .toList();
    }

    /** Returns a timer for one place at which requests wait. */
    public Timer newTimer() {
        return new Timer();
    }

    /** Threading: one owner at a time. */
    public final class Timer {
        private @Nullable WaitReason reason;
        private long sinceNs;

        /** Counts the time since the last call, and sets why requests wait from now on; null if none does. */
        public void set(final @Nullable WaitReason next, final long nowNs) {
            if (reason != null && nowNs - sinceNs > 0) {
                add(reason, nowNs - sinceNs);
            }
            reason = next;
            sinceNs = nowNs;
        }
    }
}
