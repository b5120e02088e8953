package io.balsa.simulation.command;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports a run that does not end. A node in an endless loop stops the simulator within an event, so no other code could report which run
 * it was. The time in which a run waits for a processor does not count, so a busy machine causes no report.
 *
 * <p>Threading: one thread runs the simulation, and another one observes it.
 */
final class Watchdog {
    /** Time after which a run is reported. A run takes a few seconds at most. */
    static final int RUN_SECONDS = 60;
    /** The same for the hundreds of runs that are needed to reduce the faults of one. */
    static final int SHRINK_SECONDS = 20 * RUN_SECONDS;

    private static final long LOOK_MS = 1_000;

    /** The current task, and the time that it has left. While the process is paused, there are no checks. */
    private static final class Run {
        private final Thread thread = Thread.currentThread();
        private final Supplier<String> name;
        private long leftNs;
        private long lookedProcessorNs;

        private Run(final Supplier<String> name, final int mostSeconds, final LongUnaryOperator processorNs) {
            this.name = name;
            leftNs = TimeUnit.SECONDS.toNanos(mostSeconds);
            lookedProcessorNs = processorNs.applyAsLong(thread.threadId());
        }
    }

    private final LongUnaryOperator processorNs;
    private volatile @Nullable Run run;

    /** @param processorNs returns the processor time of the thread with an id */
    Watchdog(final LongUnaryOperator processorNs) {
        this.processorNs = processorNs;
    }

    /** Creates a watchdog that checks once a second on its own thread, and reports once. */
    static Watchdog start(final Consumer<String> onHang) {
        final Watchdog watchdog = new Watchdog(ManagementFactory.getThreadMXBean()::getThreadCpuTime);
        new Timer("watchdog", true)
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                final String found = watchdog.look();
                                if (found != null) {
                                    cancel();
                                    onHang.accept(found);
                                }
                            }
                        },
                        LOOK_MS,
                        LOOK_MS);
        return watchdog;
    }

    /**
     * The calling thread starts a task that must end within this time.
     *
     * @param name called on the watchdog's thread
     */
    void begin(final Supplier<String> name, final int mostSeconds) {
        run = new Run(name, mostSeconds, processorNs);
    }

    /** The task has ended. */
    void end() {
        run = null;
    }

    /** Returns the task that does not end, with its stack trace, or null. */
    @Nullable
    String look() {
        final Run present = run;
        if (present == null) {
            return null;
        }
        final long usedNs = processorNs.applyAsLong(present.thread.threadId());
        final boolean isBlocked = present.thread.getState() != Thread.State.RUNNABLE;
        present.leftNs -= isBlocked ? TimeUnit.MILLISECONDS.toNanos(LOOK_MS) : usedNs - present.lookedProcessorNs;
        present.lookedProcessorNs = usedNs;
        if (present.leftNs >= 0) {
            return null;
        }
        return "HANGS     " + present.name.get() + System.lineSeparator()
                + Arrays.stream(present.thread.getStackTrace())
                        .map(frame -> "          at " + frame + System.lineSeparator())
                        .collect(Collectors.joining());
    }
}
