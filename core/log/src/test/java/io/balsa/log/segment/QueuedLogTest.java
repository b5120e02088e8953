package io.balsa.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.CopyingDisk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.segment.LogFixture.Entry;
import io.balsa.log.state.ReplicaFiles;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A duty cycle appends, cuts, resets and marks at random, also in the middle of each sync. */
class QueuedLogTest {
    private static final int SEEDS = Boolean.getBoolean("balsa.thorough") ? 4 : 1;

    /** What the duty cycle sees after a change. */
    private record View(long mark, long baseIndex, List<Entry> entries) {}

    private static DataDirectory open(final SimDisk disk) {
        return DataDirectory.open(disk, Path.of("/data"), 7, 1, 1, LogFixture.CONFIG);
    }

    /** The short entry fits after the cut. The long one needs a new file. */
    @ParameterizedTest
    @CsvSource({"4000, 100", "2000000, 100000"})
    void shouldWaitWhenACopyOnWriteDiskHasNoRoomToReplaceEntries(final long leftBytes, final int length) {
        final AtomicLong left = new AtomicLong(1 << 30);
        final DataDirectory directory = DataDirectory.open(
                CopyingDisk.of(new SimDisk(), left::get), Path.of("/data"), 7, 1, 1, LogFixture.CONFIG);
        try (NodeStorage storage =
                new NodeStorage(directory, new int[] {1}, SyncPolicy.EVERY_BATCH, () -> 0, () -> {})) {
            LogFixture.append(storage.log(), 8, 1, 1000);
            storage.log().requestSync(1);
            work(storage);
            left.set(leftBytes);

            storage.log().truncateSuffix(2);
            LogFixture.append(storage.log(), 2, length);
            storage.log().requestSync(2);
            work(storage);

            assertThat(storage.isOutOfRoom()).isTrue();
            assertThat(storage.sync().completedSequence()).isOne();
            left.set(1 << 30);
            work(storage);
            assertThat(storage.sync().completedSequence()).isEqualTo(2);
            assertThat(LogFixture.read(storage.files())).containsExactly(new Entry(1, 1000), new Entry(2, length));
        }
    }

    private static void work(final NodeStorage storage) {
        for (int i = 0; i < 100; i++) {
            storage.flush();
            storage.sync().doWork();
            storage.files().prepare();
        }
    }

    /** Each sync stalls, with all its locks, until another thread has completed a duty cycle. */
    @ParameterizedTest
    @EnumSource(SyncPolicy.class)
    void shouldNeverWaitForAStalledSync(final SyncPolicy policy) {
        final ExecutorService dutyCycle = Executors.newSingleThreadExecutor();
        final Set<String> stalled = new HashSet<>();
        try {
            for (int seed = 1; seed <= 3 * SEEDS; seed++) {
                final Run run = new Run(seed, policy);
                run.disk.duringForce(file -> {
                    stalled.add(file.getFileName().toString().replaceAll("\\d", ""));
                    assertThat(dutyCycle.submit(run::cycle)).succeedsWithin(1, TimeUnit.MINUTES);
                });
                run.until(300);
                assertThat(run.sync.failure()).as("seed=%d", seed).isNull();
            }
        } finally {
            dutyCycle.shutdownNow();
        }
        assertThat(stalled).contains(".log", "marker", "catch-up", ".log" + SegmentLayout.UNFINISHED_SUFFIX);
    }

    @Slow
    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldKeepTheOrderOfChangesWhenThePowerIsCutAtAnyOperation(final Survival survival) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            boolean isCut = true;
            for (int operation = 1; isCut; operation++) {
                final Run run = new Run(10 * seed + survival.ordinal(), SyncPolicy.EVERY_BATCH);
                run.disk.duringForce(file -> run.cycle());
                run.disk.cutPowerAfter(operation);
                try {
                    run.until(15 * SEEDS);
                    isCut = false;
                } catch (final PowerCut e) {
                    final View found = read(run.disk.afterPowerCut(survival, new Random(operation)));
                    assertThat(run.allows(found))
                            .as("seed=%d, operation=%d: %s", seed, operation, found)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void shouldFinishAllStepsWhenClosed() {
        for (int seed = 1; seed <= 10; seed++) {
            final Run run = new Run(seed, SyncPolicy.EVERY_BATCH);
            run.until(10);
            for (int i = 0; i < 10; i++) {
                run.change();
            }

            run.log.close();
            run.files.close();

            assertThat(read(run.disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1))))
                    .as("seed=%d", seed)
                    .isEqualTo(run.newest());
        }
    }

    @Test
    void shouldWriteNothingAfterAFailedStep() {
        final Run run = new Run(1, SyncPolicy.EVERY_BATCH);
        run.disk.failForceOf("catch-up");
        run.log.inOrder(() -> run.state.writeLoss(5));
        LogFixture.append(run.log, 1, 10);
        run.log.requestSync(1);

        run.log.close();

        assertThat(run.sync.failure()).hasMessageContaining("catch-up");
        assertThat(run.sync.completedSequence()).isZero();
        assertThat(run.files.lastIndex()).isZero();
    }

