package io.balsa.node.replica.requests;

/**
 * A clock that follows the clock of this machine but never goes back.
 *
 * <p>The machine's clock can be behind this clock. This happens if the machine's clock was set back, or if the previous leader's clock was
 * too fast. This clock then runs at 9/10 of the normal speed until the machine's clock has caught up.
 *
 * <p>Threading: one owner.
 */
final class SlewedClock {
    private long timeMs;
    private long machineMs;
    /**
     * This clock's time when it started to run slower. {@code machineStartMs} is the machine's time at that moment. While this clock runs
     * at normal speed, both fields have the current time.
     */
    private long startMs;

    private long machineStartMs;

    /**
     * Returns the current time.
     *
     * @param newMachineMs current time of this machine, in milliseconds
     * @param reachedMs time that the cluster has already reached, in milliseconds; the result is never earlier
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
