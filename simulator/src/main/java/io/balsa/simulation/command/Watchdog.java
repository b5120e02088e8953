package io.balsa.simulation.command;

import java.util.Arrays;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports a run that does not end. A node in an endless loop stops the simulator within an event, so no other code could report which run
 * it was.
 *
 * <p>Threading: one thread runs the simulation, and another one observes it.
 */
final class Watchdog {
    /** Number of checks, one per second, before a run is reported. A run takes much less than a second. */
    static final int RUN_LOOKS = 60;
    /** The same for the hundreds of runs that are needed to reduce the faults of one. */
    static final int SHRINK_LOOKS = 20 * RUN_LOOKS;

    private static final long LOOK_MS = 1_000;

    /** The current task, and the number of checks since its start. While the process is paused, there are no checks. */
    private static final class Run {
        private final Thread thread = Thread.currentThread();
        private final Supplier<String> name;
        private int looksLeft;

        private Run(final Supplier<String> name, final int mostLooks) {
            this.name = name;
            looksLeft = mostLooks;
        }
    }

    private volatile @Nullable Run run;

    /** Creates a watchdog that checks once a second on its own thread, and reports once. */
    static Watchdog start(final Consumer<String> onHang) {
        final Watchdog watchdog = new Watchdog();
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
     * The calling thread starts a task that must end within this number of checks.
     *
     * @param name called on the watchdog's thread
     */
    void begin(final Supplier<String> name, final int mostLooks) {
        run = new Run(name, mostLooks);
    }

    /** The task has ended. */
    void end() {
        run = null;
    }

    /** Returns the task that does not end, with its stack trace, or null. */
    @Nullable
    String look() {
        final Run present = run;
        if (present == null || present.looksLeft-- > 0) {
            return null;
        }
        return "HANGS     " + present.name.get() + System.lineSeparator()
                + Arrays.stream(present.thread.getStackTrace())
                        .map(frame -> "          at " + frame + System.lineSeparator())
                        .collect(Collectors.joining());
    }
}
