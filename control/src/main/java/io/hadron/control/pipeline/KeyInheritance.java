package io.hadron.control.pipeline;

import io.hadron.control.pipeline.OutputChecks.Refused;
import io.hadron.core.model.QualifiedName;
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
import java.util.ArrayList;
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

    /** The compacted streams in which an output of this task has inherited the key. */
    private final List<QualifiedName> compacted = new ArrayList<>(0);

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
                || wouldMeetUniqueTwice(declared, stream, output)
                || lacksHeap(output)) {
            return output;
        }
        if (stream != null && stream.spec().retention().compact()) {
            if (compacted.contains(stream.name())) {
                throw new Refused(
                        ErrorCode.KEY_REQUIRED,
                        "the output %s is the second one without a key to %s, which is compacted, so it needs a key of its own"
                                .formatted(declared.name(), stream.name()),
                        "Give it a key. With the instance's key, it would replace the first one.");
            }
            compacted.add(stream.name());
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

    /** Tells whether {@code unique} could refuse the record as a second start of its key. */
    private boolean wouldMeetUniqueTwice(
            StageSpec.Output declared, @Nullable StreamInfo stream, ReportedOutput output) {
        PipelineInfo own = writer.metadata().pipeline(held.ref().pipeline());
        if (own == null) {
            return false;
        }
        if (stream != null) {
            for (PipelineInfo reader : writer.metadata().pipelinesOf(stream.id())) {
                if (reader.spec().unique()
                        && triggers(reader, output)
                        && meetings(own).meetsTwice(reader, stream)) {
                    return true;
                }
            }
        }
        var name = new StageSpec.Dependency(held.spec().name(), declared.name());
        return held.workflow() && meetings(own).startsChildTwice(name);
    }

    private UniqueMeetings meetings(PipelineInfo own) {
        return new UniqueMeetings(writer.metadata(), own.name(), writer.view.graphOf(held));
    }

    private static boolean triggers(PipelineInfo reader, ReportedOutput output) {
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
