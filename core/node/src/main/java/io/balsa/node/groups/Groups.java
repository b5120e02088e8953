package io.balsa.node.groups;

import io.balsa.apply.call.RunningCall;
import io.balsa.apply.call.ServiceCall;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import io.balsa.node.host.Host;
import io.balsa.node.host.StatusView;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.replica.NewGroup;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.StartingState;
import io.balsa.node.status.PublishedStatus;
import io.balsa.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Adds, recovers and removes the replicas of a host. Each operation is a chain of steps on three threads. The group's loop uses the log and
 * the replica. The first loop tells the client port. The <em>worker</em> does what may block: it creates, opens and closes state machines.
 *
 * <p>Threading: any thread.
 */
public final class Groups implements AutoCloseable {
    /** The counters that are summed over all groups. */
    enum Total {
        ELECTIONS(replica -> replica.counters().termsLed()),
        EXCEPTIONS(replica -> replica.applier().exceptionCount()),
        MISSED_EVENTS(replica -> replica.applier().missedEventCount());

        private final ToLongFunction<Replica> counter;

        Total(final ToLongFunction<Replica> counter) {
            this.counter = counter;
        }

        long of(final HostedGroup group) {
            final Replica replica = group.replica();
            return replica == null ? 0 : counter.applyAsLong(replica);
        }
    }

    private final NavigableMap<Integer, HostedGroup> listed = new ConcurrentSkipListMap<>();
    /** The loops of the groups and tombstones that were created with another number of loops. */
    private final Int2IntHashMap earlierLoops = new Int2IntHashMap(-1);

    private final long[] removedTotals = new long[Total.values().length];
    private final Host host;
    private final List<GroupLoop> loops;
    private final Executor worker;
    private final StatusView view;
    private final GroupOperations operations;
    private final GroupFolders folders;
    private final GroupLives lives;
    private final Holdings holdings;
    private final GroupStarts starts;
    /** Completes when the stored groups are open. */
    private final CompletableFuture<Void> whenOpen = new CompletableFuture<>();

    private final int nodeId;
    /** Only the worker uses this. */
    private int unclosedRemovals;

    /** Only the worker uses this. */
    private final List<IntConsumer> watchers = new ArrayList<>();

    private final RunningCall watcherCall = new RunningCall();

    Groups(
            final Host host,
            final List<GroupLoop> loops,
            final Executor worker,
            final PeerCalls calls,
            final IntFunction<? extends StateMachine> machines,
            final StatusView view) {
        this.host = host;
        this.loops = loops;
        this.worker = worker;
        this.view = view;
        nodeId = host.config().nodeId();
        host.watch(watcherCall, connectionId -> {});
        holdings = new Holdings(host, this, calls, worker);
        operations = new GroupOperations(nodeId, holdings::check);
        folders = new GroupFolders(host.environment().disk(), loops.get(0).log()::directoryOf, worker);
        final Children children = new Children(this, folders, calls, nodeId);
        lives = new GroupLives(host, this, children, calls);
        starts = new GroupStarts(host, loops.get(0).log().identity(), machines, children, this::restartIf);
        for (final GroupLoop loop : loops) {
            final int number = loops.indexOf(loop);
            loop.replicas().onFailure(this::onFailure);
            loop.router().notices().connect(new NoticeHandler(this, children));
            IntStream.concat(
                            IntStream.of(loop.log().groupIds()),
                            IntStream.of(loop.log().removedIds()))
                    .filter(groupId -> groupId % loops.size() != number)
                    .forEach(groupId -> earlierLoops.put(groupId, number));
        }
    }

    Holdings holdings() {
        return holdings;
    }

    public GroupLives lives() {
        return lives;
    }

    static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    boolean isOpen() {
        return whenOpen.isDone();
    }

    GroupRestores restores() {
        return new GroupRestores(this, starts, folders);
    }

    int loopNumberOf(final int groupId) {
        return earlierLoops.getOrDefault(groupId, groupId % loops.size());
    }

