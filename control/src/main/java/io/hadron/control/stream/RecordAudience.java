package io.hadron.control.stream;

import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.TypePattern;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordAddress;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.UnwrappedRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells which records of a stream are for one group or pipeline, or for plain readers.
 *
 * @param reader {@code Group/name} or {@code Pipeline/name}; empty for plain readers
 * @param streams the stream's full name, and that of its source; none = a redriven record is for
 *     all, as below feature level 19
 * @param types empty = all
 * @param level the feature level of the cluster
 */
public record RecordAudience(
        String reader, List<String> streams, List<TypePattern> types, int level) {
    /** Takes every record. */
    public static final RecordAudience ANY =
            new RecordAudience("", List.of(), List.of(), FeatureLevel.FIRST);

    /** Returns the audience that takes only the records without an addressee. */
    public static RecordAudience ofReaders(ReadablePartition partition) {
        return of(partition, "", List.of());
    }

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
        int level = partition.metadata().featureLevel();
        return new RecordAudience(
                reader,
                level >= FeatureLevel.HANDLERS ? names(partition) : List.of(),
                types.stream().map(TypePattern::parse).toList(),
                level);
    }

    private static List<String> names(ReadablePartition partition) {
        QualifiedName own = partition.place().name();
        SchemaObject.StreamInfo stream = partition.metadata().stream(own);
        MirrorSpec source =
                stream == null
                        ? null
                        : stream.spec().isMirror()
                                ? stream.spec().mirror()
                                : stream.copy().promotedFrom();
        return source instanceof MirrorSpec.Linked linked
                ? List.of(own.toString(), linked.sourceName())
                : List.of(own.toString());
    }

    public boolean takes(BatchView batch, RecordView record) {
        String addressee = addressee(batch, record);
        // A redrive is an order, so it passes types that have changed since the failure.
        return addressee != null ? addressee.equals(reader) : hasType(record);
    }

    /** Returns the only reader of a redriven record, a call or an answer; otherwise null. */
    public @Nullable String addressee(BatchView batch, RecordView record) {
        return RecordAddress.of(batch, record, streams);
    }

    private boolean hasType(RecordView record) {
        if (types.isEmpty()) {
            return true;
        }
        ByteBuffer header =
                UnwrappedRecord.of(record, level >= FeatureLevel.SAFE_DEFAULTS)
                        .header(ReservedHeaders.TYPE);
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
