package io.balsa.ranges.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Coarse timers for what almost always ends before its time. One pause serves all of them. Threading: any thread. */
public final class Alarms {
    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Groups groups;
    private final NavigableSet<Alarm> set = new TreeSet<>((one, other) ->
            one.dueNs != other.dueNs ? Long.signum(one.dueNs - other.dueNs) : Long.compare(one.number, other.number));
    private long lastNumber;
    private boolean isTicking;

    public Alarms(final Groups groups) {
        this.groups = groups;
    }

    /** Runs an action after each interval, until the alarm is cancelled or the client closes. */
    Alarm every(final long intervalNs, final Runnable action) {
        return every(intervalNs, action, closed -> {});
    }

    Alarm every(final long intervalNs, final Runnable action, final Consumer<Throwable> onClose) {
        final Alarm alarm;
        synchronized (this) {
            alarm = new Alarm(intervalNs, action, onClose);
            set.add(alarm);
            if (isTicking) {
                return alarm;
            }
            isTicking = true;
        }
        Futures.ignore(Futures.repeat(() -> groups.pause(TICK_NS).thenApply(none -> tick()))
                .exceptionally(closed -> {
                    close(Futures.causeOf(closed));
                    return null;
                }));
        return alarm;
    }

    private void close(final Throwable cause) {
        final List<Alarm> all;
        synchronized (this) {
            all = List.copyOf(set);
            set.clear();
            isTicking = false;
        }
        all.forEach(alarm -> alarm.onClose.accept(cause));
    }

    /** Returns whether another tick follows. */
    private boolean tick() {
        final List<Alarm> due = new ArrayList<>();
        synchronized (this) {
            if (set.isEmpty()) {
                isTicking = false;
                return false;
            }
            final long nowNs = groups.nanoTime();
            while (!set.isEmpty() && set.first().dueNs - nowNs <= 0) {
                due.add(set.pollFirst());
            }
            due.forEach(alarm -> alarm.dueNs = nowNs + alarm.intervalNs);
            set.addAll(due);
        }
        due.forEach(alarm -> alarm.action.run());
        return true;
    }

    final class Alarm {
        private final long number = ++lastNumber;
        private final long intervalNs;
        private final Runnable action;
        private final Consumer<Throwable> onClose;
        private long dueNs;

        private Alarm(final long intervalNs, final Runnable action, final Consumer<Throwable> onClose) {
            this.onClose = onClose;
            this.intervalNs = intervalNs;
            this.action = action;
            dueNs = groups.nanoTime() + intervalNs;
        }

        /** The action may still run once, if it is due at this moment. */
        void cancel() {
            synchronized (Alarms.this) {
                set.remove(this);
            }
        }
    }
}
