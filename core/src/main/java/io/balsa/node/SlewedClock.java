package io.balsa.node;

/**
 * A time that follows the clock of this machine but never goes back.
 *
 * <p>The clock of the machine can be behind, because it was corrected, or because the previous leader had a wrong one. The time then
 * continues from where it was, at 9/10 of the normal speed, until the clock of the machine has caught up.
 *
 * <p>Threading: one owner.
 */
final class SlewedClock {
    private long timeMs;
    private long machineMs;
    /**
     * This clock's time and the machine's time when this clock started to run slower. Both values are current unless the clock of the
     * machine is behind.
     */
    private long startMs;

    private long machineStartMs;

    /**
     * Returns the current time.
     *
     * @param newMachineMs clock of this machine
     * @param reachedMs time that others have already seen
     */
    long timeMs(final long newMachineMs, final long reachedMs) {
        final long atLeastMs = Math.max(timeMs, reachedMs);
        if (newMachineMs >= atLeastMs) {
            timeMs = newMachineMs;
            start(newMachineMs);
        } else if (atLeastMs > timeMs || newMachineMs < machineMs) {
            timeMs = atLeastMs;
            start(newMachineMs);
        } else {
            timeMs = Math.max(timeMs, startMs + (newMachineMs - machineStartMs) * 9 / 10);
        }
        machineMs = newMachineMs;
        return timeMs;
    }

    private void start(final long newMachineMs) {
        startMs = timeMs;
        machineStartMs = newMachineMs;
    }
}