    GroupLoop loopOf(final int groupId) {
        if (groupId < 0) {
            throw new IllegalArgumentException("not a group id: groupId=" + groupId + "; ids begin at 0");
        }
        return loops.get(loopNumberOf(groupId));
    }

    /** Lists the stored groups, before the loops run. The result opens them. */
    StoredGroups listStored() {
        final List<StoredGroups.Stored> stored = new ArrayList<>();
        for (final GroupLoop loop : loops) {
            final int[] groupIds = loop.log().groupIds();
            loop.router().onRecovering(groupIds.length);
            for (final int groupId : groupIds) {
                final ReplicaStorage storage = loop.log().open(groupId);
                final HostedGroup group = newGroup(groupId, Membership.ofVoters(storage.firstMembers()));
                group.onStored(storage);
                listed.put(groupId, group);
                stored.add(new StoredGroups.Stored(group, storage, storage.log().baseIndex()));
            }
        }
        holdings.checkAll();
        return new StoredGroups(stored, starts, loops, whenOpen);
    }

    /** Completes the removals that a crash has interrupted after their tombstones. Called before the loops run, and may block. */
    void finishRemovals() {
        loops.forEach(loop -> loop.log().finishRemovals(this::deleteState));
    }

    private void deleteState(final int groupId) {
        try {
            starts.deleteState(groupId);
        } catch (final Exception e) {
            report("the state machine of a removed replica", groupId, e);
        }
    }

    /** Runs an operation on the loop of a group, after all earlier ones for that group, and after the stored groups are open. */
    <T> CompletableFuture<T> inTurn(final int groupId, final Supplier<CompletableFuture<T>> steps) {
        final GroupLoop loop = loopOf(groupId);
        return operations.add(
                groupId, loop, whenOpen.isDone() ? steps : () -> whenOpen.thenComposeAsync(none -> steps.get(), loop));
    }

    boolean isChanging(final int groupId) {
        return operations.isOpen(groupId);
    }

    /**
     * Stores and starts a replica without entries. Only inside an operation of the group.
     *
     * @param origin number of the origin of the group's log, 0 if unknown. It tells the group from an earlier one with its id
     */
    CompletableFuture<Void> addEmpty(
            final int groupId, final Membership members, final boolean mayHaveVoted, final long origin) {
        final GroupLoop loop = loopOf(groupId);
        final boolean reusesId = loop.log().isDissolved(groupId)
                || Origin.replaces(origin, loop.log().originOf(groupId));
        return folders.setAside(groupId)
                .thenCompose(none -> add(newGroup(groupId, members), null, () -> {
                    final ReplicaStorage storage = loop.log().create(groupId, members.voters());
                    if (mayHaveVoted && storage.state().mustCatchUpTo() == 0) {
                        // This host may have been a voter on a disk that it has lost.
                        storage.state().writeLoss(1);
                    }
                    if (reusesId) {
                        storage.state().writeOrigin(new OriginMark(new Origin(origin, 1, 1), true));
                    }
                    return storage;
                }));
    }

    /** Stops an empty replica and closes its state machine. The group stays listed, and must {@link #resume}. */
    CompletableFuture<Void> suspend(final HostedGroup group) {
        return withdraw(group, group.loop.stop(group)).thenRunAsync(() -> deleteMachine(group), worker);
    }

    /** @param split the split that has written the group's first snapshot, or null */
    CompletableFuture<Void> resume(final HostedGroup group, final @Nullable NewGroup split) {
        return add(group, split, () -> group.loop.log().open(group.id));
    }

    /** Starts a replica again from what its disk has, with a new state machine. The condition is checked after earlier operations. */
    void restartIf(final HostedGroup group, final BooleanSupplier isDue) {
        final CompletableFuture<Void> unused =
                inTurn(group.id, () -> find(group.id) == group && isDue.getAsBoolean() ? restart(group) : done());
    }

