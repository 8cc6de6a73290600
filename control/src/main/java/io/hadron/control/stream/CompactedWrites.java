package io.hadron.control.stream;

import io.hadron.control.session.Failures;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The rules for new records of a stream with key compaction. Any thread. */
public final class CompactedWrites {
    private CompactedWrites() {}

    /** Returns why the stream refuses a validated batch, or null. */
    public static @Nullable Failure refusal(
            ByteBuffer bytes, QualifiedName stream, StreamSpec spec) {
        if (!spec.retention().compact()) {
            return null;
        }
        BatchView batch = BatchView.of(bytes.slice(), 0);
        BatchReader records = BatchRecords.open(batch);
        while (records.next()) {
            // A delayed record would replace the value of its key before groups may see it.
            if (batch.hasDelays() && records.record().header(ReservedHeaders.DELIVER_AT) != null) {
                return Failures.builder(
                                ErrorCode.INVALID_BATCH,
                                stream + " is compacted, so its records cannot be delayed")
                        .setAdvice("Publish without a delay.")
                        .build();
            }
            if (!records.record().hasKey()) {
                return Failures.of(
                        ErrorCode.KEY_REQUIRED,
                        stream + " is compacted, so each record needs a key");
            }
        }
        return null;
    }
}
