package io.balsa.statemachine;

import io.balsa.monitoring.Logs;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Returns freed memory to the operating system before the process needs its room.
 *
 * <p>glibc keeps a freed block for the thread that allocated it. So a state that one thread has loaded, and another has replaced, would be
 * resident twice, and Linux would kill a process that is within its limit.
 *
 * <p>Threading: any thread.
 */
final class FreedMemory {
    /** Less is not worth the page faults when the allocator uses it again. */
    private static final long LEAST_BYTES = 16 << 20;

    private static final long IDLE_S = 10;

    /** The first trim takes 100 ms, too long for the thread of a node. One waiting trim serves all further requests. */
    private static final Executor THREAD = new ThreadPoolExecutor(
            0,
            1,
            IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            FreedMemory::newThread,
            new ThreadPoolExecutor.DiscardPolicy());

    private final AtomicLong keptBytes = new AtomicLong();
    private final Runnable trim;

    FreedMemory() {
        this(() -> THREAD.execute(FreedMemory::trimAllocator));
    }

    FreedMemory(final Runnable trim) {
        this.trim = trim;
    }

    void add(final int bytes) {
        keptBytes.addAndGet(bytes);
    }

    /** Starts a trim if the allocator may keep more than half of the room. The other half is for allocations until the trim is done. */
    void makeRoom(final long roomBytes) {
        final long bytes = keptBytes.get();
        if (bytes > Math.max(LEAST_BYTES, roomBytes / 2) && keptBytes.compareAndSet(bytes, 0)) {
            try {
                trim.run();
            } catch (final OutOfMemoryError e) {
                // The system cannot start a thread at the moment. The next block tries again.
                keptBytes.addAndGet(bytes);
            }
        }
    }

    private static Thread newThread(final Runnable work) {
        final Thread thread = new Thread(work, "balsa-trim");
        thread.setDaemon(true);
        return thread;
    }

    private static void trimAllocator() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            null,
                            null);
        } catch (final JMException e) {
            // Java may lack the command on a system without glibc.
            Logs.named("io.balsa.node")
                    .log(System.Logger.Level.DEBUG, "cannot return freed memory to the system: cause=" + e);
        }
    }
}
