package io.balsa.node.host;

import java.util.Arrays;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.AgentRunner;
import org.jspecify.annotations.Nullable;

/**
 * Creates the threads of a node, and waits for them. An interrupt does not end such a wait. This class can also run work with the interrupt
 * flag cleared, because Java closes a file if an interrupted thread uses it.
 *
 * <p>Threading: any thread.
 */
public final class HostThreads {
    private static final long LOOK_MS = 200;

    private final ThreadFactory factory;
    private final int nodeId;
    private volatile long[] agentIds = new long[0];

    public HostThreads(final ThreadFactory factory, final int nodeId) {
        this.factory = factory;
        this.nodeId = nodeId;
    }

    /** Creates a thread whose name consists of the given name and the id of the node. */
    Thread create(final Runnable work, final String name) {
        final Thread thread = factory.newThread(work);
        thread.setName(name + nodeId);
        return thread;
    }

    /** Records the thread of an agent. */
    public synchronized void onAgentThread(final Thread thread) {
        final long[] ids = Arrays.copyOf(agentIds, agentIds.length + 1);
        ids[ids.length - 1] = thread.threadId();
        agentIds = ids;
    }

    /** Returns whether an agent runs or has run on this thread. */
    boolean isAgentThread(final Thread thread) {
        return Arrays.stream(agentIds).anyMatch(id -> id == thread.threadId());
    }

    /** Returns the ids of the threads that run agents. The caller must not modify the array. */
    public long[] agentIds() {
        return agentIds;
    }

    /** Stops an agent, if it has a thread of its own. Interrupts that thread after the timeout, or never if the timeout is 0. */
    static void stop(final @Nullable AgentRunner runner, final int timeoutMs) {
        if (runner != null) {
            runner.close(timeoutMs, thread -> {});
        }
    }

    /** Waits until a thread has ended, or the wait is in vain. If the caller is interrupted, it still waits, and stays interrupted. */
    static void join(final Thread thread, final BooleanSupplier isInVain) {
        boolean interrupted = false;
        while (thread.isAlive() && !isInVain.getAsBoolean()) {
            try {
                thread.join(LOOK_MS);
            } catch (final InterruptedException e) {
                interrupted = true;
            }
        }
        restoreInterrupt(interrupted);
    }

    /** Runs work with the caller's interrupt flag cleared, and restores the flag afterwards. */
    static void runUninterrupted(final Runnable work) {
        final boolean interrupted = Thread.interrupted();
        try {
            work.run();
        } finally {
            restoreInterrupt(interrupted);
        }
    }

    private static void restoreInterrupt(final boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
