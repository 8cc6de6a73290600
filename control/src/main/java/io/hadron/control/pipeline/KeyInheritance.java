package io.hadron.control.pipeline;

import io.hadron.control.pipeline.OutputChecks.Refused;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TypePattern;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives the outputs of one task the key of their instance, if they have none. The log holds the
 * record with its key, so its stream and later stages get the same one. Shard thread only.
 */
final class KeyInheritance {
    /** A list repeats the key up to 1,000 times, and all outputs share one record of the log. */
    private static final int MOST_BYTES = 256 << 10;

    private final PipelineWriter writer;
    private final PipelinesView.Held held;
    private int inheritedBytes;

    KeyInheritance(PipelineWriter writer, PipelinesView.Held held) {
        this.writer = writer;
        this.held = held;
    }

    /** Returns the output as it is stored. */
    ReportedOutput apply(StageSpec.Output declared, ReportedOutput output) throws Refused {
        if (writer.metadata().featureLevel() < FeatureLevel.SAFE_DEFAULTS || !output.lacksKey()) {
            return output;
        }
        boolean list = declared.many() || held.spec().each() != null;
        StreamInfo stream =
                declared.stream() == null ? null : writer.metadata().stream(declared.stream());
        if (list && stream != null && stream.spec().retention().compact()) {
            throw new Refused(
                    ErrorCode.KEY_REQUIRED,
                    "the output %s is a list, and %s is compacted, so each record needs a key of its own"
                            .formatted(declared.name(), stream.name()),
                    "Give each record a key. With the instance's key, they would replace each other.");
        }
        // The children that a list without a stream starts must not share a partition, or events.
        if (held.keyHash() == InputEvent.NO_KEY
                || (stream == null ? list : wouldBeIgnored(stream, list, output))
                || lacksHeap(output)) {
            return output;
        }
        return new ReportedOutput(withKey(output, key(declared.name(), output)), null);
    }

    private ByteBuffer key(String name, ReportedOutput output) throws Refused {
        ByteBuffer key = output.instanceKey();
        if (key == null || hash(key) != held.keyHash()) {
            throw new Refused(
                    ErrorCode.KEY_REQUIRED,
                    "the output " + name + " has no key, and that of its instance cannot be read",
                    "Try again, or give the output a key.",
                    true);
        }
        inheritedBytes += key.remaining();
        if (inheritedBytes > MOST_BYTES) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the output " + name + " has no key, and a task inherits 256 KiB of keys at most",
                    "Give the outputs keys of their own.");
        }
        return key;
    }

    private static long hash(ByteBuffer key) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        return Events.hash(bytes);
    }

    /**
     * Tells whether {@code unique} would ignore the record as a second trigger of its key: beside
     * the other records of its list, or beside the instance that makes it.
     */
    private boolean wouldBeIgnored(StreamInfo stream, boolean list, ReportedOutput output) {
        return list
                ? writer.metadata().pipelines().stream()
                        .anyMatch(reader -> triggersUnique(reader, stream, output))
                : triggersUnique(writer.metadata().pipeline(held.ref().pipeline()), stream, output);
    }

    private static boolean triggersUnique(
            @Nullable PipelineInfo reader, StreamInfo stream, ReportedOutput output) {
        if (reader == null || !reader.spec().unique() || !reader.streamId().equals(stream.id())) {
            return false;
        }
        List<String> triggers = reader.spec().triggers();
        String type = Events.text(Events.record(output.bytes()), ReservedHeaders.TYPE);
        if (type == null || triggers.isEmpty()) {
            return triggers.isEmpty();
        }
        return triggers.stream().anyMatch(trigger -> TypePattern.parse(trigger).matches(type));
    }

    /** Such an output must not be copied. The check of its size refuses it. */
    private boolean lacksHeap(ReportedOutput output) {
        int bytes = output.bytes().remaining();
        return bytes > PipelineLimits.SMALL_BYTES && writer.large.lackOfHeap(bytes) != null;
    }

    private static ByteBuffer withKey(ReportedOutput output, ByteBuffer key) {
        RecordView record = Events.record(output.bytes());
        List<RecordHeader> headers = record.headers();
        long bound =
                BatchBuilder.singleRecordBound(
                        key.remaining(), Math.max(0, record.valueSize()), headers);
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder builder =
                    new BatchBuilder(codec).begin(ByteBuffer.allocate(Math.toIntExact(bound)));
            Invariant.check(
                    builder.tryAppend(
                            Math.max(0, record.timestamp()), key, record.value(), headers),
                    "no room for an output with its key");
            return builder.build(ProducerStamp.NONE, Compression.NONE);
        }
    }
}
