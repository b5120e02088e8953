package io.balsa.node;

import io.balsa.client.ClientConfig;
import io.balsa.client.LocalPort;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.monitoring.Metric;
import io.balsa.statemachine.StateMachine;
import io.balsa.tls.TlsConfig;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A running member of a cluster. It contains log, consensus, transport, client gateway and state machine, which run in a duty cycle.
 *
 * <pre>{@code
 * try (RaftNode node = RaftNode.launch(NodeConfig.fromProperties(properties), new MyStateMachine())) {
 *     node.awaitStop();
 * }
 * }</pre>
 *
 * <p>Threading: any thread may call all methods except {@link #doWork}, which is only for the thread that runs the node in
 * {@link ThreadingMode#INVOKER}. Ownership: the node closes the state machine.
 *
 * <p>Errors: if the node cannot start, {@link #launch} throws an exception whose message is one line and says what to do. If the node stops
 * later because of an error, the {@link FatalErrorPolicy} gets that error.
 */
public final class RaftNode implements ClientConfig.LocalNode, AutoCloseable {
    private static final int GRACEFUL_STOP_TIMEOUT_MS = 5_000;
    /** Maximum time to finish writing or loading a snapshot when the node is closed. After that, the snapshot thread is interrupted. */
    private static final int SNAPSHOT_TIMEOUT_MS = 5_000;
    /** Pause between two attempts to start a thread. */
    private static final long RETRY_NS = 100_000_000L;
    /** With this timeout, closing never interrupts a thread. An interrupt would close the file that the thread writes or syncs. */
    private static final int NO_TIMEOUT = 0;

    private final NodeConfig config;
    private final NodeParts parts;
    private final OwnClient ownClient = new OwnClient(this);
    private final FatalErrorPolicy fatalErrors;
    private final NodeThreads threads;
    private final @Nullable AgentRunner dutyCycle;
    private final @Nullable AgentRunner syncCycle;
    private final @Nullable AgentRunner segmentCycle;
    private final @Nullable AgentRunner snapshotCycle;
    private final @Nullable AgentRunner watchCycle;
    private final @Nullable InvokedAgents invokedAgents;
    private final Object closeLock = new Object();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    /** Whether a thread is closing the node. If so, that thread signals the stop to {@code awaitStop}. */
    private volatile boolean closing;

    private volatile boolean closed;

    private RaftNode(
            final NodeConfig config,
            final NodeParts parts,
            final FatalErrorPolicy fatalErrors,
            final ThreadFactory threads) {
        this.config = config;
        this.parts = parts;
        this.fatalErrors = fatalErrors;
        this.threads = new NodeThreads(threads, config.nodeId());
        final boolean threaded = config.threadingMode() != ThreadingMode.INVOKER;
        final boolean ownDiskThreads = config.threadingMode() == ThreadingMode.SHARED;
        dutyCycle = threaded
                ? new AgentRunner(NoOpIdleStrategy.INSTANCE, this::onError, null, parts.consensusAgent())
                : null;
        syncCycle = ownDiskThreads
                ? new AgentRunner(parts.syncIdleStrategy(), this::onError, null, parts.syncAgent())
                : null;
        segmentCycle = ownDiskThreads
                ? new AgentRunner(parts.segmentAgent().idleStrategy(), this::onError, null, parts.segmentAgent())
                : null;
        snapshotCycle = ownDiskThreads
                ? new AgentRunner(parts.snapshots().idleStrategy(), this::onSnapshotError, null, parts.diskAgent())
                : null;
        watchCycle = threaded
                ? new AgentRunner(
                        new SleepingMillisIdleStrategy(BlockedCalls.LOOK_MS), this::onError, null, parts.watchAgent())
                : null;
        invokedAgents = threaded ? null : new InvokedAgents(parts, this::onError, this::onSnapshotError);
    }

    /** Starts a node. If a fatal error occurs, the node writes the error to the event log and stops. */
    public static RaftNode launch(final NodeConfig config, final StateMachine stateMachine) {
        return launch(config, stateMachine, FatalErrorPolicy.log());
    }

    /**
     * Reads the data directory, opens the ports and starts the agents.
     *
     * @param stateMachine a new, empty state machine; the node applies all committed entries to it. The node closes it, even if the start
     *     fails
     * @throws IllegalArgumentException if another node uses the state machine, or has used it before
     * @throws RuntimeException if the node cannot start; the message says what to do. For example, a port is in use, or the directory is
     *     locked, is damaged or belongs to another node
     */
    public static RaftNode launch(
            final NodeConfig config, final StateMachine stateMachine, final FatalErrorPolicy fatalErrors) {
        return UsedStateMachines.add(
                stateMachine,
                () -> launch(MachineEnvironment.open(config, stateMachine), config, stateMachine, fatalErrors));
    }

    /**
     * Starts a node in a given environment. The node closes the environment, even if the start fails.
     *
     * @hidden for simulators, which use the class path
     */
    public static RaftNode launch(
            final Environment environment,
            final NodeConfig config,
            final StateMachine stateMachine,
            final FatalErrorPolicy fatalErrors) {
        return launch(environment, config, stateMachine, fatalErrors, Thread::new);
    }

    /** Starts a node whose threads come from a factory. */
    static RaftNode launch(
            final Environment environment,
            final NodeConfig config,
            final StateMachine stateMachine,
            final FatalErrorPolicy fatalErrors,
            final ThreadFactory threads) {
        final RaftNode node =
                new RaftNode(config, NodeParts.open(environment, config, stateMachine), fatalErrors, threads);
        try {
            node.start();
            return node;
        } catch (final OutOfMemoryError e) {
            // The operating system cannot create another thread.
            node.failure.set(e);
            node.closeOnThisThread();
            throw e;
        }
    }

    /** Returns the settings of the node. */
    public NodeConfig config() {
        return config;
    }

    /** Returns the current state of the node. */
    public NodeStatus status() {
        return parts.status();
    }

    /**
     * Returns the metrics of this node, for the monitoring system of the application. The port {@link NodeSetting#MONITORING_PORT} offers the
     * same metrics to Prometheus.
     */
    public List<Metric> metrics() {
        return parts.metrics();
    }

    /** Returns the highest index applied to the state machine. */
    public long appliedIndex() {
        return parts.apply().appliedIndex();
    }

    /**
     * Sends a command to the cluster, which commits and applies it exactly once. This node need not be the leader. The command passes the
     * same checks as a command from any other client, but reaches this node through memory.
     *
     * <p>The future behaves as in {@link io.balsa.client.BalsaClient#commandAsync}. All commands and queries of this object complete on one
     * shared thread. A {@linkplain io.balsa.client.BalsaClient#of separate client} has its own thread and also offers blocking calls.
     *
     * <p>Do not call this method from the state machine. The state machine runs on every node and replays commands after a restart, so it
     * would submit the new command many times.
     *
     * @param command the command; copied before the call returns
     * @return completes with the response of the state machine
     */
    public CompletableFuture<byte[]> submit(final byte[] command) {
        return ownClient.get().commandAsync(command);
    }

    /** Sends a query to the state machine, like {@link io.balsa.client.BalsaClient#queryAsync}; see {@link #submit}. */
    public CompletableFuture<byte[]> query(final byte[] query) {
        return ownClient.get().queryAsync(query);
    }

    /**
     * Like {@link #query(byte[])}, but the caller chooses how fresh the answer must be. This node itself answers local queries, even if it
     * is not the leader or there is no leader. Local queries see all entries up to {@link #appliedIndex}.
     */
    public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
        return ownClient.get().queryAsync(query, mode);
    }

    /** Same as {@link #submit}, without allocation and without blocking; see {@link io.balsa.client.BalsaClient#offerCommand}. */
    public boolean offerCommand(
            final DirectBuffer buffer, final int offset, final int length, final long id, final ReplyHandler handler) {
        return ownClient.get().offerCommand(buffer, offset, length, id, handler);
    }

    /** Same as {@link #query}, without allocation and without blocking; see {@link io.balsa.client.BalsaClient#offerQuery}. */
    public boolean offerQuery(
            final DirectBuffer buffer, final int offset, final int length, final long id, final ReplyHandler handler) {
        return ownClient.get().offerQuery(buffer, offset, length, id, handler);
    }

    /** Same as {@link #query(byte[], ReadMode)}, without allocation and without blocking. */
    public boolean offerQuery(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReadMode mode,
            final long id,
            final ReplyHandler handler) {
        return ownClient.get().offerQuery(buffer, offset, length, mode, id, handler);
    }

    /** @hidden only {@link io.balsa.client.BalsaClient#of} and other clients in the same process use this port */
    @Override
    public LocalPort localPort() {
        return parts.clientPort().localPort();
    }

    @Override
    public TlsConfig tls() {
        return config.tls();
    }

    /**
     * Runs one duty cycle without waiting. Only for {@link ThreadingMode#INVOKER}. An error that stops the node is reported to its
     * {@link FatalErrorPolicy}, as in the other modes. This method throws the error only if it is an {@link Error} that occurred during
     * disk work.
     *
     * @return amount of work done; 0 if there was none, or if the node has stopped
     */
    public int doWork() {
        return invokedAgents().invoke();
    }

    /** Returns the node's agents, so that the caller can run each of them itself. Only for the threading mode INVOKER. */
    InvokedAgents invokedAgents() {
        if (invokedAgents == null) {
            throw new IllegalStateException("the node's own thread runs its duty cycle: threadingMode="
                    + config.threadingMode() + "; the caller may run the duty cycle only in the mode INVOKER");
        }
        return invokedAgents;
    }

    /** Returns the parts of the node, for callers that inspect it. */
    NodeParts parts() {
        return parts;
    }

    /**
     * Adds a listener that is notified about the leadership of this node, from now on until the node is closed.
     *
     * @throws IllegalStateException if {@link NodeSetting#ELECTION_TICKS} is too close to {@link NodeSetting#HEARTBEAT_TICKS}, because a
     *     leader could then never be sure of its leadership
     */
    public void addLeadershipListener(final LeadershipListener listener) {
        parts.leadership().add(listener);
    }

    /**
     * Changes the members of the cluster. First start each new node with an {@linkplain NodeConfig.Builder#advertise advertised} address
     * and the same {@link NodeConfig#firstMembers} as the others. {@link io.balsa.client.ClusterChange#join} provides an id and settings.
     *
     * <p>When the future is complete, a majority of the resulting voters knows that the change is committed. Nodes that are no longer
     * voters may then be closed, including this one. The remaining voters will have a leader as long as a majority of them runs. New voters
     * that are needed for this majority already have the whole log when the future completes.
     *
     * <p>A new voter is a learner until it has the whole log. The change is rejected if the new voter is disconnected for an election
     * timeout, or stores nothing for several election timeouts. That node may then stay a learner.
     *
     * <p>The removal of a voter is rejected if the remaining connected voters would not be a majority. A node that lost its disk does not
     * count until it has the log again. The request waits some seconds for that node to catch up.
     *
     * @return completes on the thread of the duty cycle, with the new membership, after the change has taken effect. If the leader ends a
     *     joint membership by itself, the future completes after that. On failure, completes with a {@link ChangeException}
     * @throws IllegalArgumentException if this node has no address for a new node. An unreachable voter could block all commits,
     *     including the commit of its own removal
     */
    public CompletableFuture<Membership> changeMembership(final MembershipChange change) {
        final CompletableFuture<Membership> done = parts.adminRequests().changeMembership(change);
        parts.arrivals().wakeUp();
        return done;
    }

    /**
     * Transfers leadership to another voter.
     *
     * @return completes on the thread of the duty cycle when the other node is leader, or with a {@link ChangeException}
     */
    public CompletableFuture<Void> transferLeadership(final int targetId) {
        final CompletableFuture<Void> done = parts.adminRequests().transferLeadership(targetId);
        parts.arrivals().wakeUp();
        return done;
    }

    /** Waits until the node has stopped, because it was closed or because of a fatal error. */
    public void awaitStop() throws InterruptedException {
        stopped.await();
    }

    /** Returns the fatal error that stopped the node, or null if there was none. */
    public @Nullable Throwable failure() {
        return failure.get();
    }

    /**
     * Closes the node. Open requests of {@link #submit} and {@link #query} fail. If the node is the leader, it first transfers leadership.
     * It then stops the agents, makes the log durable, and closes ports and files. Further calls have no effect.
     *
     * <p>The method returns after all this is done. But it returns at once if one of the node's own threads calls it, because a thread
     * cannot wait for its own end. This can happen in the state machine, or in a callback of a future. Another thread can then wait with
     * {@link #awaitStop}. A call from inside {@link #doWork} also returns at once; the node closes when {@code doWork} returns.
     *
     * <p>The method waits for the current call of the state machine and the current sync, even if they take long. An interrupt does not end
     * the wait, and the caller's thread stays interrupted.
     */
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
        if (parts.status().isAgentThread(Thread.currentThread())) {
            newCloser(() -> {
                        ownClient.close();
                        closeAndTell();
                    })
                    .start();
            return;
        }
        // Close the client here and not on the closer thread. The caller may be a callback on the client's own thread,
        // and the closer would then wait forever for that thread to end.
        ownClient.close();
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
        NodeThreads.join(closer);
        final Throwable thrown = error.get();
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
    }

    private void closeOnThisThread() {
        NodeThreads.runUninterrupted(() -> {
            ownClient.close();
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
        NodeThreads.stop(dutyCycle, NO_TIMEOUT);
        NodeThreads.stop(watchCycle, NO_TIMEOUT);
        NodeThreads.stop(syncCycle, NO_TIMEOUT);
        NodeThreads.stop(segmentCycle, NO_TIMEOUT);
        NodeThreads.stop(snapshotCycle, SNAPSHOT_TIMEOUT_MS);
        CloseHelper.close(invokedAgents);
        parts.close();
        NodeEvents.closed(config.nodeId());
    }

    private void start() {
        start(syncCycle, "balsa-sync-");
        start(segmentCycle, "balsa-segment-");
        start(snapshotCycle, "balsa-snapshot-");
        start(watchCycle, "balsa-watch-");
        start(dutyCycle, "balsa-");
        if (invokedAgents != null) {
            invokedAgents.start();
        }
    }

    private void start(final @Nullable AgentRunner runner, final String name) {
        if (runner != null) {
            final Thread thread = threads.create(() -> run(runner), name);
            parts.status().onAgentThread(thread);
            thread.start();
        }
    }

    private void run(final AgentRunner runner) {
        runner.run();
        if (!closed) {
            onError(new IllegalStateException("a thread of the node was interrupted, so the node stops: thread="
                    + Thread.currentThread().getName() + "; use close() to stop a node"));
        }
        if (runner == dutyCycle && failure.get() != null) {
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
        parts.gracefulStop().ask();
        parts.arrivals().wakeUp();
        try {
            parts.gracefulStop().await(GRACEFUL_STOP_TIMEOUT_MS);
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
            parts.consensusAgent().stop(reason);
            parts.arrivals().wakeUp();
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
