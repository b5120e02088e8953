package io.balsa.log.shared;

import static io.balsa.log.shared.TestLog.MEMBERS;
import static io.balsa.log.shared.TestLog.SEGMENT_BYTES;
import static io.balsa.log.shared.TestLog.SIZES;
import static io.balsa.log.shared.TestLog.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.log.SyncPolicy;
import io.balsa.log.UnwantedEntries;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.format.LogConfig;
import io.balsa.testing.Thorough;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedLogTest {
    private static final String TEXT = "x".repeat(1_000);
    private static final long LAST_TERM = 500;

    private final SimDisk disk = new SimDisk();

    @Test
    void shouldSyncOnceForAllGroups() {
        try (TestLog log = new TestLog(disk)) {
            log.shared.syncNow();
            final List<Long> reported = new ArrayList<>();
            log.listener = (groupId, sequence) -> reported.add(sequence - groupId);
            final long before = disk.syncCount();

            for (int id = 0; id < 50; id++) {
                final ReplicaStorage group = log.shared.create(id, MEMBERS);
                group.state().store(1, 2);
                append(group.log(), 1, "a");
                group.log().requestSync(id + 7);
            }
            log.cycle();
            log.cycle();
            assertThat(reported).isEmpty();
            log.sync();
            log.cycle();

            assertThat(reported).hasSize(50).containsOnly(7L);
            assertThat(disk.syncCount() - before).isEqualTo(1);
        }
    }

    @Test
    void shouldFreeSegmentsDespiteIdleAndStuckGroups() {
        try (TestLog log = new TestLog(disk)) {
            final ReplicaLog idle = log.shared.create(1, MEMBERS).log();
            final ReplicaLog stuck = log.shared.create(2, MEMBERS).log();
            final ReplicaLog busy = log.shared.create(3, MEMBERS).log();
            final long[] unwanted = new long[3];
            idle.onUnwanted(index -> unwanted[0] = index);
            stuck.onUnwanted(index -> unwanted[1] = index);
            busy.onUnwanted(index -> unwanted[2] = index);
            log.listener = (groupId, sequence) -> busy.compactPrefix(unwanted[2] + 1);
            append(idle, 1, "idle");
            IntStream.range(0, 20).forEach(i -> append(stuck, 1, TEXT));

            for (int i = 0; i < 2_000; i++) {
                append(busy, 1, TEXT);
                busy.requestSync(i + 1);
                log.run(1);
                assertThat(busy.usage().segments()).isLessThan(10);
            }

            assertThat(unwanted[0]).isZero();
            assertThat(unwanted[1]).isPositive();
            log.run(300);
            final long operations = disk.operations();
            log.run(300);
            assertThat(disk.operations()).as("an idle log writes nothing").isEqualTo(operations);
        }
        try (TestLog log = new TestLog(disk)) {
            assertThat(GroupImage.of(log.shared.open(1)).at(1).payload()).isEqualTo("idle");
            assertThat(GroupImage.of(log.shared.open(2)).entries()).hasSize(20);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void shouldAskAFewGroupsAtATimeAndKeepPace(final int entriesPerTick) {
        final int budgetBytes = 4 << 20;
        final LogConfig sizes = new LogConfig(256 << 10, 256 << 10);
        try (TestLog log = new TestLog(disk, TestLog.ROOT, new SharedLogConfig(sizes, SyncPolicy.NEVER, budgetBytes))) {
            final List<ReplicaLog> groups = IntStream.range(0, 500)
                    .mapToObj(id -> log.shared.create(id, MEMBERS).log())
                    .toList();
            final List<ReplicaLog> asked = new ArrayList<>();
            groups.forEach(group -> group.onUnwanted(index -> asked.add(group)));
            int entries = 0;
            int askedCount = 0;
            for (int tick = 0; tick < 1_000; tick++) {
                for (int i = askedCount == 0 ? 20 : entriesPerTick; i > 0; i--) {
                    append(groups.get(entries++ % groups.size()), 1, TEXT);
                }
                log.shared.whenDurable(() -> {});
                log.runFor(Duration.ofMillis(10));

                assertThat(asked).hasSizeLessThan(20);
                assertThat(groups.get(0).usage().segments()).isLessThan(3 * budgetBytes / 2 / sizes.segmentBytes());
                askedCount += asked.size();
                asked.forEach(group -> group.compactPrefix(group.lastIndex() + 1));
                asked.clear();
            }

            assertThat(askedCount).isGreaterThanOrEqualTo(groups.size());
            assertThat(log.shared.files().firstIndex()).isGreaterThan(1);
        }
    }

    @Test
    void shouldCopyTheEntriesOfAGroupWhoseSnapshotIsMuchLonger() {
        try (TestLog log = new TestLog(disk)) {
            final ReplicaLog large = log.shared.create(1, MEMBERS).log();
            final ReplicaLog busy = log.shared.create(2, MEMBERS).log();
            large.onUnwanted(new UnwantedEntries() {
                @Override
                public void onUnwanted(final long index) {
                    throw new AssertionError("the group was asked");
                }

                @Override
                public long costBytes(final long index) {
                    return 1 << 20;
                }
            });
            IntStream.range(0, 20).forEach(i -> append(large, 1, TEXT));

            for (int i = 0; i < 500; i++) {
                append(busy, 1, TEXT);
                busy.compactPrefix(busy.lastIndex() + 1);
                log.run(1);
            }

            assertThat(busy.usage().segments()).isLessThan(10);
        }
    }

    @Test
    void shouldReturnToItsBudgetWhenAGroupCompactsAfterItsEntriesWereCopied() {
        for (int entries = 150; entries <= 450; entries += 50) {
            try (TestLog log = new TestLog(new SimDisk())) {
                final ReplicaLog late = log.shared.create(1, MEMBERS).log();
                final long[] unwanted = {0};
                late.onUnwanted(index -> unwanted[0] = index);
                for (int i = 0; i < entries; i++) {
                    append(late, 1, TEXT);
                    log.run(1);
                }

                for (int i = 0; i < 20; i++) {
                    log.run(20);
                    late.compactPrefix(unwanted[0] + 1);
                }

                assertThat(late.usage().segments()).as("entries=%d", entries).isLessThanOrEqualTo(4);
            }
        }
    }

    @Test
    void shouldVoteOnAFullDiskAndFreeSpaceAfterASnapshot() {
        disk.limitTo(6 * SEGMENT_BYTES);
        try (TestLog log = new TestLog(disk)) {
            final ReplicaStorage group = log.shared.create(2, MEMBERS);
            append(log.shared.create(1, MEMBERS).log(), 1, TEXT);
            for (int i = 0; i < 1_000; i++) {
                if (group.log().canTake(TEXT.length())) {
                    append(group.log(), 1, TEXT);
                }
                log.run(1);
            }
            assertThat(group.log().isFull(TEXT.length())).isTrue();
            assertThat(log.shared.canCreate()).isFalse();
            assertThat(group.log().whyNoRoom()).isNotEmpty();
            group.state().store(2, 3);
            log.run(2);
            assertThat(group.log().isBehind()).isFalse();
        }
        try (TestLog log = new TestLog(disk)) {
            final ReplicaLog group = log.shared.open(2).log();
            group.compactPrefix(group.lastIndex() + 1);
            log.run(100);

            assertThat(group.canTake(TEXT.length())).isTrue();
            assertThat(GroupImage.of(log.shared.open(1)).entries()).hasSize(1);
        }
    }

    @Test
    void shouldHoldVotesBackUntilAFullDiskHasRoom() {
        final List<Long> reported = new ArrayList<>();
        try (TestLog log = new TestLog(disk)) {
            final ReplicaLog group = voteBeyondTheReserve(log, reported).log();
            assertThat(reported).doesNotContain(LAST_TERM);
            assertThat(group.isFull(1)).isTrue();
            assertThat(log.shared.isPending()).as("the loop may sleep").isFalse();
            assertThatThrownBy(log.shared::syncNow).isInstanceOf(StorageException.class);

            disk.heal();
            log.run(100);

            assertThat(reported).contains(LAST_TERM);
            assertThat(group.canTake(TEXT.length())).isTrue();
        }
        try (TestLog log = new TestLog(disk)) {
            assertThat(GroupImage.of(log.shared.open(1)).entries()).hasSize((int) LAST_TERM);
        }
    }

    @Test
    void shouldKeepAllReportedVotesWhenClosedWithoutRoom() {
        final List<Long> reported = new ArrayList<>();
        try (TestLog log = new TestLog(disk)) {
            voteBeyondTheReserve(log, reported);
        }
        try (TestLog log = new TestLog(disk)) {
            assertThat(log.shared.open(1).state().term()).isBetween(reported.get(reported.size() - 1), LAST_TERM - 1);
        }
    }

    private ReplicaStorage voteBeyondTheReserve(final TestLog log, final List<Long> reported) {
        final ReplicaStorage group = log.shared.create(1, MEMBERS);
        log.listener = (groupId, sequence) -> reported.add(sequence);
        disk.leaveRoom(0);
        for (long term = 1; term <= LAST_TERM; term++) {
            group.state().store(term, 2);
            append(group.log(), term, "");
            group.log().requestSync(term);
            log.run(2);
        }
        return group;
    }

    @Test
    void shouldReportNothingAfterAFailedSync() {
        try (TestLog log = new TestLog(disk)) {
            final List<String> reported = new ArrayList<>();
            log.listener = (groupId, sequence) -> reported.add("group");
            log.shared.create(1, MEMBERS).log().requestSync(1);
            log.shared.whenDurable(() -> reported.add("task"));
            disk.failForceOf(".log");

            assertThatThrownBy(() -> log.run(1)).isInstanceOf(StorageException.class);
            log.cycle();

            assertThat(reported).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFreeTheSpaceOfARemovedGroupWithinAnIdleMinute(final boolean restarts) {
        final SharedLogConfig roomy = new SharedLogConfig(SIZES, SyncPolicy.EVERY_BATCH, 1 << 30);
        TestLog log = new TestLog(disk, TestLog.ROOT, roomy);
        final ReplicaLog kept = log.shared.create(1, MEMBERS).log();
        final ReplicaLog removed = log.shared.create(2, MEMBERS).log();
        for (int i = 0; i < 900; i++) {
            append(i % 3 == 0 ? kept : removed, 1, TEXT);
            kept.requestSync(i + 1);
            log.run(2);
        }
        final Path folder = log.directory.layout().logOf(0);
        final int fileCount = disk.list(folder).size();

        log.shared.remove(2, () -> {});
        if (restarts) {
            log.close();
            log = new TestLog(disk, TestLog.ROOT, roomy);
        }
        log.runFor(Duration.ofMinutes(1));

        assertThat(disk.list(folder)).hasSizeLessThanOrEqualTo(fileCount / 3 + 4);
        log.close();
        try (TestLog again = new TestLog(disk)) {
            assertThat(GroupImage.of(again.shared.open(1)).entries()).hasSize(300);
            assertThat(again.shared.removedIds()).containsExactly(2);
        }
    }

    @Test
    void shouldKeepAllTombstonesWithoutReservingRoomForTheirVotes() {
        final int count = 1000;
        try (TestLog log = new TestLog(disk)) {
            for (int id = 0; id < count; id++) {
                final ReplicaStorage group = log.shared.create(id, MEMBERS);
                group.state().store(id + 1L, 2);
                group.log().canTake(TEXT.length());
                append(group.log(), 1, TEXT);
                log.shared.remove(id, () -> {});
                log.run(2);
            }

            assertThat(log.shared.files().firstIndex()).isGreaterThan(count);
            assertThat(disk.list(log.directory.layout().logOf(0)))
                    .allMatch(file -> disk.contentOf(file).length <= SEGMENT_BYTES);
        }
        try (TestLog log = new TestLog(disk)) {
            assertThat(log.shared.removedIds()).hasSize(count);
            for (int id = 0; id < count; id++) {
                assertThat(GroupImage.of(log.shared.create(id, MEMBERS)))
                        .isEqualTo(new GroupImage(id + 1L, 2, 1, 0, 0, 0, 0, List.of(), 0));
            }
        }
    }

    @Test
    void shouldRejectWritesOfARemovedReplica() {
        try (TestLog log = new TestLog(disk)) {
            final ReplicaStorage old = log.shared.create(1, MEMBERS);
            log.shared.remove(1, () -> {});

            assertThatThrownBy(() -> log.shared.create(1, MEMBERS)).hasMessageContaining("in use");
            assertThatThrownBy(() -> append(old.log(), 1, "late")).hasMessageContaining("removed");
            assertThatThrownBy(() -> old.state().store(9, 0)).hasMessageContaining("removed");
        }
    }

    /** A torn write to a reused file can leave a whole old entry inside a new record. */
    @Test
    void shouldNoticeAnEntryOfAnotherRecord() {
        try (TestLog log = new TestLog(disk)) {
            append(log.shared.create(1, MEMBERS).log(), 1, "OLD!");
            append(log.shared.create(2, MEMBERS).log(), 1, "NEW!");
        }
        try (TestLog log = new TestLog(disk)) {
            final Path file = disk.list(log.directory.layout().logOf(0)).get(0);
            final String content = new String(disk.contentOf(file), StandardCharsets.ISO_8859_1);
            final int from = content.indexOf("OLD!") - EntryFrame.HEADER_LENGTH;
            disk.damage(
                    file,
                    content.indexOf("NEW!") - EntryFrame.HEADER_LENGTH,
                    Arrays.copyOfRange(disk.contentOf(file), from, from + EntryFrame.alignedLength(4)));

            assertThatThrownBy(() -> GroupImage.of(log.shared.open(2))).hasMessageContaining("entry 1 of group 2");
        }
        assertThatThrownBy(() -> new TestLog(disk)).hasMessageContaining("storage is damaged");
    }

    @Test
    @Thorough
    void shouldStoreTheLongestEntry(@TempDir final Path root) {
        final SharedLogConfig config = new SharedLogConfig(SIZES, SyncPolicy.NEVER, 0);
        final String longest = "x".repeat(Records.MAX_ENTRY_PAYLOAD);
        try (TestLog log = new TestLog(new FileDisk(), root, config)) {
            append(log.shared.create(1, MEMBERS).log(), 1, longest);
        }
        try (TestLog log = new TestLog(new FileDisk(), root, config)) {
            assertThat(longest.equals(GroupImage.of(log.shared.open(1)).at(1).payload()))
                    .isTrue();
        }
    }

    @Test
    void shouldAllocateNothingPerEntry(@TempDir final Path root) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[64]);
        final LogRange range = new LogRange();
        try (TestLog log = new TestLog(
                new FileDisk(), root, new SharedLogConfig(new LogConfig(4 << 20, 4_096), SyncPolicy.NEVER, 0))) {
            final ReplicaLog[] groups = IntStream.range(0, 50)
                    .mapToObj(id -> log.shared.create(id, MEMBERS).log())
                    .toArray(ReplicaLog[]::new);
            final LogCursor[] cursors =
                    Stream.of(groups).map(ReplicaLog::newCursor).toArray(LogCursor[]::new);
            long leastBytes = Long.MAX_VALUE;
            for (int round = 0; round < 4; round++) {
                final long before = threads.getCurrentThreadAllocatedBytes();
                for (int index = round * 100 + 1; index <= round * 100 + 100; index++) {
                    for (int id = 0; id < groups.length; id++) {
                        cursors[id].next(index - 1);
                        groups[id].append(index, 1, EntryType.COMMAND, payload, 0, payload.capacity());
                        groups[id].map(index, 1, 1, range);
                        groups[id].requestSync(index);
                        groups[id].compactPrefix(index - index % 50);
                    }
                    log.cycle();
                    log.sync();
                }
                leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertThat(leastBytes).isZero();
        }
    }
}
