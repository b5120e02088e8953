package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.testing.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDBException;

class SharedDatabaseTest {
    private static final int MIB = 1 << 20;

    private final List<DrivenMachine> opened = new ArrayList<>();

    @TempDir
    private Path folder;

    private RateLimiter diskSpeed;
    private Engine engine;
    private SharedDatabase database;
    private volatile LongSupplier freeBytes = () -> Long.MAX_VALUE;

    @BeforeEach
    void open() throws IOException {
        DatabaseFiles.loadLibrary();
        diskSpeed = new RateLimiter(1024 * MIB, 1_000);
        engine = new Engine(
                Files.createDirectories(folder.resolve("db")).toRealPath(),
                MIB,
                true,
                options -> options.setDisableAutoCompactions(true)
                        .setRateLimiter(diskSpeed)
                        .setTargetFileSizeBase(MIB / 8));
        database = new SharedDatabase(engine, () -> freeBytes.getAsLong());
    }

    @AfterEach
    void close() {
        opened.forEach(DrivenMachine::close);
        database.close();
        diskSpeed.close();
    }

    @Test
    void shouldKeepKeysRecordsAndIndexesOfGroupsApart() throws IOException {
        group(0).put("", "a").write(5);
        group(1).put("", "b").write(9);
        group(Integer.MAX_VALUE).put("c").write(2).put("unwritten");
        close();
        open();

        final DrivenMachine first = group(0);
        final DrivenMachine second = group(1);
        assertThat(first.index).isEqualTo(5);
        assertThat(first.keys()).containsExactly("", "a");
        assertThat(first.readRecord(6)).isNull();
        first.deleteRecords(100);
        assertThat(second.readRecord(1)).hasSize(9);
        assertThat(group(Integer.MAX_VALUE).keys()).containsExactly("c");
    }

    @Test
    void shouldRestoreOnlyOneGroupAsItWasWhenItsCheckpointBegan() throws IOException {
        final DrivenMachine group = group(1).put("a").write(1);
        final long hash = group.quickHash();
        final Path files = folder.resolve("checkpoint");
        final DiskStateMachine.Checkpoint checkpoint = group.beginCheckpoint(files);
        group.put("later").write(2);
        checkpoint.finish();
        final byte[] table = Files.readAllBytes(files.resolve("keys.sst"));
        final DrivenMachine other = group(2).put("b").write(1);

        for (int round = 0; round < 2; round++) {
            assertThat(group.put("unwritten").restore(files)).isOne();
            assertThat(group.keys()).containsExactly("a");
            assertThat(group.quickHash()).isEqualTo(hash);
            assertThat(group.readRecord(2)).isNull();
        }
        assertThat(files.resolve("keys.sst")).hasBinaryContent(table);
        final DrivenMachine copy = group(3).put("c").write(1);
        assertThat(copy.restore(files)).isOne();
        assertThat(group.restore(Files.createDirectory(folder.resolve("empty"))))
                .isZero();
        assertThat(group.keys()).isEmpty();
        assertThat(other.keys()).containsExactly("b");
        assertThat(copy.keys()).containsExactly("a");
        assertThat(copy.quickHash()).isEqualTo(hash);
        Files.delete(files.resolve("head-1"));
        assertThatThrownBy(() -> other.restore(files)).hasMessageContaining("not from a shared database");
    }

    @Test
    void shouldMoveARangeWithItsUnwrittenChanges() throws IOException {
        final DrivenMachine parent = group(1).put("a", "m", "n", "x").write(1).put("o");
        parent.run(batch -> {
            batch.split(2, bytes("m"), bytes("x"), List.of(entry("z"), entry(""), entry("m")));
            batch.delete(bytes("n"));
        });
        parent.part.write(folder.resolve("part"));
        parent.write(2);

        final DrivenMachine child = group(2);
        assertThat(child.restore(folder.resolve("part"))).isEqualTo(2);
        assertThat(child.keys()).containsExactly("", "m", "o", "z");
        child.run(batch -> assertThat(batch.get(bytes("m"))).isEqualTo(bytes("extra")));
        assertThat(parent.keys()).containsExactly("a", "x");
        assertThat(parent.put("n").write(3).keys()).containsExactly("a", "n", "x");
    }

