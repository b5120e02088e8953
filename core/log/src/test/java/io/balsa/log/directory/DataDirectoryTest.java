package io.balsa.log.directory;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ReplicaFiles;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
    private static final Path ROOT = Path.of("/data/node-1");

    private final SimDisk disk = new SimDisk();

    private static DataDirectory open(final Disk disk, final Path path) {
        return DataDirectory.open(disk, path, 7, 1, 0xabc, LogFixture.CONFIG);
    }

    @Test
    void shouldKeepEverythingWhenReopened() {
        try (DataDirectory directory = open(disk, ROOT);
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles state = directory.state();
            state.store(3, 1);
            state.force();
            append(log, 10, 3, 100);
        }

        try (DataDirectory directory = DataDirectory.open(disk, ROOT, 7, 1, 0xdef, LogFixture.CONFIG);
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles state = directory.state();
            assertThat(directory.identity())
                    .as("the incarnation does not change")
                    .isEqualTo(new StorageIdentity(7, 1, 0xabc));
            assertThat(state.term()).isEqualTo(3);
            assertThat(read(log)).hasSize(10);
        }
    }

    @Test
    void shouldSurviveAPowerCutAfterItsCreatorWasKilledAtAnyOperation() {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk killed = new SimDisk();
            killed.cutPowerAfter(operation);
            cut = failsToOpen(killed);
            killed.killProcess();
            open(killed, ROOT).close();

            final SimDisk found = killed.afterPowerCut(Survival.FORCED_ONLY, new Random(operation));

            for (Path path = ROOT; path != null; path = path.getParent()) {
                assertThat(found.isDirectory(path))
                        .as("%s, killed at operation %d", path, operation)
                        .isTrue();
            }
        }
    }

    private static boolean failsToOpen(final SimDisk killed) {
        try {
            open(killed, ROOT).close();
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    @Test
    void shouldNameBothIdsWhenItBelongsToAnotherClusterOrNode() {
        try (DataDirectory directory = open(disk, ROOT)) {
            final ReplicaFiles state = directory.state();
            state.store(1, 0);
            state.force();
        }

        assertThat(messageOf(() -> DataDirectory.open(disk, ROOT, 8, 1, 1, LogFixture.CONFIG)))
                .contains("belongs to another cluster", ROOT.toString(), "expected cluster 8", "found cluster 7");
        assertThat(messageOf(() -> DataDirectory.open(disk, ROOT, 7, 2, 1, LogFixture.CONFIG)))
                .contains("belongs to another node", ROOT.toString(), "expected node 2", "found node 1");
        open(disk, ROOT).close();
    }

    /** Usually, the settings came from another machine, and the node id was corrected after the first start had failed. */
    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldTakeAnotherIdWhenTheNodeHasPromisedNothing(final Survival survival) throws IOException {
        try (DataDirectory directory = DataDirectory.open(disk, ROOT, 8, 2, 1, LogFixture.CONFIG, 1, 2, 3)) {
            final ReplicaFiles peers = directory.state();
            peers.writePeer(3, 1, false);
        }

        open(disk, ROOT).close();

        final SimDisk afterCut = disk.afterPowerCut(survival, new Random(1));
        try (DataDirectory directory = open(afterCut, ROOT);
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles peers = directory.state();
            final ReplicaFiles state = directory.state();
            assertThat(directory.identity()).isEqualTo(new StorageIdentity(7, 1, 0xabc));
            assertThat(state.term()
                            + log.lastIndex()
                            + peers.readPeers(file -> {}).getOrDefault(3, 0L))
                    .isZero();
        }
    }

    @Test
    void shouldRejectOtherFirstMembersOnceTheLogHasEntries() {
        DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG).close();
        try (DataDirectory directory = DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG, 1, 2, 3);
                SegmentedLog log = directory.openLog()) {
            append(log, 1, 1, 8);
            log.force();
        }

        final SimDisk afterCut = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));

        assertThat(messageOf(() -> DataDirectory.open(afterCut, ROOT, 7, 1, 1, LogFixture.CONFIG, 1, 2, 3, 4)))
                .contains(
                        "began with other members",
                        ROOT.toString(),
                        "first.members=1,2,3,4;",
                        "set first.members=1,2,3 ");
        DataDirectory.open(afterCut, ROOT, 7, 1, 1, LogFixture.CONFIG, 1, 2, 3).close();
        open(afterCut, ROOT).close();
    }

    @Test
    void shouldAcceptOtherFirstMembersWhileTheLogIsEmpty() {
        DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG, 1).close();

        DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG, 1, 2, 3).close();

        try (DataDirectory directory = DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG, 1, 2, 3);
                SegmentedLog log = directory.openLog()) {
            assertThat(log.lastIndex()).isZero();
        }
    }

    @Test
    void shouldReportThatItIsInUseWhenItIsLocked(@TempDir final Path folder) {
        final FileDisk files = new FileDisk();
        try (DataDirectory directory = open(files, folder)) {
            assertThat(messageOf(() -> open(files, folder)))
                    .contains(
                            "in use by a running process",
                            directory.path().toString(),
                            "pid=" + ProcessHandle.current().pid() + ";",
                            "another node of this program: close it first");
        }
        open(files, folder).close();
    }

    @Test
    void shouldReportThatThePathIsAFile(@TempDir final Path folder) throws IOException {
        final Path file = Files.createFile(folder.resolve("data"));

        assertThat(messageOf(() -> open(new FileDisk(), file))).contains("not a directory", file.toString());
        assertThat(messageOf(() -> open(new FileDisk(), file.resolve("below")))).contains("cannot be used");
    }

    @Test
    void shouldNameAllUsualCausesWhenAFileCannotBeCreated() {
        disk.failWriteTo("node.id");

        assertThat(messageOf(() -> open(disk, ROOT)))
                .contains("data directory cannot be used", ROOT.toString(), "write access", "ulimit -n");
        disk.failWriteTo(null);
        open(disk, ROOT).close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 1000, 5000, 10_000, 20_000})
    void shouldReportThatTheDiskIsFullWhenThereIsNoRoomForANewNode(final int roomBytes) {
        disk.leaveRoom(roomBytes);

        assertThat(messageOf(() -> open(disk, ROOT))).contains("disk is full", "make room", "/data/node-1");

        disk.leaveRoom(1 << 20);
        open(disk, ROOT).close();
    }

    /** The entry is committed, and the other nodes continue. If this node stopped here, it would stop again at every start. */
    @Test
    void shouldStoreAMembershipWhenTheDiskIsFull() {
        open(disk, ROOT).close();
        try (DataDirectory directory = open(disk, ROOT)) {
            disk.leaveRoom(0);

            directory.state().writeMembership(7, 1);
            directory.state().writeMembership(9, 1);
        }
        try (DataDirectory directory = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)), ROOT)) {
            assertThat(directory.state().membershipIndex()).isEqualTo(9);
        }
    }

    @Test
    void shouldHaveTheOldOrNewMembershipWhenThePowerIsCutAtAnyOperation() {
        open(disk, ROOT).close();
        for (final Survival survival : Survival.values()) {
            boolean cut = true;
            for (int operation = 1; cut; operation++) {
                final SimDisk copy = disk.afterPowerCut(Survival.ALL, new Random(1));
                try (DataDirectory directory = open(copy, ROOT)) {
                    directory.state().writeMembership(7, 1);
                    copy.cutPowerAfter(operation);
                    cut = isCut(() -> directory.state().writeMembership(9, 1));
                }

                try (DataDirectory directory = open(copy.afterPowerCut(survival, new Random(operation)), ROOT)) {
                    assertThat(directory.state().membershipIndex()).isIn(cut ? 7L : 9L, 9L);
                }
            }
        }
    }

    private static boolean isCut(final Runnable action) {
        try {
            action.run();
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    @Test
    void shouldNotOpenWhenAFileIsMissingOrDamaged() throws IOException {
        open(disk, ROOT).close();
        disk.delete(ROOT.resolve("hard-state"));
        try (DataDirectory directory = open(disk, ROOT)) {
            assertThat(messageOf(directory::state)).contains("missing", "hard-state");
        }

        disk.delete(ROOT.resolve("log/0000000001.log"));
        try (DataDirectory directory = open(disk, ROOT)) {
            assertThat(messageOf(directory::openLog)).contains("missing", "0000000001.log");
        }

        disk.damage(ROOT.resolve("node.id"), 30, new byte[] {9});
        assertThat(messageOf(() -> open(disk, ROOT))).contains("damaged", "node.id");
    }

    /**
     * Without the first mark, a node could vote although it must not. Without the second one, it could ask the previous members for votes.
     */
    @ParameterizedTest
    @ValueSource(strings = {"catch-up", "membership"})
    void shouldNotOpenWhenAMarkIsMissing(final String mark) throws IOException {
        open(disk, ROOT).close();
        disk.delete(ROOT.resolve(mark));

        assertThat(messageOf(() -> open(disk, ROOT))).contains("missing", "/" + mark, "replace this node");
    }

    /** After a failed sync, the mark is read from the page cache but is not on the disk. */
    @Test
    void shouldKeepAMarkWhoseSyncFailedWhenThePowerIsCutLater() {
        try (DataDirectory directory = open(disk, ROOT)) {
            final ReplicaFiles state = directory.state();
            disk.failForceOf("catch-up");
            assertThat(messageOf(() -> state.writeLoss(50))).contains("catch-up");
            disk.killProcess();
        }
        final long found;
        try (DataDirectory directory = open(disk, ROOT)) {
            found = directory.state().mustCatchUpTo();
        }

        try (DataDirectory directory = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)), ROOT)) {
            assertThat(found).isEqualTo(50);
            assertThat(directory.state().mustCatchUpTo()).isEqualTo(50);
        }
    }

    @Test
    void shouldNotOpenWhenOnlyTheIdentityIsMissing() throws IOException {
        open(disk, ROOT).close();
        disk.delete(ROOT.resolve("node.id"));

        assertThat(messageOf(() -> open(disk, ROOT))).contains("missing", "node.id", "found=/data/node-1/hard-state");
    }

    @Test
    void shouldSurviveAPowerCutWhenItsParentDirectoriesAreNew() {
        final Path deep = Path.of("/srv/balsa/data/node-1");
        try (DataDirectory directory = open(disk, deep)) {
            final ReplicaFiles state = directory.state();
            state.store(3, 1);
            state.force();
        }

        try (DataDirectory directory = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)), deep)) {
            final ReplicaFiles state = directory.state();
            assertThat(state.term()).isEqualTo(3);
        }
    }

    /** If file names were never synced, the next process sees them, but a power cut removes them. */
    @Test
    void shouldKeepItsContentWhenItsCreatorWasKilledAndThePowerIsCutLater() throws IOException {
        boolean killed = true;
        for (int operation = 1; killed; operation++) {
            final SimDisk fresh = new SimDisk();
            fresh.createDirectories(Path.of("/data"));
            fresh.cutPowerAfter(operation);
            try {
                open(fresh, ROOT).close();
                killed = false;
            } catch (final PowerCut e) {
                assertThat(operation).isLessThan(100);
            }
            fresh.killProcess();
            try (DataDirectory directory = open(fresh, ROOT)) {
                final ReplicaFiles state = directory.state();
                state.store(3, 1);
                state.force();
            }

            try (DataDirectory directory = open(fresh.afterPowerCut(Survival.FORCED_ONLY, new Random(1)), ROOT)) {
                final ReplicaFiles state = directory.state();
                assertThat(state.term()).as("killed at operation %d", operation).isEqualTo(3);
            }
        }
    }

    @Slow
    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldStartAgainWhenThePowerWasCutDuringItsCreation(final Survival survival) {
        final Random random = new Random(7);
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk fresh = new SimDisk();
            fresh.cutPowerAfter(operation);
            try {
                open(fresh, ROOT).close();
                cut = false;
            } catch (final PowerCut e) {
                assertThat(operation).isLessThan(100);
            }

            final SimDisk found = fresh.afterPowerCut(survival, random);
            try (DataDirectory directory = open(found, ROOT);
                    SegmentedLog log = directory.openLog()) {
                final ReplicaFiles state = directory.state();
                assertThat(state.term()).isZero();
                assertThat(log.lastIndex()).isZero();
                append(log, 3, 1, 10);
                log.force();
            }
        }
    }
}
