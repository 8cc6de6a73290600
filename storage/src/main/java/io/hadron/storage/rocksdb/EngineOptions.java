package io.hadron.storage.rocksdb;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.files.DirectIo;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.WALRecoveryMode;

/**
 * The options of the database. Four must not change: the recovery mode, atomic flushes, no manual
 * flush of the write-ahead log, and no listeners.
 *
 * <p>Blob garbage collection runs only on demand, since it would copy the newest batches again and
 * again. {@code enable_blob_direct_write} is off, since crash recovery does not replay such files.
 */
final class EngineOptions {
    /** Batches of this size go to blob files, unless they are in payload files. */
    static final int BLOB_BYTES = 1024;

    private static final long MIB = 1L << 20;
    private static final int FILTER_BITS = 10;

    private EngineOptions() {}

    /** Without this option, a read-only opening crashes if the manifest names a log file. */
    static DBOptions trackingLogs() {
        Properties verify = new Properties();
        verify.setProperty("track_and_verify_wals_in_manifest", "true");
        return DBOptions.getDBOptionsFromProps(verify);
    }

    static DBOptions dbOptions(StorageConfig config, Engine.Past past) {
        boolean create = past == Engine.Past.NONE;
        return trackingLogs()
                .setCreateIfMissing(create)
                .setCreateMissingColumnFamilies(create)
                .setErrorIfExists(create)
                .setParanoidChecks(true)
                .setWalRecoveryMode(recoveryMode(past))
                .setAtomicFlush(true)
                // Closing flushes by itself, unless the store has failed.
                .setAvoidFlushDuringShutdown(true)
                .setManualWalFlush(false)
                .setRecycleLogFileNum(0)
                .setMaxTotalWalSize(Math.max(2 * config.memory().memtables(), 8 * MIB))
                .setBytesPerSync(MIB)
                .setUseDirectIoForFlushAndCompaction(DirectIo.wanted(config))
                .setMaxBackgroundJobs(2)
                .setMaxOpenFiles(config.memory().openFiles())
                // With a single writer thread, the optimizations for concurrent writers only cost
                // time.
                .setAllowConcurrentMemtableWrite(false)
                .setEnableWriteThreadAdaptiveYield(false)
                .setAvoidUnnecessaryBlockingIO(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxManifestFileSize(16 * MIB)
                .setKeepLogFileNum(3)
                .setMaxLogFileSize(4 * MIB)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    /** Payloads go to blob files when a memtable is flushed, so compactions move only keys. */
    static ColumnFamilyOptions log(Cache cache, StorageConfig config) {
        return new ColumnFamilyOptions()
                .setWriteBufferSize(Math.max(config.memory().memtables() / 2, MIB / 2))
                .setMaxWriteBufferNumber(4)
                .setEnableBlobFiles(true)
                .setMinBlobSize(BLOB_BYTES)
                .setBlobFileSize(64 * MIB)
                .setEnableBlobGarbageCollection(false)
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setLevelCompactionDynamicLevelBytes(true)
                .useFixedLengthPrefixExtractor(Keys.GROUP_BYTES)
                .setTableFormatConfig(tables(cache));
    }

    /**
     * For point reads among millions of rows. Indexes and filters enter the cache in small parts.
     */
    static ColumnFamilyOptions state(Cache cache, StorageConfig config, NativeScope scope) {
        return new ColumnFamilyOptions()
                .setWriteBufferSize(Math.max(config.memory().memtables() / 4, MIB / 2))
                .setMaxWriteBufferNumber(4)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setLevelCompactionDynamicLevelBytes(true)
                .useFixedLengthPrefixExtractor(Keys.GROUP_BYTES)
                .setTableFormatConfig(stateTables(cache, scope));
    }

    static BlockBasedTableConfig stateTables(Cache cache, NativeScope scope) {
        return tables(cache)
                .setBlockSize(4 * 1024)
                .setFilterPolicy(scope.own(new BloomFilter(FILTER_BITS)))
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setPinTopLevelIndexAndFilter(true);
    }

    static ColumnFamilyOptions small(Cache cache, StorageConfig config) {
        return new ColumnFamilyOptions()
                .setWriteBufferSize(Math.max(config.memory().memtables() / 8, MIB / 2))
                .setMaxWriteBufferNumber(4)
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setTableFormatConfig(tables(cache));
    }

    private static BlockBasedTableConfig tables(Cache cache) {
        return new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setBlockSize(16 * 1024)
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setChecksumType(ChecksumType.kXXH3);
    }

    static WALRecoveryMode recoveryMode(Engine.Past past) {
        return past == Engine.Past.TORN
                ? WALRecoveryMode.PointInTimeRecovery
                : WALRecoveryMode.TolerateCorruptedTailRecords;
    }
}
