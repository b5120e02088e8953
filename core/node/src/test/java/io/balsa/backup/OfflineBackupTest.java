package io.balsa.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryType;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.node.NumberLog;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates backups from directories that a node has left in an unusual state. The logs contain only empty entries. */
class OfflineBackupTest {
    private static final long ALL = Long.MAX_VALUE;
    /** Each segment has space for a few hundred entries. */
    private static final LogConfig SIZES = new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);

    private static final int ENTRIES = 2_000;

    private final Disk disk = new FileDisk();

    @TempDir
    private Path folder;

    private Path node;

    @BeforeEach
    void nameDirectory() {
        node = folder.resolve("node-1");
    }

    @Slow
    @Test
    void shouldContainTheEntriesAfterTheSnapshotWhenAnEarlierOneIsDamaged() throws IOException {
        append(node, ENTRIES, 1);
        addSnapshot(node, ENTRIES / 2, node);
        damageFirstSegment();

        assertThat(backUp(ALL).index()).isEqualTo(ENTRIES);
        assertThat(open(node).highestIndex()).isEqualTo(ENTRIES);
    }

    @Test
    void shouldKnowHowManyEntriesAreLostWhenTheLogIsDamaged() throws IOException {
        append(node, ENTRIES, 1);
        damageFirstSegment();

        assertThat(backUp(ALL).index()).isBetween(1L, ENTRIES / 2L);
        assertThat(open(node).highestIndex()).isEqualTo(ENTRIES);
    }

    @Test
    void shouldJoinTheLogsWhenEachIsDamagedInAnotherPlace() throws IOException {
        final Path other = folder.resolve("node-2");
        append(node, ENTRIES, 1);
        append(other, ENTRIES, 1);
        damageFirstSegment();
        damageFirstSegment(other, 12_000);
        assertThat(open(node).lastIndex()).isLessThan(open(other).lastIndex());
        assertThat(open(other).lastIndex()).isLessThan(ENTRIES);

        try (ReplayedState state = open(node, other).replay(() -> new NumberLog(1), ALL, ALL)) {
            assertThat(state.lastIndex()).isEqualTo(ENTRIES);
        }
    }

    @Test
    void shouldUseEntriesThatARepairHasRemoved() throws IOException {
        final Path other = folder.resolve("node-2");
        append(node, ENTRIES, 1);
        append(other, ENTRIES / 2, 1);
        damageFirstSegment();
        try (DataDirectory directory = openDirectory(node)) {
            directory.repairLog(NewestSnapshot.NONE);
        }

        assertThat(open(node, other).lastIndex()).isEqualTo(ENTRIES);
    }

    @Test
    void shouldNotJoinEntriesOfDifferentLeaders() throws IOException {
        final Path other = folder.resolve("node-2");
        append(node, 10, 1);
        append(node, ENTRIES, 3);
        append(other, 10, 1);
        append(other, ENTRIES / 2, 2);
        damageFirstSegment();

        assertThat(open(node, other).lastIndex()).isEqualTo(open(node).lastIndex());
    }

    @Test
    void shouldUseTheLogOfAnotherNodeWhenTheBestOneNoLongerHasAState() {
        final Path other = folder.resolve("node-2");
        append(other, 20, 1);
        addSnapshot(other, 15, node);
        try (DataDirectory directory = openDirectory(node);
                SegmentedLog log = directory.openLog()) {
            log.reset(15, 1);
        }
        append(node, 10, 1);

        try (ReplayedState state = open(node, other).replay(() -> new NumberLog(1), 5, ALL)) {
            assertThat(state.lastIndex()).isEqualTo(5);
            assertThat(leftOut(open(node, other), state))
                    .hasSize(20)
                    .startsWith(6L)
                    .endsWith(25L);
        }
    }

    @Test
    void shouldListTheEntriesAfterDamage() throws IOException {
        append(node, ENTRIES, 1);
        damageFirstSegment();

        try (ReplayedState state = open(node).replay(() -> new NumberLog(1), ALL, ALL)) {
            assertThat(leftOut(open(node), state))
                    .isEqualTo(LongStream.rangeClosed(state.lastIndex() + 2, ENTRIES)
                            .boxed()
                            .toList());
        }
    }

    /** The node has led in term 3, but only the entries of term 2 were committed, by a later leader. */
    @Test
    void shouldNotContinueAReceivedSnapshotWithOtherEntries() {
        final Path leader = folder.resolve("node-2");
        append(leader, 10, 2);
        append(node, 20, 3);
        addSnapshot(leader, 10, node);

        final SnapshotHead head = backUp(ALL);

        assertThat(head.index()).isEqualTo(10);
        assertThat(head.term()).isEqualTo(2);
    }

    @Test
    void shouldRejectATimeWhenTheSnapshotHasNone() {
        append(node, 10, 1);
        addSnapshot(node, 10, node);

        assertThatThrownBy(() -> backUp(1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no write from before the requested time");
        assertThat(folder.resolve("backup")).doesNotExist();
    }

    @Test
    void shouldRejectALogWithoutTheSnapshotBeforeIt() {
        try (DataDirectory directory = openDirectory(node);
                SegmentedLog log = directory.openLog()) {
            log.reset(5, 1);
        }
        append(node, 10, 1);

        assertThatThrownBy(() -> backUp(ALL)).hasMessageContaining("the snapshot that precedes the log is missing");
        assertThat(open(node).highestIndex()).isEqualTo(15);
    }

    @Test
    void shouldTakeNoEntriesFromAWitnessButShowWhatIsMissing() {
        final Path witness = folder.resolve("node-3");
        try (DataDirectory directory = openDirectory(witness)) {
            directory.useAsWitness(true);
        }
        append(node, 10, 1);
        append(witness, 10, 1);
        append(witness, 5, 2);

        final OfflineBackup backup = open(witness, node);

        assertThat(backup.lastIndex()).isEqualTo(10);
        assertThat(backup.lastTerm()).isEqualTo(1);
        assertThat(backup.highestIndex()).isEqualTo(15);
        assertThatThrownBy(() -> open(witness)).hasMessageContaining("a witness stores no data");
    }

    private DataDirectory openDirectory(final Path path) {
        return DataDirectory.open(disk, path, 42, 1, 0x5eed, SIZES);
    }

    private void append(final Path path, final int count, final long term) {
        try (DataDirectory directory = openDirectory(path);
                SegmentedLog log = directory.openLog()) {
            for (int i = 0; i < count; i++) {
                log.append(log.lastIndex() + 1, term, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
            }
            log.force();
        }
    }

    /** Adds a snapshot of one node to the directory of another one, or of the same. */
    private void addSnapshot(final Path from, final long index, final Path to) {
        final Path file = folder.resolve("snapshot");
        open(from).create(() -> new NumberLog(1), index, ALL, file);
        try (DataDirectory directory = openDirectory(to)) {
            SnapshotCopy.adopt(disk, file, to, directory.identity(), Membership.ofVoters(1), bytes -> {});
        }
    }

    private void damageFirstSegment() throws IOException {
        damageFirstSegment(node, 8_000);
    }

    private void damageFirstSegment(final Path path, final int offset) throws IOException {
        final Path segment = disk.list(path.resolve("log")).get(0);
        final byte[] bytes = Files.readAllBytes(segment);
        bytes[offset] ^= 1;
        Files.write(segment, bytes);
    }

    private OfflineBackup open(final Path... paths) {
        return OfflineBackup.of(disk, List.of(paths), bytes -> {});
    }

    private static List<Long> leftOut(final OfflineBackup backup, final ReplayedState state) {
        final List<Long> indexes = new ArrayList<>();
        backup.forEachLeftOut(state, (index, term, type, buffer, offset, length) -> indexes.add(index));
        return indexes;
    }

    private SnapshotHead backUp(final long lastMs) {
        return open(node)
                .create(() -> new NumberLog(1), ALL, lastMs, folder.resolve("backup"))
                .head();
    }
}
