package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.Checkpoints;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Snapshots must not keep many files that the state machine has deleted. */
class StaleFilesTest {
    private long nowNs;
    private final SimDisk disk = new SimDisk();
    private final SnapshotStore store =
            SnapshotStore.open(disk, Path.of("/data"), new StorageIdentity(7, 1, 1), SnapshotConfig.defaults(), 0);
    private final OldSnapshots older = new OldSnapshots(1, store, () -> {}, () -> {});
    private final StaleFiles stale = new StaleFiles(store, older, () -> nowNs, Checkpoints.TABLE_LENGTH);

    @Test
    void shouldDeleteOlderSnapshotsAndThenAskForANewOne() throws IOException {
        Checkpoints.take(store, 10, "a", "b", "c");
        Checkpoints.take(store, 20, "a", "b", "c");
        disk.delete(Checkpoints.STATE.resolve("a"));
        assertThat(look()).isFalse();
        assertThat(store.oldestIndex()).isEqualTo(10);

        disk.delete(Checkpoints.STATE.resolve("b"));
        assertThat(look()).isFalse();
        assertThat(store.oldestIndex()).isEqualTo(20);
        assertThat(lookAtOnce()).isTrue();

        Checkpoints.take(store, 30, "c");
        assertThat(List.of(lookAtOnce(), lookAtOnce())).containsOnly(false);
        assertThat(disk.usedBytes() / Checkpoints.TABLE_LENGTH).isEqualTo(1);
    }

    @Test
    void shouldDeleteAReplacedSnapshotAfterItsLastReader() throws IOException {
        try (SnapshotReader reader = store.newReader(Checkpoints.take(store, 10, "a", "b"))) {
            disk.delete(Checkpoints.STATE.resolve("a"));
            Checkpoints.take(store, 20, "b");
            Checkpoints.take(store, 30, "b");
            look();
            reader.verify();
        }
        look();

        assertThat(disk.usedBytes() / Checkpoints.TABLE_LENGTH).isEqualTo(1);
    }

    private boolean look() {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        return lookAtOnce();
    }

    private boolean lookAtOnce() {
        stale.doWork();
        older.doWork();
        return stale.takeSnapshotDue();
    }
}
