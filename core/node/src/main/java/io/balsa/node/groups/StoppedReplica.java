package io.balsa.node.groups;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.state.Origin;
import io.balsa.node.replica.PastSplits;
import io.balsa.node.replica.peers.Descent;
import io.balsa.node.restore.ReplicaReplay;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.StateMachine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Lends the storage of a stopped replica to a {@link ReplicaReplay}. Threading: the thread of the replay, which waits for the loops and the worker. */
record StoppedReplica(HostedGroup group, Groups groups, GroupStarts starts, Executor worker)
        implements ReplicaReplay.Source {
    private static final int STEP_ENTRIES = 1024;
    private static final int STEP_BYTES = 256 << 10;

    /** On the loop. The index must be in the log, or its base. */
    static long termAt(final ReplicaLog log, final long index) {
        if (index == log.baseIndex()) {
            return log.baseTerm();
        }
        final LogRange range = new LogRange();
        log.map(index, 1, 1, range);
        return EntryFrame.term(range.buffer(), range.offset());
    }

    private ReplicaStorage storage() {
        return group.loop.log().open(group.id);
    }

    @Override
    public @Nullable SnapshotReader openSnapshot() {
        final ReplicaStorage storage = on(group.loop, this::storage);
        final long baseIndex = on(group.loop, () -> storage.log().baseIndex());
        final SnapshotStore store = starts.openSnapshots(storage, baseIndex);
        final SnapshotFile newest = store.latest();
        return newest == null ? null : store.newReader(newest);
    }

    @Override
    public long lastIndexAfter(final long index, final long term) {
        awaitEntry(index);
        return on(group.loop, () -> {
            final ReplicaLog log = storage().log();
            if (index < log.baseIndex()) {
                throw new StorageException("the snapshot of the replica is missing or damaged: groupId=" + group.id
                        + ", expected index=" + log.baseIndex() + ", found index=" + index + "; restore a backup");
            }
            // A received snapshot may be about to replace the log.
            return index <= log.lastIndex() && termAt(log, index) == term ? log.lastIndex() : index;
        });
    }

    @Override
    public DirectBuffer entriesFrom(final long index) {
        DirectBuffer frames;
        do {
            awaitEntry(index);
            frames = tryRead(index);
        } while (frames.capacity() == 0);
        return frames;
    }

    private DirectBuffer tryRead(final long index) {
        return on(group.loop, () -> {
            final LogRange range = new LogRange();
            final int hostId = storage().identity().nodeId();
            if (storage().log().tryMap(hostId, index, STEP_ENTRIES, STEP_BYTES, range) == 0) {
                return new UnsafeBuffer(new byte[0]);
            }
            final byte[] frames = new byte[range.length()];
            range.buffer().getBytes(range.offset(), frames);
            return new UnsafeBuffer(frames);
        });
    }

    @Override
    public StateMachine newMachine() {
        return on(worker, () -> {
            starts.closeMachine(group);
            return starts.newMachine(group.id);
        });
    }

    @Override
    public boolean isHandedOver(final int childId, final long index) {
        final GroupLoop loop = groups.loopOf(childId);
        final long origin = new Descent(group.id, index).origin().number();
        return index
                        <= on(
                                group.loop,
                                () -> PastSplits.completeIndexIn(
                                        storage().state(), storage().identity().nodeId()))
                || on(loop, () -> {
                    final long found = loop.log().originOf(childId);
                    return (found == origin || Origin.replaces(found, origin))
                            && (loop.log().isRemoved(childId)
                                    || loop.log().open(childId).log().lastIndex() > 0);
                });
    }

    private void awaitEntry(final long index) {
        resultOf(on(group.loop, () -> group.loop.whenReadable(group.id, index)));
    }

    private static <T> T on(final Executor thread, final Supplier<T> task) {
        return resultOf(CompletableFuture.supplyAsync(task, thread));
    }

    private static <T> T resultOf(final CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the host has stopped", e);
        } catch (final ExecutionException e) {
            throw new CompletionException(e.getCause());
        }
    }
}
