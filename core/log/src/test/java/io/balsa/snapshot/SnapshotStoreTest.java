package io.balsa.snapshot;

import static io.balsa.snapshot.SnapshotFixture.CHUNK;
import static io.balsa.snapshot.SnapshotFixture.CONFIG;
import static io.balsa.snapshot.SnapshotFixture.CONTENT_PER_CHUNK;
import static io.balsa.snapshot.SnapshotFixture.DATA;
import static io.balsa.snapshot.SnapshotFixture.DIRECTORY;
import static io.balsa.snapshot.SnapshotFixture.MEMBERSHIP;
import static io.balsa.snapshot.SnapshotFixture.OTHER;
import static io.balsa.snapshot.SnapshotFixture.OWNER;
import static io.balsa.snapshot.SnapshotFixture.TERM;
import static io.balsa.snapshot.SnapshotFixture.open;
import static io.balsa.snapshot.SnapshotFixture.read;
import static io.balsa.snapshot.SnapshotFixture.state;
import static io.balsa.snapshot.SnapshotFixture.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.StoredRecord;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.disk.WatchedDisk;
import io.balsa.testing.Allocation;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotStoreTest {
    private final SimDisk disk = new SimDisk();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 480, 481, 4063, 4064, 4065, 2 * 4064, 2 * 4064 + 1, 100_000})
    void shouldReadTheWrittenStateForLengthsAtAllLimits(final int length) throws IOException {
        final SnapshotFile written = write(open(disk), 5, state(5, length));

        final SnapshotStore again = open(disk);
        assertThat(again.latest()).isEqualTo(written);
        assertThat(read(again, written)).isEqualTo(state(5, length));
        assertThat(written.length()).isEqualTo(disk.contentOf(written.path()).length);
    }

    /** Otherwise a slow node or a backup would have to start again and again. */
    @Test
    void shouldStayReadableWhenNewerSnapshotsReplaceIt(@TempDir final Path folder) throws IOException {
        final SnapshotStore store = SnapshotStore.open(new FileDisk(), folder, OWNER, CONFIG, SnapshotStore.NO_LOG);
        final SnapshotFile large = write(store, 1, state(1, 20_000_000));
        try (SnapshotReader reader = store.newReader(large)) {
            write(store, 2, state(2, 10));
            write(store, 3, state(3, 10));

            assertThat(large.path()).doesNotExist();
            reader.verify();
        }
    }

    @Test
    void shouldBeEmptyWhenNew() {
        assertThat(open(disk).latest()).isNull();
        assertThat(open(disk).latest()).isNull();
    }

    @Test
    void shouldStoreTheHeadForAllKindsOfMemberships() throws IOException {
        final Membership joint = Membership.of(
                        new int[] {1, 2, 3, 9}, new int[] {2, 3, 4, 9}, new int[] {5, 6}, new int[] {4}, true)
                .withWitnesses(9);
        final Membership largest =
                Membership.ofVoters(IntStream.rangeClosed(1, 64).toArray());
        for (final Membership membership :
                new Membership[] {joint, largest, largest.withTwoZones(true), Membership.NONE}) {
            final SimDisk fresh = new SimDisk();
            final SnapshotStore store = open(fresh);
            final SnapshotHead head = store.nextHead(Long.MAX_VALUE, 9, membership);
            try (SnapshotWriter writer = SnapshotWriter.create(store, head)) {
                writer.publish();
            }

            assertThat(open(fresh).latest())
                    .isNotNull()
                    .extracting(SnapshotFile::head)
                    .isEqualTo(head);
        }
    }

    @Test
    void shouldKeepTheConfiguredNumberOfSnapshots() throws IOException {
        final SnapshotStore store = open(disk);
        for (int index = 1; index <= 4; index++) {
            assertThat(write(store, index, state(index, 10)).head().sequence()).isEqualTo(index);
        }

        assertThat(names()).containsExactly(name(3), name(4));
        assertThat(open(disk).latest()).isEqualTo(store.latest());
    }

    /** The file of the failed snapshot has its final name, but it is not known whether this name is durable. */
    @Test
    void shouldKeepTheOldSnapshotsWhenAnotherCouldNotBePublished() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotFile first = write(store, 1, state(1, 10));
        final SnapshotWriter unlucky = SnapshotWriter.create(store, store.nextHead(2, TERM, MEMBERSHIP));
        // The operations are: write the last sector, sync it, rename the file, and sync the directory. The last one
        // fails.
        disk.failOperationAfter(4);
        assertThatThrownBy(unlucky::publish).hasMessageContaining("force failed: file=" + DIRECTORY);
        unlucky.close();
        assertThat(names()).containsExactly(name(1));

        final SnapshotFile third = write(store, 3, state(3, 10));

        assertThat(store.latest()).isEqualTo(third);
        assertThat(store.find(first.id())).isEqualTo(first);
        assertThat(names()).containsExactly(name(1), name(3));
    }

    /** Otherwise each remaining file would use disk space until the node restarts. */
    @Test
    void shouldDeleteFilesThatTheDiskDidNotDeleteEarlier() throws IOException {
        final SnapshotStore store = open(disk);
        write(store, 1, state(1, 10));
        write(store, 2, state(2, 10));
        final SnapshotWriter third = SnapshotWriter.create(store, store.nextHead(3, TERM, MEMBERSHIP));
        // The operations are: write the last sector, sync it, rename the file, sync the directory, rename the oldest
        // file, and delete it.
        // The last one fails.
        disk.failOperationAfter(6);
        assertThatThrownBy(third::publish).hasMessageContaining("delete failed");
        third.close();
        assertThat(disk.list(DIRECTORY)).hasSize(3);

        write(store, 4, state(4, 10));

        assertThat(disk.list(DIRECTORY)).hasSize(2);
        assertThat(names()).containsExactly(name(3), name(4));
    }

    @Test
    void shouldDeleteSurplusSnapshotsWhenOpened() throws IOException {
        final SnapshotConfig more = new SnapshotConfig(CHUNK, 4, 1 << 20);
        final SnapshotStore store = SnapshotStore.open(disk, DATA, OWNER, more, SnapshotStore.NO_LOG);
        for (int index = 1; index <= 4; index++) {
            write(store, index, state(index, 10));
        }

        assertThat(open(disk).oldestIndex()).isEqualTo(3);

        assertThat(names()).containsExactly(name(3), name(4));
    }

    @Test
    void shouldNeedTheLogAfterTheOldestSnapshotWhenAllSnapshotsExist() throws IOException {
        final SnapshotStore store = open(disk);
        assertThat(store.neededAfter()).isZero();
        final SnapshotFile first = write(store, 10, state(1, 10));
        assertThat(store.neededAfter()).isZero();
        final SnapshotFile second = write(store, 20, state(2, 10));
        assertThat(store.neededAfter()).isEqualTo(10);
        assertThat(store.find(first.id())).isEqualTo(first);
        write(store, 30, state(3, 10));

        assertThat(store.neededAfter()).isEqualTo(20);
        assertThat(open(disk).neededAfter()).isEqualTo(20);
        assertThat(open(disk).find(second.id())).isEqualTo(second);
        assertThat(store.find(first.id())).isNull();
    }

    @Test
    void shouldDeleteTheFileWhenAWriterIsClosedEarly() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotFile old = write(store, 1, state(1, 10));
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(2, TERM, MEMBERSHIP))) {
            writer.write(new UnsafeBuffer(new byte[10_000]), 0, 10_000);
            assertThat(names()).hasSize(2);
        }

        assertThat(names()).containsExactly(name(1));
        assertThat(store.latest()).isEqualTo(old);
    }

    /** If no entry was applied in the meantime, the next snapshot has the same name. */
    @Test
    void shouldStartAgainWhenTheDiskDidNotDeleteAnUnfinishedFile() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotWriter unlucky = SnapshotWriter.create(store, store.nextHead(2, TERM, MEMBERSHIP));
        disk.failWriteTo(".unfinished");
        assertThatThrownBy(unlucky::publish).hasMessageContaining("write failed");
        assertThatThrownBy(unlucky::close).hasMessageContaining("delete failed");
        disk.failWriteTo(null);

        final SnapshotFile second = write(store, 2, state(2, 10));

        assertThat(store.latest()).isEqualTo(second);
        assertThat(names()).containsExactly(name(2));
    }

    @Test
    void shouldDiscardASnapshotWhenANewerOneWasPublished() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotFile newer;
        try (SnapshotWriter late = SnapshotWriter.create(store, store.nextHead(2, TERM, MEMBERSHIP))) {
            newer = write(store, 9, state(9, 10));
            assertThat(late.publish()).isEqualTo(newer);
        }

        assertThat(names()).containsExactly(name(9));
        assertThat(store.latest()).isEqualTo(newer);
        assertThatThrownBy(() -> SnapshotWriter.create(store, store.nextHead(9, TERM, MEMBERSHIP)))
                .hasMessageContaining("index=9, newest=");
    }

    @Test
    void shouldRejectCallsAfterAWriterHasFinished() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(2, TERM, MEMBERSHIP));
        writer.publish();

        assertThatThrownBy(() -> writer.write(new UnsafeBuffer(new byte[1]), 0, 1))
                .hasMessageContaining("CLOSED");
        assertThatThrownBy(writer::publish).hasMessageContaining("CLOSED");
        writer.close();
        assertThat(names()).containsExactly(name(2));
    }

    @Slow
    @Test
    void shouldDetectEachChangedByte() throws IOException {
        final SnapshotFile file = write(open(disk), 5, state(5, CONTENT_PER_CHUNK + 700));
        final byte[] whole = disk.contentOf(file.path());
        for (int position = 0; position < whole.length; position++) {
            final byte[] flipped = {(byte) (whole[position] ^ (1 << position % 8))};
            disk.damage(file.path(), position, flipped);
            assertThatThrownBy(() -> read(open(disk), file))
                    .as("byte %d", position)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(file.path().toString());
            disk.damage(file.path(), position, new byte[] {whole[position]});
        }
        assertThat(read(open(disk), file)).isEqualTo(state(5, CONTENT_PER_CHUNK + 700));
    }

    @Test
    void shouldNotOpenWhenTheNewestFileEndsTooEarly() throws IOException {
        final SnapshotFile file = write(open(disk), 5, state(5, 3 * CHUNK));
        final byte[] whole = disk.contentOf(file.path());
        for (int length = 0; length < whole.length; length += 100) {
            final SimDisk cut = new SimDisk();
            open(cut);
            put(cut, file.path(), Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> open(cut))
                    .as("length %d", length)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(file.path().toString())
                    .hasMessageContaining("expected=");
        }
    }

    @Test
    void shouldDetectExchangedChunks() throws IOException {
        final SnapshotFile file = write(open(disk), 5, state(5, 3 * CONTENT_PER_CHUNK));
        final byte[] whole = disk.contentOf(file.path());
        disk.damage(file.path(), 512, Arrays.copyOfRange(whole, 512 + CHUNK, 512 + 2 * CHUNK));

        assertThatThrownBy(() -> read(open(disk), file))
                .hasMessageContaining(
                        "offset=512, expected=part 1 of the snapshot of index 5, term 3, found=chunk 2 of");
    }

    @Test
    void shouldDetectAChunkOfAnotherFileWithTheSameIndex() throws IOException {
        final SnapshotFile file = write(open(disk), 5, state(5, CONTENT_PER_CHUNK));
        final SimDisk otherDisk = new SimDisk();
        final SnapshotFile other = write(open(otherDisk), 5, state(6, CONTENT_PER_CHUNK));
        final byte[] foreign = Arrays.copyOfRange(otherDisk.contentOf(other.path()), 512, 512 + CHUNK);
        disk.damage(file.path(), 512, foreign);

        assertThatThrownBy(() -> read(open(disk), file)).hasMessageContaining("expected=the combined checksum");
    }

    @Test
    void shouldDetectAHeadOfAnotherFileWhenThereAreNoChunks() throws IOException {
        final SnapshotFile file = write(open(disk), 5, state(5, 0));
        final SimDisk otherDisk = new SimDisk();
        final SnapshotFile other = write(open(otherDisk, OTHER), 5, state(5, 0));
        disk.damage(file.path(), 0, Arrays.copyOf(otherDisk.contentOf(other.path()), SnapshotHead.LENGTH));

        assertThatThrownBy(() -> open(disk)).hasMessageContaining("offset=512, expected=the combined checksum");
    }

    @Test
    void shouldUseThePreviousSnapshotWhenTheNewestIsDamagedAndTheLogContinues() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotFile old = write(store, 1, state(1, 10));
        final SnapshotFile newest = write(store, 2, state(2, 10));
        disk.damage(newest.path(), 600, new byte[] {1, 2, 3, 4});

        assertThatThrownBy(() -> SnapshotStore.open(disk, DATA, OWNER, CONFIG, 2))
                .hasMessageContaining("file=" + newest.path() + ", offset=512, expected=part 1");
        assertThat(names()).containsExactly(name(1), name(2));
        final SnapshotStore forced = SnapshotStore.open(disk, DATA, OWNER, CONFIG, 1);

        assertThat(forced.latest()).isEqualTo(old);
        assertThat(forced.damages())
                .singleElement()
                .satisfies(damage -> assertThat(damage).hasMessageContaining("file=" + newest.path() + ", offset=512"));
        assertThat(names()).containsExactly(name(1), name(2).replace(".snapshot", ".damaged"));
        assertThat(open(disk).latest()).isEqualTo(old);
        assertThat(write(forced, 2, state(2, 10)).head().index()).isEqualTo(2);
    }

    @Test
    void shouldNotRenameSnapshotsThatAreInaccessibleOrOfAnotherFormat() throws IOException {
        final SnapshotStore store = open(disk);
        write(store, 1, state(1, 10));
        final SnapshotFile newest = write(store, 2, state(2, 10));
        disk.failReadAfter(1);
        assertThatThrownBy(() -> SnapshotStore.open(disk, DATA, OWNER, CONFIG, 1))
                .hasMessageContaining("snapshot cannot be opened: path=" + newest.path());

        disk.damage(newest.path(), 0, headOfFormat(2, disk.contentOf(newest.path())));
        assertThatThrownBy(() -> SnapshotStore.open(disk, DATA, OWNER, CONFIG, 1))
                .hasMessageContaining("unknown format version");

        assertThat(names()).containsExactly(name(1), name(2));
    }

    @Test
    void shouldUseThePreviousSnapshotWhenTheDiskCannotReadTheNewest() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotFile old = write(store, 1, state(1, 10));
        final SnapshotFile newest = write(store, 2, state(2, 10_000));
        disk.wearOut(newest.path(), 5000);

        final SnapshotStore found = SnapshotStore.open(disk, DATA, OWNER, CONFIG, 1);

        assertThat(found.latest()).isEqualTo(old);
        assertThat(found.damages())
                .singleElement()
                .satisfies(damage -> assertThat(damage)
                        .hasMessageContaining("the disk cannot read it")
                        .hasMessageContaining("file=" + newest.path()));
    }

    @Test
    void shouldRejectSnapshotsOfAnotherClusterFormatOrName() throws IOException {
        final SnapshotFile file = write(open(disk), 5, state(5, 10));
        assertThat(open(disk, OTHER).latest())
                .as("of another node of the cluster")
                .isEqualTo(file);
        assertThatThrownBy(() -> open(disk, new StorageIdentity(8, 1, 1)))
                .hasMessageContaining("snapshot of another cluster: file=" + file.path() + ", expected cluster=8");

        final byte[] whole = disk.contentOf(file.path());
        final Path renamed = DIRECTORY.resolve(name(6));
        put(disk, renamed, whole);
        assertThatThrownBy(() -> open(disk))
                .hasMessageContaining("the snapshot's file name does not match its content: file=" + renamed);
        disk.delete(renamed);

        disk.damage(file.path(), 0, headOfFormat(2, whole));
        assertThatThrownBy(() -> open(disk))
                .hasMessageContaining("unknown format version")
                .hasMessageContaining("found=2");
    }

    private static byte[] headOfFormat(final int version, final byte[] snapshot) {
        final StoredRecord record = new StoredRecord();
        record.copyFrom(new UnsafeBuffer(snapshot), 0);
        record.buffer().putInt(16, version, ByteOrder.LITTLE_ENDIAN);
        record.seal(SnapshotHead.SEALED_LENGTH);
        final byte[] sealed = new byte[512];
        record.bytes().get(sealed);
        return sealed;
    }

    @Test
    void shouldNotReadAfterTheEnd() throws IOException {
        final SnapshotStore store = open(disk);
        try (SnapshotReader reader = store.newReader(write(store, 5, state(5, 10)))) {
            assertThatThrownBy(() -> reader.read(new UnsafeBuffer(new byte[20]), 0, 11))
                    .hasMessageContaining("expected=11 bytes more, found=10");
            assertThatThrownBy(() -> reader.part(3)).hasMessageContaining("number=3, partCount=3");
            assertThatThrownBy(() -> reader.part(-1)).hasMessageContaining("number=-1");
        }
    }

    @Test
    void shouldNotReadWhenClosed() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotReader reader = store.newReader(write(store, 5, state(5, 10)));
        reader.read(new UnsafeBuffer(new byte[20]), 0, 5);
        reader.close();
        reader.close();

        assertThatThrownBy(() -> reader.read(new UnsafeBuffer(new byte[20]), 0, 1))
                .hasMessageContaining("found=0");
        assertThatThrownBy(() -> reader.part(1)).hasMessageContaining("closed");
        assertThatThrownBy(reader::verify).hasMessageContaining("closed");
    }

    @Test
    void shouldDetectDamageAfterTheFileWasOpened() throws IOException {
        final SnapshotStore store = open(disk);
        final SnapshotFile file = write(store, 5, state(5, 10));
        try (SnapshotReader reader = store.newReader(file)) {
            disk.damage(file.path(), 500, new byte[] {1});
            disk.damage(file.path(), 1024 + 500, new byte[] {1});

            assertThatThrownBy(() -> reader.part(0)).hasMessageContaining("offset=0, expected=part 0");
            assertThatThrownBy(() -> reader.part(2)).hasMessageContaining("offset=1024, expected=part 2");
        }
    }

    @Test
    void shouldAllocateNoMemoryPerChunk() throws Exception {
        final UnsafeBuffer piece = new UnsafeBuffer(ByteBuffer.allocateDirect(3_000));
        final SnapshotStore store = open(new HoleDisk());
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(2, TERM, MEMBERSHIP))) {
            assertThat(Allocation.leastBytesPerRound(() -> {
                        for (int i = 0; i < 20_000; i++) {
                            writer.write(piece, 0, piece.capacity());
                        }
                    }))
                    .isZero();
        }
    }

    @Test
    void shouldRejectSettingsOutOfRange() {
        assertThatThrownBy(() -> new SnapshotConfig(CHUNK - 512, 1, 1 << 20)).hasMessageContaining("chunkLength=3584");
        assertThatThrownBy(() -> new SnapshotConfig((256 << 10) + 512, 1, 1 << 30))
                .hasMessageContaining("max=262144");
        assertThatThrownBy(() -> new SnapshotConfig(CHUNK + 1, 1, 1 << 20)).hasMessageContaining("multiple of=512");
        assertThatThrownBy(() -> new SnapshotConfig(CHUNK, 0, 1 << 20)).hasMessageContaining("retainedCount=0");
        assertThatThrownBy(() -> new SnapshotConfig(CHUNK, 1, CHUNK - 1))
                .hasMessageContaining("sendBytesPerSecond=4095");
        assertThat(new SnapshotConfig(CHUNK, 1, CHUNK).retainedCount()).isEqualTo(1);
        assertThat(new SnapshotConfig(256 << 10, 1, 1 << 20).chunkLength()).isEqualTo(256 << 10);
        assertThatThrownBy(() -> new SnapshotHead(OWNER, 1, 0, 1, MEMBERSHIP, CHUNK))
                .hasMessageContaining("index=0");
        assertThatThrownBy(() -> new SnapshotHead(OWNER, 1, 1, 0, MEMBERSHIP, CHUNK))
                .hasMessageContaining("term=0");
    }

    private List<String> names() {
        return disk.list(DIRECTORY).stream()
                .map(path -> path.getFileName().toString())
                .toList();
    }

    private static String name(final int index) {
        return SnapshotNames.name(index, TERM) + ".snapshot";
    }

    private static void put(final SimDisk target, final Path path, final byte[] bytes) throws IOException {
        try (DiskFile file = target.create(path)) {
            file.write(0, ByteBuffer.wrap(bytes));
        }
    }

    /** The thread that starts the node may be interrupted while the node reads a large snapshot. */
    @Test
    void shouldCallNothingDamagedWhenTheThreadIsInterruptedDuringTheStart(@TempDir final Path folder)
            throws IOException {
        final AtomicInteger readsLeft = new AtomicInteger(Integer.MAX_VALUE);
        final Disk files = WatchedDisk.of((operation, file) -> {
            if (operation.equals("read") && readsLeft.decrementAndGet() == 0) {
                Thread.currentThread().interrupt();
            }
        });
        final SnapshotFile written =
                SnapshotFixture.write(SnapshotStore.open(files, folder, OWNER, CONFIG, 0), 10, state(10, 9_000));
        for (int reads = 1; reads < 5; reads++) {
            readsLeft.set(reads);

            assertThatThrownBy(() -> SnapshotStore.open(files, folder, OWNER, CONFIG, 0))
                    .hasMessageContaining("interrupted");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(files.exists(written.path())).isTrue();
        }
    }
}
