package io.balsa.tools.data;

import io.balsa.archive.ArchiveReport;
import io.balsa.backup.ArchiveBackup;
import io.balsa.backup.ReadingProgress;
import io.balsa.backup.ReplayedState;
import io.balsa.disk.Disk;
import io.balsa.node.NodeRestore;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns an archive of the bundled service into a temporary backup, which {@link ClusterRestore} then restores. The backup contains the
 * state at a chosen moment.
 *
 * <p>Threading: one owner; blocks on the disk.
 */
final class ArchiveRestore {
    private final BundledService service;
    private final int stepMs;
    private final PrintWriter err;
    private final ArchiveBackup archive;

    /**
     * Reads the archive.
     *
     * @param clusterId id of the new cluster
     * @throws IllegalArgumentException when the id equals the old cluster's id, or the archive belongs to another state machine
     */
    ArchiveRestore(
            final BundledService service,
            final Disk disk,
            final Path directory,
            final long clusterId,
            final PrintWriter err) {
        this.service = service;
        this.err = err;
        final String machineName;
        try (StateMachine machine = service.newStateMachine()) {
            machineName = machine.getClass().getName();
            stepMs = machine instanceof TimedStateMachine timed ? timed.timeStepMs() : 0;
        }
        archive = ArchiveBackup.of(disk, directory, new ReadingProgress(err::println));
        for (final ArchiveReport node : archive.nodes()) {
            NodeRestore.requireNewCluster(node.owner().clusterId(), clusterId);
            final String stateMachine = node.owner().stateMachine();
            if (!stateMachine.isEmpty() && !stateMachine.equals(machineName)) {
                throw new IllegalArgumentException("not an archive of the key-value store: state machine="
                        + stateMachine + "; create a backup with " + ArchiveBackup.class.getName()
                        + ", and restore that file");
            }
        }
    }

    /**
     * Builds a temporary backup from the archive, passes its path to the action, and then deletes the backup. If neither a time nor an
     * index is given, the backup has the newest state.
     */
    void withBackup(
            final @Nullable Instant time,
            final @Nullable Long index,
            final RestoreFolder place,
            final Consumer<Path> action) {
        place.withBackup(".restoring-backup", err, backup -> write(time, index, backup), action);
    }

    private void write(final @Nullable Instant time, final @Nullable Long index, final Path backup) {
        try (ReplayedState state = replay(time, index)) {
            if (time != null) {
                noteLaterWrites(state, time);
            } else if (state.timeMs() > 0) {
                // Show the time of the last write. Archiving may have stopped long ago, so the state may be old.
                err.println("note: the last write in this state is from " + Instant.ofEpochMilli(state.timeMs()));
            }
            state.write(backup);
        }
    }

    private ReplayedState replay(final @Nullable Instant time, final @Nullable Long index) {
        if (time != null) {
            return archive.atTime(service::newStateMachine, time);
        }
        return index == null
                ? archive.newest(service::newStateMachine)
                : archive.atIndex(service::newStateMachine, index);
    }

    /**
     * Prints a note if the state may contain writes from after the chosen time. This can happen because the log does not record a time
     * for each write. The note matters if the user wants to undo a mistake that was made directly after the chosen time.
     */
    private void noteLaterWrites(final ReplayedState state, final Instant time) {
        final Instant latest = Instant.ofEpochMilli(state.timeMs() + stepMs);
        if (state.timeIndex() > 0 && state.timeIndex() < state.lastIndex() && latest.isAfter(time)) {
            err.println("note: the entries after index " + state.timeIndex() + " were written between "
                    + Instant.ofEpochMilli(state.timeMs()) + " and " + latest
                    + ", so some may be later than --at; to leave them all out, use --at-index " + state.timeIndex());
        }
    }
}
