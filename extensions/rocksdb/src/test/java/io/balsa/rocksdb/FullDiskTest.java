package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static io.balsa.rocksdb.SmallDisk.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.rig.Disk;
import io.balsa.statemachine.NoRoomException;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RateLimiter;

/** Fills a real file system under RocksDB. Each recovery takes up to five seconds. */
@Thorough
class FullDiskTest {
    private final ArrayDeque<AutoCloseable> opened = new ArrayDeque<>();
    private final Random random = new Random(1);

    @TempDir
    private Path folder;

    private Disk disk;
    private SharedDatabase database;

    @BeforeEach
    void mount() throws IOException {
        disk = closedLater(SmallDisk.mount(folder.resolve("disk")));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @ParameterizedTest(name = "shared {0}")
    @ValueSource(booleans = {false, true})
    void shouldWriteEachBatchOnceWhenAFlushHadNoRoom(final boolean isShared) throws Exception {
        final DrivenMachine machine = open(isShared, 1);
        disk.fill(0);

        final int index = writeUntilRefused(machine);
        assertThatThrownBy(() -> machine.write(index)).isInstanceOf(NoRoomException.class);
        disk.free();
        await(() -> machine.write(index));
        machine.beginCheckpoint(disk.path().resolve("checkpoint")).finish();

        assertThat(machine.restore(disk.path().resolve("checkpoint"))).isEqualTo(index);
        assertThat(machine.keys()).hasSize(index);
    }

    /** The flush is slow, so a write already waits for it when it fails. */
    @Test
    void shouldRefuseAWaitingWriteWhenItsFlushFails() throws Exception {
        DatabaseFiles.loadLibrary();
        final RateLimiter speed = closedLater(new RateLimiter(1 << 20));
        database = closedLater(
                SharedDatabase.open(disk.path().resolve("db"), 8 << 20, options -> options.setRateLimiter(speed)));
        final DrivenMachine machine = open(true, 1);
        disk.fill(0);

        final int index = writeUntilRefused(machine);
        disk.free();

        assertThat(await(() -> machine.write(index)).keys()).hasSize(index);
    }

    /** The disk has room for each flush, but never for a compaction. */
    @Test
    void shouldRefuseWritesInsteadOfBlockingWhenCompactionsHaveNoRoom() throws Exception {
        database = closedLater(SharedDatabase.open(
                disk.path().resolve("db"),
                8 << 20,
                options -> options.setLevel0FileNumCompactionTrigger(4)
                        .setLevel0SlowdownWritesTrigger(5)
                        .setLevel0StopWritesTrigger(5)));
        final DrivenMachine machine = open(true, 1);
        disk.fill(7 << 20);

        final int index = writeUntilRefused(machine);
        assertThat(disk.path().resolve("db/LOG")).content().contains("background compaction error");
        disk.free();

        assertThat(await(() -> machine.write(index)).keys()).hasSize(index);
    }

    @ParameterizedTest(name = "shared {0}")
    @ValueSource(booleans = {false, true})
    void shouldRestoreAfterAFailedCheckpointAndAFailedRestore(final boolean isShared) throws Exception {
        final DrivenMachine machine = open(isShared, 1).put("a").write(1);
        final Path checkpoint = disk.path().resolve("checkpoint");
        machine.beginCheckpoint(checkpoint).finish();
        machine.put("b").write(2);
        disk.fill(0);

        assertThatThrownBy(() ->
                        machine.beginCheckpoint(disk.path().resolve("failed")).finish())
                .isInstanceOfAny(IOException.class, UncheckedIOException.class);
        // These links keep the space of the old state, which would be enough for the new one.
        for (final Path file : DatabaseFiles.list(disk.path().resolve("1/state"))) {
            Files.createLink(disk.path().resolve(file.getFileName()), file);
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            disk.fill(0);
            assertThatThrownBy(() -> machine.restore(checkpoint)).isInstanceOf(NoRoomException.class);
        }
        disk.free();

        assertThat(await(() -> machine.restore(checkpoint))).isOne();
        assertThat(machine.put("c").write(2).keys()).containsExactly("a", "c");
    }

    @Test
    void shouldOpenAndRemoveGroupsWhileTheDatabaseRejectsWrites() throws Exception {
        final DrivenMachine removed = open(true, 2).put("a").write(1);
        disk.fill(0);
        writeUntilRefused(open(true, 1));

        removed.delete();
        removed.close();
        final DrivenMachine added = open(true, 3).put("b");
        assertThatThrownBy(() -> added.write(1)).isInstanceOf(NoRoomException.class);
        disk.free();
        await(() -> added.write(1)).close();

        assertThat(open(true, 3).keys()).isEqualTo(List.of("b"));
        assertThat(open(true, 2).keys()).isEmpty();
    }

    @Test
    void shouldOpenANewDatabaseWhenThereIsRoom() throws Exception {
        final DrivenMachine machine = closedLater(new DrivenMachine());
        disk.fill(0);
        assertThatThrownBy(() -> machine.openIn(disk.path().resolve("state"))).isInstanceOf(NoRoomException.class);

        disk.free();

        assertThat(machine.openIn(disk.path().resolve("state"))
                        .put("a")
                        .write(1)
                        .keys())
                .containsExactly("a");
    }

    /** Returns the index of the refused batch. Each batch has one key. */
    private int writeUntilRefused(final DrivenMachine machine) {
        final byte[] value = new byte[100_000];
        for (int index = 1; ; index++) {
            random.nextBytes(value);
            machine.run(batch -> batch.put(bytes(Long.toString(random.nextLong())), value));
            try {
                machine.write(index);
            } catch (final NoRoomException e) {
                return index;
            }
        }
    }

    private DrivenMachine open(final boolean isShared, final int groupId) throws IOException {
        if (isShared && database == null) {
            database = closedLater(SharedDatabase.open(disk.path().resolve("db"), 8 << 20));
        }
        return closedLater(isShared ? new DrivenMachine(database, groupId) : new DrivenMachine())
                .openIn(Files.createDirectories(disk.path().resolve(groupId + "/state")));
    }

    private <T extends AutoCloseable> T closedLater(final T resource) {
        opened.push(resource);
        return resource;
    }
}