    private CompletableFuture<Void> restart(final HostedGroup group) {
        final RecoveredEntries summary = new RecoveredEntries();
        // The recovery may have replaced the log by a received snapshot.
        final Executor loader = load -> group.loop.log().whenDurable(() -> worker.execute(load));
        return withdraw(group, group.loop.stop(group))
                .thenRunAsync(
                        () -> {
                            reporting("the state machine of a replica", group, () -> starts.closeMachine(group));
                            retire(group, group::forgetReplica);
                        },
                        worker)
                // The log's listener would keep the old state on the heap.
                .thenRunAsync(() -> group.loop.log().open(group.id).log().onUnwanted(index -> {}), group.loop)
                .thenComposeAsync(none -> group.loop.summarize(group.id, 0, summary), group.loop)
                .exceptionallyComposeAsync(error -> abandon(group, GroupOperations.causeOf(error)), group.loop)
                .thenCompose(none -> add(group, null, () -> group.loop.log().reopen(group.id, summary), loader));
    }

    boolean takesGroups() {
        return GroupLoop.whyNoMemory(loops) == null
                && loops.stream()
                        .noneMatch(loop ->
                                loop.fitness().isFull() || loop.fitness().hangs());
    }

    void checkRoom(final GroupLoop loop, final int groupId) {
        // Until a drain has moved them, the groups of this host still split, and still need their members.
        if (!loop.log().contains(groupId) && holdings.inventory().get().isEmptied(nodeId)) {
            holdings.checkNotDrained(groupId, nodeId);
        }
        final String refusal = loop.log().contains(groupId) ? null : GroupLoop.whyNoMemory(loops);
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
        if (!loop.log().canCreate()) {
            throw new IllegalStateException("the disk is too full for a new group: groupId=" + groupId + ", data.dir="
                    + host.config().dataDirectory() + "; make room, and try again");
        }
    }

    /**
     * @param split the split that has written the group's first snapshot, or null
     * @param store adds the group to the log; runs on the loop
     */
    CompletableFuture<Void> add(
            final HostedGroup group, final @Nullable NewGroup split, final Supplier<ReplicaStorage> store) {
        return add(group, split, store, Runnable::run);
    }

    /** @param loader loads the first snapshot, and may block for that unless it runs the task on the loop */
    CompletableFuture<Void> add(
            final HostedGroup group,
            final @Nullable NewGroup split,
            final Supplier<ReplicaStorage> store,
            final Executor loader) {
        return CompletableFuture.runAsync(
                        () -> reporting("the factory of state machines", group, () -> starts.createMachine(group)),
                        worker)
                .thenComposeAsync(
                        none -> {
                            if (!group.loop.log().contains(group.id)) {
                                checkRoom(group.loop, group.id);
                            }
                            return open(group, store.get(), split, loader);
                        },
                        group.loop)
                .exceptionallyComposeAsync(error -> abandon(group, GroupOperations.causeOf(error)), group.loop);
    }

    private CompletableFuture<Void> open(
            final HostedGroup group,
            final ReplicaStorage storage,
            final @Nullable NewGroup split,
            final Executor loader) {
        group.onStored(storage);
        final long baseIndex = storage.log().baseIndex();
        return group.loop
                .whenDurable()
                .thenComposeAsync(none -> starts.openWhenRoom(group, storage, baseIndex), worker)
                .thenComposeAsync(
                        folder -> {
                            final StartingState state = starts.prepare(group, storage, folder, split);
                            final Supplier<Runnable> start = () -> {
                                final Runnable serve = starts.start(group, state, split);
                                listed.put(group.id, group);
                                return serve;
                            };
                            final CompletableFuture<Void> loaded = CompletableFuture.runAsync(state::load, loader);
                            return loaded.isDone()
                                    ? loaded.thenApply(none -> start.get())
                                    : loaded.thenApplyAsync(none -> start.get(), group.loop);
                        },
                        group.loop)
                .thenAcceptAsync(Runnable::run, loops.get(0))
                .thenRun(() -> worker.execute(() -> tellWatchers(group.id)));
    }

    /** Continues the start of a replica that has found no room for its folder. Only for the worker. */
    int retryStarts() {
        return starts.retry();
    }

