package io.balsa.log.shared;

import static io.balsa.log.shared.TestLog.MEMBERS;
import static io.balsa.log.shared.TestLog.SEGMENT_BYTES;
import static io.balsa.log.shared.TestLog.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.log.ReplicaLog;
import io.balsa.log.SyncPolicy;
import io.balsa.log.format.LogConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErasureTest {
    private static final String SECRET = "private-text";
    private static final String TEXT = "x".repeat(1_000);
    private static final int MIB = 1 << 20;
    private static final Path FOLDER = TestLog.ROOT.resolve("loops/0/log");
    private static final SharedLogConfig ROOMY =
            new SharedLogConfig(new LogConfig(MIB, MIB), SyncPolicy.EVERY_BATCH, 8 * MIB);

    private final SimDisk disk = new SimDisk();

    @ParameterizedTest
    @EnumSource
    void shouldEraseARemovedGroupFromAQuietLog(final SyncPolicy policy) {
        try (TestLog log = new TestLog(disk, TestLog.ROOT, new SharedLogConfig(TestLog.SIZES, policy, MIB))) {
            append(log.shared.create(1, MEMBERS).log(), 1, "kept");
            append(log.shared.create(2, MEMBERS).log(), 1, SECRET);
            log.run(2);
            assertThat(filesWithSecret(disk)).isNotEmpty();

            log.shared.remove(2, () -> {});
            log.runFor(Duration.ofSeconds(6));

            assertThat(filesWithSecret(disk)).isEmpty();
            final long operations = disk.operations();
            log.runFor(Duration.ofMinutes(1));
            assertThat(disk.operations()).as("the log is idle again").isEqualTo(operations);
        }
        final List<Path> files = disk.list(FOLDER);
        try (TestLog log = new TestLog(disk)) {
            assertThat(GroupImage.of(log.shared.open(1)).at(1).payload()).isEqualTo("kept");
            assertThat(log.shared.removedIds()).containsExactly(2);
            assertThat(disk.list(FOLDER)).as("the start repeats nothing").isEqualTo(files);
        }
    }

    /** The secret is then only in reused files, in the spare, or in files that wait for their reuse. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEraseEntriesThatWereCompactedBeforeTheRemoval(final boolean isKilled) {
        for (int count = 100; count < 400; count += 13) {
            final SimDisk own = new SimDisk();
            final TestLog log = new TestLog(own);
            final ReplicaLog kept = log.shared.create(1, MEMBERS).log();
            churn(log, log.shared.create(2, MEMBERS).log(), (SECRET + " ").repeat(70), count);
            log.shared.remove(2, () -> {});
            log.runFor(Duration.ZERO);
            // Usual rounds free the segments with the group's last records, before any erasure begins.
            churn(log, kept, TEXT, count - 99);

            if (isKilled) {
                final SimDisk after = own.afterPowerCut(SimDisk.Survival.values()[0], new Random(count));
                try (TestLog _ = new TestLog(after)) {
                    assertThat(filesWithSecret(after)).as("count=%d", count).isEmpty();
                }
            } else {
                log.runFor(Duration.ofSeconds(6));
                assertThat(filesWithSecret(own)).as("count=%d", count).isEmpty();
            }
        }
    }

    @Test
    void shouldEraseTheOldReplicaOfAGroupThatHasJoinedAgain() {
        try (TestLog log = new TestLog(disk)) {
            append(log.shared.create(2, MEMBERS).log(), 1, SECRET);
            log.shared.remove(2, () -> {});
            log.run(4);
            append(log.shared.create(2, MEMBERS).log(), 1, "new");
        }
        assertThat(filesWithSecret(disk)).isNotEmpty();

        try (TestLog log = new TestLog(disk)) {
            assertThat(filesWithSecret(disk)).isEmpty();
            assertThat(GroupImage.of(log.shared.open(2)).at(1).payload()).isEqualTo("new");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFinishAtTheNextStartAfterAPowerCutAtAnyStep(final SimDisk.Survival survival) {
        boolean isCut = true;
        for (int operation = 1; isCut; operation++) {
            final SimDisk own = new SimDisk();
            final TestLog log = new TestLog(own);
            final ReplicaLog kept = log.shared.create(1, MEMBERS).log();
            final ReplicaLog removed = log.shared.create(2, MEMBERS).log();
            for (int i = 0; i < 40; i++) {
                append(kept, 1, TEXT);
                append(removed, 1, SECRET);
                log.run(1);
            }
            log.shared.remove(2, () -> {});
            log.run(2);
            own.cutPowerAfter(operation);
            try {
                log.run(40);
                isCut = false;
            } catch (final SimDisk.PowerCut expected) {
                // The next start follows.
            }

            final SimDisk after = own.afterPowerCut(survival, new Random(operation));
            try (TestLog again = new TestLog(after)) {
                assertThat(filesWithSecret(after)).as("operation=%d", operation).isEmpty();
                assertThat(GroupImage.of(again.shared.open(1)).entries()).hasSize(40);
            }
        }
    }

    @Test
    void shouldServeOnANearlyFullDiskAndEraseWhenItHasRoom() {
        try (TestLog log = new TestLog(disk)) {
            append(log.shared.create(2, MEMBERS).log(), 1, SECRET);
            log.shared.remove(2, () -> {});
        }
        disk.leaveRoom(SEGMENT_BYTES / 2);
        try (TestLog log = new TestLog(disk)) {
            log.run(100);
            assertThat(filesWithSecret(disk)).isNotEmpty();

            disk.heal();
            log.runFor(Duration.ofSeconds(11));

            assertThat(filesWithSecret(disk)).isEmpty();
        }
    }

    @Test
    void shouldShareOneCopyOfALargeLogAmongManyRemovals() {
        final int liveMib = 6;
        final int seconds = 60;
        try (TestLog log = new TestLog(disk, TestLog.ROOT, ROOMY)) {
            final ReplicaLog large = log.shared.create(0, MEMBERS).log();
            for (int i = 0; i < liveMib * 1_000; i++) {
                append(large, 1, TEXT);
                large.requestSync(i + 1);
                log.run(1);
            }
            final long rounds = log.shared.collections();

            IntStream.rangeClosed(1, 10 * seconds).forEach(id -> {
                append(log.shared.create(id, MEMBERS).log(), 1, SECRET);
                log.shared.remove(id, () -> {});
                log.runFor(Duration.ofMillis(100));
            });

            assertThat(log.shared.collections() - rounds).isBetween(1L, (long) seconds / (1 + liveMib));
            log.runFor(Duration.ofSeconds(10 + 3 * liveMib));
            assertThat(filesWithSecret(disk)).isEmpty();
        }
    }

    @Test
    void shouldCopyNoEntryOfABusyLog() {
        try (TestLog log = new TestLog(disk, TestLog.ROOT, ROOMY)) {
            final ReplicaLog busy = log.shared.create(1, MEMBERS).log();
            final long[] unwanted = {0};
            busy.onUnwanted(index -> unwanted[0] = index);
            final int ticks = 2_000;
            for (int tick = 0; tick < ticks; tick++) {
                if (tick == ticks / 4) {
                    append(log.shared.create(2, MEMBERS).log(), 1, SECRET);
                    log.shared.remove(2, () -> {});
                }
                busy.compactPrefix(unwanted[0] + 1);
                append(busy, 1, "x".repeat(40_000));
                busy.requestSync(tick + 1);
                log.runFor(Duration.ofMillis(10));
            }

            assertThat(filesWithSecret(disk)).isEmpty();
            assertThat(log.shared.files().lastIndex())
                    .as("one record for each entry, and some states")
                    .isLessThan(ticks + 60);
        }
    }

    private static void churn(final TestLog log, final ReplicaLog group, final String text, final int count) {
        for (int i = 0; i < count; i++) {
            append(group, 1, text);
            group.compactPrefix(group.lastIndex() + 1);
            log.run(1);
        }
    }

    private static List<Path> filesWithSecret(final SimDisk disk) {
        return disk.list(FOLDER).stream()
                .filter(file -> new String(disk.contentOf(file), StandardCharsets.ISO_8859_1).contains(SECRET))
                .toList();
    }
}
