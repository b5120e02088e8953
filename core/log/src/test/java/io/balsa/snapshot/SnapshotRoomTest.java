package io.balsa.snapshot;

import static io.balsa.snapshot.SnapshotFixture.CHUNK;
import static io.balsa.snapshot.SnapshotFixture.CONFIG;
import static io.balsa.snapshot.SnapshotFixture.DATA;
import static io.balsa.snapshot.SnapshotFixture.DIRECTORY;
import static io.balsa.snapshot.SnapshotFixture.OTHER;
import static io.balsa.snapshot.SnapshotFixture.isWhole;
import static io.balsa.snapshot.SnapshotFixture.open;
import static io.balsa.snapshot.SnapshotFixture.partsOf;
import static io.balsa.snapshot.SnapshotFixture.receive;
import static io.balsa.snapshot.SnapshotFixture.state;
import static io.balsa.snapshot.SnapshotFixture.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.CopyingDisk;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests snapshots on a disk that is almost full. On btrfs and ZFS, the log and the hard state also need free space for each write. */
class SnapshotRoomTest {
    private static final int LENGTH = 3 * CHUNK;

    private final SimDisk disk = SnapshotFixture.emptyDisk();
    private final AtomicLong left = new AtomicLong(SnapshotDisk.LEAST_BYTES_TO_OVERWRITE + CHUNK - 1);
    private final SnapshotStore store = open(CopyingDisk.of(disk, left::get), OTHER);

    @Test
    void shouldLeaveRoomToOverwriteWhenASnapshotIsWritten() throws IOException {
        assertThatThrownBy(() -> write(store, 5, state(5, LENGTH))).hasMessageContaining("free=" + left + " bytes");
        assertThat(disk.list(DIRECTORY)).isEmpty();

        left.incrementAndGet();
        write(store, 5, state(5, LENGTH));
        assertThat(isWhole(store, LENGTH)).isTrue();
    }

    /** Otherwise no snapshot would be complete any more, and the log would grow until the node accepts no entries. */
    @Test
    void shouldDeleteAnOlderSnapshotWhenThereIsNoRoomForAThird() throws IOException {
        left.set(Long.MAX_VALUE);
        write(store, 5, state(5, LENGTH));
        final SnapshotFile previous = write(store, 6, state(6, LENGTH));
        disk.leaveRoom(CHUNK);
        disk.whenRefusing((refusal, file) -> disk.leaveRoom(Long.MAX_VALUE));

        final SnapshotFile newest = write(store, 7, state(7, LENGTH));

        assertThat(disk.list(DIRECTORY)).containsExactly(previous.path(), newest.path());
        assertThat(isWhole(store, LENGTH)).isTrue();
    }

    /** The leader has changed, and the next one sends entries instead. So nothing else would delete these parts. */
    @Test
    void shouldDeleteReceivedPartsWhenTheNodesOwnSnapshotNeedsTheirSpace() throws IOException {
        left.set(Long.MAX_VALUE);
        final SnapshotStore source = open(new SimDisk());
        final SnapshotFile file = write(source, 9, state(9, LENGTH));
        final byte[][] parts = partsOf(source, file);
        receive(store, file.id(), parts, 3);
        disk.limitTo(disk.usedBytes() + LENGTH);

        final SnapshotFile own = write(store, 5, state(5, LENGTH));

        assertThat(disk.list(DIRECTORY)).containsExactly(own.path());
        disk.limitTo(Long.MAX_VALUE);
        assertThat(receive(store, file.id(), parts, parts.length)).isTrue();
    }

    /** The file was renamed at the start, and nothing else would delete it. */
    @Test
    void shouldDeleteADamagedSnapshotWhenTheNextOneNeedsItsSpace() throws IOException {
        left.set(Long.MAX_VALUE);
        final SnapshotFile older = write(store, 5, state(5, LENGTH));
        final SnapshotFile damaged = write(store, 6, state(6, LENGTH));
        disk.damage(damaged.path(), 1000, new byte[] {1, 2, 3});
        final SnapshotStore reopened = SnapshotStore.open(disk, DATA, OTHER, CONFIG, 5);
        assertThat(disk.list(DIRECTORY)).hasSize(2);
        disk.limitTo(disk.usedBytes() + LENGTH);

        final SnapshotFile newest = write(reopened, 7, state(7, LENGTH));

        assertThat(disk.list(DIRECTORY)).containsExactly(older.path(), newest.path());
    }

    @Test
    void shouldKeepAnOlderSnapshotOnAFullDiskWhenTheNewestIsDamaged() throws IOException {
        left.set(Long.MAX_VALUE);
        final SnapshotFile older = write(store, 5, state(5, LENGTH));
        final SnapshotFile damaged = write(store, 6, state(6, LENGTH));
        disk.damage(damaged.path(), 1000, new byte[] {1, 2, 3});
        disk.leaveRoom(CHUNK);

        assertThatThrownBy(() -> write(store, 7, state(7, LENGTH))).isInstanceOf(DiskFullException.class);

        assertThat(disk.list(DIRECTORY)).containsExactly(older.path(), damaged.path());
    }

    @Test
    void shouldLeaveRoomToOverwriteWhenASnapshotIsReceived() throws IOException {
        final SnapshotStore source = open(new SimDisk());
        final SnapshotFile file = write(source, 5, state(5, LENGTH));
        final byte[][] parts = partsOf(source, file);
        assertThatThrownBy(() -> receive(store, file.id(), parts, parts.length))
                .hasMessageContaining("free=" + left + " bytes");
        assertThat(disk.list(DIRECTORY)).isEmpty();

        left.incrementAndGet();
        receive(store, file.id(), parts, parts.length);
        assertThat(isWhole(store, LENGTH)).isTrue();
    }

    /** The log continues only the received snapshot, so the node could not start again with the older one. */
    @Test
    void shouldKeepAReceivedSnapshotThatCouldNotBeReadOnce() throws IOException {
        final SnapshotStore leader = open(SnapshotFixture.emptyDisk());
        final SnapshotFile sent = write(leader, 9, state(9, LENGTH));
        final byte[][] parts = partsOf(leader, sent);
        left.set(Long.MAX_VALUE);
        write(store, 5, state(5, LENGTH));
        receive(store, sent.id(), parts, parts.length);
        disk.failReadAfter(2);
        assertThatThrownBy(store::keepOnlyNewest).isInstanceOf(StorageException.class);
        disk.heal();

        store.keepOnlyNewest();

        assertThat(open(disk, OTHER).newestIndex()).isEqualTo(9);
    }

    /** The snapshot of the other log was received, but there was no room to install it. */
    @Test
    void shouldNeedTheLogAgainWhenTheSnapshotThatWasKeptAloneIsDiscarded() throws IOException {
        left.set(Long.MAX_VALUE);
        write(store, 9, state(9, LENGTH));
        store.keepOnlyNewest();

        store.hideAfter(8);
        store.deleteHidden();

        assertThat(store.latest()).isNull();
        assertThat(store.neededAfter()).isZero();
        assertThat(disk.afterPowerCut(SimDisk.Survival.FORCED_ONLY, new Random(1))
                        .list(DIRECTORY))
                .isEmpty();
    }
}
