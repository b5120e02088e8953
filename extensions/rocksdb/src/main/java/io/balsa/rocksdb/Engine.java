package io.balsa.rocksdb;

import io.balsa.disk.OwnerOnly;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An open instance of RocksDB. It closes when its last user has released it, because a call of a closed instance would crash the process.
 *
 * <p>After a flush has found no room, RocksDB rejects all writes. It checks the disk every five seconds, and resumes by itself when a write
 * buffer fits. After any other error, it rejects writes for good.
 *
 * <p>Threading: any thread.
 */
final class Engine {
    static final System.Logger LOG = Logs.named("io.balsa.rocksdb");

    static final long POLL_NS = 1_000_000;

    private static final int READER_THREADS = 8;
    /** How long a write waits for a flush that has not begun. */
    private static final int FLUSH_START_POLLS = 1_000;

    /** A call of RocksDB that writes all or nothing. */
    @FunctionalInterface
    interface Write {
        void run(WriteOptions options) throws RocksDBException;
    }

    final Path folder;
    final long memoryBytes;
    final DatabaseOptions options;
    final RocksDB rocks;
    final ColumnFamilyHandle ofService;
    final ColumnFamilyHandle ofNode;
    final ReadOptions reading;
    /** The threads start with the first slow queries. */
    final ExecutorService readers = Executors.newFixedThreadPool(READER_THREADS, daemons("balsa-rocksdb-reader"));

    private final AtomicInteger userCount = new AtomicInteger(1);
    private final AtomicLong uncheckedBytes = new AtomicLong();
    private final long bytesPerCheck;
    private final WriteOptions atOnce;
    private final WriteOptions throttled;
    /** Whether the last write was given up, because it waited for compactions that fail. */
    private volatile boolean isStuck;

    private volatile boolean lacksRoom;

