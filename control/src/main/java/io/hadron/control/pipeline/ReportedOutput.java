package io.hadron.control.pipeline;

import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.UnwrappedRecord;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An output that a worker has sent.
 *
 * @param bytes a batch of one uncompressed record, on the heap
 * @param flaw why the bytes are not such a batch, or null
 * @param instanceKey null unless {@code InstanceKeyReader} has read it
 */
public record ReportedOutput(
        ByteBuffer bytes, @Nullable Failure flaw, @Nullable ByteBuffer instanceKey) {
    public ReportedOutput(ByteBuffer bytes, @Nullable Failure flaw) {
        this(bytes, flaw, null);
    }

    ReportedOutput withInstanceKey(ByteBuffer key) {
        return new ReportedOutput(bytes, flaw, key);
    }

    boolean isLarge() {
        return bytes.remaining() > PipelineLimits.SMALL_BYTES;
    }

    /** The {@code partitionkey} of a structured CloudEvent is a key too. */
    boolean lacksKey() {
        if (flaw != null) {
            return false;
        }
        RecordView record = Events.record(bytes);
        return !record.hasKey() && !UnwrappedRecord.of(record).hasKey();
    }
}
