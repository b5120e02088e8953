package io.balsa.node.snapshot;

import static io.balsa.node.events.EventLog.log;

import io.balsa.disk.StorageException;
import io.balsa.node.events.FlightEvents;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotId;
import java.nio.file.Path;

/** Writes events about snapshots to the event log. The most important ones also go to the Flight Recorder. */
final class SnapshotEvents {
    private SnapshotEvents() {}

    /** @param isRecord true for a record of a shared log. Thousands of groups write them at a time */
    static void taken(final int nodeId, final SnapshotFile file, final boolean isRecord) {
        FlightEvents.snapshot(nodeId, "written", file.head().index(), file.length());
        log(
                isRecord ? System.Logger.Level.DEBUG : System.Logger.Level.INFO,
                "node {0} took a snapshot: index={1}, bytes={2}, file={3}",
                nodeId,
                file.head().index(),
                file.length(),
                file.path());
    }

    static void unsupported(final int nodeId) {
        log(
                System.Logger.Level.WARNING,
                "node {0} takes no snapshots, because its state machine does not support them: the log grows, and"
                        + " there are no backups",
                nodeId);
    }

    static void failed(final int nodeId, final long index, final Exception reason) {
        log(
                System.Logger.Level.WARNING,
                "node {0} could not take a snapshot, and keeps the previous one: index={1}, reason={2}",
                nodeId,
                index,
                reason);
    }

    static void quarantineNotStored(final int nodeId, final Path file, final Exception reason) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot store a change of its quarantine, and keeps trying: file={1}, reason={2}; a restart"
                        + " would undo the change until the next comparison",
                nodeId,
                file,
                reason);
    }

    static void superseded(final int nodeId, final long index, final SnapshotFile received) {
        log(
                System.Logger.Level.INFO,
                "node {0} gave up its snapshot, because it has received a newer one: index={1}, received index={2}",
                nodeId,
                index,
                received.head().index());
    }

    static void held(final int nodeId) {
        log(
                System.Logger.Level.WARNING,
                "node {0} is short of memory, and applies no entries until its snapshot is written;"
                        + " to avoid such pauses, give it more memory (-XX:MaxDirectMemorySize, -Xmx, the limit of its container)",
                nodeId);
    }

    static void damaged(final int nodeId, final StorageException damage) {
        log(
                System.Logger.Level.WARNING,
                "node {0} found damage in a snapshot, and replaces it with a new one: {1}",
                nodeId,
                damage.finding());
    }

    static void begins(final int nodeId, final int from, final SnapshotId id, final int firstPart) {
        log(
                System.Logger.Level.INFO,
                "node {0} starts to receive a snapshot: from={1}, index={2}, bytes={3}, first missing part={4}",
                nodeId,
                from,
                id.index(),
                id.length(),
                firstPart);
    }

    static void receivesFiles(final int nodeId, final int from, final long presentBytes, final long totalBytes) {
        log(
                System.Logger.Level.INFO,
                "node {0} is receiving the files of a snapshot: from={1}, bytes={2} of {3}",
                nodeId,
                from,
                presentBytes,
                totalBytes);
    }

    static void received(final int nodeId, final SnapshotId id) {
        FlightEvents.snapshot(nodeId, "received", id.index(), id.length());
        log(
                System.Logger.Level.INFO,
                "node {0} received the snapshot: index={1}, bytes={2}",
                nodeId,
                id.index(),
                id.length());
    }

    static void partRefused(
            final int nodeId, final int from, final SnapshotId id, final int part, final String reason) {
        log(
                System.Logger.Level.WARNING,
                "node {0} rejected a part of a snapshot and asks another member: from={1}, index={2},"
                        + " part={3}, reason={4}",
                nodeId,
                from,
                id.index(),
                part,
                reason);
    }

    static void givenUp(final int nodeId, final SnapshotId id, final String reason) {
        log(
                System.Logger.Level.WARNING,
                "node {0} stopped receiving a snapshot, and the leader will offer a snapshot again: index={1},"
                        + " reason={2}",
                nodeId,
                id.index(),
                reason);
    }

    static void refused(final int nodeId, final long index, final String reason) {
        log(
                System.Logger.Level.WARNING,
                "node {0} cannot install the received snapshot yet, and will try again: index={1}, reason={2}",
                nodeId,
                index,
                reason);
    }

    static void installed(final int nodeId, final SnapshotFile file) {
        FlightEvents.snapshot(nodeId, "installed", file.head().index(), file.length());
        log(
                System.Logger.Level.INFO,
                "node {0} installed a snapshot: index={1}, term={2}",
                nodeId,
                file.head().index(),
                file.head().term());
    }
}
