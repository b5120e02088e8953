package io.balsa.node.host;

import io.balsa.node.Arrivals;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Lets a loop without sockets wait. Other threads put all its inputs into queues, and then wake it. */
final class ParkedArrivals implements Arrivals {
    private final Lock lock;
    private final Runnable wakeInvoker;
    private volatile @Nullable Thread waiting;

    /**
     * @param lock held by the loop, which releases it while it waits
     * @param wakeInvoker wakes the thread that runs a host without threads
     */
    ParkedArrivals(final Lock lock, final Runnable wakeInvoker) {
        this.lock = lock;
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
        lock.unlock();
        LockSupport.parkNanos(this, timeoutNs);
        lock.lock();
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
