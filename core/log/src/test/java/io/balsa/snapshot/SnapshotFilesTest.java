package io.balsa.snapshot;

import static io.balsa.snapshot.Checkpoints.PIECES;
import static io.balsa.snapshot.Checkpoints.STATE;
import static io.balsa.snapshot.Checkpoints.TABLE_LENGTH;
import static io.balsa.snapshot.Checkpoints.take;
import static io.balsa.snapshot.Checkpoints.verifiedFolder;
import static io.balsa.snapshot.SnapshotFixture.CHUNK;
import static io.balsa.snapshot.SnapshotFixture.DATA;
import static io.balsa.snapshot.SnapshotFixture.DIRECTORY;
import static io.balsa.snapshot.SnapshotFixture.MEMBERSHIP;
import static io.balsa.snapshot.SnapshotFixture.OTHER;
import static io.balsa.snapshot.SnapshotFixture.OWNER;
import static io.balsa.snapshot.SnapshotFixture.emptyDisk;
import static io.balsa.snapshot.SnapshotFixture.open;
import static io.balsa.snapshot.SnapshotFixture.partsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.FilterFile;
import io.balsa.disk.Folders;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots whose state is a set of files: taking, receiving and copying them. */
class SnapshotFilesTest {
    private static final Path BACKUP = DATA.resolve("backup");
    private static final byte[] ROT = {1, 2, 3, 4};
    /** The head, one chunk with the list, and the end. */
    private static final int LIST_PARTS = 3;

    private final SimDisk disk = emptyDisk();
    private final SnapshotStore source = open(disk);
    private final SimDisk targetDisk = emptyDisk();
    private final SnapshotStore target = open(targetDisk, OTHER);

    private record Offer(SnapshotId id, List<byte[]> parts) {
        /** Returns the number of parts that the receiver wanted. */
        int sendTo(final SnapshotStore store, final int mostParts) throws IOException {
            int sent = 0;
            try (SnapshotReceiver receiver = new SnapshotReceiver(store)) {
                receiver.begin(id);
                while (receiver.id() != null && sent < mostParts) {
                    if (receiver.isChecking()) {
                        receiver.check();
                    } else {
                        final byte[] part = parts.get(receiver.wantedPart());
                        receiver.onPart(id, receiver.wantedPart(), new UnsafeBuffer(part), 0, part.length);
                        sent++;
                    }
                }
            }
            return sent;
        }

        int sendTo(final SnapshotStore store) throws IOException {
            return sendTo(store, 1_000);
        }
    }

    private interface Change {
        void run(SnapshotStore store) throws IOException;
    }

    private Offer offer(final long index, final String... tables) throws IOException {
        final SnapshotFile file = take(source, index, tables);
        return new Offer(file.id(), List.of(partsOf(source, file)));
    }

    @Test
    void shouldCopyNoFileAndReadOnlyNewOnes() throws IOException {
        take(source, 10, "a", "b", "c");
        final long before = disk.readBytes();

        take(source, 20, "a", "b", "c", "d");
        open(disk);

        assertThat((disk.readBytes() - before) / TABLE_LENGTH).isEqualTo(1);
        assertThat(disk.usedBytes() / TABLE_LENGTH).isEqualTo(4);
    }

    @Test
    void shouldTellFilesApartThatHaveTheSameNameLengthAndCrc() throws IOException {
        for (int index = 1; index <= 2; index++) {
            final ByteBuffer sealed =
                    ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putInt(index);
            final CRC32C crc = new CRC32C();
            crc.update(sealed.array(), 0, 4);
            disk.replace(STATE.resolve("a"), sealed.putInt((int) crc.getValue()).array());

            offer(index, "a").sendTo(target);

            assertThat(targetDisk.contentOf(verifiedFolder(target).resolve("a")))
                    .isEqualTo(sealed.array());
        }
    }

    @Test
    void shouldSkipTheIntactFilesOfAnOwnSnapshot() throws IOException {
        offer(10, "a", "b", "c", "empty").sendTo(target);
        targetDisk.damage(verifiedFolder(target).resolve("b"), 3 * CHUNK, ROT);

        assertThat(offer(20, "a", "b", "c", "empty", "f").sendTo(target)).isEqualTo(LIST_PARTS + 2 * PIECES);
        assertThat(targetDisk.list(verifiedFolder(target))).hasSize(5);
    }

    @Test
    void shouldResumeInsideAFileAfterARestartWithANewerSnapshot() throws IOException {
        offer(10, "a", "b", "c").sendTo(target, LIST_PARTS + 2 * PIECES + 4);
        final SnapshotStore restarted = open(targetDisk, OTHER);

        assertThat(offer(20, "b", "c").sendTo(restarted)).isEqualTo(LIST_PARTS + PIECES - 4);
        assertThat(targetDisk.list(verifiedFolder(restarted))).hasSize(2);
        assertThat(targetDisk.files()).hasSize(3);
    }

