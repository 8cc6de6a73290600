package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.model.FeatureLevel;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the records that are for one group or pipeline from readers and Kafka's consumers. Only a
 * batch with the flag of delays can hold such a record, so no other batch is opened. Shard thread
 * only.
 */
public final class AddressedRecords {
    private AddressedRecords() {}

    /**
     * Replaces a batch of addressed records by a gap, and a mixed batch by a thinned copy. Clients
     * know both from key compaction. Takes over the references of the result.
     */
    public static ReadResult skip(ReadablePartition partition, ReadResult result) {
        if (!(result instanceof ReadResult.Batches(List<StoredBatch> batches))
                || !anyMayHoldThem(batches)
                || partition.metadata().featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return result;
        }
        RecordAudience readers = RecordAudience.ofReaders(partition);
        List<StoredBatch> shown = new ArrayList<>(batches);
        for (int i = 0; i < shown.size(); i++) {
            StoredBatch batch = shown.get(i);
            try {
                StoredBatch rest = mayHoldThem(batch) ? restOf(batch, readers) : null;
                if (rest != null) {
                    shown.set(i, rest);
                    batch.payload().release();
                }
            } catch (BatchFormatException e) {
                release(shown);
                return new ReadResult.Damaged(batch.baseOffset(), e.detail());
            } catch (OutOfMemoryError _) {
                release(shown);
                return new ReadResult.Overloaded("the node has no memory to unpack a batch");
            }
        }
        return new ReadResult.Batches(shown);
    }

    private static boolean anyMayHoldThem(List<StoredBatch> batches) {
        for (int i = 0; i < batches.size(); i++) {
            if (mayHoldThem(batches.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayHoldThem(StoredBatch batch) {
        return !batch.control() && BatchRecords.view(batch).hasDelays();
    }

    /** Returns what readers get in place of the batch, or null if they get the batch itself. */
    private static @Nullable StoredBatch restOf(StoredBatch batch, RecordAudience readers) {
        BatchView view = BatchRecords.view(batch);
        BatchReader records = BatchRecords.open(view);
        int taken = 0;
        while (records.next()) {
            taken += readers.takes(view, records.record()) ? 1 : 0;
        }
        if (taken == view.recordCount()) {
            return null;
        }
        if (taken == 0) {
            return VisibleRecords.gap(batch.lastOffset());
        }
        try (BatchCodec codec = new BatchCodec()) {
            ByteBuffer thinned =
                    new BatchThinner(codec, Integer.MAX_VALUE)
                            .thin(view, record -> readers.takes(view, record));
            return new StoredBatch(
                    batch.baseOffset(),
                    batch.lastOffset(),
                    false,
                    batch.maxTimestamp(),
                    new HeapPayload(Objects.requireNonNull(thinned)));
        }
    }

    private static void release(List<StoredBatch> batches) {
        batches.forEach(batch -> batch.payload().release());
    }
}
