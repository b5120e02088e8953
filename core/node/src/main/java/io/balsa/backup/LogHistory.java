package io.balsa.backup;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.LogInspector;
import io.balsa.node.restore.LogReplay;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.statemachine.StateMachine;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * Replays all commands in the data directory of a node on a state machine, so that a tool can observe their effects. The node may
 * be running. The directory is not changed.
 *
 * <p>Threading: does blocking disk I/O.
 */
public final class LogHistory {
    private LogHistory() {}

    /**
     * Applies the log from its first entry. If the log is compacted, starts from the oldest snapshot after which no entry is missing. The last
     * entries may not be committed yet.
     *
     * @param stateMachine an empty state machine; this method closes it
     * @param progress called after each read, with the number of bytes of that read
     * @return the index of the snapshot from which the replay started, or 0 if no snapshot was used
     * @throws StorageException if the directory cannot be read
     */
    public static long replay(
            final Disk disk, final Path directory, final StateMachine stateMachine, final LongConsumer progress) {
        try (LogReplay replay = new LogReplay(disk, stateMachine)) {
            final RemainingNode node = RemainingNode.read(disk, directory, progress);
            if (node.firstIndex() > 1) {
                try (SnapshotReader reader =
                        SnapshotReader.open(disk, oldestContinued(node).path())) {
                    replay.restore(reader);
                }
            }
            final long baseIndex = replay.appliedIndex();
            if (baseIndex < node.lastIndex()) {
                applyLog(disk, node, replay);
            }
            return baseIndex;
        }
    }

    private static SnapshotFile oldestContinued(final RemainingNode node) {
        return node.snapshots().stream()
                .filter(snapshot -> snapshot.head().index() + 1 >= node.firstIndex())
                .reduce((newer, older) -> older)
                .orElseThrow();
    }

    private static void applyLog(final Disk disk, final RemainingNode node, final LogReplay replay) {
        for (final Path segment :
                LogInspector.segmentsFrom(disk, node.directory(), replay.appliedIndex() + 1, node::newestSnapshot)) {
            LogInspector.forEachEntry(disk, segment, (index, term, type, buffer, frameOffset, payloadLength) -> {
                if (index == replay.appliedIndex() + 1 && index <= node.lastIndex()) {
                    replay.onEntry(index, term, type, buffer, frameOffset, payloadLength);
                }
            });
            if (replay.appliedIndex() == node.lastIndex()) {
                return;
            }
        }
        throw new StorageException("the log has changed while it was read: directory=" + node.directory()
                + ", expected index=" + node.lastIndex() + ", found index=" + replay.appliedIndex() + "; try again");
    }
}
