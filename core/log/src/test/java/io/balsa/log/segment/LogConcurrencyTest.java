package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.CONFIG;
import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.payload;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.format.LogConfig;
import io.balsa.rig.Background;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Appends, cuts, compacts, syncs, prepares and reads at the same time, each on its own thread. */
class LogConcurrencyTest {
    private static final int ENTRIES = 20_000;
    private static final int CUT_EVERY = 1000;

    /** For a short segment, the offset index has one offset; for a longer one, eight. */
    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {LogConfig.MIN_SEGMENT_BYTES, 256 * 1024})
    void shouldReadTheAppendedEntriesWhenOtherThreadsSyncAndRead(final int segmentBytes, @TempDir final Path folder) {
        final FileDisk disk = new FileDisk();
        final LogConfig few = new LogConfig(segmentBytes, CONFIG.bufferBytes(), LogConfig.MIN_MAPPED_SEGMENTS);
        SegmentedLog.create(disk, folder, IDENTITY, few);
        try (SegmentedLog log = SegmentedLog.open(disk, folder, IDENTITY, few)) {
            final AtomicLong committed = new AtomicLong();
            final AtomicLong read = new AtomicLong();
            final LogRange range = new LogRange();
            final AtomicBoolean done = new AtomicBoolean();
            final CompletableFuture<Void> sync = Background.run(() -> {
                while (!done.get()) {
                    log.force();
                }
            });
            final CompletableFuture<Void> preparer = Background.run(() -> {
                while (!done.get()) {
                    log.prepare();
                }
            });
            final CompletableFuture<Long> reader = Background.supply(() -> readCommitted(log, committed, read));

            long nextCut = CUT_EVERY;
            while (committed.get() < ENTRIES) {
                final int length = 10 + (int) (log.lastIndex() % 300);
                append(log, 1 + log.lastIndex() / 100, length);
                if (log.lastIndex() == nextCut) {
                    log.truncateSuffix(log.lastIndex() - 50);
                    nextCut += CUT_EVERY;
                }
                if (log.lastIndex() - 60 > committed.get()) {
                    committed.set(log.lastIndex() - 60);
                }
                // Compact only entries that the reader has passed, as after a snapshot of applied entries.
                log.compactPrefix(Math.max(1, read.get() - 100));
                log.map(log.firstIndex() + log.lastIndex() % (log.lastIndex() - log.baseIndex()), 1, 1, range);
            }

            assertThat(Spin.join(reader)).isEqualTo(ENTRIES);
            done.set(true);
            Spin.join(sync);
            Spin.join(preparer);
            assertThat(log.firstIndex()).as("compacted meanwhile").isGreaterThan(ENTRIES / 2);
            assertThat(read(log)).hasSize((int) (log.lastIndex() - log.baseIndex()));
        }
    }

    /** The next segment has the number of one that is being deleted. */
    @Test
    void shouldKeepTheNextSegmentWhenItIsCreatedDuringACut() throws InterruptedException {
        final SimDisk disk = new SimDisk();
        final List<Thread> agents = new ArrayList<>();
        final AtomicReference<Runnable> beforeDelete = new AtomicReference<>(() -> {});
        final SegmentedLog log = newLog(watched(disk, beforeDelete));
        append(log, 40, 1, 1000);
        log.force();
        beforeDelete.set(() -> agents.add(begin(log::prepare)));

        log.truncateSuffix(7);

        beforeDelete.set(() -> {});
        for (final Thread agent : agents) {
            agent.join();
        }
        append(log, 14, 2, 1000);
        log.force();
        try (SegmentedLog found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)))) {
            assertThat(read(found)).hasSize(20);
        }
    }

    @Test
    void shouldCreateNoSegmentAfterAnEmptyOneWhenTheLogIsReset() throws InterruptedException {
        final SimDisk disk = new SimDisk();
        final List<Thread> appenders = new ArrayList<>();
        final SegmentedLog log = newLog(disk);
        append(log, 9, 1, 1000);
        disk.duringForce(file -> {
            disk.duringForce(null);
            // It waits for this sync to end.
            appenders.add(begin(() -> log.reset(60, 4)));
            log.prepare();
        });

        log.force();

        appenders.get(0).join();
        try (SegmentedLog found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)))) {
            assertThat(found.lastIndex()).isEqualTo(60);
        }
        append(log, 14, 5, 1000);
        log.force();
        try (SegmentedLog found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)))) {
            assertThat(read(found)).hasSize(14);
        }
    }

    /** Starts an action on another thread. Returns when the action is complete or waits for this thread. */
    private static Thread begin(final Runnable work) {
        final Thread thread = new Thread(work);
        thread.start();
        Spin.until(() -> thread.getState() != Thread.State.RUNNABLE);
        return thread;
    }

    private static Disk watched(final SimDisk disk, final AtomicReference<Runnable> beforeDelete) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("delete")) {
                        Objects.requireNonNull(beforeDelete.get()).run();
                    }
                    return method.invoke(disk, arguments);
                });
    }

    private static long readCommitted(final SegmentedLog log, final AtomicLong committed, final AtomicLong read) {
        final LogCursor cursor = log.newCursor();
        cursor.seek(1);
        long index = 0;
        while (index < ENTRIES) {
            while (index < ENTRIES && cursor.next(committed.get())) {
                index = cursor.index();
                read.set(index);
                final int length = cursor.payloadLength();
                final byte[] found = new byte[length];
                cursor.buffer().getBytes(cursor.payloadOffset(), found);
                assertThat(found)
                        .isEqualTo(payload(index, cursor.term(), length).byteArray());
            }
            Thread.onSpinWait();
        }
        return index;
    }
}