    /** Opens or creates the files. The caller is the first user. */
    Engine(final Path folder, final long memoryBytes, final boolean isShared, final Consumer<Options> changes)
            throws IOException {
        DatabaseFiles.loadLibrary();
        this.folder = OwnerOnly.enclose(folder);
        this.memoryBytes = memoryBytes;
        options = new DatabaseOptions(memoryBytes, DiskReserve.bytesOf(folder.toFile()), isShared, changes);
        final List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            rocks = options.open(folder, families);
        } catch (final RocksDBException e) {
            options.close();
            throw new IOException(describe(e), e);
        } catch (final IOException e) {
            options.close();
            throw e;
        }
        ofService = families.get(0);
        ofNode = families.get(1);
        reading = newReading();
        bytesPerCheck = options.writeBufferBytes() / 16;
        atOnce = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
        throttled = new WriteOptions().setDisableWAL(true);
    }

    /**
     * Returns options for reading keys of the service. With a prefix extractor, a scan would otherwise skip the tables that lack the prefix of
     * its first key, and a hash index would not find short keys.
     */
    static ReadOptions newReading() {
        return new ReadOptions().setTotalOrderSeek(true);
    }

    static ThreadFactory daemons(final String name) {
        return task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Adds a user. The caller must be one. */
    Engine retain() {
        userCount.incrementAndGet();
        return this;
    }

    /** @param flushes whether the last user flushes, which makes the next start faster */
    void release(final boolean flushes) {
        if (userCount.decrementAndGet() > 0) {
            return;
        }
        readers.shutdown();
        try {
            if (flushes) {
                flush(true);
            }
        } catch (final RocksDBException e) {
            LOG.log(System.Logger.Level.WARNING, describe(e));
        } finally {
            CloseHelper.closeAll(reading, atOnce, throttled, rocks, options);
        }
    }

    void flush(final boolean waits) throws RocksDBException {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(waits).setAllowWriteStall(true)) {
            rocks.flush(flush, List.of(ofService, ofNode));
        }
    }

    /** Returns the index at which a state would be after a crash. */
    long flushedIndex(final KeySpace keys) throws RocksDBException {
        try (ReadOptions onlyFiles = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER)) {
            final byte[] head = rocks.get(ofNode, onlyFiles, keys.first());
            return head == null ? 0 : ByteBuffer.wrap(head).getLong();
        }
    }

    /**
     * Waits for a flush if the next write buffer is nearly full, too. RocksDB would soon reject a write with an exception, and a
     * write must not allocate.
     *
     * @param bytes upper limit of what the caller writes next
     */
    void awaitBuffer(final long bytes) throws RocksDBException {
        if (uncheckedBytes.getAndAdd(bytes) < bytesPerCheck) {
            return;
        }
        uncheckedBytes.set(bytes);
        for (int polls = 0; !lacksRoom && isAboutToStall(); polls++) {
            // A flush that has failed does not run again until the disk has room.
            if (polls >= FLUSH_START_POLLS && rocks.getLongProperty("rocksdb.num-running-flushes") == 0) {
                return;
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private boolean isAboutToStall() throws RocksDBException {
        return rocks.getLongProperty(ofNode, "rocksdb.num-immutable-mem-table") > 0
                && (isNearlyFull(ofService, options.ofTables().writeBufferSize())
                        || isNearlyFull(ofNode, options.nodeBufferBytes()));
    }

    private boolean isNearlyFull(final ColumnFamilyHandle family, final long bufferBytes) throws RocksDBException {
        return rocks.getLongProperty(family, "rocksdb.cur-size-active-mem-table") > bufferBytes / 4 * 3;
    }

    boolean lacksRoom() {
        return lacksRoom;
    }

    /** Runs a write. It can be repeated after an error that {@link #isNoRoom}. */
    void write(final Write write) throws RocksDBException {
        try {
            if (!tryWrite(write)) {
                writeAfterStall(write);
            }
        } catch (final RocksDBException e) {
            if (isNoRoom(e) && !lacksRoom) {
                lacksRoom = true;
                LOG.log(System.Logger.Level.WARNING, describe(e) + "; free some space, and the replicas continue");
            }
            throw e;
        }
        if (lacksRoom) {
            lacksRoom = false;
            isStuck = false;
            LOG.log(System.Logger.Level.INFO, "RocksDB has room again: folder=" + folder);
        }
    }

    /** Runs a write, unless it would have to wait. */
    boolean tryWrite(final Write write) throws RocksDBException {
        try {
            write.run(atOnce);
            return true;
        } catch (final RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw e;
            }
            return false;
        }
    }

    /** Waits outside RocksDB. If the awaited flush or compaction finds no room, RocksDB would block the write, and its own recovery, too. */
    private void writeAfterStall(final Write write) throws RocksDBException {
        final long errorCount = errorCount();
        while (rocks.getLongProperty("rocksdb.is-write-stopped") > 0) {
            LockSupport.parkNanos(POLL_NS);
            final boolean hasFailed = isStuck || errorCount() > errorCount;
            if (tryWrite(write)) {
                return;
            }
            if (hasFailed) {
                // Any other cause would have made the write throw.
                isStuck = true;
                throw noRoom("a compaction has no room");
            }
        }
        if (!tryWrite(write)) {
            write.run(throttled);
        }
    }

    private long errorCount() throws RocksDBException {
        return rocks.getLongProperty("rocksdb.background-errors");
    }

    /** Throws the error for which RocksDB rejects writes now, if there is one. */
    void checkBackground() throws RocksDBException {
        if (errorCount() > 0) {
            try (WriteBatch empty = new WriteBatch()) {
                tryWrite(options -> rocks.write(options, empty));
            }
        }
    }

    static RocksDBException noRoom(final String message) {
        return new RocksDBException(message, new Status(Status.Code.IOError, Status.SubCode.NoSpace, message));
    }

    static boolean isNoRoom(final @Nullable Throwable error) {
        return error instanceof RocksDBException e
                && e.getStatus() != null
                && e.getStatus().getSubCode() == Status.SubCode.NoSpace;
    }

    String describe(final Exception cause) {
        return "RocksDB failed: folder=" + folder + ", cause=" + cause.getMessage();
    }
}