    @Test
    void shouldRejectADamagedPiece() throws IOException {
        final Offer offer = offer(10, "a");
        offer.parts().get(LIST_PARTS + 2)[9] ^= 1;

        offer.sendTo(target, 50);

        assertThat(target.latest()).isNull();
    }

    @Test
    void shouldSurviveAFaultAtEachStepOfTaking() throws IOException {
        failEachStep(store -> take(store, 10, "a", "b"), store -> take(store, 20, "b", "c"), 20);
    }

    @Slow
    @Test
    void shouldSurviveAFaultAtEachStepOfReceiving() throws IOException {
        failEachStep(offer(10, "a", "b")::sendTo, offer(20, "b", "c", "empty")::sendTo, 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void shouldSurviveAFaultAtEachStepOfReplacingAWithdrawnSnapshot(final String table) throws IOException {
        failEachStep(
                store -> {
                    store.withdraw(take(store, 10, "a"));
                    store.disk().delete(STATE.resolve("a"));
                },
                store -> take(store, 10, table),
                10);
    }

    /** Cuts the power at each operation, with and without an error before it. A snapshot must remain, and a second attempt must succeed. */
    private static void failEachStep(final Change before, final Change change, final long index) throws IOException {
        final Function<Disk, SnapshotStore> start = disk ->
                SnapshotStore.open(disk, DATA, OTHER, new SnapshotConfig(CHUNK, 1, CHUNK), SnapshotStore.NO_LOG);
        boolean isDone = false;
        for (int step = 2; !isDone; step++) {
            final SimDisk disk = emptyDisk();
            final SnapshotStore store = start.apply(disk);
            before.run(store);
            final boolean hasError = step % 2 == 1;
            if (hasError) {
                disk.failOperationAfter(step / 2);
            }
            disk.cutPowerAfter(step / 2 + step % 2);
            isDone = succeeds(change, store);
            for (final Survival survival : Survival.values()) {
                final SnapshotStore found = start.apply(disk.afterPowerCut(survival, new Random(step)));
                assertThat(found.damages()).as("step %d, %s", step, survival).isEmpty();
                assertThat(found.newestIndex()).isBetween(isDone ? index : 10, index);
                verifiedFolder(found);
            }
            disk.killProcess();
            final SnapshotStore again = start.apply(disk);
            if (again.newestIndex() < index) {
                Folders.delete(disk, STATE);
                change.run(again);
                final SnapshotStore found = start.apply(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(step)));
                assertThat(disk.list(DIRECTORY))
                        .as("step %d", step)
                        .contains(verifiedFolder(found))
                        .hasSize(2);
            }
        }
    }

    private static boolean succeeds(final Change change, final SnapshotStore store) {
        try {
            change.run(store);
            return true;
        } catch (final IOException | SimDisk.PowerCut e) {
            return false;
        }
    }

    @Test
    void shouldNotBeginFilesThatCannotFit() throws IOException {
        final Offer offer = offer(10, "a", "b");
        targetDisk.limitTo(2 * TABLE_LENGTH);

        assertThatThrownBy(() -> offer.sendTo(target))
                .isInstanceOf(DiskFullException.class)
                .hasMessageContaining("needed bytes=" + 2 * TABLE_LENGTH);
        assertThat(targetDisk.usedBytes()).isZero();

        targetDisk.limitTo(2 * TABLE_LENGTH + CHUNK);
        offer.sendTo(target, PIECES);
        offer.sendTo(target);
        assertThat(target.newestIndex()).isEqualTo(10);
    }

    @Test
    void shouldReleaseTheSpaceWhenTheDiskFillsDuringATransfer() throws IOException {
        final Offer offer = offer(10, "a", "b");
        targetDisk.duringForce(
                file -> targetDisk.leaveRoom(file.startsWith(target.folders().incoming()) ? CHUNK : 1 << 20));

        assertThatThrownBy(() -> offer.sendTo(target)).isInstanceOf(DiskFullException.class);
        assertThat(targetDisk.list(DIRECTORY)).isEmpty();
    }

    @Test
    void shouldNotGiveNewChecksumsToADamagedFile() throws IOException {
        final SnapshotFile file = take(source, 10, "a");
        disk.damage(STATE.resolve("a"), 5, ROT);
        try (SnapshotSender sender = new SnapshotSender(source, 1_000_000_000)) {
            sender.onRequest(2, file.id(), LIST_PARTS, 1);
            assertThatThrownBy(() -> sender.send((to, id, number, buffer, offset, length) -> true))
                    .hasMessageContaining("piece 0 of a");
        }

        assertThat(SnapshotInspector.inspect(disk, DATA, OWNER, bytes -> {})
                        .get(0)
                        .damage())
                .contains("piece 0 of a");
        assertThatThrownBy(() -> take(source, 20, "a")).isInstanceOf(CheckpointScan.ChangedFileException.class);
    }

    @Test
    void shouldNameAMissingFileAtTheStart() throws IOException {
        take(source, 10, "a");
        final Path lost = verifiedFolder(source).resolve("a");
        disk.lose(lost);

        assertThatThrownBy(() -> open(disk)).hasMessageContaining("a file is missing, expected=" + lost);
    }

    @Test
    void shouldKeepTheFolderOfAMissingSnapshotWhenTheLogNeedsIt() throws IOException {
        final Path file = take(source, 10, "a").path();
        final Path folder = verifiedFolder(source);
        final Path away = DATA.resolve("away");
        disk.rename(file, away);

        SnapshotStore.open(disk, DATA, SnapshotFixture.OWNER, SnapshotFixture.CONFIG, 10);
        disk.rename(away, file);

        assertThat(verifiedFolder(open(disk))).isEqualTo(folder);
    }

    @Test
    void shouldKeepTheFolderOfASnapshotWhileItIsLoaded() throws IOException {
        try (SnapshotReader loaded = source.openToLoad(take(source, 10, "a"))) {
            take(source, 20, "b");
            take(source, 30, "b");
            assertThat(disk.list(loaded.folder())).hasSize(1);
        }
        take(source, 40, "b");
        assertThat(source.filesOf(SnapshotNames.FILES)).hasSize(2);
    }

    @Test
    void shouldOpenOneListedFileAtATime() throws IOException {
        final SnapshotFile file = take(source, 10, "a", "b", "c");
        final AtomicInteger openCount = new AtomicInteger();
        final SnapshotStore store = open((Disk) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    final Object result = method.invoke(disk, arguments);
                    if (!(result instanceof DiskFile opened) || opened.size() != TABLE_LENGTH) {
                        return result;
                    }
                    assertThat(openCount.incrementAndGet()).isOne();
                    return new FilterFile(opened) {
                        @Override
                        public void close() throws IOException {
                            openCount.decrementAndGet();
                            super.close();
                        }
                    };
                }));

