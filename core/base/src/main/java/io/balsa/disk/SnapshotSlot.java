package io.balsa.disk;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The place for one small snapshot of a group in a shared log. The snapshot becomes durable in the order of the log: after the entries that
 * it covers, and before any later compaction. The slot becomes empty when the group's log no longer continues from the snapshot.
 *
 * <p>Threading: the duty cycle, unless a method says otherwise.
 */
public interface SnapshotSlot {
    /** Returns the length of the longest snapshot that the slot takes, 0 while the disk is full. */
    int capacityBytes();

    /**
     * Replaces the snapshot.
     *
     * @return false if the log has no room now, or does not continue from this snapshot
     */
    boolean tryStore(SnapshotRecord snapshot);

    /** Runs a task on the duty cycle when the stored snapshot is durable. */
    void whenDurable(Runnable task);

    /** Returns whether the slot has a snapshot that survives a power cut. Any thread. */
    boolean isDurable();

    /**
     * Returns the snapshot, or null if the slot is empty. Any thread.
     *
     * @throws StorageException if the log is damaged
     */
    @Nullable
    SnapshotRecord read();

    /** Returns the folder of the log, for messages. Any thread. */
    Path place();
}
