package io.balsa.node.host;

import io.balsa.apply.ApplyThread;
import io.balsa.log.SyncPolicy;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.ThreadingMode;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.leadership.GracefulStop;
import io.balsa.node.settings.PartSettings;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Runs the agents of a host as its {@link ThreadingMode} asks, and ends them after a fatal error or on request.
 *
 * <p>Threading: any thread.
 */
public final class HostRunner implements AutoCloseable {
    private static final int GRACEFUL_STOP_TIMEOUT_MS = 5_000;
    /** Maximum time to finish writing or loading a snapshot when the node is closed. After that, the snapshot thread is interrupted. */
    private static final int SNAPSHOT_TIMEOUT_MS = 5_000;
    /** Pause between two attempts to start a thread. */
    private static final long RETRY_NS = 100_000_000L;
    /** With this timeout, closing never interrupts a thread. An interrupt would close the file that the thread writes or syncs. */
    private static final int NO_TIMEOUT = 0;

    private final NodeConfig config;
    private final Host host;
    private final Runnable closeClient;
    private final FatalErrorPolicy fatalErrors;
    private final HostThreads threads;
    private final @Nullable AdaptiveSync adaptiveSync;
    private final @Nullable AgentRunner dutyCycle;
    private final @Nullable AgentRunner syncCycle;
    private final @Nullable AgentRunner segmentCycle;
    private final @Nullable AgentRunner snapshotCycle;
    private final @Nullable AgentRunner watchCycle;
    private final @Nullable AgentRunner applyCycle;
    private final @Nullable InvokedAgents invokedAgents;
    private final Object closeLock = new Object();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    /** Whether a thread is closing the node. If so, that thread signals the stop to {@code awaitStop}. */
    private volatile boolean closing;

    private volatile boolean closed;

    /** @param closeClient closes the node's own client, which must end before the host */
    public HostRunner(
            final NodeConfig config,
            final Host host,
            final FatalErrorPolicy fatalErrors,
            final HostThreads threads,
            final Runnable closeClient) {
        this.config = config;
        this.host = host;
        this.fatalErrors = fatalErrors;
        this.threads = threads;
        this.closeClient = closeClient;
        final boolean threaded = config.threadingMode() != ThreadingMode.INVOKER;
        final boolean ownDiskThreads = PartSettings.hasDiskThreads(config);
        if (config.threadingMode() == ThreadingMode.SHARED_ADAPTIVE_SYNC && config.syncPolicy() != SyncPolicy.NEVER) {
            adaptiveSync = host.newAdaptiveSync();
            dutyCycle = new AgentRunner(NoOpIdleStrategy.INSTANCE, this::onError, null, adaptiveSync.mainAgent());
            syncCycle = new AgentRunner(NoOpIdleStrategy.INSTANCE, this::onError, null, adaptiveSync.syncAgent());
        } else {
            adaptiveSync = null;
            dutyCycle =
                    threaded ? new AgentRunner(NoOpIdleStrategy.INSTANCE, this::onError, null, host.dutyCycle()) : null;
            syncCycle = ownDiskThreads
                    ? new AgentRunner(host.syncIdleStrategy(), this::onError, null, host.syncAgent())
                    : null;
        }
        segmentCycle = ownDiskThreads
                ? new AgentRunner(host.segmentAgent().idleStrategy(), this::onError, null, host.segmentAgent())
                : null;
        snapshotCycle = ownDiskThreads
                ? new AgentRunner(host.snapshotThread().idleStrategy(), this::onSnapshotError, null, host.diskAgent())
                : null;
        watchCycle = threaded
                ? new AgentRunner(host.blockedCalls().idleStrategy(), this::onError, null, host.blockedCalls())
                : null;
        final ApplyThread apply = host.applyThread();
        applyCycle = threaded && apply != null
                ? new AgentRunner(host.spinningBefore(apply.idleStrategy()), this::onError, null, apply)
                : null;
        invokedAgents = threaded ? null : new InvokedAgents(host, this::onError, this::onSnapshotError);
    }

    /** Returns the node's agents, so that the caller can run each of them itself. Only for the threading mode INVOKER. */
    public InvokedAgents invokedAgents() {
        if (invokedAgents == null) {
            throw new IllegalStateException("the node's own thread runs its duty cycle: threadingMode="
                    + config.threadingMode() + "; the caller may run the duty cycle only in the mode INVOKER");
        }
        return invokedAgents;
    }

    public void awaitStop() throws InterruptedException {
        stopped.await();
    }

    public @Nullable Throwable failure() {
        return failure.get();
    }