    /** Passes the id of each group to a watcher, on the worker: now, and whenever its replica has started or was removed. */
    public void watch(final IntConsumer watcher) {
        worker.execute(() -> {
            watchers.add(watcher);
            listed.keySet().forEach(groupId -> tell(watcher, groupId));
        });
    }

    private void tellWatchers(final int groupId) {
        watchers.forEach(watcher -> tell(watcher, groupId));
    }

    private void tell(final IntConsumer watcher, final int groupId) {
        watcherCall.begin(ServiceCall.GROUP_LISTENER);
        watcher.accept(groupId);
        watcherCall.end();
    }

    /** Ends an addition that has failed. If the log already has the group, it stays as a failed group. */
    private CompletableFuture<Void> abandon(final HostedGroup group, final Throwable error) {
        if (group.loop.log().contains(group.id)) {
            starts.report(group, error);
            listed.put(group.id, group);
            return CompletableFuture.failedFuture(error);
        }
        return CompletableFuture.runAsync(() -> starts.closeMachine(group), worker)
                .thenCompose(none -> CompletableFuture.failedFuture(error));
    }

    HostedGroup newGroup(final int groupId, final Membership firstMembers) {
        final PublishedStatus published =
                new PublishedStatus(host.timing(), host.environment().clock());
        final HostedGroup group = new HostedGroup(
                groupId, firstMembers, loopOf(groupId), published, view.of(published, host.addresses()::members));
        group.outlivedEnd = isOpen() ? holdings.inventory().get().endOf(groupId) : 0;
        return group;
    }

    public CompletableFuture<Void> remove(final int groupId) {
        return remove(groupId, group -> {});
    }

    /** @param check throws to keep the replica; runs on its loop, right before it stops */
    CompletableFuture<Void> remove(final int groupId, final Consumer<HostedGroup> check) {
        return inTurn(groupId, () -> {
            final HostedGroup group = listed.get(groupId);
            if (group == null) {
                return done();
            }
            check.accept(group);
            return delete(group);
        });
    }

    /** Returns the groups that any host has or had, except the ended ones. */
    public int[] recordedIds() {
        return holdings.inventory().get().groupIds().toArray();
    }

    /**
     * Deletes the replica, if there is one, and leaves the tombstone that makes every other host do the same. Only inside an operation.
     *
     * @param origin number of the origin of the group's log, 0 for that of this host's replica or tombstone
     */
    CompletableFuture<Void> bury(final int groupId, final long origin) {
        final GroupLoop loop = loopOf(groupId);
        final HostedGroup group = listed.get(groupId);
        final long ended = origin == 0 && group != null && loop.log().originOf(groupId) == 0 ? group.origin() : origin;
        return (group == null ? done() : delete(group))
                .thenComposeAsync(
                        none -> {
                            loop.log().dissolve(groupId, ended);
                            loop.router().onAbsent(groupId);
                            return loop.whenDurable();
                        },
                        loop);
    }

    /** Only inside an operation of the group. */
    CompletableFuture<Void> delete(final HostedGroup group) {
        return withdraw(group, group.loop.stop(group)).thenCompose(none -> erase(group));
    }

    /** Sends the clients of a stopped replica away, and waits until the other threads have released it. */
    CompletableFuture<Void> withdraw(final HostedGroup group, final CompletableFuture<Void> released) {
        return CompletableFuture.runAsync(() -> host.clientPort().removeGroup(group.id), loops.get(0))
                .thenCompose(none -> released);
    }

