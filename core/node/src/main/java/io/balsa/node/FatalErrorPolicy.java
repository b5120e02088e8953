package io.balsa.node;

import io.balsa.disk.StorageException;
import io.balsa.monitoring.Logs;
import org.jspecify.annotations.Nullable;

/**
 * Defines what happens if a node cannot continue. Possible causes are a failed write or sync, a damaged log, a violated invariant, or an
 * error in the state machine.
 *
 * <p>When the policy is called, the agents of the node have stopped. All earlier acknowledgements are still valid. The node does not retry.
 * After a failed sync, the kernel may have dropped the data and still report success for the next sync.
 *
 * <p>Threading: called once, on a separate thread after the duty cycle has ended. In {@link ThreadingMode#INVOKER}, called on the thread
 * that runs the node. The policy may close the node or end the process.
 */
@FunctionalInterface
public interface FatalErrorPolicy {
    /**
     * Handles the error.
     *
     * @param nodeId id of the node that stopped
     */
    void onFatalError(int nodeId, Throwable reason);

    /**
     * Returns a policy that writes the error to the event log and does not end the process. A disk error is logged as one line that says
     * what to do. Other errors may be bugs in Balsa or in the state machine, so they are logged with a stack trace.
     */
    static FatalErrorPolicy log() {
        return (nodeId, reason) -> {
            final boolean diskFault =
                    reason instanceof StorageException || reason.getCause() instanceof StorageException;
            final @Nullable Throwable trace = diskFault ? null : reason;
            Logs.named("io.balsa.node")
                    .log(System.Logger.Level.ERROR, "node " + nodeId + " stopped: " + reason.getMessage(), trace);
            // The caller may halt the process next.
            Logs.flush();
        };
    }
}
