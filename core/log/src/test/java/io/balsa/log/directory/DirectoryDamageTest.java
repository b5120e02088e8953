package io.balsa.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageException;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ReplicaFiles;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flips a byte in every region of every file of a data directory, on the real file system. The node then either finds all its data, or
 * reports which file is damaged.
 */
@Slow
class DirectoryDamageTest {
    /** With {@code -Dbalsa.long=true} every sector is a region of its own. */
    private static final int REGION = Boolean.getBoolean("balsa.long") ? 512 : 4096;

    private static final int STATE_LENGTH = 9_000;

    @TempDir
    private Path folder;

    private final FileDisk disk = new FileDisk();

    /** Everything that a directory contains. */
    private record Content(
            long term, int votedFor, List<LogFixture.Entry> entries, List<Long> marks, long snapshotIndex) {}

    @BeforeEach
    void makeDirectory() throws IOException {
        try (DataDirectory directory = open(whole());
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles peers = directory.state();
            final ReplicaFiles hardState = directory.state();
            hardState.store(3, 2);
            hardState.force();
            LogFixture.append(log, 25, 2, 1000);
            log.force();
            directory.state().writeLoss(50);
            directory.state().writeMembership(7, 1);
            peers.writePeer(2, 24, false);
            peers.writePeer(3, 25, false);
            final SnapshotStore snapshots = snapshots(directory);
            try (SnapshotWriter writer =
                    SnapshotWriter.create(snapshots, snapshots.nextHead(20, 2, Membership.ofVoters(1, 2, 3)))) {
                writer.write(LogFixture.payload(20, 2, STATE_LENGTH), 0, STATE_LENGTH);
                writer.publish();
            }
        }
    }

    @Test
    void shouldHaveAllDataOrNameTheFileWhenAnyByteIsFlipped() throws IOException {
        final Content expected = read(copy(0));
        assertThat(expected.entries()).hasSize(25);
        final Random random = new Random(1);
        int flips = 0;
        int refused = 0;
        for (final Path file : filesOf(whole())) {
            for (long region = 0; region < Files.size(file); region += REGION) {
                flips++;
                final Path damaged = copy(flips).resolve(whole().relativize(file));
                // A record is at the start of a region. After it, any byte may be flipped.
                final int offset = (int) region + (region / REGION % 2 == 0 ? 24 : random.nextInt(REGION / 2));
                flip(damaged, offset);

                try {
                    assertThat(read(folder.resolve("copy-" + flips)))
                            .as("byte %d of %s flipped", offset, damaged)
                            .isEqualTo(expected);
                } catch (final StorageException e) {
                    refused++;
                    assertThat(e).hasMessageContaining(damaged.toString());
                }
            }
        }
        assertThat(refused).as("of %d flips", flips).isBetween(10, flips - 10);
    }

    private static void flip(final Path file, final int offset) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[Math.min(offset, bytes.length - 1)] ^= 0x10;
        Files.write(file, bytes);
    }

    private Content read(final Path path) {
        try (DataDirectory directory = open(path);
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles peers = directory.state();
            final ReplicaFiles hardState = directory.state();
            final SnapshotFile snapshot =
                    Objects.requireNonNull(snapshots(directory).latest());
            SnapshotCopy.verify(disk, snapshot.path(), bytes -> {});
            final Content content = new Content(
                    hardState.term(),
                    hardState.votedFor(),
                    LogFixture.read(log),
                    List.of(
                            directory.state().mustCatchUpTo(),
                            directory.state().membershipIndex(),
                            peers.readPeers(file -> {}).getOrDefault(2, 0L),
                            peers.readPeers(file -> {}).getOrDefault(3, 0L)),
                    snapshot.head().index());
            peers.readPeers(file -> {
                // A node continues without this file, and reports the damage.
                throw new StorageException("a member is forgotten: file=" + file);
            });
            return content;
        }
    }

    private DataDirectory open(final Path path) {
        return DataDirectory.open(disk, path, 7, 1, 0xabc, LogFixture.CONFIG);
    }

    private SnapshotStore snapshots(final DataDirectory directory) {
        return SnapshotStore.open(
                disk,
                directory.path(),
                directory.identity(),
                new SnapshotConfig(4096, 2, 1 << 20),
                SnapshotStore.NO_LOG);
    }

    private Path whole() {
        return folder.resolve("whole");
    }

    private Path copy(final int number) throws IOException {
        final Path copy = folder.resolve("copy-" + number);
        for (final Path file : filesOf(whole())) {
            final Path target = copy.resolve(whole().relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
        return copy;
    }

    private static List<Path> filesOf(final Path directory) throws IOException {
        try (Stream<Path> found = Files.walk(directory)) {
            return found.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
