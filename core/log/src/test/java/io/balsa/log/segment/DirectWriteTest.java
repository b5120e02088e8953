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
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Synced batches bypass the page cache. */
@Slow
class DirectWriteTest {
    private static final LogConfig CONFIG = new LogConfig(512 << 10, 128 << 10);
    private static final int ROUNDS = Boolean.getBoolean("balsa.thorough") ? 60 : 6;

    /** So many entries of 1,000 bytes fill several pages, which are written without a copy. */
    private static final int LARGE = 25;

    private final AtomicInteger directWrites = new AtomicInteger();
    private long durableIndex;

    @TempDir
    Path folder;

    private Disk counted(final Disk disk) {
        return WatchedDisk.ofDirectSyncs(disk, (_, _) -> directWrites.incrementAndGet());
    }

    private SegmentedLog open(final Disk disk, final Path directory) {
        if (!disk.exists(directory)) {
            SegmentedLog.create(disk, directory, IDENTITY, CONFIG);
        }
        return SegmentedLog.open(counted(disk), directory, IDENTITY, CONFIG);
    }

    private NodeStorage storage(final Disk disk) {
        final DataDirectory directory = DataDirectory.open(disk, Path.of("/data"), 7, 1, 1, CONFIG);
        return new NodeStorage(directory, new int[] {1}, SyncPolicy.EVERY_BATCH, () -> 0, () -> {});
    }

    @Test
    void shouldWriteDirectlyOnlyIfTheEarlierEntriesAreDurable() {
        final SimDisk disk = new SimDisk();
        final SegmentedLog log = open(disk, LogFixture.DIRECTORY);
        append(log, 1, 1, 10);
        log.force();
        assertThat(directWrites).hasValue(1);

        append(log, LARGE, 1, 1000);
        log.flush();
        append(log, 1, 1, 10);
        log.force();
        assertThat(directWrites).hasValue(1);

        append(log, LARGE, 1, 1000);
        log.force();
        assertThat(directWrites).hasValue(2);
    }

    @Test
    void shouldUseThePageCacheOnlyWhileAReaderLags() {
        try (NodeStorage storage = storage(counted(new SimDisk()))) {
            final SegmentedLog log = storage.files();
            log.coldReads().loadWith(new BlockLoader(log.segments(), () -> 0, () -> {}));
            final LogCursor cursor = storage.log().newCursor();
            for (int batch = 0; batch < 8; batch++) {
                append(log, LARGE, 1, 1000);
                readAll(cursor, log.lastIndex());
                log.force();
            }
            assertThat(directWrites).as("the memory has served the reader").hasValue(8);

            assertThat(storage.log().tryMap(2, 1, 1, 1, new LogRange())).isOne();
            append(log, LARGE, 1, 1000);
            log.force();
            assertThat(directWrites).hasValue(8);

            for (int batch = 0; batch < 6; batch++) {
                append(log, LARGE, 1, 1000);
                log.force();
            }
            assertThat(directWrites).hasValueGreaterThan(8);
        }
    }

    @Test
    void shouldLeaveTheFilesLaterIfADirectWriteIsRunning() {
        final SegmentedLog[] log = new SegmentedLog[1];
        final List<Boolean> results = new ArrayList<>();
        final Disk disk = WatchedDisk.ofDirectSyncs(
                new SimDisk(),
                (_, _) -> Background.run(() -> results.add(log[0].tryLeaveFiles()))
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join());
        log[0] = open(disk, LogFixture.DIRECTORY);
        append(log[0], 1, 1, 10);
        log[0].wantZeroedSpare();
        log[0].makeSpare(1);
        log[0].force();
        append(log[0], 1, 1, 10);

        log[0].force();

        assertThat(results).containsExactly(false);
        assertThat(log[0].tryLeaveFiles()).isTrue();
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
        final Disk disk = WatchedDisk.ofDirectSyncs(new SimDisk(), (_, _) -> {
            if (directWrites.incrementAndGet() == 1) {
                Background.run(duringWrite[0]).orTimeout(1, TimeUnit.MINUTES).join();
            }
        });
        try (NodeStorage storage = storage(disk)) {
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

    @Test
    void shouldStopWhenADirectWriteFails() {
        final Disk disk = WatchedDisk.ofDirectSyncs(new SimDisk(), (_, _) -> {
            throw new IOException("broken device");
        });
        try (SegmentedLog log = open(disk, LogFixture.DIRECTORY)) {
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
            } catch (final SimDisk.PowerCut _) {
                disk = disk.afterPowerCut(survival, random);
            }
        }
        assertThat(directWrites).hasValueGreaterThan(ROUNDS);
    }

    @Test
    void shouldKeepSyncedEntriesAfterRealPowerCuts() throws Exception {
        try (io.balsa.rig.Disk device = mount(true)) {
            final Path directory = device.path().resolve("log");
            final AtomicInteger stepsLeft = new AtomicInteger();
            final Disk disk = WatchedDisk.of((operation, _) -> {
                if ((operation.equals("write") || operation.equals("force")) && stepsLeft.decrementAndGet() == 0) {
                    device.cutPower();
                }
            });
            for (int seed = 0; seed < ROUNDS; seed++) {
                final Random random = new Random(seed);
                final SegmentedLog log = openAndCheck(disk, directory, seed);
                disk.syncWayTo(directory);
                stepsLeft.set(1 + random.nextInt(600));
                assertThatThrownBy(() -> work(log, random)).isInstanceOf(StorageException.class);
                assertThat(stepsLeft).as("the power cut has ended the work").hasValueLessThanOrEqualTo(0);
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
