package io.hadron.control.stream;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.TypePattern;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.RedriveAddress;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells which records of a stream are for one group or pipeline.
 *
 * @param reader {@code Group/name} or {@code Pipeline/name}
 * @param stream its full name; empty = a redriven record is for all, as below feature level 19
 * @param types empty = all
 */
public record RecordAudience(String reader, String stream, List<TypePattern> types) {
    /** Takes every record. */
    public static final RecordAudience ANY = new RecordAudience("", "", List.of());

    /** Returns the audience of a group, which takes all records if it is deleted. */
    public static RecordAudience ofGroup(ReadablePartition partition, ObjectId id) {
        SchemaObject.GroupInfo group = partition.metadata().group(id);
        return group == null
                ? ANY
                : of(partition, "Group/" + group.name().name(), group.spec().types());
    }

    /** Returns the audience of a pipeline, without its triggers. */
    public static RecordAudience ofPipeline(ReadablePartition partition, ObjectId id) {
        SchemaObject.PipelineInfo pipeline = partition.metadata().pipeline(id);
        return pipeline == null
                ? ANY
                : of(partition, "Pipeline/" + pipeline.name().name(), List.of());
    }

    private static RecordAudience of(
            ReadablePartition partition, String reader, List<String> types) {
        boolean addresses = partition.metadata().featureLevel() >= FeatureLevel.HANDLERS;
        return new RecordAudience(
                reader,
                addresses ? partition.place().name().toString() : "",
                types.stream().map(TypePattern::parse).toList());
    }

    public boolean takes(BatchView batch, RecordView record) {
        String addressee = addressee(batch, record);
        // A redrive is an order, so it passes types that have changed since the failure.
        return addressee != null ? addressee.equals(reader) : hasType(record);
    }

    /** Returns the only reader of a redriven record, or null. */
    public @Nullable String addressee(BatchView batch, RecordView record) {
        return batch.hasDelays() && !stream.isEmpty()
                ? RedriveAddress.readerOf(record, stream)
                : null;
    }

    private boolean hasType(RecordView record) {
        if (types.isEmpty()) {
            return true;
        }
        ByteBuffer header = record.header(ReservedHeaders.TYPE);
        if (header == null) {
            return false;
        }
        String type = StandardCharsets.UTF_8.decode(header.duplicate()).toString();
        for (TypePattern pattern : types) {
            if (pattern.matches(type)) {
                return true;
            }
        }
        return false;
    }
}
