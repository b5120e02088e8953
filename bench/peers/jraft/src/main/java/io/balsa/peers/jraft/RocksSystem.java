package io.balsa.peers.jraft;

import io.balsa.bench.load.CountedLoop;
import io.balsa.bench.load.YcsbMix;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** What Balsa and SOFAJRaft share when they keep the records of YCSB in RocksDB. */
abstract class RocksSystem implements StoreSystem {
    private static final long MIB = 1 << 20;
    private static final int FILL_OUTSTANDING = 256;

    /** Sets the options of both systems. These include each option for speed that Balsa's module sets by default. */
    static Options withSettings(final Options options) {
        return options.setWriteBufferSize(32 * MIB)
                .setMaxWriteBufferNumber(2)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(new LRUCache(128 * MIB))
                        .setFilterPolicy(new BloomFilter(10)))
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setLevelCompactionDynamicLevelBytes(true)
                .setTargetFileSizeBase(16 * MIB)
                .setMaxCompactionBytes(128 * MIB)
                .setMaxOpenFiles(4096)
                .setBytesPerSync(MIB)
                .setAllowFAllocate(false);
    }

    static String titleOf(final String system) {
        RocksDB.loadLibrary();
        return system + " with RocksDB " + RocksDB.rocksdbVersion();
    }

    abstract PeerClient open(PeerSetup setup, YcsbRequests requests);

    @Override
    public final boolean supports(final StoreLoad.Kind kind) {
        return kind.isYcsb() && kind.letter() <= 'c';
    }

    @Override
    public final PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return open(setup, new YcsbRequests(0, 0, commandBytes));
    }

    @Override
    public final PeerClient connect(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        return open(
                setup,
                new YcsbRequests(load.keys(), YcsbMix.firstPercent(load.kind().letter()), valueBytes));
    }

    @Override
    public final void fill(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        try (PeerClient client = connect(setup, valueBytes)) {
            CountedLoop.send(client, load.keys(), FILL_OUTSTANDING);
        }
    }
}
