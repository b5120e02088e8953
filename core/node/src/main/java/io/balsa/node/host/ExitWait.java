package io.balsa.node.host;

import io.balsa.monitoring.JvmExit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Tells a thread that closes a node when to stop waiting. {@link System#exit} waits for the shutdown hooks, and never returns. So a hook that
 * waits for the caller of that method would keep the process alive forever. A node that is not closed recovers as after a crash.
 *
 * <p>Threading: the waiting thread.
 */
final class ExitWait implements BooleanSupplier {
    private final Predicate<Thread> isAwaited;
    private final long patienceNs;
    private boolean isExiting;
    private long sinceNs;

    /**
     * @param isAwaited returns whether the close waits for a thread in any case
     * @param patienceSeconds time to wait if another thread exits. The state machine may be waiting for that thread
     */
    ExitWait(final Predicate<Thread> isAwaited, final int patienceSeconds) {
        this.isAwaited = isAwaited;
        patienceNs = TimeUnit.SECONDS.toNanos(patienceSeconds);
    }

    /** Returns whether the wait must end. */
    @Override
    public boolean getAsBoolean() {
        final List<Thread> callers = JvmExit.callers();
        if (callers.isEmpty()) {
            return false;
        }
        sinceNs = isExiting ? sinceNs : System.nanoTime();
        isExiting = true;
        return callers.stream().anyMatch(isAwaited) || System.nanoTime() - sinceNs > patienceNs;
    }
}
