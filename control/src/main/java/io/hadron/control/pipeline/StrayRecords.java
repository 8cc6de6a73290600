package io.hadron.control.pipeline;

import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Tells which records are offered, and describes records for findings. */
final class StrayRecords {
    private static final int TYPE_LENGTH = 1_024;

    private StrayRecords() {}

    /** Returns the type of a record if an instance of any partition may wait for it, or null. */
    static @Nullable String soughtType(RecordView record, PipelineView view) {
        String type = Events.awaitedType(record, view);
        if (type != null || !view.strays().hasFormerTypes()) {
            return type;
        }
        String former = text(record.header(ReservedHeaders.TYPE), TYPE_LENGTH);
        return !former.isEmpty() && view.strays().wasAwaited(former) ? former : null;
    }

    /** Returns the type of a record if the partition offers it, or null. */
    static @Nullable String offeredType(RecordView record, PipelineView view) {
        return record.hasKey() && view.strays().isOffered(record.offset())
                ? soughtType(record, view)
                : null;
    }

    /**
     * Describes one record.
     *
     * @param producerId of its batch; negative = none
     */
    static StrayEventReport describe(
            StrayEventReport.Kind kind, RecordView record, long producerId, long wallMs) {
        int most = PipelineLimits.REASON_LENGTH;
        String source = text(record.header("ce_source"), most);
        return new StrayEventReport(
                kind,
                1,
                text(record.key(), most),
                text(record.header(ReservedHeaders.TYPE), most),
                source.isEmpty() && producerId >= 0 ? "producer id " + producerId : source,
                wallMs);
    }

    private static String text(@Nullable ByteBuffer bytes, int most) {
        return bytes == null
                ? ""
                : StandardCharsets.UTF_8
                        .decode(bytes.slice(bytes.position(), Math.min(bytes.remaining(), most)))
                        .toString();
    }
}
