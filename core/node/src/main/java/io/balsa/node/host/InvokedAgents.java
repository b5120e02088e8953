package io.balsa.node.host;

import io.balsa.apply.ApplyThread;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.CompositeAgent;
import org.jspecify.annotations.Nullable;

/**
 * The agents of a node without threads ({@link io.balsa.node.ThreadingMode#INVOKER}). The owner of the node runs all of them together or each one
 * separately.
 *
 * <p>Threading: one thread runs the agents. Any thread may call {@link #runOutsideCycle} and {@link #close}. An agent that has ended does
 * nothing. Errors go to the same handlers as in the other threading modes.
 */
public final class InvokedAgents implements AutoCloseable {
    private final AgentInvoker consensus;
    private final AgentInvoker sync;
    private final AgentInvoker disk;
    private final @Nullable AgentInvoker apply;
    private final Queue<Runnable> afterCycle = new ConcurrentLinkedQueue<>();
    /** The thread that is inside a cycle. Changed under the lock of this object. */
    private @Nullable Thread cycleThread;

    InvokedAgents(final Host host, final ErrorHandler onError, final ErrorHandler onDiskError) {
        consensus = new AgentInvoker(onError, null, all(host.loops().stream().map(Loop::dutyCycle)));
        sync = new AgentInvoker(onError, null, all(host.loops().stream().map(Loop::syncAgent)));
        disk = new AgentInvoker(
                onDiskError,
                null,
                all(Stream.concat(host.splitWorkers(), Stream.of(host.diskWorker(), host.groupWorker()))
                        .filter(Objects::nonNull)
                        .map(Host.Worker::agent)));
        final ApplyThread applyThread = host.applyThread();
        apply = applyThread == null ? null : new AgentInvoker(onError, null, applyThread);
    }

    private static Agent all(final Stream<Agent> agents) {
        final List<Agent> list = agents.toList();
        return list.size() == 1 ? list.get(0) : new CompositeAgent(list);
    }

    void start() {
        consensus.start();
        sync.start();
        disk.start();
        if (apply != null) {
            apply.start();
        }
    }

    /** Runs each agent once. Returns the amount of work done. */
    public int invoke() {
        try {
            return cycle();
        } finally {
            for (Runnable work = afterCycle.poll(); work != null; work = afterCycle.poll()) {
                work.run();
            }
        }
    }

    private synchronized int cycle() {
        cycleThread = Thread.currentThread();
        try {
            return consensus.invoke() + invokeApply() + sync.invoke() + disk.invoke();
        } finally {
            cycleThread = null;
        }
    }

    /**
     * Runs work that may close the node. If the caller is inside {@link #invoke}, the work runs at the end of that call. If the work ran
     * earlier, the rest of the cycle would use a closed log and a closed state machine.
     */
    void runOutsideCycle(final Runnable work) {
        if (isInCycle(Thread.currentThread())) {
            afterCycle.add(work);
        } else {
            work.run();
        }
    }

    /** Returns whether a thread is inside {@link #invoke}. It must be the current thread, or one that waits for the shutdown hooks. */
    boolean isInCycle(final Thread thread) {
        return thread.equals(cycleThread);
    }

    /** Does the work of the apply thread, if the node has one. Returns the amount of work. */
    public int invokeApply() {
        return apply == null ? 0 : apply.invoke();
    }

    /** Returns the agent for the duty cycle. */
    public AgentInvoker consensus() {
        return consensus;
    }

    /** Returns the agent that syncs the log. */
    public AgentInvoker sync() {
        return sync;
    }

    /** Returns the agent for snapshots and all other disk work except syncs. */
    public AgentInvoker disk() {
        return disk;
    }

    /** Ends the agents. If another thread is running them, waits for the end of its cycle. */
    @Override
    public synchronized void close() {
        consensus.close();
        CloseHelper.close(apply);
        sync.close();
        disk.close();
    }
}
