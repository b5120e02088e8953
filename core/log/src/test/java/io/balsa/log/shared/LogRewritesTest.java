package io.balsa.log.shared;

import static io.balsa.log.shared.TestLog.MEMBERS;
import static io.balsa.log.shared.TestLog.ROOT;
import static io.balsa.log.shared.TestLog.SEGMENT_BYTES;
import static io.balsa.log.shared.TestLog.SIZES;
import static io.balsa.log.shared.TestLog.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class LogRewritesTest {
    private static final int STRIDE = Boolean.getBoolean("balsa.thorough") ? 1 : 11;
    private static final int GROUPS = 4;
    private static final byte[] CONTENT = {1, 2, 3};
    private static final List<String> FILES = List.of("snapshots/a.snapshot", "state/db/CURRENT");

    private final SimDisk disk = new SimDisk();

    @Slow
    @Test
    void shouldConvertANodeDespiteACrashAtEachStep() throws IOException {
        final GroupImage expected = writeNode();

        crashAtEachStep(LogRewritesTest::convert, found -> {
            if (!HostLayout.isAt(found, ROOT)) {
                assertThat(readNode(found, ROOT)).isEqualTo(expected);
                FILES.forEach(
                        file -> assertThat(found.contentOf(ROOT.resolve(file))).isEqualTo(CONTENT));
                convert(found);
            }
            try (TestLog log = new TestLog(found)) {
                final ReplicaStorage group = log.shared.open(0);
                assertThat(GroupImage.of(group)).isEqualTo(expected);
                assertThat(group.state().readPeers(damaged -> {})).isEqualTo(Map.of(2, 40L));
                assertThat(group.identity().incarnation()).isEqualTo(5);
                FILES.forEach(
                        file -> assertThat(found.contentOf(group.directory().resolve(file)))
                                .isEqualTo(CONTENT));
                assertThat(found.exists(ROOT.resolve("log"))).isFalse();
            }
        });
    }

    @Test
    void shouldLeaveTheNodeUsableWhenTheCopyDoesNotFit() throws IOException {
        final GroupImage expected = writeNode();
        final long usedBytes = disk.usedBytes();
        disk.limitTo(usedBytes + 2 * SEGMENT_BYTES);

        assertThatThrownBy(() -> convert(disk)).isInstanceOf(StorageException.class);

        assertThat(disk.usedBytes()).isEqualTo(usedBytes);
        assertThat(readNode(disk, ROOT)).isEqualTo(expected);
    }

    @Test
    void shouldRefuseTheOtherFormat() throws IOException {
        writeNode();
        assertThatThrownBy(() -> new TestLog(disk)).hasMessageContaining("balsa log convert");
        convert(disk);
        assertThatThrownBy(() -> readNode(disk, ROOT)).hasMessageContaining("start a RaftHost");
    }

    @Test
    void shouldExtractWhatWasConverted() throws IOException {
        final GroupImage expected = writeNode();
        convert(disk);
        final HostLayout layout = HostLayout.read(disk, ROOT);
        final StoredLog stored = new StoredLog(layout, 0, bytes -> {});
        final Path to = Path.of("/back");

        LogRewrites.extract(layout, stored, stored.groups().get(0), to, SIZES, bytes -> {});

        final SimDisk found = copy();
        assertThat(readNode(found, to)).isEqualTo(expected);
        assertThat(found.contentOf(to.resolve(FILES.get(0)))).isEqualTo(CONTENT);
    }

    @Test
    void shouldMarkEachGroupThatDamageHasChanged() {
        final List<GroupImage> history = writeGroups();
        int wholeCount = 0;
        for (final Path file : disk.list(HostLayout.read(disk, ROOT).logOf(0))) {
            for (int offset = -1; offset < disk.contentOf(file).length; offset += 149 * STRIDE) {
                final SimDisk damaged = copy();
                if (offset < 0) {
                    damaged.lose(file);
                } else {
                    damaged.damage(file, offset, new byte[] {(byte) ~disk.contentOf(file)[offset]});
                }
                final boolean isRepaired = repair(damaged);
                final int count = countWhole(damaged, history);
                assertThat(isRepaired || count == GROUPS)
                        .as("%s at %d", file, offset)
                        .isTrue();
                wholeCount += isRepaired ? count : 0;
            }
        }
        assertThat(wholeCount).as("groups that needed no damaged record").isPositive();
    }

    @Test
    void shouldLeaveNoGapBeforeTheLogWhenDamageHitsASnapshot() {
        writeSnapshots();
        final Set<Long> foundIndexes = new TreeSet<>();
        for (final Path file : disk.list(HostLayout.read(disk, ROOT).logOf(0))) {
            for (int offset = 0; offset < disk.contentOf(file).length; offset += 37 * STRIDE) {
                final SimDisk damaged = copy();
                damaged.damage(file, offset, new byte[] {(byte) ~disk.contentOf(file)[offset]});

                repair(damaged);

                try (TestLog log = new TestLog(damaged)) {
                    for (int id = 0; id < 2; id++) {
                        final GroupImage image = GroupImage.of(log.shared.open(id));
                        assertThat(image.snapshotIndex())
                                .as("at %d", offset)
                                .isBetween(image.baseIndex(), image.lastIndex());
                        assertThat(image.lost() > 0 || image.lastIndex() == 8).isTrue();
                        foundIndexes.add(image.snapshotIndex());
                    }
                }
            }
        }
        assertThat(foundIndexes).containsExactly(0L, 4L, 8L);
    }

    @Test
    void shouldExtractASnapshotRecordAsAFile() {
        writeSnapshots();
        final HostLayout layout = HostLayout.read(disk, ROOT);
        final StoredLog stored = new StoredLog(layout, 0, bytes -> {});

        LogRewrites.extract(layout, stored, stored.groups().get(0), Path.of("/back"), SIZES, bytes -> {});

        assertThat(copy().contentOf(Path.of("/back/snapshots/00000000000000000008-00000000000000000001.snapshot")))
                .isEqualTo(GroupImage.snapshotAt(8).bytes());
    }

    private void writeSnapshots() {
        try (TestLog log = new TestLog(disk)) {
            for (int id = 0; id < 2; id++) {
                final ReplicaStorage group = log.shared.create(id, MEMBERS);
                for (int index = 1; index <= 8; index++) {
                    append(group.log(), 1, "x".repeat(500));
                    if (index == 4 || (index == 8 && id == 0)) {
                        assertThat(group.snapshotSlot().tryStore(GroupImage.snapshotAt(index)))
                                .isTrue();
                        group.log().compactPrefix(index + 1);
                    }
                    log.shared.syncNow();
                }
            }
            log.shared.files().checkpoint();
        }
    }

    @Test
    void shouldRepairDespiteACrashAtEachStep() {
        final List<GroupImage> history = writeGroups();
        disk.damage(disk.list(HostLayout.read(disk, ROOT).logOf(0)).get(0), 9_000, CONTENT);
        assertThatThrownBy(() -> new TestLog(disk)).hasMessageContaining("balsa log repair /data ");

        crashAtEachStep(LogRewritesTest::repair, found -> {
            repair(found);
            assertThat(countWhole(found, history)).isEqualTo(1);
        });
    }

    @Test
    void shouldDoubtAllGroupsAndTombstonesOnceAfterARepair() {
        writeGroups();
        try (TestLog log = new TestLog(disk)) {
            log.shared.remove(1, () -> {});
            assertThat(IntStream.of(0, 1)).map(log.shared::forgottenIndexOf).doesNotContain(Long.MAX_VALUE);
        }
        final HostLayout layout = HostLayout.read(disk, ROOT);
        LogRewrites.repair(layout, 0, new StoredLog(layout, 0, bytes -> {}), SIZES, bytes -> {});

        try (TestLog log = new TestLog(disk)) {
            layout.afterRepair(log.shared::onRepaired);
        }

        try (TestLog log = new TestLog(disk)) {
            assertThat(IntStream.of(0, 1)).map(log.shared::forgottenIndexOf).containsOnly(Long.MAX_VALUE);
            layout.afterRepair(Assertions::fail);
        }
    }

    /** Checks that each group is unchanged, or is marked and has a part of a log that it once had. */
    private static int countWhole(final SimDisk found, final List<GroupImage> history) {
        int count = 0;
        try (TestLog log = new TestLog(found)) {
            assertThat(log.shared.groupIds()).hasSize(GROUPS);
            for (int id = 0; id < GROUPS; id++) {
                final GroupImage image = GroupImage.of(log.shared.open(id));
                if (image.lost() == 0) {
                    assertThat(image).isEqualTo(history.get(history.size() - GROUPS + id));
                    count++;
                }
                assertThat(history)
                        .anyMatch(old -> old.baseIndex() == image.baseIndex()
                                && old.entries().stream()
                                        .limit(image.entries().size())
                                        .toList()
                                        .equals(image.entries()));
            }
        }
        return count;
    }

    private List<GroupImage> writeGroups() {
        final List<GroupImage> history = new ArrayList<>();
        try (TestLog log = new TestLog(disk)) {
            for (int term = 1; term <= 16; term++) {
                for (int id = 0; id < GROUPS; id++) {
                    final ReplicaStorage group = term == 1 ? log.shared.create(id, MEMBERS) : log.shared.open(id);
                    group.state().store(term, 2);
                    if (term > 1) {
                        group.log().truncateSuffix(group.log().lastIndex());
                        group.log().compactPrefix(id == 0 ? group.log().lastIndex() : 1);
                    }
                    for (int i = 0; i < 3; i++) {
                        append(group.log(), term, (id + "," + i).repeat(100));
                    }
                    history.add(GroupImage.of(group));
                    log.shared.syncNow();
                }
            }
            log.shared.files().checkpoint();
        }
        return history;
    }

    private GroupImage writeNode() throws IOException {
        try (NodeStorage node = openNode(disk, ROOT)) {
            new GroupSummary.Marks(4, 2, 30, 12, 3, new OriginMark(new Origin(77, 1, 1), false), Map.of(2, 40L))
                    .writeTo(node.state());
            node.files().reset(10, 2);
            for (int i = 0; i < 50; i++) {
                append(node.files(), 3, (i + ",").repeat(400));
            }
            node.log().requestSync(1);
            node.sync().doWork();
            for (final String file : FILES) {
                disk.createDirectories(ROOT.resolve(file).getParent());
                disk.replace(ROOT.resolve(file), CONTENT);
            }
            return GroupImage.of(node);
        }
    }

    private static NodeStorage openNode(final Disk on, final Path path) {
        return new NodeStorage(
                DataDirectory.open(on, path, 7, 1, 5, SIZES, MEMBERS),
                MEMBERS,
                SyncPolicy.EVERY_BATCH,
                () -> 0,
                () -> {});
    }

    private static GroupImage readNode(final Disk on, final Path path) {
        try (NodeStorage node = openNode(on, path)) {
            return GroupImage.of(node);
        }
    }

    private static void convert(final Disk on) {
        LogRewrites.convert(on, ROOT, SIZES, bytes -> {});
    }

    private static boolean repair(final Disk on) {
        try (HostDirectory locked = HostDirectory.open(HostLayout.read(on, ROOT), SIZES)) {
            final StoredLog stored = new StoredLog(locked.layout(), 0, bytes -> {});
            if (!stored.isSound()) {
                LogRewrites.repair(locked.layout(), 0, stored, SIZES, bytes -> {});
            }
            return !stored.isSound();
        }
    }

    private SimDisk copy() {
        return disk.afterPowerCut(SimDisk.Survival.FORCED_ONLY, new Random(1));
    }

    private void crashAtEachStep(final Consumer<SimDisk> action, final Consumer<SimDisk> check) {
        final SimDisk whole = copy();
        action.accept(whole);
        for (long operation = whole.operations(); operation > 0; operation -= STRIDE) {
            final SimDisk crashed = copy();
            crashed.cutPowerAfter(operation);
            assertThatThrownBy(() -> action.accept(crashed)).isInstanceOf(SimDisk.PowerCut.class);
            for (final SimDisk.Survival survival : SimDisk.Survival.values()) {
                check.accept(crashed.afterPowerCut(survival, new Random(operation)));
            }
        }
    }
}
