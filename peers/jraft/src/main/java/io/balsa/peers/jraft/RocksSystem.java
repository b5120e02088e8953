package io.balsa.peers.jraft;

import io.balsa.bench.load.YcsbMix;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableLong;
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
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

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
        final int keys = load.keys();
        final MutableLong stored = new MutableLong();
        try (PeerClient client = connect(setup, valueBytes)) {
            long sent = 0;
            long sentNs = System.nanoTime();
            while (stored.get() < keys) {
                while (sent < Math.min(keys, stored.get() + FILL_OUTSTANDING) && client.offer(sent)) {
                    sent++;
                    sentNs = System.nanoTime();
                }
                client.poll(
                        (tag, failure) -> {
                            if (failure != null) {
                                throw notStored(tag, failure);
                            }
                            stored.increment();
                        },
                        MAX_WAIT_NS);
                if (System.nanoTime() - sentNs > PeerSetup.CONNECT_TIMEOUT.toNanos()) {
                    throw notStored(stored.get(), "timed out");
                }
            }
        }
    }

    private static IllegalStateException notStored(final long record, final String cause) {
        return new IllegalStateException("the store cannot be filled: record=" + record + ", cause=" + cause);
    }
}
