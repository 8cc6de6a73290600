package io.hadron.control.pipeline;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Timestamps;
import io.hadron.core.partition.TimestampWindow;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordTime;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds outputs that retention would delete before a consumer gets them. Current workers check this
 * themselves; it is here for older ones, and for a retention that changes during a task.
 */
final class OutputTimes {
    private OutputTimes() {}

    /** Returns the age at which the stream deletes records; 0 = it does not. */
    static long retentionMs(SchemaObject.@Nullable StreamInfo stream) {
        Duration kept = stream == null ? null : stream.spec().retention().time();
        return kept == null ? 0 : kept.toMillis();
    }

    /** Returns why an output must be refused, or null. */
    static @Nullable String problemOf(
            ByteBuffer output, SchemaObject.StreamInfo stream, MetadataView view, long nowMs) {
        long retentionMs = retentionMs(stream);
        Timestamps rules = stream.spec().timestamps();
        BatchView batch = BatchView.of(output.slice(), 0);
        long timestamp = rules.broker() ? nowMs : batch.maxTimestamp();
        TimestampWindow window = new TimestampWindow(rules, nowMs, nowMs);
        if (rules.hasLimits() && !window.admits(timestamp)) {
            return window.problemOf(timestamp);
        }
        String wrong = RecordTime.problemOf(timestamp);
        if (wrong != null && retentionMs > 0 && nowMs - timestamp > retentionMs) {
            return wrong + ". The stream would delete the record at once";
        }
        if (!batch.hasDelays()) {
            return null;
        }
        ByteBuffer due = Events.record(output).header(ReservedHeaders.DELIVER_AT);
        return due == null
                ? null
                : RecordTime.problemOfDelay(
                        ReservedHeaders.number(due),
                        timestamp,
                        RecordHolders.exist(view, stream) ? 0 : retentionMs,
                        nowMs);
    }
}
