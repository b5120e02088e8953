package io.balsa.snapshot;

import static io.balsa.snapshot.SnapshotFixture.CONFIG;
import static io.balsa.snapshot.SnapshotFixture.DATA;
import static io.balsa.snapshot.SnapshotFixture.DIRECTORY;
import static io.balsa.snapshot.SnapshotFixture.OWNER;
import static io.balsa.snapshot.SnapshotFixture.isWhole;
import static io.balsa.snapshot.SnapshotFixture.latest;
import static io.balsa.snapshot.SnapshotFixture.open;
import static io.balsa.snapshot.SnapshotFixture.read;
import static io.balsa.snapshot.SnapshotFixture.state;
import static io.balsa.snapshot.SnapshotFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.DiskFullException;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes snapshots and makes each disk operation fail in turn. Afterwards, the old or the new snapshot must be complete. */
class SnapshotCrashTest {
    private static final int LENGTH = 9_000;
    private static final int TRIES_AT_RANDOM = 8;

    @Slow
    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldHaveTheOldOrTheNewSnapshotAfterAPowerCutAtAnyOperation(final Survival survival) throws IOException {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            for (int seed = 0; seed < TRIES_AT_RANDOM; seed++) {
                final SimDisk disk = diskWithDirectory();
                final SnapshotStore store = open(disk);
                disk.cutPowerAfter(operation);
                long published = 0;
                cut = false;
                try {
                    for (int index = 1; index <= 4; index++) {
                        published =
                                write(store, index, state(index, LENGTH)).head().index();
                    }
                } catch (final PowerCut e) {
                    cut = true;
                }

                final SimDisk found = disk.afterPowerCut(survival, new Random(seed));
                checkAfterwards(found, published, "operation %d, seed %d".formatted(operation, seed));
            }
        }
    }

    /** After a start, the node deletes the log up to the snapshot that it found. So a later power cut must not remove this snapshot. */
    @Test
    void shouldKeepTheFoundSnapshotWhenThePowerIsCutAfterTheProcessWasKilled() throws IOException {
        boolean killed = true;
        for (int operation = 1; killed; operation++) {
            final SimDisk disk = diskWithDirectory();
            final SnapshotStore store = open(disk);
            disk.cutPowerAfter(operation);
            killed = false;
            try {
                write(store, 1, state(1, LENGTH));
                write(store, 2, state(2, LENGTH));
            } catch (final PowerCut e) {
                killed = true;
            }
            disk.killProcess();
            final long foundIndex = newestIndex(open(disk));

            final SnapshotStore again = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)));

            assertThat(newestIndex(again)).as("operation %d", operation).isEqualTo(foundIndex);
            assertThat(foundIndex == 0 || isWhole(again, LENGTH)).isTrue();
        }
    }

    private static void checkAfterwards(final SimDisk found, final long published, final String where)
            throws IOException {
        found.createDirectories(DIRECTORY);
        final SnapshotStore store = open(found);
        final SnapshotFile newest = store.latest();
        final long index = newest == null ? 0 : newest.head().index();
        assertThat(index).as(where).isBetween(published, published + 1);
        assertThat(newest == null || isWhole(store, LENGTH)).as(where).isTrue();
        assertThat(found.list(DIRECTORY))
                .as(where)
                .noneMatch(path -> path.toString().endsWith(".unfinished"));
        assertThat(write(store, 10, state(10, LENGTH)).head().index()).as(where).isEqualTo(10);
        assertThat(isWhole(open(found), LENGTH)).as(where).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheOldSnapshotUsableWhenAnyOperationFails(final boolean full) throws IOException {
        int failures = 0;
        boolean failed = true;
        for (int operation = 1; failed; operation++) {
            final SimDisk disk = diskWithDirectory();
            write(open(disk), 1, state(1, LENGTH));
            final FailingDisk failing = new FailingDisk(disk, full);
            final SnapshotStore store = open(failing);
            failing.failAt(operation);
            boolean done = false;
            try {
                write(store, 2, state(2, LENGTH));
                write(store, 3, state(3, LENGTH));
                done = true;
            } catch (final IOException e) {
                assertThat(e instanceof DiskFullException)
                        .as("operation %d", operation)
                        .isEqualTo(full);
            }
            failed = !failing.isWaiting();
            failures += failed ? 1 : 0;
            // A full disk may have room for the third snapshot after the first one was deleted.
            final boolean mayBeDone = !failed || (full && newestIndex(store) == 3);
            assertThat(done ? mayBeDone : failed).as("operation %d", operation).isTrue();
            failing.failAt(Long.MAX_VALUE);

            assertThat(isWhole(store, LENGTH)).as("operation %d", operation).isTrue();
            final SnapshotStore again = open(disk);
            assertThat(isWhole(again, LENGTH)).as("operation %d", operation).isTrue();
            assertThat(newestIndex(again)).as("operation %d", operation).isGreaterThanOrEqualTo(newestIndex(store));
            // The next snapshot succeeds, because no remaining file prevents it.
            write(again, 4, state(4, LENGTH));
            assertThat(isWhole(again, LENGTH)).as("operation %d", operation).isTrue();
        }
        assertThat(failures).as("operations tried").isGreaterThan(15);
    }

    @Test
    void shouldReleaseTheSpaceWhenTheDiskIsFull() throws IOException {
        for (int room = 0; room < LENGTH; room += 512) {
            final SimDisk disk = diskWithDirectory();
            final SnapshotStore store = open(disk);
            write(store, 1, state(1, LENGTH));
            disk.leaveRoom(room);
            final long before = latest(store).length();

            boolean full = false;
            try {
                write(store, 2, state(2, LENGTH));
            } catch (final DiskFullException e) {
                full = true;
            }

            assertThat(full).as("room %d", room).isTrue();
            assertThat(disk.list(DIRECTORY)).as("room %d", room).hasSize(1);
            assertThat(disk.contentOf(disk.list(DIRECTORY).get(0))).hasSize((int) before);
            assertThat(isWhole(store, LENGTH)).isTrue();
            disk.leaveRoom(Long.MAX_VALUE);
            assertThat(read(store, write(store, 2, state(2, LENGTH)))).isEqualTo(state(2, LENGTH));
        }
    }

    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldKeepThePreviousSnapshotWhenThePowerIsCutWhileADamagedOneIsRenamed(final Survival survival)
            throws IOException {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk disk = diskWithDirectory();
            final SnapshotStore store = open(disk);
            write(store, 1, state(1, LENGTH));
            disk.damage(write(store, 2, state(2, LENGTH)).path(), 20, new byte[] {1, 2, 3});
            disk.cutPowerAfter(operation);
            cut = false;
            try {
                SnapshotStore.open(disk, DATA, OWNER, CONFIG, 1);
            } catch (final PowerCut e) {
                cut = true;
            }

            final SimDisk found = disk.afterPowerCut(survival, new Random(operation));
            final SnapshotStore again = SnapshotStore.open(found, DATA, OWNER, CONFIG, 1);
            assertThat(newestIndex(again)).isEqualTo(1);
            assertThat(isWhole(again, LENGTH)).isTrue();
        }
    }

    private static long newestIndex(final SnapshotStore store) {
        final SnapshotFile newest = store.latest();
        return newest == null ? 0 : newest.head().index();
    }

    /** A node makes its data directory durable before it writes any file into it. */
    private static SimDisk diskWithDirectory() throws IOException {
        final SimDisk disk = new SimDisk();
        disk.createDirectories(DIRECTORY);
        disk.syncDirectory(DATA);
        return disk;
    }
}
