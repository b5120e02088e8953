package io.balsa.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * An open instance of RocksDB. It closes when its last user has released it, because a call of a closed instance would crash the process.
 *
 * <p>Threading: any thread.
 */
final class Engine {
    static final System.Logger LOG = System.getLogger("io.balsa.rocksdb");

    private static final int READER_THREADS = 8;

    final Path folder;
    final DatabaseOptions options;
    final RocksDB rocks;
    final ColumnFamilyHandle ofService;
    final ColumnFamilyHandle ofNode;
    final ReadOptions reading;
    final WriteOptions writing;
    final BatchPool batches;
    /** The threads start with the first slow queries. */
    final ExecutorService readers = Executors.newFixedThreadPool(READER_THREADS, daemons("balsa-rocksdb-reader"));

    private final AtomicInteger userCount = new AtomicInteger(1);

    /** Opens or creates the files. The caller is the first user. */
    Engine(final Path folder, final long memoryBytes, final boolean isShared, final Consumer<Options> changes)
            throws IOException {
        DatabaseFiles.loadLibrary();
        this.folder = folder;
        options = new DatabaseOptions(memoryBytes, DiskReserve.bytesOf(folder.toFile()), isShared, changes);
        final List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            rocks = options.open(folder, families);
        } catch (final RocksDBException e) {
            options.close();
            throw new IOException(describe(e), e);
        }
        ofService = families.get(0);
        ofNode = families.get(1);
        reading = newReading();
        writing = new WriteOptions().setDisableWAL(true);
        batches = new BatchPool(memoryBytes / 8);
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
            CloseHelper.closeAll(batches, reading, writing, rocks, options);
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

    /** After a compaction has failed on a full disk, RocksDB accepts writes for a while, and then blocks them without an error. */
    void checkBackground() throws RocksDBException {
        if (rocks.getLongProperty("rocksdb.background-errors") > 0) {
            throw new RocksDBException("a flush or a compaction failed, see the file LOG");
        }
    }

    String describe(final RocksDBException cause) {
        return "RocksDB failed: folder=" + folder + ", cause=" + cause.getMessage();
    }
}