    /** Closes the host from any thread; {@code RaftNode.close} describes the cases. */
    @Override
    public void close() {
        if (Thread.holdsLock(closeLock)) {
            // This thread is closing the state machine, whose close method has closed the node again.
            return;
        }
        closing = true;
        if (invokedAgents != null) {
            invokedAgents.runOutsideCycle(this::closeOnThisThread);
            return;
        }
        if (threads.isAgentThread(Thread.currentThread())) {
            newCloser(() -> {
                        closeClient.run();
                        closeAndTell();
                    })
                    .start();
            return;
        }
        // Close the client here and not on the closer thread. The caller may be a callback on the client's own thread,
        // and the closer would then wait forever for that thread to end.
        closeClient.run();
        final AtomicReference<@Nullable Throwable> error = new AtomicReference<>();
        final Thread closer = newCloser(this::closeAndTell);
        closer.setUncaughtExceptionHandler((thread, thrown) -> error.set(thrown));
        try {
            closer.start();
        } catch (final OutOfMemoryError e) {
            // The operating system cannot create another thread.
            closeOnThisThread();
            return;
        }
        HostThreads.join(closer);
        final Throwable thrown = error.get();
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
    }

    private void closeOnThisThread() {
        HostThreads.runUninterrupted(() -> {
            closeClient.run();
            closeAndTell();
        });
    }

    private Thread newCloser(final Runnable work) {
        return threads.create(work, "balsa-close-");
    }

    private void closeAndTell() {
        try {
            synchronized (closeLock) {
                closeOnce();
            }
        } finally {
            stopped.countDown();
        }
    }

    private void closeOnce() {
        if (closed) {
            return;
        }
        closed = true;
        if (dutyCycle != null && failure.get() == null) {
            depart();
        }
        HostThreads.stop(dutyCycle, NO_TIMEOUT);
        HostThreads.stop(applyCycle, NO_TIMEOUT);
        HostThreads.stop(watchCycle, NO_TIMEOUT);
        HostThreads.stop(syncCycle, NO_TIMEOUT);
        HostThreads.stop(segmentCycle, NO_TIMEOUT);
        HostThreads.stop(snapshotCycle, SNAPSHOT_TIMEOUT_MS);
        CloseHelper.close(invokedAgents);
        host.close();
        NodeEvents.closed(config.nodeId());
    }

    /** Starts the agents. If that fails, closes the host. */
    public void start() {
        try {
            startAgents();
        } catch (final OutOfMemoryError e) {
            // The operating system cannot create another thread.
            failure.set(e);
            closeOnThisThread();
            throw e;
        }
    }

    private void startAgents() {
        start(syncCycle, "balsa-sync-");
        start(segmentCycle, "balsa-segment-");
        start(snapshotCycle, "balsa-snapshot-");
        start(applyCycle, "balsa-apply-");
        start(watchCycle, "balsa-watch-");
        start(dutyCycle, "balsa-");
        if (invokedAgents != null) {
            invokedAgents.start();
        }
    }

    private void start(final @Nullable AgentRunner runner, final String name) {
        if (runner != null) {
            final Thread thread = threads.create(() -> run(runner), name);
            threads.onAgentThread(thread);
            thread.start();
        }
    }

    private void run(final AgentRunner runner) {
        runner.run();
        if (!closed) {
            onError(new IllegalStateException("a thread of the node was interrupted, so the node stops: thread="
                    + Thread.currentThread().getName() + "; use close() to stop a node"));
        }
        final boolean hasCycleMoved = adaptiveSync != null && adaptiveSync.hasEndedOnSyncThread();
        if (runner == (hasCycleMoved ? syncCycle : dutyCycle) && failure.get() != null) {
            tellFailureOnAnotherThread();
        }
    }

    /**
     * Starts the thread that calls the fatal error policy. Calling the policy on one of the node's own threads could deadlock: the policy
     * may end the process, and a shutdown hook then closes the node and waits for the node's threads.
     */
    private void tellFailureOnAnotherThread() {
        boolean isStarted = false;
        do {
            try {
                threads.create(this::tellFailure, "balsa-failure-").start();
                isStarted = true;
            } catch (final OutOfMemoryError e) {
                // No thread can be started to call the policy, perhaps for the same reason that made the node fail.
                // Release the callers of awaitStop(), so that they can end the process.
                if (!closing) {
                    stopped.countDown();
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        } while (!isStarted && !closing);
    }

    private void depart() {
        final GracefulStop stop = host.replica().parts().gracefulStop();
        stop.ask();
        host.arrivals().wakeUp();
        try {
            stop.await(GRACEFUL_STOP_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ignores errors once the node is being closed, because closing cancels a slow snapshot, and this causes an exception. */
    private void onSnapshotError(final Throwable error) {
        if (!closed) {
            onError(error);
        }
    }

    /**
     * Handles the failure of an agent. Called on the agent's thread, which then ends. In {@code INVOKER} mode, called on the thread that
     * runs the node.
     */
    private void onError(final Throwable error) {
        final Throwable reason =
                error instanceof AgentTerminationException && error.getCause() != null ? error.getCause() : error;
        if (failure.compareAndSet(null, reason)) {
            host.dutyCycle().stop(reason);
            host.arrivals().wakeUp();
            if (invokedAgents != null) {
                invokedAgents.runOutsideCycle(this::tellFailure);
            }
        }
    }

    private void tellFailure() {
        final Throwable reason = failure.get();
        if (reason != null) {
            try {
                fatalErrors.onFatalError(config.nodeId(), reason);
            } finally {
                if (!closing) {
                    stopped.countDown();
                }
            }
        }
    }
}
