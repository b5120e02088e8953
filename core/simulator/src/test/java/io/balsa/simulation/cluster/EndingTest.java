package io.balsa.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.disk.Damage;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A node may end because of a missing snapshot only if it has to load one. */
class EndingTest {
    private static final Path DIRECTORY = Path.of("/data/node-1/snapshots");
    private static final Path SNAPSHOT = DIRECTORY.resolve("7-1.snapshot");

    private final SimDisk disk = new SimDisk();

    @Test
    void shouldAcceptTheEndOfANodeThatCannotReadTheSnapshotItHasToLoad() throws IOException {
        final Throwable reason = refusedRead();

        assertThat(new Ending(reason, true, true).isExcusedByDisk()).isTrue();
    }

    @Test
    void shouldNotAcceptTheEndOfANodeThatCannotReadASnapshotForOthers() throws IOException {
        final Throwable reason = refusedRead();

        assertThat(new Ending(reason, true, false).isExcusedByDisk()).isFalse();
    }

    @Test
    void shouldAcceptTheEndOfANodeThatCannotRenameASnapshotOnlyAtAStart() throws IOException {
        create();
        disk.failWriteIf(SNAPSHOT::equals);
        final IOException refused = catchThrowableOfType(IOException.class, () -> disk.delete(SNAPSHOT));

        final Throwable reason = StorageException.of("snapshot cannot be deleted", SNAPSHOT, refused);
        assertThat(new Ending(reason, true, true).isExcusedByDisk()).isFalse();
        assertThat(new Ending(reason, false, true).isExcusedByDisk()).isTrue();
    }

    @Slow
    @Test
    void shouldAcceptAFullDiskAtAStartOnlyWhenTheNodeIsNew() {
        final NodeConfig config = NodeConfig.builder()
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .clusterId(1)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", 1, 2))
                .dataDirectory(Path.of("/data/node-1"))
                .build();
        final OfflineDirectory directory = new OfflineDirectory(disk, config);
        final LogConfig sizes = new LogConfig(1 << 20, 1 << 16);
        disk.leaveRoom(0);
        final Throwable reason = catchThrowable(() -> DataDirectory.open(disk, config.dataDirectory(), 1, 1, 1, sizes));

        assertThat(new Ending(reason, false, true).hadNoRoomToBegin(directory)).isTrue();
        disk.leaveRoom(Long.MAX_VALUE);
        DataDirectory.open(disk, config.dataDirectory(), 1, 1, 1, sizes).close();
        assertThat(new Ending(reason, false, true).hadNoRoomToBegin(directory)).isFalse();
    }

    private Throwable refusedRead() throws IOException {
        create();
        disk.failReadAfter(1);
        return Damage.unreadable(SNAPSHOT, catchThrowableOfType(IOException.class, () -> disk.open(SNAPSHOT)));
    }

    private void create() throws IOException {
        disk.createDirectories(DIRECTORY);
        disk.create(SNAPSHOT).close();
    }
}