    @Test
    void shouldBeBusyUntilItKnowsWhetherTheDiskHasRoom() {
        final Run run = new Run(1, SyncPolicy.EVERY_BATCH);
        final int bytes = 2 * LogConfig.MIN_SEGMENT_BYTES;

        assertThat(run.log.isBusy(bytes)).isTrue();
        run.sync.doWork();
        assertThat(run.log.canTake(bytes)).isTrue();

        run.disk.leaveRoom(0);
        assertThat(run.log.isBusy(4 * bytes)).isTrue();
        assertThat(run.log.isFull(4 * bytes)).isFalse();
        run.sync.doWork();
        assertThat(run.log.isBusy(4 * bytes)).isFalse();
        assertThat(run.log.canTake(4 * bytes)).isFalse();
        assertThat(run.log.isFull(4 * bytes)).isTrue();
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"32,4", "4096,64"})
    void shouldQueueAllThatALeaderHasInFlightIfTheHeapAllows(
            final long heapMegabytes, final int megabytes, @TempDir final Path folder) {
        final int frameBytes = 1 << 20;
        final LogConfig config = new LogConfig((megabytes + 4) << 20, LogConfig.DEFAULT_BUFFER_BYTES);
        try (DataDirectory directory = DataDirectory.open(new FileDisk(), folder, 7, 1, 1, config);
                SegmentedLog files = directory.openLog()) {
            final LogSyncAgent sync = new LogSyncAgent(files, directory.state(), SyncPolicy.NEVER, () -> 1, () -> {});
            final QueuedLog log = new QueuedLog(files, sync, heapMegabytes << 20);
            log.inOrder(() -> {});

            while (log.canTake(frameBytes)) {
                LogFixture.append(log, 1, frameBytes - EntryFrame.alignedLength(0));
            }

            assertThat(log.isFull(frameBytes)).isFalse();
            log.close();
            assertThat(files.lastIndex()).isEqualTo(megabytes);
        }
    }

    private static View read(final SimDisk disk) {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            return new View(directory.state().mustCatchUpTo(), log.baseIndex(), LogFixture.read(log));
        }
    }

    private static final class Run {
        private final SimDisk disk = new SimDisk();
        private final DataDirectory directory = open(disk);
        private final ReplicaFiles state = directory.state();
        private final SegmentedLog files = directory.openLog();

        /** The position of a view is its sequence number, and the term of its new entries. */
        private final List<View> views = new ArrayList<>(List.of(new View(0, 0, List.of())));

        private final LogSyncAgent sync;
        private final QueuedLog log;
        private final Random random;
        private int lastSequence;

        Run(final long seed, final SyncPolicy policy) {
            sync = new LogSyncAgent(files, state, policy, () -> 1, () -> {});
            log = new QueuedLog(files, sync);
            random = new Random(seed);
        }

        View newest() {
            return views.get(views.size() - 1);
        }

        void until(final int sequence) {
            lastSequence = sequence;
            while (sync.completedSequence() < sequence && sync.failure() == null) {
                cycle();
                sync.doWork();
                if (sync.failure() instanceof Error error) {
                    throw error;
                }
                if (random.nextInt(4) == 0) {
                    files.prepare();
                }
            }
        }

        void cycle() {
            final long syncsBefore = disk.syncCount();
            if (views.size() <= lastSequence && random.nextInt(3) == 0) {
                change();
            }
            log.doWork();
            assertThat(LogFixture.map(log, 3, 5000)).isEqualTo(newest().entries());
            assertThat(disk.syncCount()).as("syncs").isEqualTo(syncsBefore);
        }

        void change() {
            final long sequence = views.size();
            final List<Entry> entries = new ArrayList<>(newest().entries());
            final int kind = random.nextInt(8);
            // Add the view first, because the power may fail between two appends.
            views.add(new View(kind == 0 ? sequence : newest().mark(), log.baseIndex(), entries));
            if (kind == 0) {
                log.inOrder(() -> state.writeLoss(sequence));
            } else if (kind == 1 && !entries.isEmpty()) {
                entries.subList(random.nextInt(entries.size()), entries.size()).clear();
                log.truncateSuffix(log.firstIndex() + entries.size());
            } else if (kind == 2 && log.tryReset(log.lastIndex() + 1, sequence)) {
                views.set((int) sequence, new View(newest().mark(), log.baseIndex(), List.of()));
            } else {
                final int length = random.nextInt(3000);
                for (int i = 0; i < 3 && log.canTake(EntryFrame.alignedLength(length)); i++) {
                    LogFixture.append(log, sequence, length);
                    entries.add(new Entry(sequence, length));
                }
            }
            log.requestSync(sequence);
        }

        /** Returns whether a disk shows the last completed view or a later one, apart from entries that were never reported as durable. */
        boolean allows(final View found) {
            final int count = found.entries().size();
            int durableCount = Integer.MAX_VALUE;
            for (final View view : views.subList((int) sync.completedSequence(), views.size())) {
                durableCount = Math.min(durableCount, view.entries().size());
                if (count >= durableCount
                        && count <= view.entries().size()
                        && found.equals(new View(
                                view.mark(), view.baseIndex(), view.entries().subList(0, count)))) {
                    return true;
                }
            }
            return false;
        }
    }
}