    @Test
    void shouldMoveSeveralRangesInAscendingOrderToOneGroup() throws IOException {
        final DrivenMachine parent = group(1).put("a", "b", "m", "n").write(1).put("x", "y");
        parent.run(batch -> {
            batch.split(2, bytes("b"), bytes("c"), List.of(entry("z")));
            batch.split(2, bytes("n"), bytes("y"), List.of(entry("c")));
            assertThatThrownBy(() -> batch.split(2, bytes("x"), null, List.of()))
                    .hasMessageContaining("must follow");
            assertThatThrownBy(() -> batch.split(3, bytes("y"), null, List.of()))
                    .hasMessageContaining("only once");
        });
        parent.part.write(folder.resolve("part"));
        final DrivenMachine child = group(2);
        child.restore(folder.resolve("part"));

        assertThat(child.keys()).containsExactly("b", "c", "n", "x", "z");
        assertThat(parent.write(2).keys()).containsExactly("a", "m", "y");
    }

    @Test
    void shouldUndoTheCommandWhenTheNodeRefusesItsSplit() throws IOException {
        final DrivenMachine parent = group(1).put("a");

        assertThatThrownBy(() -> parent.run(batch -> {
                    batch.put(bytes("b"), bytes("b"));
                    batch.split(-1, bytes(""), null, List.of());
                }))
                .isInstanceOf(CommandRejectedException.class);

        assertThat(parent.write(1).keys()).containsExactly("a");
    }

    @Test
    void shouldDeleteTheKeysOfAGroupThatWasRemovedOrStartsInANewFolder() throws IOException {
        group(1).put("a").write(1).delete();
        group(2).put("b").write(1).close();
        group(4).put("d").write(1);
        IoUtil.delete(folder.resolve("2").toFile(), false);
        assertThat(group(2).keys()).isEmpty();
        close();
        open();

        assertThat(group(1).keys()).isEmpty();
        assertThat(group(4).keys()).containsExactly("d");
    }

    @ParameterizedTest(name = "while open {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepTheKeysWhenTheDataDirectoryIsAway(final boolean isOpen) throws IOException {
        final Path state = folder.resolve("data/groups/1/state");
        new DrivenMachine(database, 1).openIn(state).put("a").write(1).close();
        Files.move(folder.resolve("data"), folder.resolve("away"));
        if (!isOpen) {
            close();
            Files.createDirectories(folder.resolve("data/groups"));
            open();
        }

        database.reclaim();

        IoUtil.delete(folder.resolve("data").toFile(), false);
        Files.move(folder.resolve("away"), folder.resolve("data"));
        try (DrivenMachine group = new DrivenMachine(database, 1).openIn(state)) {
            assertThat(group.keys()).containsExactly("a");
        }
    }

    @Test
    void shouldKeepTheKeysWhenTheFolderOfAGroupHasMoved() throws IOException {
        group(1).put("a").write(1);
        close();
        final Path moved = Files.move(folder.resolve("1"), folder.resolve("moved"));
        open();
        new DrivenMachine(database, 1).openIn(moved).close();

        database.reclaim();

        try (DrivenMachine group = new DrivenMachine(database, 1).openIn(moved)) {
            assertThat(group.keys()).containsExactly("a");
        }
    }

    @Test
    void shouldFreeTheDiskWhenACrashHasLostARemoval() throws Exception {
        freeBytes = () -> 0;
        filled(1, 1).delete();
        opened.forEach(DrivenMachine::close);
        // The last user does not flush.
        engine.retain();
        database.close();
        engine.release(false);
        freeBytes = () -> Long.MAX_VALUE;
        open();

        assertThat(reclaimedTableMib()).isZero();
        database.reclaim();
        assertThat(engine.folder).isDirectoryNotContaining("glob:**/removed-*");
    }

    @Test
    void shouldSurviveCallsInTheWrongOrder() throws IOException {
        final DrivenMachine group = group(1);
        assertThatThrownBy(() -> group(1)).hasMessageContaining("another state machine");
        group.put("kept").write(1);
        new DrivenMachine(database, 1).delete();
        assertThat(group.keys()).containsExactly("kept");
        database.close();
        assertThatThrownBy(() -> group(2)).hasMessageContaining("closed");

        final DiskStateMachine.Checkpoint late = group.put("a").write(2).beginCheckpoint(folder.resolve("late"));
        group.close();

        assertThatThrownBy(late::finish).hasMessageContaining("closed");
    }

