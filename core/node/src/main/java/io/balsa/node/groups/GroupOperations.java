package io.balsa.node.groups;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Runs the operations on one group id one after the other, and those on different ids at the same time. Fails them when the host stops.
 *
 * <p>Threading: any thread.
 */
final class GroupOperations {
    private record Operation<T>(Supplier<CompletableFuture<T>> steps, CompletableFuture<T> done) {}

    /** The open operations of each group. The first one is running. */
    private final Map<Integer, Queue<Operation<?>>> open = new TreeMap<>();

    private final int nodeId;
    private final IntConsumer onEnd;
    private boolean isClosed;

    /** @param onEnd gets the id of the group on its loop, after each operation */
    GroupOperations(final int nodeId, final IntConsumer onEnd) {
        this.onEnd = onEnd;
        this.nodeId = nodeId;
    }

    /** Adds an operation. It begins and ends on the loop. Cancelling the result does not stop it. */
    synchronized <T> CompletableFuture<T> add(
            final int groupId, final Executor loop, final Supplier<CompletableFuture<T>> steps) {
        if (isClosed) {
            return CompletableFuture.failedFuture(new IllegalStateException("the host has stopped: nodeId=" + nodeId));
        }
        final Operation<T> operation = new Operation<>(steps, new CompletableFuture<>());
        final Queue<Operation<?>> queue = open.computeIfAbsent(groupId, id -> new ArrayDeque<>(1));
        queue.add(operation);
        if (queue.size() == 1) {
            begin(groupId, loop, operation);
        }
        return operation.done();
    }

    private <T> void begin(final int groupId, final Executor loop, final Operation<T> operation) {
        final CompletableFuture<T> unused = CompletableFuture.completedFuture(operation.steps())
                .thenComposeAsync(Supplier::get, loop)
                .whenCompleteAsync(
                        (result, error) -> {
                            onEnd.accept(groupId);
                            beginNext(groupId, loop);
                            if (error == null) {
                                operation.done().complete(result);
                            } else {
                                operation.done().completeExceptionally(causeOf(error));
                            }
                        },
                        loop);
    }

    synchronized boolean isOpen(final int groupId) {
        return open.containsKey(groupId);
    }

    /** Removes the wrapper that a chain of futures has added. */
    static Throwable causeOf(final Throwable error) {
        return error instanceof CompletionException ? Objects.requireNonNullElse(error.getCause(), error) : error;
    }

    private synchronized void beginNext(final int groupId, final Executor loop) {
        final Queue<Operation<?>> queue = Objects.requireNonNull(open.get(groupId));
        queue.remove();
        if (queue.isEmpty()) {
            open.remove(groupId);
        } else {
            begin(groupId, loop, queue.element());
        }
    }

    /** Fails all open operations, and all later ones. */
    void close() {
        final List<Operation<?>> left;
        synchronized (this) {
            isClosed = true;
            left = open.values().stream().flatMap(Queue::stream).toList();
        }
        final Exception stopped = new IllegalStateException(
                "the host has stopped, so the change of the group may or may not have happened: nodeId=" + nodeId
                        + "; repeat it after a restart");
        left.forEach(operation -> operation.done().completeExceptionally(stopped));
    }
}
