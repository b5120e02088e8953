package io.balsa.node.groups;

import io.balsa.log.directory.ReplicaStorage;
import io.balsa.node.replica.StartingState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * Opens the groups that a host has found on its disk, in the order of their ids. The loops run meanwhile, so the first groups elect their
 * leaders and answer while the others still wait. All hosts open their groups in the same order.
 *
 * <p>Threading: the thread that starts the host. It takes the steps that may block, and waits for the loops to take the others.
 */
final class StoredGroups {
    record Stored(HostedGroup group, ReplicaStorage storage, long baseIndex) {}

    /** Groups that take a step together. The batches double up to this size, because the first groups must not wait for slow ones. */
    private static final int MOST_PER_BATCH = 128;

    private final List<Stored> stored;
    private final GroupStarts starts;
    private final List<GroupLoop> loops;
    private final CompletableFuture<Void> whenOpen;

    /** @param whenOpen fails if a loop ends; this class completes it otherwise */
    StoredGroups(
            final List<Stored> stored,
            final GroupStarts starts,
            final List<GroupLoop> loops,
            final CompletableFuture<Void> whenOpen) {
        this.stored = stored.stream()
                .sorted(Comparator.comparingInt(each -> each.group.id))
                .toList();
        this.starts = starts;
        this.loops = loops;
        this.whenOpen = whenOpen;
    }

    /**
     * Returns when each group runs or has failed.
     *
     * @param executorOf returns what runs a task on a loop
     */
    void open(final Function<GroupLoop, Executor> executorOf) {
        int from = 0;
        while (from < stored.size()) {
            final int to = Math.min(stored.size(), from + Math.min(from + 1, MOST_PER_BATCH));
            openBatch(stored.subList(from, to), executorOf);
            from = to;
        }
        await(loops.stream()
                .map(loop -> CompletableFuture.runAsync(loop.router()::onRecovered, executorOf.apply(loop)))
                .toList());
        whenOpen.complete(null);
    }

    private void openBatch(final List<Stored> batch, final Function<GroupLoop, Executor> executorOf) {
        final List<CompletableFuture<StartingState>> prepared = batch.stream()
                .map(each -> CompletableFuture.completedFuture(each.group)
                        .thenApply(group -> {
                            starts.createMachine(group);
                            return starts.openFolder(group, each.storage, each.baseIndex);
                        })
                        .thenApplyAsync(
                                folder -> starts.prepare(each.group, each.storage, folder, null),
                                executorOf.apply(each.group.loop)))
                .toList();
        await(prepared);
        final List<CompletableFuture<Void>> served = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            final HostedGroup group = batch.get(i).group;
            final Executor loop = executorOf.apply(group.loop);
            served.add(prepared.get(i)
                    .thenApply(state -> {
                        state.load();
                        return state;
                    })
                    .thenApplyAsync(state -> starts.start(group, state, null), loop)
                    .thenAcceptAsync(Runnable::run, executorOf.apply(loops.get(0)))
                    .exceptionallyAsync(error -> report(group, GroupOperations.causeOf(error)), loop));
        }
        await(served);
        served.forEach(StoredGroups::join);
    }

    /** The error of one group stops only its replica. */
    private @Nullable Void report(final HostedGroup group, final Throwable error) {
        if (error instanceof VirtualMachineError fatal) {
            throw fatal;
        }
        starts.report(group, error);
        return null;
    }

    /** Waits until all steps have ended in any way. Throws if a loop has ended, because it will take no further step. */
    private void await(final List<? extends CompletableFuture<?>> steps) {
        final CompletableFuture<Void> all = CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new));
        join(CompletableFuture.anyOf(all.exceptionally(error -> null), whenOpen));
    }

    private static void join(final CompletableFuture<?> future) {
        try {
            future.join();
        } catch (final CompletionException e) {
            LangUtil.rethrowUnchecked(GroupOperations.causeOf(e));
        }
    }
}
