package io.balsa.apply.disk;

import io.balsa.apply.call.CallEffects;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogCursor;
import io.balsa.monitoring.Logs;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * The node's side of a {@link DiskStateMachine}: writes the record of each batch, and replays the records at a start. The description of the
 * package explains the order of the steps.
 *
 * <p>Threading: as the state machine. Any thread may call {@link #recordBytes}, {@link #shrunkIndex} and {@link #isWritten}.
 */
public final class DiskState {

    private static final System.Logger LOG = Logs.named("io.balsa.statemachine");
    /** A batch ends when its record has this length. */
    private static final int FULL_BYTES = 1 << 20;

    private final DiskStateMachine machine;
    private final Disk disk;
    private final Path dataDirectory;
    private final StateFolder folder;
    private final StorageIdentity identity;
    private final LongSupplier snapshotIndex;
    private final CallEffects effects = new CallEffects(BatchRecord.HEAD_LENGTH);
    private final FrameChecksum checksum = new FrameChecksum();

    private long lengthBytes;
    /** Index of the last batch that the state machine has stored. */
    private long writtenIndex;
    /** Whether the node continues with the state that it found at its start, and has not replayed its records yet. */
    private boolean isKept;

    private long entriesHash;
    private long deletedUntilIndex;
    private volatile long recordBytes;
    private volatile long shrunkIndex;
    private volatile boolean isWritten = true;
    private @Nullable SingleFinish checkpoint;

    /**
     * Opens the state in {@link StateFolder#FOLDER}.
     *
     * @param snapshotIndex returns the index of the newest durable snapshot, 0 for none; called on the apply thread
     * @throws StorageException if the state cannot be opened
     */
    public DiskState(
            final DiskStateMachine machine,
            final Disk disk,
            final Path dataDirectory,
            final StorageIdentity identity,
            final LongSupplier snapshotIndex) {
        this.machine = machine;
        this.disk = disk;
        this.dataDirectory = dataDirectory;
        this.identity = identity;
        this.snapshotIndex = snapshotIndex;
        folder = new StateFolder(machine, disk, dataDirectory);
        try {
            lengthBytes = folder.prepare();
            writtenIndex = machine.open(folder.path());
        } catch (final StorageException e) {
            // Its message already says what to do.
            throw e;
        } catch (final Exception e) {
            throw unreadable(e);
        }
    }

    /**
     * Compares the state with the snapshot and the log. Returns the index at which the node starts: that of the state if the node keeps it,
     * otherwise that of the snapshot. The caller then loads the snapshot, and calls {@link #replay}.
     */
    public long recover(final LogCursor log, final long lastIndex) {
        final long fromIndex = snapshotIndex.getAsLong();
        try {
            final String reason = folder.whyUnusable(identity, writtenIndex, fromIndex, log, lastIndex);
            isKept = reason == null;
            if (isKept) {
                return writtenIndex;
            }
            LOG.log(
                    Level.INFO,
                    "node " + identity.nodeId() + " rebuilds its state from the snapshot and the log, because " + reason
                            + ": folder=" + folder.path() + ", stateIndex=" + writtenIndex + ", snapshotIndex="
                            + fromIndex + ", lastIndex=" + lastIndex);
            if (fromIndex == 0) {
                replace(null, 0);
            }
            return fromIndex;
        } catch (final IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns whether the state already contains the snapshot that the starting node loads. */
    public boolean isKept() {
        return isKept;
    }

    /**
     * Brings the node's side from the snapshot to the index of the state, without calling the state machine.
     *
     * @param children gets the groups that splits have created, see {@link CallEffects#addChild}
     * @param applyEntry applies the whole entry at the cursor, with {@link #effects} in place of the state machine
     */
    public void replay(
            final long fromIndex, final LogCursor log, final Consumer<byte[]> children, final Runnable applyEntry) {
        isKept = false;
        log.seek(fromIndex + 1);
        try {
            for (long index = fromIndex; index < writtenIndex; ) {
                final BatchRecord record = BatchRecord.of(machine.readRecord(index + 1));
                if (record == null
                        || record.firstIndex() != index + 1
                        || !replayBatch(record, log, children, applyEntry)) {
                    folder.markInvalid();
                    throw new StorageException("a record in the state is damaged, or does not match the log: folder="
                            + folder.path() + ", index=" + (index + 1)
                            + "; start the node again, and it rebuilds the state from its snapshot and its log");
                }
                index = record.lastIndex();
                recordBytes = recordBytes() + record.bytes().length;
            }
        } catch (final IOException e) {
            throw unreadable(e);
        }
        startBatch(writtenIndex);
    }

    private boolean replayBatch(
            final BatchRecord record, final LogCursor log, final Consumer<byte[]> children, final Runnable applyEntry) {
        effects.startReplay(record.bytes());
        entriesHash = 0;
        try {
            while (log.next(record.lastIndex())) {
                applyEntry.run();
            }
        } catch (final ApplyException e) {
            if (e.getCause() instanceof CallEffects.Exhausted) {
                return false;
            }
            throw e;
        }
        effects.repeatChild(children);
        return entriesHash == record.entriesHash() && effects.position() == record.bytes().length;
    }

    /** Returns the effects of the current batch. */
    public CallEffects effects() {
        return effects;
    }

    /** Adds an entry to the current batch, before it is applied. */
    public void onEntry(final LogCursor entry) {
        entriesHash = BatchRecord.hash(entriesHash, entry);
        if (isWritten) {
            isWritten = false;
        }
    }

    /** Returns whether the current batch should end. */
    public boolean isBatchFull() {
        return effects.position() >= FULL_BYTES;
    }

    /** Returns whether the state machine has stored all its changes, so that a checkpoint can begin. */
    public boolean isWritten() {
        return isWritten;
    }

    /** Lets the state machine store the current batch, which ends with the complete entry at the index. */
    public void writeBatch(final long index) throws IOException {
        final long neededIndex = Math.min(snapshotIndex.getAsLong(), writtenIndex);
        if (neededIndex > deletedUntilIndex) {
            machine.deleteRecords(neededIndex);
            deletedUntilIndex = neededIndex;
        }
        BatchRecord.seal(effects, checksum, identity, writtenIndex + 1, index, entriesHash);
        machine.writeBatch(index, effects.bytes(), 0, effects.position());
        recordBytes = recordBytes() + effects.position();
        if (machine.hasShrunk()) {
            shrunkIndex = index;
        }
        startBatch(index);
    }

    private void startBatch(final long afterIndex) {
        writtenIndex = afterIndex;
        entriesHash = 0;
        effects.startRecording();
        isWritten = true;
    }

    /** Returns the length of the records since the last checkpoint. Only a snapshot lets the node delete them. */
    public long recordBytes() {
        return recordBytes;
    }

    /** Returns the index of the last batch after which the state {@linkplain DiskStateMachine#hasShrunk had shrunk}, or 0. */
    public long shrunkIndex() {
        return shrunkIndex;
    }

    /** Returns the length of the state's files at the start, or at the last restore. */
    public long lengthBytes() {
        return lengthBytes;
    }

    /** Calls {@link DiskStateMachine#beginCheckpoint}. Allowed only if {@link #isWritten}. */
    public StateSnapshot beginSnapshot(final SnapshotHead head) {
        if (!isWritten) {
            throw new ApplyException(
                    "a checkpoint would lack applied changes: writtenIndex=" + writtenIndex,
                    new IllegalStateException());
        }
        recordBytes = 0;
        try {
            checkpoint = new SingleFinish(machine.beginCheckpoint(SnapshotStore.checkpointFolder(dataDirectory, head)));
        } catch (final IOException e) {
            // The snapshot thread reports the failure, and deletes the folder.
            checkpoint = new SingleFinish(() -> {
                throw e;
            });
        }
        return checkpoint;
    }

    /**
     * Replaces the state with the files of a snapshot. Files outside this data directory are copied first, because they may be packed or on
     * another disk.
     *
     * @param isChecked whether the node has just received the files, and has checked them then
     */
    public void load(final SnapshotReader snapshot, final boolean isChecked) throws IOException {
        if (snapshot.folder()
                .toAbsolutePath()
                .normalize()
                .startsWith(dataDirectory.toAbsolutePath().normalize())) {
            if (!isChecked) {
                snapshot.verify();
            }
            replace(snapshot.folder(), snapshot.head().index());
        } else {
            final Path copy = dataDirectory.resolve("unpacked");
            SnapshotCopy.unpack(disk, snapshot, copy, bytes -> {});
            replace(copy, snapshot.head().index());
            Folders.delete(disk, copy);
        }
    }

    /** Replaces the state with the checkpoint of the snapshot at an index, or with the empty state for null and 0. */
    public void replace(final @Nullable Path source, final long index) throws IOException {
        if (checkpoint != null) {
            checkpoint.run();
        }
        final long found = folder.replace(source);
        // The index of a backup can be higher than that of its checkpoint, as if entries without effect had followed.
        if (found > index || (found == 0 && index > 0)) {
            throw new StorageException("the restored state does not match its snapshot: checkpoint=" + source
                    + ", expected index " + index + ", found index " + found
                    + "; a checkpoint must contain exactly the state at the call of beginCheckpoint");
        }
        lengthBytes = source == null ? 0 : folder.lengthOf(source);
        deletedUntilIndex = 0;
        recordBytes = 0;
        startBatch(index);
    }

    /** Replaces the state with the snapshot of an earlier build, which kept its state in memory. */
    public void migrate(final SnapshotSource snapshot, final long index) throws IOException {
        replace(null, 0);
        lengthBytes = snapshot.remaining();
        machine.loadSnapshot(snapshot);
        // The caller refuses a snapshot that was not read to its end. The next start must then not find that state.
        if (snapshot.remaining() == 0) {
            writeBatch(index);
        }
    }

    /** Calls {@link DiskStateMachine#delete}. */
    public void delete() throws IOException {
        machine.delete();
    }

    private StorageException unreadable(final Exception cause) {
        return new StorageException(
                "the state cannot be opened: folder=" + folder.path() + ", cause=" + cause
                        + "; remove the cause. If the files are damaged, " + StateFolder.REBUILD,
                cause);
    }

    /** Finishes a checkpoint once: when its snapshot is written, or earlier if the state is about to be replaced. */
    private static final class SingleFinish implements StateSnapshot, DiskStateMachine.Checkpoint {
        private DiskStateMachine.@Nullable Checkpoint unfinished;
        private @Nullable Exception failure;

        SingleFinish(final DiskStateMachine.Checkpoint unfinished) {
            this.unfinished = unfinished;
        }

        @Override
        public synchronized long step() throws IOException {
            try {
                return unfinished == null ? 0 : unfinished.step();
            } catch (final Exception e) {
                unfinished = null;
                throw e;
            }
        }

        synchronized void run() {
            try {
                if (unfinished != null) {
                    unfinished.finish();
                }
            } catch (final Exception e) {
                failure = e;
            }
            unfinished = null;
        }

        @Override
        public void close() {
            // The snapshot store deletes the files.
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            finish();
            return false;
        }

        @Override
        public synchronized void finish() throws IOException {
            run();
            if (failure != null) {
                LangUtil.rethrowUnchecked(failure);
            }
        }
    }
}
