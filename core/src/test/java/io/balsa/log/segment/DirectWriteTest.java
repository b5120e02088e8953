package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.disk.WatchedDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.format.LogConfig;
import io.balsa.rig.Background;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large batches bypass the page cache. */
class DirectWriteTest {
    private static final LogConfig CONFIG = new LogConfig(512 << 10, 128 << 10);
    private static final int ROUNDS = Boolean.getBoolean("balsa.thorough") ? 60 : 6;

    /** So many entries of 1,000 bytes are written directly. */
    private static final int LARGE = AppendBuffer.LEAST_DIRECT_BYTES / 1000 + 1;

    private final AtomicInteger directWrites = new AtomicInteger();
    private long durableIndex;

    @TempDir
    Path folder;

    private Disk counted(final Disk disk) {
        return WatchedDisk.ofDirectWrites(disk, (operation, file) -> directWrites.incrementAndGet());
    }

    private SegmentedLog open(final Disk disk, final Path directory) {
        if (!disk.exists(directory)) {
            SegmentedLog.create(disk, directory, IDENTITY, CONFIG);
        }
        return SegmentedLog.open(counted(disk), directory, IDENTITY, CONFIG);
    }

    @Test
    void shouldWriteDirectlyOnlyALargeBatchThatIsSynced() {
        try (SegmentedLog log = open(new SimDisk(), LogFixture.DIRECTORY)) {
            append(log, LARGE - 2, 1, 1000);
            log.force();
            append(log, LARGE, 1, 1000);
            log.flush();
            assertThat(directWrites).hasValue(0);

            append(log, LARGE, 1, 1000);
            log.force();
            assertThat(directWrites).hasValue(1);
        }
    }

    @Test
    void shouldUseThePageCacheOnlyWhileAReaderLags() {
        try (SegmentedLog log = open(new SimDisk(), LogFixture.DIRECTORY)) {
            final LogCursor cursor = log.newAppenderCursor();
            for (int batch = 0; batch < 10; batch++) {
                append(log, LARGE, 1, 1000);
                readAll(cursor, log.lastIndex());
                log.force();
            }
            assertThat(directWrites).as("the memory has served the reader").hasValue(10);

            append(log, LARGE, 1, 1000);
            log.map(1, 1, 1, new LogRange());
            log.force();
            assertThat(directWrites).hasValue(10);

            append(log, 2 * LARGE, 1, 1000);
            log.force();
            assertThat(directWrites).hasValueGreaterThan(10);
        }
    }

    private static void readAll(final LogCursor cursor, final long lastIndex) {
        while (cursor.tryNext(lastIndex)) {
            assertThat(cursor.payloadLength()).isEqualTo(1000);
        }
    }

    /** The appender fills both halves of the memory, and more than the segment. */
    @Test
    void shouldAppendAndReadWhileADirectWriteStalls() {
        final Runnable[] duringWrite = new Runnable[1];
        final Disk disk = WatchedDisk.ofDirectWrites(new SimDisk(), (operation, file) -> {
            if (directWrites.incrementAndGet() == 1) {
                Background.run(duringWrite[0]).orTimeout(1, TimeUnit.MINUTES).join();
            }
        });
        final DataDirectory directory = DataDirectory.open(disk, Path.of("/data"), 7, 1, 1, CONFIG);
        try (NodeStorage storage =
                new NodeStorage(directory, new int[] {1}, SyncPolicy.EVERY_BATCH, () -> 0, () -> {})) {
            duringWrite[0] = () -> {
                append(storage.log(), 600, 1, 1000);
                storage.log().requestSync(2);
                readAll(storage.log().newCursor(), LARGE + 600);
                assertThat(LogFixture.map(storage.log(), 7, 1 << 20)).hasSize(LARGE + 600);
            };
            append(storage.log(), LARGE, 1, 1000);
            storage.log().requestSync(1);

            for (int cycle = 0; cycle < 100; cycle++) {
                storage.flush();
                storage.sync().doWork();
            }

            assertThat(storage.sync().failure()).isNull();
            assertThat(storage.sync().completedSequence()).isEqualTo(2);
            assertThat(LogFixture.read(storage.files())).hasSize(LARGE + 600);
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
            assertThat(directWrites).hasValue(0);
        }
    }

    private Disk failingAfter(final int writeCount) {
        return WatchedDisk.ofDirectWrites(new SimDisk(), (operation, file) -> {
            if (directWrites.get() > writeCount) {
                throw new IOException("broken device");
            }
        });
    }

    @Test
    void shouldUseThePageCacheWhenTheFirstDirectWriteIsRefused() {
        try (SegmentedLog log = open(failingAfter(0), LogFixture.DIRECTORY)) {
            for (int batch = 0; batch < 2; batch++) {
                append(log, 3 * LARGE, 1, 1000);
                log.force();
            }

            assertThat(LogFixture.read(log)).hasSize(6 * LARGE);
            assertThat(directWrites).hasValue(1);
        }
    }

    @Test
    void shouldStopWhenALaterDirectWriteFails() {
        try (SegmentedLog log = open(failingAfter(1), LogFixture.DIRECTORY)) {
            append(log, LARGE, 1, 1000);
            log.force();
            append(log, LARGE, 1, 1000);

            assertThat(LogFixture.messageOf(log::force)).contains("broken device");
            assertThat(log.isUsable()).isFalse();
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
        assertThat(directWrites).hasValueGreaterThan(ROUNDS);
    }

    @Test
    void shouldKeepSyncedEntriesAfterRealPowerCuts() throws Exception {
        try (io.balsa.rig.Disk device = mount(true)) {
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
        assertThat(directWrites).hasValueGreaterThan(ROUNDS);
    }

    @Test
    void shouldUseThePageCacheOnAnotherFileSystem() throws IOException {
        try (io.balsa.rig.Disk device = mount(false);
                SegmentedLog log = open(new FileDisk(), device.path().resolve("log"))) {
            append(log, LARGE, 1, 1000);
            log.force();

            assertThat(LogFixture.read(log)).hasSize(LARGE);
            assertThat(directWrites).hasValue(0);
        }
    }

    private io.balsa.rig.Disk mount(final boolean isExt4) {
        final Path path = folder.resolve("mount");
        try {
            return isExt4 ? io.balsa.rig.Disk.ext4(path, 64) : io.balsa.rig.Disk.inMemory(path, 8);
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
                // This also fills the page cache with pages that later direct writes must replace.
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
