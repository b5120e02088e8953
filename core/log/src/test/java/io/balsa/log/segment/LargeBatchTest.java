package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.disk.WatchedDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.format.LogConfig;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Batches of many pages, which fill both halves of the append buffer. */
@Slow
class LargeBatchTest {
    private static final LogConfig CONFIG = new LogConfig(512 << 10, 128 << 10);
    private static final int ROUNDS = Boolean.getBoolean("balsa.thorough") ? 60 : 6;

    private static final int LARGE = 17;

    private long durableIndex;

    @TempDir
    Path folder;

    private SegmentedLog open(final Disk disk, final Path directory) {
        if (!disk.exists(directory)) {
            SegmentedLog.create(disk, directory, IDENTITY, CONFIG);
        }
        return SegmentedLog.open(disk, directory, IDENTITY, CONFIG);
    }

    private static void readAll(final LogCursor cursor, final long lastIndex) {
        while (cursor.tryNext(lastIndex)) {
            assertThat(cursor.payloadLength()).isEqualTo(1000);
        }
    }

    @Test
    void shouldHaveEachAppliedEntryInThePageCacheForAnArchive() throws IOException {
        final SimDisk disk = new SimDisk();
        try (SegmentedLog log = open(disk, LogFixture.DIRECTORY)) {
            final CommittedFrames archive = new CommittedFrames(disk, log);
            append(log, LARGE, 1, 1000);
            log.force();
            append(log, 1, 1000);

            readAll(log.newAppenderCursor(), LARGE + 1);

            assertThat(archive.read(LARGE + 1, LARGE + 1)).isNotNull();
        }
    }

    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldKeepSyncedEntriesAfterSimulatedPowerCuts(final Survival survival) {
        SimDisk disk = new SimDisk();
        for (int seed = 0; seed < ROUNDS; seed++) {
            final Random random = new Random(seed);
            final SegmentedLog log = openAndCheck(disk, LogFixture.DIRECTORY, seed);
            disk.cutPowerAfter(1 + random.nextInt(600));
            try {
                work(log, random);
            } catch (final SimDisk.PowerCut e) {
                disk = disk.afterPowerCut(survival, random);
            }
        }
    }

    @Test
    void shouldKeepSyncedEntriesAfterRealPowerCuts() throws Exception {
        try (io.balsa.rig.Disk device = mount()) {
            final Path directory = device.path().resolve("log");
            final AtomicInteger syncsLeft = new AtomicInteger();
            final Disk disk = WatchedDisk.ofForces((operation, file) -> {
                if (syncsLeft.decrementAndGet() == 0) {
                    device.cutPower();
                }
            });
            for (int seed = 0; seed < ROUNDS; seed++) {
                final Random random = new Random(seed);
                final SegmentedLog log = openAndCheck(disk, directory, seed);
                disk.syncWayTo(directory);
                syncsLeft.set(1 + random.nextInt(300));
                assertThatThrownBy(() -> work(log, random)).isInstanceOf(StorageException.class);
                assertThat(syncsLeft).as("the power cut has ended the work").hasValueLessThanOrEqualTo(0);
                CloseHelper.quietClose(log);
                assertThat(device.boot()).as("an unsynced file is lost").isTrue();
            }
        }
    }

    private io.balsa.rig.Disk mount() {
        try {
            return io.balsa.rig.Disk.ext4(folder.resolve("mount"), 64);
        } catch (final IOException e) {
            return abort("cannot mount: " + e.getMessage());
        }
    }

    private SegmentedLog openAndCheck(final Disk disk, final Path directory, final int seed) {
        final SegmentedLog log = open(disk, directory);
        assertThat(log.lastIndex()).as("before seed %d", seed).isGreaterThanOrEqualTo(durableIndex);
        assertThat(LogFixture.read(log)).hasSize((int) (log.lastIndex() - log.baseIndex()));
        return log;
    }

    /** Syncs small and large batches, cuts and reuses files, until the disk fails. */
    private void work(final SegmentedLog log, final Random random) {
        final LogCursor fromFile = log.newCursor();
        while (true) {
            final long firstIndex = log.lastIndex() + 1;
            append(log, 1 + random.nextInt(random.nextBoolean() ? 4 : 90), log.lastTerm() + 1, random.nextInt(2000));
            if (random.nextInt(10) == 0) {
                final long fromIndex = Math.max(log.firstIndex(), log.lastIndex() - random.nextInt(30));
                durableIndex = Math.min(durableIndex, fromIndex - 1);
                log.truncateSuffix(fromIndex);
            }
            log.force();
            durableIndex = log.lastIndex();
            if (firstIndex <= durableIndex && random.nextBoolean()) {
                fromFile.seek(durableIndex);
                assertThat(fromFile.next(durableIndex)).isTrue();
                assertThat(fromFile.term()).isEqualTo(log.lastTerm());
                fromFile.seek(durableIndex);
            }
            log.compactPrefix(Math.max(1, durableIndex - 500));
            log.prepare();
        }
    }
}
