package io.balsa.apply;

import java.util.concurrent.TimeUnit;

/**
 * Measures how many commands a state machine applies in a minute while it is behind. The speed counts only if work has waited all the time.
 *
 * <p>Threading: the duty cycle.
 */
final class PaceMeter {
    private long lookedCommands;
    /** The last look that has found new commands applied, and the time since the one before. */
    private long progressNs;

    private long progressGapNs;
    private boolean wasProgressLate;
    private boolean isDue;
    private int pace;

    /**
     * @param commandCount number of all applied commands
     * @param isLate whether entries wait since the last look
     * @param isOverdue whether entries wait since the look before the last
     */
    void look(final long commandCount, final boolean isLate, final boolean isOverdue, final long nowNs) {
        final long count = commandCount - lookedCommands;
        if (count > 0) {
            lookedCommands = commandCount;
            progressGapNs = nowNs - progressNs;
            progressNs = nowNs;
            pace = wasProgressLate ? (int) Math.ceil((double) count * TimeUnit.MINUTES.toNanos(1) / progressGapNs) : 0;
        }
        wasProgressLate = (wasProgressLate || count > 0) && isLate;
        // A state machine whose next command takes twice as long may hang.
        isDue = isOverdue && nowNs - progressNs < 2 * progressGapNs;
    }

    /** See {@link Backlog#takePace}. */
    int take() {
        final int taken = isDue ? pace : 0;
        isDue = false;
        return taken;
    }
}
