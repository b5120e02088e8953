package io.balsa.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.disk.OwnerOnly;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DbPath;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TablePropertiesCollectorFactory;

/** The settings of RocksDB. They hold native memory, and must outlive the database. */
final class DatabaseOptions implements AutoCloseable {
    private static final long MIB = 1 << 20;

    /** Passing this many takes some milliseconds. Fewer are not worth a compaction; see {@link EmptySpans}. */
    private static final long MANY_TOMBSTONES = 16_384;

    private final LRUCache cache;
    private final BloomFilter filter = new BloomFilter(10);
    private final CheckedOptions options = new CheckedOptions();
    private final ColumnFamilyOptions ofNode;
    private final ColumnFamilyOptions ofService;
    private final DBOptions ofDatabase;

    DatabaseOptions(
            final long memoryBytes, final long reserveBytes, final boolean isShared, final Consumer<Options> changes) {
        // A compaction may rewrite the whole first level. On a small disk, too, that must fit into the reserve.
        final long firstLevelBytes = Math.max(8 * MIB, Math.min(256 * MIB, reserveBytes / 4));
        // One half is the cache. The other half is for two column families with two write buffers each.
        cache = new LRUCache(memoryBytes / 2, -1, false, 0.5);
        options.setWriteBufferSize(memoryBytes / 8)
                .setMaxWriteBufferNumber(2)
                .setTableFormatConfig(tables())
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setLevelCompactionDynamicLevelBytes(true)
                // A compaction needs its input twice on the disk, and a checkpoint keeps that input for a while.
                .setTargetFileSizeBase(firstLevelBytes / 16)
                .setMaxCompactionBytes(firstLevelBytes / 2)
                .setMaxBytesForLevelBase(firstLevelBytes)
                // Without a limit, each start would open all tables.
                .setMaxOpenFiles(4096)
                // A sync of the Raft log must not wait behind a whole table file.
                .setBytesPerSync(MIB)
                .setAllowFAllocate(false)
                // Each checkpoint copies the manifest.
                .setMaxManifestFileSize(MIB)
                .setMaxLogFileSize(4 * MIB)
                .setKeepLogFileNum(3);
        ofNode = new ColumnFamilyOptions(options);
        // A table with many tombstones in a row is compacted without waiting for further writes.
        try (TablePropertiesCollectorFactory collector =
                TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                        2 * MANY_TOMBSTONES, MANY_TOMBSTONES, 0)) {
            options.setTablePropertiesCollectorFactory(isShared ? List.of(collector) : List.of());

            changes.accept(options);
            options.refuseUnsafe(isShared);
        } catch (final Throwable e) {
            close();
            throw e;
        }
        options.resetUnsafe();
        ofService = new ColumnFamilyOptions(options);
        ofDatabase = new DBOptions(options);
    }

    /** Indexes and filters grow with the state. So they live in the cache, in small parts. */
    private BlockBasedTableConfig tables() {
        return new BlockBasedTableConfig()
                // A fixed format lets nodes with different versions of RocksDB read each other's checkpoints.
                .setFormatVersion(6)
                .setBlockCache(cache)
                .setFilterPolicy(filter)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
    }

    /** Opens the database, and adds the column families of the service and of the node to the list. */
    RocksDB open(final Path folder, final List<ColumnFamilyHandle> families) throws IOException, RocksDBException {
        for (final DbPath other : Stream.concat(options.dbPaths().stream(), options.cfPaths().stream())
                .toList()) {
            OwnerOnly.enclose(folderOf(other));
        }
        return RocksDB.open(
                ofDatabase,
                folder.toString(),
                List.of(
                        new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, ofService),
                        new ColumnFamilyDescriptor("balsa".getBytes(US_ASCII), ofNode)),
                families);
    }

    /** RocksDB has no accessor for it. */
    private static Path folderOf(final DbPath other) throws IOException {
        try {
            final Field path = DbPath.class.getDeclaredField("path");
            path.setAccessible(true);
            return (Path) path.get(other);
        } catch (final ReflectiveOperationException e) {
            throw new IOException(
                    "this release of RocksDB hides the folders of dbPaths and cfPaths; remove these options", e);
        }
    }

    static void checkMemory(final long memoryBytes) {
        if (memoryBytes < MIB) {
            throw new IllegalArgumentException(
                    "too little memory for RocksDB: memoryBytes=" + memoryBytes + ", min=" + MIB);
        }
    }

    /** Returns the settings for a table with keys of the service. */
    Options ofTables() {
        return options;
    }

    long nodeBufferBytes() {
        return ofNode.writeBufferSize();
    }

    long writeBufferBytes() {
        return Math.min(ofService.writeBufferSize(), ofNode.writeBufferSize());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(ofDatabase, ofService, ofNode, options, filter, cache);
    }
}
