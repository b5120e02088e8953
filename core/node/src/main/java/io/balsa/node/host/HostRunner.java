package io.balsa.node.host;

import io.balsa.apply.ApplyThread;
import io.balsa.log.SyncPolicy;
import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.JvmExit;
import io.balsa.monitoring.Logs;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.ThreadingMode;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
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
    /** Longest wait for the close after a call of {@link System#exit}. It covers the last snapshots and the two timeouts above. */
    private static final int EXIT_SECONDS = 25;
    /** The same for the node's own client, one of whose callbacks may have made that call. */
    private static final int CLIENT_EXIT_SECONDS = 2;
    /** Pause between two attempts to start a thread. */
    private static final long RETRY_NS = 100_000_000L;
    /** With this timeout, closing never interrupts a thread. An interrupt would close the file that the thread writes or syncs. */
    private static final int NO_TIMEOUT = 0;

    private record Job(String name, AgentRunner runner, int timeoutMs) {
        /** Only the snapshot thread, the split threads and the group worker may block while requests go on. They alone have a timeout. */
        boolean servesRequests() {
            return timeoutMs == NO_TIMEOUT;
        }
    }

    private final NodeConfig config;
    private final Host host;
    private final Runnable closeClient;
    private final FatalErrorPolicy fatalErrors;
    private final HostThreads threads;
    private final @Nullable AdaptiveSync adaptiveSync;
    private final @Nullable AgentRunner dutyCycle;
    private final @Nullable AgentRunner adaptiveCycle;
    /** The agents with threads, in the order in which they start. They stop in the reverse order. */
    private final List<Job> jobs = new ArrayList<>();

    private final Supplier<List<Replica>> departing;
    private final @Nullable InvokedAgents invokedAgents;
    private final Object closeLock = new Object();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    /** Whether a thread is closing the node. If so, that thread signals the stop to {@code awaitStop}. */
    private volatile boolean closing;

    private volatile boolean closed;
    /** The thread that closes the state machines. */
    private volatile @Nullable Thread closingThread;

    /**
     * @param closeClient closes the node's own client, which must end before the host
     * @param departing returns the replicas that must prepare for a graceful stop
     */
    public HostRunner(
            final NodeConfig config,
            final Host host,
            final FatalErrorPolicy fatalErrors,
            final HostThreads threads,
            final Runnable closeClient,
            final Supplier<List<Replica>> departing) {
        this.departing = departing;
        this.config = config;
        this.host = host;
        this.fatalErrors = fatalErrors;
        this.threads = threads;
        this.closeClient = closeClient;
        final boolean threaded = config.threadingMode() != ThreadingMode.INVOKER;
        final boolean isAdaptive =
                config.threadingMode() == ThreadingMode.SHARED_ADAPTIVE_SYNC && config.syncPolicy() != SyncPolicy.NEVER;
        adaptiveSync = isAdaptive ? host.newAdaptiveSync() : null;
        if (PartSettings.hasDiskThreads(config)) {
            addDiskJobs(isAdaptive);
        }
        adaptiveCycle = adaptiveSync == null ? null : add("sync-", NoOpIdleStrategy.INSTANCE, adaptiveSync.syncAgent());
        dutyCycle = threaded ? addCycles(adaptiveSync == null ? host.dutyCycle() : adaptiveSync.mainAgent()) : null;
        invokedAgents = threaded ? null : new InvokedAgents(host, this::onError, this::onSnapshotError);
    }

    private void addDiskJobs(final boolean isAdaptive) {
        addInterruptible("snapshot-", host.diskWorker());
        host.splitWorkers().forEach(worker -> addInterruptible("split-", worker));
        addInterruptible("groups-", host.groupWorker());
        for (final Loop loop : host.loops()) {
            add("segment-", loop.segmentAgent().idleStrategy(), loop.segmentAgent());
            if (!isAdaptive) {
                add("sync-", host.spinningBefore(loop.syncAgent().idleStrategy()), loop.syncAgent());
            }
        }
    }

    /** Adds the agents that call the service or watch it. Returns the runner of the first loop. */
    private AgentRunner addCycles(final Agent firstLoop) {
        final Host.Worker watch = host.watchWorker();
        add("watch-", watch.idleStrategy(), watch.agent());
        for (final ApplyThread apply : host.applyThreads()) {
            add("apply-", host.spinningBefore(apply.idleStrategy()), apply);
        }
        final AgentRunner first = add("", NoOpIdleStrategy.INSTANCE, firstLoop);
        for (int loop = 1; loop < host.loops().size(); loop++) {
            add(
                    "loop" + loop + "-",
                    NoOpIdleStrategy.INSTANCE,
                    host.loops().get(loop).dutyCycle());
        }
        return first;
    }

    private AgentRunner add(final String name, final IdleStrategy idleStrategy, final Agent agent) {
        final AgentRunner runner = new AgentRunner(idleStrategy, this::onError, null, agent);
        jobs.add(new Job(name, runner, NO_TIMEOUT));
        return runner;
    }

    private void addInterruptible(final String name, final Host.@Nullable Worker worker) {
        if (worker != null) {
            jobs.add(new Job(
                    name,
                    new AgentRunner(worker.idleStrategy(), this::onSnapshotError, null, worker.agent()),
                    SNAPSHOT_TIMEOUT_MS));
        }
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
        if (invokedAgents != null && (!JvmExit.hasBegun() || invokedAgents.isInCycle(Thread.currentThread()))) {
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
        // After a call of System.exit, that wait is limited, and the thread of the client may never end.
        if (JvmExit.callers().isEmpty()) {
            closeClient.run();
        } else {
            runOnCloser(closeClient, CLIENT_EXIT_SECONDS);
        }
        if (!runOnCloser(this::closeAndTell, EXIT_SECONDS)) {
            NodeEvents.leftOpen(config.nodeId());
            Logs.flush();
            stopped.countDown();
        }
    }

    /** Returns false if the work has not ended, and the JVM must exit without it; see {@link ExitWait}. */
    private boolean runOnCloser(final Runnable work, final int exitSeconds) {
        final AtomicReference<@Nullable Throwable> error = new AtomicReference<>();
        final Thread closer = newCloser(work);
        closer.setUncaughtExceptionHandler((thread, thrown) -> error.set(thrown));
        try {
            closer.start();
        } catch (final OutOfMemoryError e) {
            // The operating system cannot create another thread.
            HostThreads.runUninterrupted(work);
            return true;
        }
        HostThreads.join(closer, new ExitWait(this::isAwaitedByClose, exitSeconds));
        final Throwable thrown = error.get();
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
        return !closer.isAlive();
    }

    private boolean isAwaitedByClose(final Thread thread) {
        return threads.isAgentThread(thread)
                || thread.equals(closingThread)
                || (invokedAgents != null && invokedAgents.isInCycle(thread));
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
            Logs.flush();
            stopped.countDown();
        }
    }

    private void closeOnce() {
        if (closed) {
            return;
        }
        closed = true;
        closingThread = Thread.currentThread();
        if (dutyCycle != null && failure.get() == null) {
            host.loops().get(0).services().snapshots().lastSnapshots().take();
            depart();
        }
        host.prepareThreadsToEnd();
        for (int i = jobs.size() - 1; i >= 0; i--) {
            HostThreads.stop(jobs.get(i).runner(), jobs.get(i).timeoutMs());
        }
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
        Logs.onNodeStarted();
    }

    private void startAgents() {
        for (final Job job : jobs) {
            final Thread thread = threads.create(() -> run(job.runner()), "balsa-" + job.name());
            threads.onAgentThread(thread);
            if (job.servesRequests()) {
                host.clientPort().onNodeThread(thread);
            }
            thread.start();
        }
        if (invokedAgents != null) {
            invokedAgents.start();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void run(final AgentRunner runner) {
        runner.run();
        if (!closed) {
            onError(new IllegalStateException("a thread of the node was interrupted, so the node stops: thread="
                    + Thread.currentThread().getName() + "; use close() to stop a node"));
        }
        final boolean hasCycleMoved = adaptiveSync != null && adaptiveSync.hasEndedOnSyncThread();
        if (runner == (hasCycleMoved ? adaptiveCycle : dutyCycle) && failure.get() != null) {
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
        final List<Replica> replicas = departing.get();
        for (final Replica replica : replicas) {
            replica.gracefulStop().ask();
        }
        final NanoClock clock = host.environment().clock();
        final long startNs = clock.nanoTime();
        try {
            for (final Replica replica : replicas) {
                replica.gracefulStop()
                        .await(GRACEFUL_STOP_TIMEOUT_MS - TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNs));
            }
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
            for (final Loop loop : host.loops()) {
                loop.dutyCycle().stop(reason);
                loop.bell().ring();
            }
            if (invokedAgents != null) {
                invokedAgents.runOutsideCycle(this::tellFailure);
            }
        }
    }

    private void tellFailure() {
        final Throwable reason = failure.get();
        if (reason != null) {
            // The policy may halt the process.
            Logs.flush();
            try {
                fatalErrors.onFatalError(config.nodeId(), reason);
            } catch (final Throwable e) {
                FatalErrorPolicy.log().onFatalError(config.nodeId(), reason);
                if (invokedAgents != null) {
                    throw e;
                }
                Callbacks.report(Logs.named("io.balsa.node"), "the fatal error policy", "nodeId=" + config.nodeId(), e);
            } finally {
                if (!closing) {
                    stopped.countDown();
                }
            }
        }
    }
}
