package io.balsa.log.directory;

import io.balsa.disk.SnapshotSlot;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.ReplicaLog;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.state.ReplicaState;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What one replica stores: in files of its own ({@link NodeStorage}), or in the shared log of its loop.
 *
 * <p>Threading: the thread that starts the host, then the duty cycle.
 */
public interface ReplicaStorage {
    int groupId();

    /** Returns the voters with which the group began, in ascending order. */
    int[] firstMembers();

    StorageIdentity identity();

    /** Returns the folder for the snapshots and for a state on disk. On a host, the first user of the folder creates it. */
    Path directory();

    ReplicaLog log();

    ReplicaState state();

    /** Returns the place for a small snapshot, or null if all snapshots are files. */
    default @Nullable SnapshotSlot snapshotSlot() {
        return null;
    }

    /** Returns a summary of the entries that were in the log when it was opened. */
    RecoveredEntries recoveredEntries();

    /** Makes the recovered log continue from a snapshot; see {@link NewestSnapshot#join}. */
    void continueFrom(NewestSnapshot snapshot);

    /** Finds the origin of the recovered log; see {@link DataDirectory#openOrigin}. */
    default LogOrigin openOrigin(final LongSupplier random) {
        return new LogOrigin(log(), recoveredEntries(), state(), random);
    }

    /** Returns whether the log, just after it was opened, has an entry with the index and term of a snapshot. */
    default boolean hasEntryOf(final NewestSnapshot snapshot) {
        return snapshot.isIn(log(), log().baseTerm(), recoveredEntries());
    }
}
