package io.hadron.control.pipeline;

import io.hadron.control.pipeline.OutputChecks.Refused;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.view.PipelinesView.Held;
import io.hadron.proto.ErrorCode;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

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
    private final Set<QualifiedName> compacted = new HashSet<>();

    KeyInheritance(PipelineWriter writer, Held held) {
        this.writer = writer;
        this.held = held;
    }

    /**
     * Tells whether a record needs the key of its instance. Nothing looks for the keys of a
     * pipeline that publishes nothing. The children that a list without a stream starts must not
     * share a partition, or events.
     *
     * @param position of the declared output; negative = the stage has no such output
     */
    static boolean concerns(Held task, int position, ReportedOutput output) {
        return position >= 0
                && task.keyHash() != InputEvent.NO_KEY
                && task.graph().publishes
                && (task.spec().outputs().get(position).stream() != null
                        || !task.spec().givesList(position))
                && output.lacksKey();
    }

    /** Returns a record of the output at a position, as it is stored. */
    ReportedOutput apply(int position, ReportedOutput output) throws Refused {
        if (!writer.view.hasSafeDefaults() || !concerns(held, position, output)) {
            return output;
        }
        StageSpec.Output declared = held.spec().outputs().get(position);
        StreamInfo stream =
                declared.stream() == null ? null : writer.metadata().stream(declared.stream());
        if (stream != null
                && stream.spec().retention().compact()
                && (held.spec().givesList(position) || !compacted.add(stream.name()))) {
            throw new Refused(
                    ErrorCode.KEY_REQUIRED,
                    "the output %s is one of several records for %s, which is compacted, so each needs a key of its own"
                            .formatted(declared.name(), stream.name()),
                    "Give each record a key. With the instance's key, they would replace each other.");
        }
        if (lacksHeap(output)
                || new UniqueMeetings(writer.metadata(), held)
                        .isMetTwice(declared, stream, output)) {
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

    /** Such an output must not be copied. The check of its size refuses it. */
    private boolean lacksHeap(ReportedOutput output) {
        return output.isLarge() && writer.large.lackOfHeap(output.bytes().remaining()) != null;
    }
}
