package io.hadron.storage.rocksdb;

/**
 * Measurements of the write path. Counters start at 0 when the store is opened.
 *
 * @param inUse false while commits go through RocksDB's write-ahead log
 * @param bytes size of the written frames, with their padding
 * @param replayFiles finished files that a start would replay
 * @param engineWrites writes to RocksDB
 * @param earlyEngineWrites those that the writer made before it completed a commit
 */
public record JournalMetrics(
        boolean inUse,
        long bytes,
        long syncs,
        int replayFiles,
        long engineWrites,
        long earlyEngineWrites) {}
