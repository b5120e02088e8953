package io.balsa.node.groups;

import io.balsa.node.Arrivals;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Lets a loop without sockets wait. Other threads put all its inputs into queues, and then wake it. */
final class ParkedArrivals implements Arrivals {

    private final Runnable wakeInvoker;
    private volatile @Nullable Thread waiting;

    /** @param wakeInvoker wakes the thread that runs a host without threads */
    ParkedArrivals(final Runnable wakeInvoker) {
        this.wakeInvoker = wakeInvoker;
    }

    @Override
    public int poll() {
        return 0;
    }

    @Override
    public void prepareToWait() {
        waiting = Thread.currentThread();
    }

    @Override
    public void cancelWait() {
        waiting = null;
    }

    @Override
    public int await(final long timeoutNs) {
        LockSupport.parkNanos(this, timeoutNs);
        waiting = null;
        return 0;
    }

    /** {@link #await} processes no input, so it never has to run the action. */
    @Override
    public boolean tryRunBeforeInputs(final Runnable action) {
        return true;
    }

    @Override
    public void wakeUp() {
        LockSupport.unpark(waiting);
        wakeInvoker.run();
    }
}
