package io.balsa.node.groups;

import io.balsa.apply.disk.DiskState;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.state.ConflictMark;
import io.balsa.node.NodeConfig;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.events.OriginEvents;
import io.balsa.node.host.Host;
import io.balsa.node.host.PartSettings;
import io.balsa.node.replica.NewGroup;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.replica.SplitHost;
import io.balsa.node.replica.StartingState;
import io.balsa.node.replica.peers.ReplacedByRestore;
import io.balsa.snapshot.SnapshotDisk;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The steps with which a group of a host gets its replica, in their order. A new group and a {@linkplain StoredGroups stored} one take the same
 * steps.
 *
 * <p>Threading: each step names its thread. A step that may block never runs on a loop.
 */
final class GroupStarts {
    record OpenFolder(SnapshotStore snapshots, @Nullable DiskState state) {}

    private record Retry(long dueNs, Runnable attempt) {}

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int MOST_CAUSES = 16;

    /** The groups that wait for room on the disk. Any thread adds to this queue, and the worker takes from it. */
    private final Queue<Retry> retries =
            new PriorityBlockingQueue<>(1, (one, other) -> Long.signum(one.dueNs - other.dueNs));

    /** The groups whose state machine may be open, including those that are being created or removed. */
    private final Map<Integer, HostedGroup> opened = new ConcurrentHashMap<>();

    private final Host host;
    private final IntFunction<? extends StateMachine> machines;
    private final SplitHost children;
    private final BiConsumer<HostedGroup, BooleanSupplier> restart;
    private final SnapshotDisk snapshotDisk;

    /** @param restart see {@link Groups#restartIf} */
    GroupStarts(
            final Host host,
            final StorageIdentity identity,
            final IntFunction<? extends StateMachine> machines,
            final SplitHost children,
            final BiConsumer<HostedGroup, BooleanSupplier> restart) {
        this.host = host;
        this.machines = machines;
        this.children = children;
        this.restart = restart;
        final NodeConfig config = host.config();
        snapshotDisk = new SnapshotDisk(
                host.environment().disk(), config.dataDirectory(), identity, PartSettings.snapshotConfig(config));
    }

    /** May block. */
    void createMachine(final HostedGroup group) {
        group.onMachine(newMachine(group.id));
        opened.put(group.id, group);
    }

    /** May block. The caller must close the result. */
    StateMachine newMachine(final int groupId) {
        return machines.apply(groupId);
    }

    /** Makes a folder that has a first snapshot the folder of a new group. May block. */
    void moveFolder(final Path from, final Path groupFolder) {
        final Disk disk = host.environment().disk();
        try {
            disk.rename(from, groupFolder);
            disk.syncDirectory(Objects.requireNonNull(groupFolder.getParent()));
        } catch (final IOException e) {
            throw StorageException.of("the folder of a group cannot be created", groupFolder, e);
        }
        snapshotDisk.onFolderCreated(groupFolder);
    }

    /** May block. */
    SnapshotStore openSnapshots(final ReplicaStorage storage, final long baseIndex) {
        return SnapshotStore.open(snapshotDisk, storage.directory(), storage.snapshotSlot(), baseIndex);
    }

    /** May block. */
    OpenFolder openFolder(final HostedGroup group, final ReplicaStorage storage, final long baseIndex) {
        final String conflict = ConflictMark.find(host.environment().disk(), storage.directory());
        if (conflict != null) {
            throw new HistoryConflict(conflict);
        }
        final SnapshotStore snapshots = openSnapshots(storage, baseIndex);
        if (!(group.machine() instanceof DiskStateMachine machine)) {
            return new OpenFolder(snapshots, null);
        }
        try {
            snapshots.createDirectory();
        } catch (final IOException e) {
            throw StorageException.of("the folder of a group cannot be created", storage.directory(), e);
        }
        return new OpenFolder(
                snapshots,
                new DiskState(
                        machine,
                        host.environment().disk(),
                        storage.directory(),
                        storage.identity(),
                        snapshots::newestIndex));
    }

    /** Repeats {@link #openFolder} while the disk is full, unless the replica has failed: its removal must not wait for room. On the worker. */
    CompletableFuture<OpenFolder> openWhenRoom(
            final HostedGroup group, final ReplicaStorage storage, final long baseIndex) {
        final CompletableFuture<OpenFolder> result = new CompletableFuture<>();
        attempt(() -> openFolder(group, storage, baseIndex), group.failure() == null, result);
        return result;
    }

