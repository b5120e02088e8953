package io.balsa.statemachine;

import io.balsa.snapshot.SnapshotSource;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that keeps its state in files, usually in a database. The state may be larger than the memory. After a restart, the state
 * machine gets only the entries that its files do not contain. The module {@code balsa-rocksdb} implements this interface for RocksDB.
 *
 * <p>The node keeps sessions, responses, timers and events in memory. To recover them, it gives the state machine a <em>record</em> of each
 * batch. The state machine stores the record with the changes of the batch, and returns it after a restart. It never looks into a record.
 *
 * <p>Checkpoints replace {@link #beginSnapshot}.
 *
 * <p>Threading: as for {@link StateMachine}. Only the methods of {@link Checkpoint} run at the same time as other calls.
 *
 * <p>Errors: if a checkpoint fails, the node tries again later. It does the same after a {@link NoRoomException} from {@link #writeBatch},
 * {@link #deleteRecords} or {@link #restore}. Any other exception from a method of this interface stops the node. So does an
 * exception from a command, a timer or a session callback, if an {@link ApplyException} is among its causes. Report each disk error that way.
 */
public interface DiskStateMachine extends StateMachine {
    /**
     * Opens the state. The node calls this once, before any command or query, and before it provides timers and events.
     *
     * @param folder an existing folder in the data directory that belongs to this state machine; empty at the first start
     * @return the index of the last {@link #writeBatch} that the state contains, 0 for an empty state, or -1 after an unfinished
     *     {@link #loadSnapshot}
     * @throws NoRoomException if the call can be repeated. A running host does that for a new replica; otherwise the start fails
     */
    long open(Path folder) throws IOException;

    /**
     * Stores the index, the record and all changes since the previous call in one atomic write. The write need not be synced. A crash may
     * lose the latest writes, but never a part of a write, and never a write before one that survives.
     *
     * <p>No change may become durable before this call. Do not write in {@link #onBatchEnd}, which may be called in the middle of an entry.
     * Commands and queries must see the changes that are not written yet, and {@link #close} must discard them.
     *
     * @param index index of the last entry of the batch; higher than in the previous call
     * @param record borrowed until the method returns. Records differ between nodes, so they must not be part of a hash of the state
     * @throws NoRoomException if nothing was written, and the changes are kept. The node repeats the call with the same arguments, unless it
     *     calls {@link #restore} first. It may run queries meanwhile, but no commands
     */
    void writeBatch(long index, DirectBuffer record, int offset, int length) throws IOException;

    /** Returns the stored record with the lowest index that is at least {@code index}, or null if there is none. */
    byte @Nullable [] readRecord(long index) throws IOException;

    /** Deletes the records with a lower index than the given one. The deletion may wait for the next {@link #writeBatch}. */
    void deleteRecords(long untilIndexExclusive) throws IOException;

    /**
     * Starts a checkpoint: a set of files with exactly the state, the index and the records after the last {@link #writeBatch}. No unwritten
     * changes exist at this call. Commands wait until it returns, so leave slow work to {@link Checkpoint#finish} if possible. At most one
     * checkpoint is unfinished at a time.
     *
     * <p>Use hard links for files that never change, and copy the others. The files of a checkpoint must never change afterwards.
     *
     * @param folder the folder to create and to fill, without subfolders; on the same file system as the state
     */
    Checkpoint beginCheckpoint(Path folder) throws IOException;

    /**
     * Replaces the open state with a checkpoint, which may come from another node, and discards unwritten changes. Link or copy the files,
     * and leave the checkpoint unchanged. If the node crashes during this call, it empties the folder of the state before the next
     * {@link #open}, and calls this method again. So the method need not be atomic, but the new state must be durable when it returns.
     *
     * @param checkpoint the folder of the checkpoint; an empty folder stands for the empty state
     * @return the index of the new state, as for {@link #open}
     * @throws NoRoomException if the call can be repeated. The node uses the state only after that. A node that is starting fails instead
     */
    long restore(Path checkpoint) throws IOException;

    /**
     * Returns whether the disk of this node has too little room for the state to grow. A leader asks after {@link #canTake} has rejected a
     * command. While the result is true, it tries to hand over to another node. Each node also asks now and then, for its status.
     * The method must be as fast as {@code canTake}.
     */
    default boolean isDiskFull() {
        return false;
    }

    /**
     * Returns whether the last {@link #writeBatch} has deleted a large part of the state. The node then takes a snapshot soon, so that the files
     * of an older one are freed. The answer may differ between nodes.
     */
    default boolean hasShrunk() {
        return false;
    }

    /**
     * Migrates a service that kept its state in memory: reads a snapshot of that earlier build into the empty state. The node then calls
     * {@link #writeBatch}. A service that has always been on disk does not need this method.
     *
     * <p>This method may write a large state in parts. If a crash leaves such parts, {@link #open} must return -1. The node then discards them.
     */
    @Override
    default void loadSnapshot(final SnapshotSource source) {
        throw new UnsupportedOperationException(
                "the snapshot comes from a state machine in memory, but this one is on disk: class="
                        + getClass().getName()
                        + "; implement loadSnapshot to migrate the state, or start the earlier build");
    }

    /**
     * Deletes what the state machine keeps outside its folder, such as its keys in a database of the whole host. A host calls this before
     * {@link #close} if the group was removed, and so does a replay for its temporary state. After a crash, the host's next start calls it
     * on a new state machine, without {@link #open}. The call may fail, so an empty folder must always mean an empty state.
     */
    default void delete() throws IOException {}

    /** The state that a command hands to a new group, see {@link CommittedCommand#splitFiles}. */
    @FunctionalInterface
    interface Part {
        /**
         * Writes a checkpoint of the new group, with the index of the command and without records. Another thread calls this at most
         * once. No command, query or {@link #writeBatch} runs between the command and the end of this call.
         *
         * @param folder as for {@link #beginCheckpoint}
         */
        void write(Path folder) throws IOException;
    }

    /** The remaining work of a checkpoint. */
    @FunctionalInterface
    interface Checkpoint {
        /**
         * Does a short piece of the work of {@link #finish}. Implement this if the checkpoint copies data. Between two calls, the snapshot
         * thread serves other groups, and keeps to its bandwidth. It may call {@code finish} early. After an exception, it calls neither.
         *
         * @return the number of bytes written, or 0 if only {@code finish} is left
         */
        default long step() throws IOException {
            return 0;
        }

        /**
         * Completes the files of the checkpoint; the node then syncs them. The snapshot thread calls this once, while further commands are
         * applied. If the node stops first, it does not call this method.
         */
        void finish() throws IOException;
    }
}