    @Test
    void shouldCopyACheckpointInStepsWhileTheGroupChanges() throws Exception {
        final DrivenMachine group = filled(1, 1);
        final long hash = group.stateHash();
        final DiskStateMachine.Checkpoint checkpoint = group.beginCheckpoint(folder.resolve("steps"));

        for (int index = 2; index < 5; index++) {
            assertThat(checkpoint.step()).isBetween(1L, MIB / 3L);
            group.put("later" + index).write(index);
        }
        checkpoint.finish();

        group.restore(folder.resolve("steps"));
        assertThat(group.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldFreeTheDiskAfterARemovalASplitAndARestore() throws Exception {
        final List<DrivenMachine> groups = List.of(filled(1, 1), filled(2, 2), filled(3, 1));
        assertThat(reclaimedTableMib()).isEqualTo(4);

        groups.get(0).delete();
        assertThat(reclaimedTableMib()).isEqualTo(3);
        groups.get(1).run(batch -> batch.split(9, bytes("1"), null, List.of()));
        groups.get(1).write(2).put("2").write(3);
        assertThat(reclaimedTableMib()).isEqualTo(2);
        groups.get(2).restore(Files.createDirectory(folder.resolve("empty")));
        assertThat(reclaimedTableMib()).isOne();

        assertThat(groups.get(1).keys()).hasSize(1025);
    }

    @Test
    void shouldFreeTheDiskAfterARestartAndAfterTheSnapshotOfAnotherGroup() throws Exception {
        freeBytes = () -> 0;
        filled(1, 1).delete();
        assertThat(reclaimedTableMib()).isOne();
        close();
        freeBytes = () -> Long.MAX_VALUE;
        open();
        assertThat(reclaimedTableMib()).isZero();

        final DrivenMachine removed = filled(2, 1);
        final DiskStateMachine.Checkpoint other = group(3).write(1).beginCheckpoint(folder.resolve("other"));
        removed.delete();
        database.reclaim();
        other.finish();
        assertThat(reclaimedTableMib()).isZero();
    }

    @Test
    void shouldDropWholeTablesWhenTheDiskIsTooFullToCompact() throws Exception {
        final List<DrivenMachine> groups = List.of(filled(1, 1), filled(2, 3), filled(3, 1));
        groups.forEach(group -> group.put("").write(2));
        engine.rocks.compactRange();
        freeBytes = () -> 2 * MIB;

        groups.get(1).delete();
        groups.get(1).close();

        assertThat(reclaimedTableMib()).isEqualTo(2);
        assertThat(List.of(groups.get(0), group(2), groups.get(2)))
                .map(group -> group.keys().size())
                .containsExactly(1025, 0, 1025);
    }

    @Slow
    @Test
    void shouldCancelACompactionThatFillsTheDisk() throws Exception {
        final DrivenMachine kept = filled(1, 16);
        final DrivenMachine removed = filled(2, 1);
        final long usedBytes = tableBytes();
        freeBytes = () -> tableBytes() > usedBytes + MIB / 16 ? 0 : 100 * MIB;
        diskSpeed.setBytesPerSecond(MIB);
        kept.put("").write(2).calls.database().tryWriteHeld();
        removed.delete();

        assertThat(database.reclaim()).isFalse();

        engine.checkBackground();
        diskSpeed.setBytesPerSecond(1024 * MIB);
        freeBytes = () -> Long.MAX_VALUE;
        assertThat(reclaimedTableMib()).isEqualTo(16);
    }

    @Test
    void shouldFreeTheDiskOnlyWhenAHostReportsTheRemovalAfterItsStart() throws Exception {
        filled(1, 1);
        close();
        open();

        IoUtil.delete(folder.resolve("1").toFile(), false);
        assertThat(reclaimedTableMib()).as("a missing token is no proof").isOne();

        try (DrivenMachine unopened = new DrivenMachine(database, 1)) {
            unopened.delete();
        }
        assertThat(reclaimedTableMib()).isZero();
    }

    /** Returns a group with values that cannot be compressed. The keys of each MiB begin with its number. */
    private DrivenMachine filled(final int id, final int mib) throws IOException, RocksDBException {
        final DrivenMachine group = group(id);
        final Random random = new Random(id);
        final byte[] value = new byte[1000];
        group.run(batch -> {
            for (int i = 0; i < 1024 * mib; i++) {
                random.nextBytes(value);
                batch.put(bytes(i / 1024 + "/" + i), value);
            }
        });
        group.write(1);
        engine.flush(true);
        return group;
    }

    private long reclaimedTableMib() throws RocksDBException {
        database.reclaim();
        return Math.round((double) engine.rocks.getLongProperty("rocksdb.total-sst-files-size") / MIB);
    }

    private long tableBytes() {
        return Stream.of(engine.folder.toFile().listFiles((parent, name) -> name.endsWith(".sst")))
                .mapToLong(File::length)
                .sum();
    }

    private static Map.Entry<byte[], byte[]> entry(final String key) {
        return Map.entry(bytes(key), bytes("extra"));
    }

    private DrivenMachine group(final int id) throws IOException {
        final DrivenMachine group = new DrivenMachine(database, id).openIn(folder.resolve(String.valueOf(id)));
        opened.add(group);
        return group;
    }
}