        assertThat(partsOf(store, file).length).isEqualTo(LIST_PARTS + 3 * PIECES);
        SnapshotCopy.copy(targetDisk, store.open(file), BACKUP, bytes -> {});

        assertThat(openCount).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../x", "/x", "..", ".", "", "a/b", "a\\b", "c:x", "a\0", "a\n"})
    void shouldRefuseANameThatCouldLeaveTheFolder(final String name) throws IOException {
        final SnapshotFile file;
        try (SnapshotWriter writer =
                SnapshotWriter.create(source, source.nextHead(10, 3, MEMBERSHIP).withFiles())) {
            FileList.write(List.of(new ListedFile(name, 0, false, CHUNK, new long[0])), writer);
            file = writer.publish();
        }
        final byte[] all = disk.contentOf(file.path());
        final Offer offer = new Offer(
                file.id(),
                IntStream.range(0, LIST_PARTS)
                        .mapToObj(i -> Arrays.copyOfRange(all, i * SnapshotHead.LENGTH, (i + 1) * SnapshotHead.LENGTH))
                        .toList());

        assertThatThrownBy(() -> offer.sendTo(target))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("invalid list");
        assertThatThrownBy(() -> SnapshotCopy.adopt(disk, file.path(), Path.of("/new"), OTHER, MEMBERSHIP, bytes -> {}))
                .hasMessageContaining("invalid list");
        assertThat(targetDisk.files()).isEmpty();
        assertThat(disk.files()).containsExactly(file.path());
    }

    @Test
    void shouldRestoreABackupThatWasDownloadedWhileTheSnapshotWasDeleted() throws IOException {
        final SnapshotFile file = take(source, 10, "a", "empty", "f");
        SnapshotCopy.copy(disk, file.path(), BACKUP, bytes -> {});
        final DiskFile download = source.open(file);
        download.read(0, ByteBuffer.allocate(1));
        take(source, 20);
        take(source, 30);

        SnapshotCopy.copy(targetDisk, download, BACKUP, bytes -> {});
        SnapshotCopy.adopt(targetDisk, BACKUP, DATA, OTHER, MEMBERSHIP, bytes -> {});

        final SimDisk found = targetDisk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
        assertThat(found.contentOf(BACKUP)).isEqualTo(disk.contentOf(BACKUP));
        assertThat(found.contentOf(verifiedFolder(open(found, OTHER)).resolve("f")))
                .isEqualTo(Checkpoints.content(1, "f"));
    }

    @Test
    void shouldFindDamageInEachSectorOfABackup() throws IOException {
        SnapshotCopy.copy(disk, take(source, 10, "a").path(), BACKUP, bytes -> {});
        final byte[] whole = disk.contentOf(BACKUP);
        for (int offset = 0; offset < whole.length; offset += SnapshotHead.LENGTH) {
            final byte[] flipped = whole.clone();
            flipped[offset] ^= 1;
            for (final byte[] damaged : List.of(flipped, Arrays.copyOf(whole, offset))) {
                disk.replace(BACKUP, damaged);
                assertThatThrownBy(() -> SnapshotCopy.verify(disk, BACKUP, bytes -> {}), "offset %d", offset)
                        .hasMessageContaining("damaged");
            }
        }
    }
}
