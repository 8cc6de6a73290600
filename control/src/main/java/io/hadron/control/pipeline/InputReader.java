package io.hadron.control.pipeline;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.RecordAudience;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.CallHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.UnwrappedRecord;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads ranges of the input for one pipeline, one at a time. Shard thread only. */
final class InputReader {
    private static final long RETRY_MS = 50;
    private static final long MEMORY_RETRY_MS = 1_000;
    private static final long DAMAGE_RETRY_MS = 5_000;

    /** The share of a replication message that one read takes. */
    private static final int READ_SHARE = 4;

    /**
     * Gets the result of a read. After a failure it gets nothing, and the reader is busy for a
     * while.
     */
    interface Receiver {
        /** Takes a visible record. Returns false to end the read before it. */
        boolean take(RecordView record, PipelineView view);

        /** As {@link #take}, for a call, a cancellation or an answer to this pipeline. */
        default boolean takeCall(CallRecords call, RecordView record, PipelineView view) {
            return true;
        }

        /** All visible records of these offsets were taken. */
        void covered(long first, long end);

        /** Retention has deleted these offsets. */
        void lost(long first, long end, PipelineView view);
    }

    final EventIntake intake;

    private final ObjectId id;
    private final PipelineWriter writer;
    private final ReadablePartition partition;
    private final Receiver receiver;
    private boolean busy;

    /** The producers in the last read, by their first offset. */
    private final NavigableMap<Long, Long> producers = new TreeMap<>();

    private @Nullable String problem;

    InputReader(ObjectId id, PipelineWriter writer, Receiver receiver) {
        this.id = id;
        this.writer = writer;
        this.partition = writer.partition;
        this.receiver = receiver;
        this.intake = new EventIntake(writer);
    }

    boolean isBusy() {
        return busy;
    }

    /** Returns the producer of a record of the last read; negative = unknown. */
    long producerId(long offset) {
        Map.Entry<Long, Long> producer = producers.floorEntry(offset);
        return producer == null ? -1 : producer.getValue();
    }

    /** Returns why the input cannot be read, or null. */
    @Nullable String problem() {
        return problem != null ? problem : intake.problem();
    }

    void read(long first, long end) {
        if (intake.holdsBack(first)) {
            return;
        }
        busy = true;
        boolean _ =
                partition.read(
                        first,
                        partition.log().sizes().messageBytes() / READ_SHARE,
                        new ReadRules(partition).ownTeam(),
                        result -> {
                            busy = false;
                            boolean _ = writer.change(() -> arrived(first, end, result));
                            if (result instanceof ReadResult.Batches(List<StoredBatch> batches)) {
                                batches.forEach(batch -> batch.payload().release());
                            }
                        });
    }

    private void arrived(long first, long end, ReadResult result) {
        PipelineView view = writer.view.pipeline(id);
        if (view == null || !partition.isServing()) {
            return;
        }
        problem = null;
        long floor =
                Math.max(
                        partition.start().offset(),
                        result instanceof ReadResult.Deleted deleted
                                ? deleted.firstOffset()
                                : partition.intents().floor());
        if (first < floor) {
            receiver.lost(first, Math.min(floor, end), view);
        } else if (result instanceof ReadResult.Batches(List<StoredBatch> batches)
                && !batches.isEmpty()
                && BatchRecords.isLostPack(batches.getFirst())) {
            receiver.lost(first, Math.min(batches.getFirst().lastOffset() + 1, end), view);
        } else if (result instanceof ReadResult.Batches(List<StoredBatch> batches)
                && !batches.isEmpty()) {
            receiver.covered(first, scan(first, end, batches, view));
        } else if (result instanceof ReadResult.TierWait wait) {
            problem = new ReadRules(partition).failure(wait).getMessage();
            pause(RETRY_MS);
        } else if (result instanceof ReadResult.Damaged bad) {
            problem =
                    partition.place()
                            + " cannot be read at offset "
                            + bad.offset()
                            + ": "
                            + bad.what();
            pause(DAMAGE_RETRY_MS);
        } else {
            pause(RETRY_MS);
        }
    }

    private void pause(long delayMs) {
        busy = true;
        writer.later(delayMs, () -> busy = false);
    }

    /** Returns the end of the offsets that the receiver has taken. */
    private long scan(long first, long end, List<StoredBatch> batches, PipelineView view) {
        producers.clear();
        long to = Math.min(end, batches.getLast().lastOffset() + 1);
        for (StoredBatch batch : batches) {
            if (batch.baseOffset() < to
                    && BatchRecords.count(batch) > 0
                    && !partition.intents().isDropped(batch.baseOffset())) {
                long producerId = view.findsByKey() ? BatchRecords.view(batch).producerId() : -1;
                if (producerId != producerId(batch.baseOffset())) {
                    producers.put(batch.baseOffset(), producerId);
                }
                BatchReader records;
                try {
                    records = BatchRecords.open(BatchRecords.view(batch), first, to);
                } catch (OutOfMemoryError _) {
                    problem =
                            "the batch at offset "
                                    + batch.baseOffset()
                                    + " of "
                                    + partition.place()
                                    + " waits for direct memory to be unpacked. If this lasts, raise -XX:MaxDirectMemorySize in HADRON_JVM_OPTS";
                    pause(MEMORY_RETRY_MS);
                    return Math.max(first, batch.baseOffset());
                }
                BatchView header = BatchRecords.view(batch);
                RecordAudience audience =
                        header.hasDelays()
                                ? RecordAudience.ofPipeline(partition, id)
                                : RecordAudience.ANY;
                while (records.next()) {
                    if (audience.takes(header, records.record())
                            && !offer(header, records.record(), view)) {
                        return records.record().offset();
                    }
                }
            }
        }
        return to;
    }

    private boolean offer(BatchView batch, RecordView record, PipelineView view) {
        String call = CallHeader.read(batch, record);
        return call == null
                ? receiver.take(asEvent(record, view), view)
                : receiver.takeCall(new CallRecords(call), record, view);
    }

    /**
     * Unwraps a structured CloudEvent for a pipeline that asks for types. Without triggers,
     * handlers have always got such a record as it is stored. Older nodes pass it by, so the
     * feature level decides, whichever node leads.
     */
    private RecordView asEvent(RecordView record, PipelineView view) {
        boolean hasTriggers = !view.graph().spec().triggers().isEmpty();
        boolean allowed =
                writer.view.sparesHealthyWork()
                        || writer.metadata().featureLevel() >= FeatureLevel.HANDLERS;
        if (!allowed || (!hasTriggers && !view.findsByKey() && !view.strays().hasFormerTypes())) {
            return record;
        }
        boolean despiteTypeHeader =
                writer.view.hasSafeDefaults()
                        || writer.metadata().featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
        RecordView event = UnwrappedRecord.of(record, despiteTypeHeader);
        return hasTriggers || StrayRecords.soughtType(event, view) != null ? event : record;
    }
}
