package io.balsa.node.host;

import io.balsa.apply.disk.DiskState;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.node.NodeConfig;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.events.OriginEvents;
import io.balsa.node.replica.NewGroup;
import io.balsa.node.replica.NodeRecovery;
import io.balsa.node.replica.SplitHost;
import io.balsa.node.replica.StartingState;
import io.balsa.node.replica.peers.ReplacedByRestore;
import io.balsa.node.settings.PartSettings;
import io.balsa.snapshot.SnapshotDisk;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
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

    /** The new groups that wait for room on the disk. Only the worker uses this queue. */
    private final Queue<Retry> retries = new ArrayDeque<>();

    /** The groups whose state machine may be open, including those that are being created or removed. */
    private final Map<Integer, HostedGroup> opened = new ConcurrentHashMap<>();

    private final Host host;
    private final IntFunction<? extends StateMachine> machines;
    private final SplitHost children;
    private final SnapshotDisk snapshotDisk;

    GroupStarts(
            final Host host,
            final StorageIdentity identity,
            final IntFunction<? extends StateMachine> machines,
            final SplitHost children) {
        this.host = host;
        this.machines = machines;
        this.children = children;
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

    /** Repeats {@link #openFolder} while the disk is full. The log already has the group, so a failure would last until a restart. On the worker. */
    CompletableFuture<OpenFolder> openWhenRoom(
            final HostedGroup group, final ReplicaStorage storage, final long baseIndex) {
        final CompletableFuture<OpenFolder> result = new CompletableFuture<>();
        attempt(() -> openFolder(group, storage, baseIndex), result);
        return result;
    }

    private void attempt(final Supplier<OpenFolder> opening, final CompletableFuture<OpenFolder> result) {
        try {
            result.complete(opening.get());
        } catch (final Throwable e) {
            if (e.getCause() instanceof DiskFullException || e.getCause() instanceof NoRoomException) {
                retries.add(
                        new Retry(host.environment().clock().nanoTime() + RETRY_NS, () -> attempt(opening, result)));
            } else {
                result.completeExceptionally(e);
            }
        }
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
        final NodeRecovery recovery = NodeRecovery.open(host.config(), storage, folder.snapshots());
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

    /** Records that a replica has failed, or cannot start. On the group's loop. */
    void report(final HostedGroup group, final Throwable error) {
        group.onFailed(error);
        group.loop.router().onAbsent(group.id);
        group.loop.events().enter(group.id);
        if (error instanceof ReplacedByRestore) {
            OriginEvents.replaced(host.config().nodeId(), error);
        } else {
            NodeEvents.replicaFailed(host.config().nodeId(), error);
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
