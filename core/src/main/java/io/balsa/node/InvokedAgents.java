package io.balsa.node;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;

/**
 * The agents of a node without threads ({@link ThreadingMode#INVOKER}). The owner of the node runs all of them together or each one
 * separately.
 *
 * <p>Threading: one thread. Errors: the same handlers get them as in the other threading modes. An agent that has ended does nothing.
 */
final class InvokedAgents implements AutoCloseable {
    private final AgentInvoker consensus;
    private final AgentInvoker sync;
    private final AgentInvoker disk;

    InvokedAgents(final NodeParts parts, final ErrorHandler onError, final ErrorHandler onDiskError) {
        consensus = new AgentInvoker(onError, null, parts.consensusAgent());
        sync = new AgentInvoker(onError, null, parts.syncAgent());
        disk = new AgentInvoker(onDiskError, null, parts.diskAgent());
    }

    void start() {
        consensus.start();
        sync.start();
        disk.start();
    }

    /** Runs each agent once. Returns the amount of work done. */
    int invoke() {
        return consensus.invoke() + sync.invoke() + disk.invoke();
    }

    /** Returns the agent for the duty cycle. */
    AgentInvoker consensus() {
        return consensus;
    }

    /** Returns the agent that syncs the log. */
    AgentInvoker sync() {
        return sync;
    }

    /** Returns the agent for snapshots and all other disk work except syncs. */
    AgentInvoker disk() {
        return disk;
    }

    @Override
    public void close() {
        consensus.close();
        sync.close();
        disk.close();
    }
}
