package io.balsa.node.groups;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.agrona.concurrent.Agent;

/**
 * Runs the tasks of other threads in an agent, in order, and only a few at a time. Thousands of new groups therefore do not stall a loop.
 *
 * <p>Threading: any thread may add tasks.
 */
final class TaskQueue implements Executor, Agent {
    private static final int TASKS_PER_CYCLE = 128;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Runnable wake;

    TaskQueue(final Runnable wake) {
        this.wake = wake;
    }

    @Override
    public String roleName() {
        return "tasks";
    }

    @Override
    public void execute(final Runnable task) {
        tasks.add(task);
        wake.run();
    }

    boolean isPending() {
        return !tasks.isEmpty();
    }

    @Override
    public int doWork() {
        int count = 0;
        for (; count < TASKS_PER_CYCLE && isPending(); count++) {
            tasks.remove().run();
        }
        return count;
    }
}
