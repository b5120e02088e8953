package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.disk.WholeFile;
import io.balsa.log.EntryConsumer;
import io.balsa.log.LogCursor;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LogRepair;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * Converts between the two formats, and repairs a shared log. Each method writes new files beside the old ones, and switches with a
 * rename. So the method can run again after a crash.
 *
 * <p>Threading: stateless; blocks. Errors: {@link StorageException}. Each {@code progress} receives the length of each copied entry.
 */
public final class LogRewrites {
    private LogRewrites() {}

    /** Turns the directory of a stopped node into that of a host with group 0. The new {@code node.id} is the switch. */
    public static void convert(final Disk disk, final Path path, final LogConfig config, final LongConsumer progress) {
        if (!HostLayout.isAt(disk, path)) {
            if (DirectoryInspector.isOfWitness(disk, path)) {
                throw new StorageException(
                        "a host cannot be a witness: path=" + path + "; keep this member as a RaftNode");
            }
            try (DataDirectory node = DataDirectory.openExisting(disk, path, config)) {
                final HostLayout layout = new HostLayout(disk, path, node.identity(), false, 1);
                copyNode(node, layout, config, progress);
                layout.write(true);
            } catch (final IOException e) {
                throw StorageException.of("data directory cannot be converted", path, e);
            }
        }
        // Opening finishes the conversion.
        HostDirectory.open(HostLayout.read(disk, path), config).close();
    }

    private static void copyNode(
            final DataDirectory node, final HostLayout layout, final LogConfig config, final LongConsumer progress)
            throws IOException {
        final int[] members = node.firstMembers();
        if (members.length == 0) {
            throw new StorageException("the directory does not store the first members of its cluster: path="
                    + node.path() + "; start and stop the node once, then try again");
        }
        try (SegmentedLog log = node.openLog();
                LogBuilder builder = new LogBuilder(layout, 0, layout.logOf(0), config)) {
            final EntryConsumer target = counted(
                    builder.add(new GroupSummary(
                            0,
                            members,
                            false,
                            log.baseIndex(),
                            log.baseTerm(),
                            log.lastIndex(),
                            GroupSummary.Marks.of(node.state()))),
                    progress);
            final LogCursor entry = log.newCursor();
            entry.seek(log.firstIndex());
            while (entry.next(log.lastIndex())) {
                target.onEntry(
                        entry.index(),
                        entry.term(),
                        entry.type(),
                        entry.buffer(),
                        entry.payloadOffset() - EntryFrame.HEADER_LENGTH,
                        entry.payloadLength());
            }
        } catch (final IOException | StorageException e) {
            // The copy may have filled the disk, on which the node must run again.
            Folders.delete(layout.disk(), layout.logOf(0));
            throw e;
        }
    }

    /** Copies the log, the marks and the snapshots of a group into a new directory of format 1. */
    public static void extract(
            final HostLayout layout,
            final StoredLog stored,
            final GroupSummary group,
            final Path to,
            final LogConfig config,
            final LongConsumer progress) {
        final Disk disk = layout.disk();
        final StorageIdentity owner = layout.identity();
        Folders.createWhole(disk, to, path -> {
            try (DataDirectory node = DataDirectory.open(
                            disk,
                            path,
                            owner.clusterId(),
                            owner.nodeId(),
                            owner.incarnation(),
                            config,
                            group.firstMembers());
                    SegmentedLog log = node.openLog()) {
                group.marks().writeTo(node.state());
                node.state().force();
                if (group.baseIndex() > 0) {
                    log.restart(group.baseIndex(), group.baseTerm());
                }
                stored.forEachEntry(
                        group,
                        1,
                        Long.MAX_VALUE,
                        counted(
                                (index, term, type, buffer, offset, length) ->
                                        log.appendFrames(index, 1, buffer, offset, EntryFrame.alignedLength(length)),
                                progress));
            }
            Folders.copy(
                    disk,
                    layout.directoryOf(group.id()).resolve(Damage.SNAPSHOT_DIRECTORY),
                    path.resolve(Damage.SNAPSHOT_DIRECTORY),
                    progress);
            final SnapshotRecord snapshot = stored.snapshotOf(group);
            if (snapshot != null) {
                writeFile(disk, snapshot, path.resolve(Damage.SNAPSHOT_DIRECTORY));
            }
        });
    }

    private static void writeFile(final Disk disk, final SnapshotRecord snapshot, final Path directory)
            throws IOException {
        disk.createDirectories(directory);
        WholeFile.replace(
                disk,
                directory.resolve(SnapshotRecord.name(snapshot.index(), snapshot.term()) + SnapshotRecord.SUFFIX),
                file -> file.write(0, ByteBuffer.wrap(snapshot.bytes())));
    }

    /** Replaces a damaged log with what {@link StoredLog} has found. The caller holds the lock. Returns the folder with the old files. */
    public static Path repair(
            final HostLayout layout,
            final int loop,
            final StoredLog stored,
            final LogConfig config,
            final LongConsumer progress) {
        LogRepair.refuseWhatIsNoDamage(stored.inspection().segments());
        try {
            try (LogBuilder builder = new LogBuilder(layout, loop, layout.repairedLogOf(loop), config)) {
                for (final GroupSummary group : stored.groups().values()) {
                    stored.forEachEntry(group, 1, Long.MAX_VALUE, counted(builder.add(group), progress));
                    final SnapshotRecord snapshot = stored.snapshotOf(group);
                    if (snapshot != null) {
                        builder.add(group.id(), snapshot);
                    }
                }
            }
            return layout.useRepairedLog(loop);
        } catch (final IOException e) {
            throw StorageException.of("log cannot be repaired", layout.logOf(loop), e);
        }
    }

    private static EntryConsumer counted(final EntryConsumer target, final LongConsumer progress) {
        return (index, term, type, buffer, offset, length) -> {
            target.onEntry(index, term, type, buffer, offset, length);
            progress.accept(EntryFrame.alignedLength(length));
        };
    }
}
