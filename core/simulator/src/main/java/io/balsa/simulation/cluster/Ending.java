package io.balsa.simulation.cluster;

import io.balsa.apply.disk.StateFolder;
import io.balsa.disk.IoFault;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.fault.FileKind;
import io.balsa.statemachine.ApplyException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Describes why a process of a node ended by itself.
 *
 * @param reason reason given by the node
 * @param hadStarted whether the node was running, or about to
 * @param hadToLoad whether the state machine still had to load its state from a snapshot, or had loaded only part of it
 */
public record Ending(Throwable reason, boolean hadStarted, boolean hadToLoad) {
    public static final String PROPERTY = "no node fails without cause";

    /**
     * Returns the ending of a node.
     *
     * @param node null if it did not start
     */
    public static Ending of(final @Nullable SteppedNode node, final Throwable reason) {
        final boolean hadToLoad = node == null || node.isLoadingSnapshot() || reason instanceof ApplyException;
        return new Ending(reason, node != null, hadToLoad);
    }

    /** Returns the root cause. */
    @SuppressWarnings("ReferenceEquality")
    public Throwable root() {
        Throwable root = reason;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        return root;
    }

    /** Returns whether the node names its disk as the cause. */
    boolean isStorageFailure() {
        for (Throwable thrown = reason; thrown != null; thrown = thrown.getCause()) {
            if (thrown instanceof StorageException) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the failed disk operation was one that a node needs. */
    public boolean isExcusedByDisk() {
        return isStorageFailure()
                && root() instanceof SimDisk.Refused refused
                && refused.refusal() != IoFault.ROOM
                && isNeeded(FileKind.of(refused.path()), refused.refusal());
    }

    /** Returns whether a state machine could not use its own files. Even a full disk stops the node then. */
    boolean isExcusedByState(final Path dataDirectory) {
        return root() instanceof SimDisk.Refused refused
                && refused.path().startsWith(dataDirectory.resolve(StateFolder.FOLDER));
    }

    /** Returns whether a new node had no room to create its files. It has promised nothing yet, and cannot start without them. */
    boolean hadNoRoomToBegin(final OfflineDirectory directory) {
        return !hadStarted
                && isStorageFailure()
                && root() instanceof SimDisk.Refused refused
                && refused.refusal() == IoFault.ROOM
                && !directory.isComplete();
    }

    /**
     * A node needs the files that keep its promises, and the snapshot that its state machine must load. A start also renames damaged
     * snapshots and deletes unfinished ones. Writing or sending snapshots can wait, and so can updates of existing files about other
     * members. A full disk never ends a node that has its files: the node rejects writes instead.
     */
    private boolean isNeeded(final FileKind file, final IoFault refusal) {
        return switch (file) {
            case SNAPSHOT -> !hadStarted || (hadToLoad && refusal == IoFault.READ);
            case UNFINISHED_SNAPSHOT, PARTIAL_SNAPSHOT, PEERS, SNAPSHOT_DIRECTORY -> !hadStarted;
            default -> true;
        };
    }
}
