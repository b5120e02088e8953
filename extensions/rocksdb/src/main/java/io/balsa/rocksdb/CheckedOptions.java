package io.balsa.rocksdb;

import org.rocksdb.AbstractComparator;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.CompactionStyle;
import org.rocksdb.Options;
import org.rocksdb.PlainTableConfig;
import org.rocksdb.RocksMemEnv;
import org.rocksdb.SkipListMemTableConfig;

/**
 * The options that a service may change. An unsafe option is reset if it affects only speed or recovery. It is refused if it changes what is
 * stored, or where. The overrides record the options that have no getter.
 */
final class CheckedOptions extends Options {
    private boolean hasComparator;
    private boolean hasPrefixes;

    @Override
    public Options setComparator(final BuiltinComparator comparator) {
        hasComparator = comparator != BuiltinComparator.BYTEWISE_COMPARATOR;
        return super.setComparator(comparator);
    }

    @Override
    public Options setComparator(final AbstractComparator comparator) {
        hasComparator = true;
        return super.setComparator(comparator);
    }

    @Override
    public Options useFixedLengthPrefixExtractor(final int length) {
        hasPrefixes = true;
        return super.useFixedLengthPrefixExtractor(length);
    }

    @Override
    public Options useCappedPrefixExtractor(final int length) {
        hasPrefixes = true;
        return super.useCappedPrefixExtractor(length);
    }

    /** @throws IllegalArgumentException with the name of the first unsafe option */
    void refuseUnsafe(final boolean isShared) {
        refuse(hasComparator, "comparator", "scans and splits sort keys as unsigned bytes");
        refuse(compactionFilter() != null, "compactionFilter", "each replica would drop other keys");
        refuse(compactionFilterFactory() != null, "compactionFilterFactory", "each replica would drop other keys");
        refuse(compactionStyle() == CompactionStyle.FIFO, "compactionStyle", "FIFO drops old keys");
        refuse(
                compactionStyle() == CompactionStyle.NONE && !disableAutoCompactions(),
                "compactionStyle",
                "NONE blocks all writes after some flushes");
        refuse(rowCache() != null, "rowCache", "RocksDB then cannot delete a range of keys");
        refuse(getEnv() instanceof RocksMemEnv, "env", "a snapshot needs real files");
        refuse(!isShared && !dbPaths().isEmpty(), "dbPaths", "a snapshot links the files of one folder");
        refuse(!isShared && !cfPaths().isEmpty(), "cfPaths", "a snapshot links the files of one folder");
        refuse(
                tableFormatConfig() instanceof PlainTableConfig plain
                        && (isShared || hasPrefixes || plain.keySize() != 0),
                "tableFormatConfig",
                "this plain table cannot scan or delete every range of keys");
    }

    private static void refuse(final boolean isSet, final String option, final String reason) {
        if (isSet) {
            throw new IllegalArgumentException(
                    "an option of RocksDB is not supported, because " + reason + ": option=" + option + "; remove it");
        }
    }

    void resetUnsafe() {
        // After a crash, both column families must be at the end of the same batch, and a lost file must be an error.
        setAtomicFlush(true)
                .setParanoidChecks(true)
                .setBestEffortsRecovery(false)
                .setMaxBgErrorResumeCount(0);
        setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setErrorIfExists(false)
                .setAvoidFlushDuringShutdown(true);
        // Checkpoints need each full write buffer to be flushed at once.
        setMinWriteBufferNumberToMerge(1).setExperimentalMempurgeThreshold(0);
        // Snapshots and slow queries need views that never change.
        setInplaceUpdateSupport(false).setUnorderedWrite(false).setMinTombstonesForRangeConversion(0);
        // The write-ahead log is off. These options would reject the writes, or leave files that a restore does not
        // expect.
        setRecycleLogFileNum(0).setWalDir("").setWalTtlSeconds(0).setWalSizeLimitMB(0);
        // A write to a mapped file crashes the process if the file has no space.
        setAllowMmapWrites(false);
        // With this third column family, RocksDB hangs when it opens a checkpoint.
        setPersistStatsToDisk(false);
        // A hashed write buffer does not find keys that are shorter than their prefix.
        if (!(memTableConfig() instanceof SkipListMemTableConfig)) {
            setMemTableConfig(new SkipListMemTableConfig());
        }
    }
}