    private void attempt(
            final Supplier<OpenFolder> opening, final boolean waits, final CompletableFuture<OpenFolder> result) {
        try {
            result.complete(opening.get());
        } catch (final Throwable e) {
            if (waits && isLackOfRoom(e)) {
                later(RETRY_NS, () -> attempt(opening, true, result));
            } else {
                result.completeExceptionally(e);
            }
        }
    }

    private void later(final long pauseNs, final Runnable attempt) {
        retries.add(new Retry(host.environment().clock().nanoTime() + pauseNs, attempt));
    }

    static boolean isLackOfRoom(final @Nullable Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .anyMatch(cause -> cause instanceof DiskFullException || cause instanceof NoRoomException);
    }

    /** On the worker. Returns the amount of work. */
    int retry() {
        if (retries.isEmpty()
                || retries.element().dueNs - host.environment().clock().nanoTime() > 0) {
            return 0;
        }
        retries.remove().attempt.run();
        return 1;
    }

    /**
     * On the group's loop. The caller must then {@linkplain StartingState#load load} the result.
     *
     * @param split the split that has written the group's first snapshot, or null
     */
    StartingState prepare(
            final HostedGroup group,
            final ReplicaStorage storage,
            final OpenFolder folder,
            final @Nullable NewGroup split) {
        group.loop.events().enter(group.id);
        final NodeRecovery recovery = NodeRecovery.open(host.replicaConfig(), storage, folder.snapshots());
        recovery.share(group.firstMembers());
        if (split != null) {
            recovery.startAsNew(folder.state());
        } else if (folder.state() != null) {
            recovery.useState(folder.state());
        }
        return group.loop.prepare(group, recovery);
    }

    /** On the group's loop. Returns the last step, for the first loop, which opens the group to clients. */
    Runnable start(final HostedGroup group, final StartingState state, final @Nullable NewGroup split) {
        group.loop.events().enter(group.id);
        return group.loop.start(group, state, children, split);
    }

    /** Records that a replica has failed, or cannot start. If a full disk is the cause, it starts again later. On the group's loop. */
    void report(final HostedGroup group, final Throwable error) {
        final boolean isRepeated = isLackOfRoom(group.failure()) && isLackOfRoom(error);
        group.onFailed(error);
        if (isLackOfRoom(error)) {
            final long nowNs = host.environment().clock().nanoTime();
            restartLater(group, error, group.restartPauses().nextNs(nowNs));
        }
        group.loop.router().onAbsent(group.id);
        group.loop.events().enter(group.id);
        if (error instanceof ReplacedByRestore) {
            OriginEvents.replaced(host.config().nodeId(), error);
        } else if (error instanceof HistoryConflict) {
            NodeEvents.replicaContradicted(host.config().nodeId(), error);
        } else if (!isRepeated) {
            NodeEvents.replicaFailed(host.config().nodeId(), error);
        }
    }

    /** Makes the conflict of a stopped replica durable, and then reports it. On the group's loop. */
    CompletableFuture<Void> reportConflict(final HostedGroup group, final Throwable error, final Executor worker) {
        final Path folder = group.loop.log().directoryOf(group.id);
        group.loop.log().writeCommit(group.id);
        return group.loop
                .whenDurable()
                .thenApplyAsync(none -> ConflictMark.write(host.environment().disk(), folder, error), worker)
                .thenAcceptAsync(message -> report(group, new HistoryConflict(message)), group.loop);
    }

    @SuppressWarnings("ReferenceEquality")
    private void restartLater(final HostedGroup group, final Throwable error, final long pauseNs) {
        later(pauseNs, () -> restart.accept(group, () -> group.failure() == error && hasRoomElseWait(group, error)));
    }

    /** While the log has no room, the replica could only load its state and fail again. On the group's loop. */
    private boolean hasRoomElseWait(final HostedGroup group, final Throwable error) {
        final boolean hasRoom = group.loop.log().canCreate();
        if (!hasRoom) {
            restartLater(group, error, RestartPauses.SHORTEST_NS);
        }
        return hasRoom;
    }

    /** Lets a new state machine delete what a removed group has kept outside its folder. May block. */
    void deleteState(final int groupId) throws IOException {
        try (StateMachine machine = newMachine(groupId)) {
            if (machine instanceof DiskStateMachine state) {
                state.delete();
            }
        }
    }

    /** May block. */
    void closeMachine(final HostedGroup group) {
        opened.remove(group.id);
        group.closeMachine();
    }

    /** Closes all state machines. All threads of the host must have ended. */
    void closeMachines() {
        CloseHelper.closeAll(opened.values().stream()
                .<AutoCloseable>map(group -> group::closeMachine)
                .toList());
    }
}
