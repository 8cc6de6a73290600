package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.share.Team;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.proto.wire.Failure;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A partition as its groups and pipelines see it. They cannot append to it, trim it or close it.
 * Shard thread only, except for methods documented otherwise.
 */
public interface ReadablePartition {

    PartitionPlace place();

    StreamSpec spec();

    /** Returns the metadata as this node knows them now. Thread-safe. */
    MetadataView metadata();

    Shard shard();

    StreamClock clock();

    /**
     * True if the partition accepts writes now. Thread-safe, but the answer may be outdated at
     * once.
     */
    boolean isServing();

    /**
     * Explains why the partition cannot serve a request now, and names the leader if it is another
     * node. The request was not carried out. Thread-safe.
     */
    Failure notServing();

    /** Sets the listener that follows this partition's progress; null removes it. */
    void attach(@Nullable PartitionListener listener);

    /** Sets the action that follows the append of a producer's batch, before its answer. */
    void onAppend(Runnable action);

    /** Reads committed batches; see {@link io.hadron.control.log.LogReader#read}. */
    boolean read(long from, int maxBytes, Consumer<ReadResult> then);

    /** As above. Downloads from the tier count toward the team's share. */
    boolean read(long from, int maxBytes, Team team, Consumer<ReadResult> then);

    /**
     * Finds the first offset whose record has this timestamp or a later one.
     *
     * @param reply receives the offset on the shard; the committed end if there is no such record.
     *     It fails if the tier does not answer in time, or is damaged
     */
    void offsetForTime(long timeMs, Team team, Reply<Long> reply);

    /**
     * The records below this offset are deleted. In a dense stream it may lie inside a batch. The
     * log's low mark only says where this replica's disk begins.
     */
    long firstOffset();

    /** The batches below this offset are deleted. It is always the start of a batch. */
    long firstBatchOffset();

    /** The first offset that is served from this disk. */
    long localFirst();

    /** True if an offset is served from the tier. */
    boolean isTiered(long offset);

    /**
     * Returns the committed end; for a time before this leader began to serve, the end that the
     * leader found.
     */
    long endSince(long timeMs);

    /** The origin of an offset that is not deleted; 0 = its term began below feature level 14. */
    long originAt(long offset);

    /** The maximum size of a record in this stream, in bytes. Thread-safe. */
    int maxRecordBytes();

    /** The size of the largest batch that partitions take. */
    int maxBatchBytes();

    /** Returns the state of a producer, or null if the partition does not know it. */
    @Nullable ProducerRecord producer(long producerId);

    /** Returns the due time of a schedule's last event that this mirror has copied, or 0. */
    long copiedDueMs(String schedule);

    ReplicaLog log();

    VisibleRecords visible();

    IntentTable intents();

    /** Returns null if the stream has never had {@code retention.local}. */
    @Nullable PartitionTier tier();

    Compaction compaction();

    Losses losses();

    PartitionStart start();

    PartitionDormancy dormancy();

    PartitionHeap heap();

    TransactionPost post();
}