    /** Writes the tombstone. Only then may the state go: after a crash, the group would otherwise come back without it. */
    private CompletableFuture<Void> erase(final HostedGroup group) {
        final CompletableFuture<Void> deleted = new CompletableFuture<>();
        final CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> unclosedRemovals++, worker)
                .thenComposeAsync(
                        none -> {
                            // A later replica would inherit the mark from the tombstone.
                            group.move.clear();
                            group.loop.log().remove(group.id, () -> deleted.complete(null));
                            return group.loop.whenDurable();
                        },
                        group.loop)
                // The row goes first, or a survey or a probe would take the replica for lost.
                .thenRun(() -> holdings.inventory().onReplica(group.id, false))
                .thenRunAsync(holdings.inventory()::current, loops.get(0))
                .thenRunAsync(
                        () -> {
                            unclosedRemovals--;
                            retire(group, () -> listed.remove(group.id));
                            group.loop.execute(() -> group.loop.router().onAbsent(group.id));
                            worker.execute(() -> tellWatchers(group.id));
                            deleteMachine(group);
                        },
                        worker);
        return CompletableFuture.allOf(closed, deleted);
    }

    /** Deletes the folders of removed groups, unless a state machine may still write to one. Only for the worker. */
    int deleteFolders() throws Exception {
        int work = 0;
        for (int i = 0; i < loops.size() && unclosedRemovals == 0; i++) {
            work += loops.get(i).log().cleaner().doWork();
        }
        return work;
    }

    /** Keeps the counters of a replica that an action takes out of the sums. */
    private synchronized void retire(final HostedGroup group, final Runnable action) {
        for (final Total total : Total.values()) {
            removedTotals[total.ordinal()] += total.of(group);
        }
        action.run();
    }

    private void deleteMachine(final HostedGroup group) {
        reporting(
                "the state machine of a removed replica",
                group,
                () -> CloseHelper.closeAll(group::deleteState, () -> starts.closeMachine(group)));
    }

    /** Also logs the exception, because no caller waits for an operation that a split or another host has begun. */
    private void reporting(final String callback, final HostedGroup group, final Runnable call) {
        try {
            call.run();
        } catch (final Throwable e) {
            report(callback, group.id, e);
            throw e;
        }
    }

    private void report(final String callback, final int groupId, final Throwable error) {
        Callbacks.report(Logs.named("io.balsa.node"), callback, "nodeId=" + nodeId + ", groupId=" + groupId, error);
    }

    /** Stops a replica after an error. Its state machine stays open, because a later removal must delete its state. */
    private void onFailure(final Replica replica, final Throwable error) {
        final HostedGroup group = Objects.requireNonNull(listed.get(replica.groupId()));
        final CompletableFuture<Void> released = group.loop.stop(group);
        final boolean isConflict = replica.raft().history().isContradicted();
        if (!isConflict) {
            starts.report(group, error);
        }
        final CompletableFuture<Void> unused = operations.add(group.id, group.loop, () -> {
            if (find(group.id) != group) {
                return released;
            }
            final CompletableFuture<Void> withdrawn = withdraw(group, released);
            return isConflict
                    ? CompletableFuture.allOf(withdrawn, starts.reportConflict(group, error, worker))
                    : withdrawn;
        });
    }

    public int[] groups() {
        return listed.keySet().stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns null if the group is not one of the {@link #groups}. */
    public @Nullable HostedGroup find(final int groupId) {
        return listed.get(groupId);
    }

    /** Returns the replicas that lead their groups. */
    public List<Replica> leaders() {
        return running().filter(HostedGroup::leads).toList();
    }

    /** Returns the groups from an id on, in order. */
    Stream<HostedGroup> from(final int firstId) {
        return listed.tailMap(firstId).values().stream();
    }

    Stream<HostedGroup> all() {
        return listed.values().stream();
    }

    Stream<Replica> running() {
        return all().filter(HostedGroup::isRunning).map(HostedGroup::replica).filter(Objects::nonNull);
    }

    /** Returns a sum that includes the removed groups, so that it never falls. */
    synchronized long total(final Total total) {
        return removedTotals[total.ordinal()] + all().mapToLong(total::of).sum();
    }

    List<GroupLoop> loops() {
        return loops;
    }

    /** Fails the open operations, because a loop has ended. */
    void onLoopEnded() {
        operations.close();
        lives.claims().close();
        whenOpen.completeExceptionally(
                new IllegalStateException("the host has stopped while it started: nodeId=" + nodeId));
    }

    /** Closes all state machines. All threads of the host must have ended. */
    @Override
    public void close() {
        starts.closeMachines();
    }
}
