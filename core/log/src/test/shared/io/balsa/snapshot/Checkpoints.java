package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Takes snapshots of a state that consists of tables. The content of a table is computed from its name and its node. */
public final class Checkpoints {
    /** Number of pieces in a table. The last one is short. */
    public static final int PIECES = 10;

    public static final int TABLE_LENGTH = PIECES * SnapshotFixture.CHUNK - 77;
    public static final Path STATE = SnapshotFixture.DATA.resolve("state");

    private Checkpoints() {}

    /** Creates the missing tables without syncing them, and takes a snapshot that links the tables. */
    public static SnapshotFile take(final SnapshotStore store, final long index, final String... tables)
            throws IOException {
        final Disk disk = store.disk();
        final SnapshotHead head = store.nextHead(index, SnapshotFixture.TERM, SnapshotFixture.MEMBERSHIP)
                .withFiles();
        final Path folder = SnapshotStore.checkpointFolder(SnapshotFixture.DATA, head);
        disk.createDirectory(STATE);
        disk.createDirectory(folder);
        for (final String table : tables) {
            if (!disk.exists(STATE.resolve(table))) {
                try (DiskFile file = disk.create(STATE.resolve(table))) {
                    file.write(0, ByteBuffer.wrap(content(store.owner().nodeId(), table)));
                }
            }
            disk.link(STATE.resolve(table), folder.resolve(table));
        }
        try (CheckpointScan scan = new CheckpointScan(store, head);
                SnapshotWriter writer = SnapshotWriter.create(store, head)) {
            while (scan.step()) {
                Thread.onSpinWait();
            }
            writer.list(scan);
            return writer.publish();
        } finally {
            store.deleteCheckpoints();
        }
    }

    static byte[] content(final int nodeId, final String table) {
        return SnapshotFixture.state(31L * table.hashCode() + nodeId, table.equals("empty") ? 0 : TABLE_LENGTH);
    }

    /** Checks all bytes of the newest snapshot, and returns its folder. */
    public static Path verifiedFolder(final SnapshotStore store) {
        try (SnapshotReader reader = store.newReader(SnapshotFixture.latest(store))) {
            reader.verify();
            return reader.folder();
        }
    }
}
