package io.hadron.control.pipeline;

import io.hadron.control.pipeline.OutputChecks.Refused;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TypePattern;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.view.PipelinesView.Held;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.UnwrappedRecord;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives the outputs of one task the key of their instance, if they have none. The log holds the
 * record with its key, so its stream and later stages get the same one. Shard thread only.
 */
final class KeyInheritance {
    /** A list repeats the key up to 1,000 times, and all outputs share one record of the log. */
    static final int MOST_BYTES = 256 << 10;

    private final PipelineWriter writer;
    private final Held held;
    private int inheritedBytes;

    /** The pipelines with {@code unique}. Null until a list needs them. */
    private @Nullable List<PipelineInfo> unique;

    KeyInheritance(PipelineWriter writer, Held held) {
        this.writer = writer;
        this.held = held;
    }

    /** Tells whether any output of a task may inherit a key. */
    static boolean concerns(Held task) {
        for (int output = 0; output < task.spec().outputs().size(); output++) {
            if (mayInherit(task, output)) {
                return true;
            }
        }
        return false;
    }

    /** The children that a list without a stream starts must not share a partition, or events. */
    private static boolean mayInherit(Held task, int position) {
        return task.keyHash() != InputEvent.NO_KEY
                && (task.spec().outputs().get(position).stream() != null
                        || !task.spec().givesList(position));
    }

    /** Returns a record of the output at a position, as it is stored. */
    ReportedOutput apply(int position, ReportedOutput output) throws Refused {
        if (!writer.view.hasSafeDefaults() || !output.lacksKey()) {
            return output;
        }
        StageSpec.Output declared = held.spec().outputs().get(position);
        boolean list = held.spec().givesList(position);
        StreamInfo stream =
                declared.stream() == null ? null : writer.metadata().stream(declared.stream());
        if (list && stream != null && stream.spec().retention().compact()) {
            throw new Refused(
                    ErrorCode.KEY_REQUIRED,
                    "the output %s is a list, and %s is compacted, so each record needs a key of its own"
                            .formatted(declared.name(), stream.name()),
                    "Give each record a key. With the instance's key, they would replace each other.");
        }
        if (!mayInherit(held, position)
                || (stream != null && wouldBeIgnored(stream, list, output))
                || lacksHeap(output)) {
            return output;
        }
        return new ReportedOutput(
                Events.withKey(output.bytes(), key(declared.name(), output)), null);
    }

    private ByteBuffer key(String name, ReportedOutput output) throws Refused {
        ByteBuffer key = output.instanceKey();
        if (key == null) {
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
                    "the output %s has no key, and a task inherits 256 KiB of keys at most"
                            .formatted(name),
                    "Give the outputs keys of their own.");
        }
        return key;
    }

    /**
     * Tells whether {@code unique} would ignore the record as a second trigger of its key: beside
     * the other records of its list, or beside the instance that makes it.
     */
    private boolean wouldBeIgnored(StreamInfo stream, boolean list, ReportedOutput output) {
        if (!list) {
            PipelineInfo own = writer.metadata().pipeline(held.ref().pipeline());
            return own != null && own.spec().unique() && triggers(own, stream, output);
        }
        if (unique == null) {
            unique =
                    writer.metadata().pipelines().stream()
                            .filter(each -> each.spec().unique())
                            .toList();
        }
        return unique.stream().anyMatch(reader -> triggers(reader, stream, output));
    }

    private static boolean triggers(PipelineInfo reader, StreamInfo stream, ReportedOutput output) {
        if (!reader.streamId().equals(stream.id())) {
            return false;
        }
        List<String> triggers = reader.spec().triggers();
        String type =
                Events.text(
                        UnwrappedRecord.of(Events.record(output.bytes())), ReservedHeaders.TYPE);
        if (type == null || triggers.isEmpty()) {
            return triggers.isEmpty();
        }
        return triggers.stream().anyMatch(trigger -> TypePattern.parse(trigger).matches(type));
    }

    /** Such an output must not be copied. The check of its size refuses it. */
    private boolean lacksHeap(ReportedOutput output) {
        return output.isLarge() && writer.large.lackOfHeap(output.bytes().remaining()) != null;
    }
}
