package io.balsa.log.shared;

import io.balsa.codec.EntryType;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogStore;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LoopStorage;
import io.balsa.log.format.LogConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** A shared log with small segments, whose threads the test runs. */
final class TestLog implements AutoCloseable {
    static final Path ROOT = Path.of("/data");
    static final int SEGMENT_BYTES = 32 << 10;
    static final LogConfig SIZES = new LogConfig(SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);
    static final int[] MEMBERS = {1, 2, 3};

    final HostDirectory directory;
    final SharedLog shared;
    LoopStorage.Listener listener = (groupId, sequence) -> {};
    private long nowNs;
    private long cycleNs = 500_000_000L;

    TestLog(final Disk disk) {
        this(disk, ROOT, new SharedLogConfig(SIZES, SyncPolicy.EVERY_BATCH, 4 * SEGMENT_BYTES));
    }

    TestLog(final Disk disk, final Path root, final SharedLogConfig config) {
        directory =
                HostDirectory.open(new HostLayout(disk, root, new StorageIdentity(7, 1, 99), false, 1), config.log());
        try {
            shared = new SharedLog(directory.layout(), 0, config, () -> nowNs, () -> {});
        } catch (final StorageException e) {
            directory.close();
            throw e;
        }
    }

    void cycle() {
        shared.poll(listener);
        nowNs += cycleNs;
        shared.tick(nowNs);
        shared.flush();
    }

    void sync() {
        shared.sync().doWork();
        if (shared.sync().failure() != null) {
            LangUtil.rethrowUnchecked(shared.sync().failure());
        }
    }

    void background() {
        shared.files().prepare();
        ((FolderCleaner) shared.cleaner()).doWork();
    }

    void run(final int cycles) {
        for (int i = 0; i < cycles; i++) {
            cycle();
            sync();
            background();
        }
    }

    /** Runs with cycles of the length of a tick from now on. */
    void runFor(final Duration time) {
        cycleNs = 10_000_000L;
        run((int) (time.toNanos() / cycleNs));
    }

    static void append(final LogStore log, final long term, final String payload) {
        final byte[] bytes = payload.getBytes(StandardCharsets.US_ASCII);
        log.append(log.lastIndex() + 1, term, EntryType.COMMAND, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Override
    public void close() {
        try (directory) {
            shared.close();
        }
    }
}
