package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.InstanceHeapSizes;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.TimelineNote;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Packs the runs, the timeline and the mail of an instance that has no task, which halves its heap.
 * The packed form is an array of the shared texts and log records that the instance names, followed
 * by its bytes. The form is not stored.
 */
public final class PackedInstance {
    private static final @Nullable StageRun[] NO_RUNS = {};

    // A text is empty, follows in the bytes, or is named by its position in the array.
    private static final int NO_TEXT = 0;
    private static final int OWN_TEXT = 1;
    private static final int NAMED = 2;

    private final ByteWriter out = new ByteWriter();
    private final List<Object> named = new ArrayList<>(4);
    private final List<String> ownTexts = new ArrayList<>();

    private PackedInstance() {}

    /** Packs an instance, and returns an estimate of the heap for the packed form. */
    static int pack(PipelineInstance instance) {
        PackedInstance packer = new PackedInstance();
        for (TimelineNote note : instance.notes) {
            boolean shared =
                    note.text().isEmpty()
                            || note.text().equals(TimelineNote.NOT_KEPT)
                            || (note.stage() >= 0 && note.attempt() == 0);
            if (!shared) {
                packer.ownTexts.add(note.text());
            }
        }
        byte[] left = stagesLeft(instance).toByteArray();
        packer.out.writeByte(left.length);
        for (byte bits : left) {
            packer.out.writeByte(bits);
        }
        WorkflowState flow = instance.requireFlow();
        WorkflowCodec.Writer writer =
                new WorkflowCodec.Writer(packer.out, packer::text, packer::blob, true);
        writer.mailbox(flow.mailbox);
        writer.progress(instance);
        packer.named.add(packer.out.toBytes());
        flow.packed = packer.named.toArray();
        flow.mailbox = null;
        instance.runs = NO_RUNS;
        instance.notes = PipelineInstance.NO_NOTES;
        return InstanceHeapSizes.EMPTY_PACK + packer.out.size() + 4 * packer.named.size();
    }

    private void text(String text) {
        if (text.isEmpty()) {
            out.writeNumber(NO_TEXT);
        } else if (ownTexts.contains(text)) {
            out.writeNumber(OWN_TEXT);
            out.writeText(text);
        } else {
            name(text.intern()); // a snapshot shares only its first texts
        }
    }

    private void name(Object object) {
        int position = named.lastIndexOf(object);
        if (position < 0) {
            position = named.size();
            named.add(object);
        }
        out.writeNumber((long) NAMED + position);
    }

    private void blob(PayloadRef blob) {
        name(blob.span);
        PipelineLogCodec.numbers(out, blob.at(), blob.size());
    }

    static void unpack(PipelineInstance instance) {
        if (instance.runs.length == 0) {
            read(instance);
            instance.requireFlow().packed = null;
        }
    }

    /** Returns the instance, or an unpacked copy. */
    public static PipelineInstance readable(PipelineInstance instance) {
        if (instance.runs.length > 0) {
            return instance;
        }
        PipelineInstance copy =
                new PipelineInstance(
                        instance.offset, instance.graph, instance.keyHash, instance.root);
        WorkflowState flow = new WorkflowState(instance.requireFlow().keyCheck);
        flow.cancelling = instance.requireFlow().cancelling;
        flow.context = instance.requireFlow().context;
        flow.packed = instance.requireFlow().packed;
        flow.wants = instance.requireFlow().wants;
        flow.wakeMs = instance.requireFlow().wakeMs;
        copy.flow = flow;
        copy.run = instance.run;
        copy.hops = instance.hops;
        copy.timeMs = instance.timeMs;
        copy.inKeyQueue = instance.inKeyQueue;
        copy.before = instance.before;
        copy.identity = instance.identity;
        copy.phase = instance.phase;
        copy.startedMs = instance.startedMs;
        copy.truncated = instance.truncated;
        read(copy);
        return copy;
    }

    /** Returns the stages that may still run, without unpacking. */
    public static BitSet stagesLeft(PipelineInstance instance) {
        if (instance.runs.length > 0) {
            return new DerivedStageStates(instance).left();
        }
        byte[] bytes = bytes(instance);
        return BitSet.valueOf(ByteBuffer.wrap(bytes, 1, bytes[0]));
    }

    /** Returns the mailbox for reading, without unpacking the runs. */
    public static @Nullable EventMailbox mailbox(PipelineInstance instance) {
        return instance.runs.length > 0
                ? instance.requireFlow().mailbox
                : reader(instance).mailbox();
    }

    private static void read(PipelineInstance instance) {
        WorkflowCodec.Reader reader = reader(instance);
        instance.requireFlow().mailbox = reader.mailbox();
        reader.progress(instance);
    }

    private static byte[] bytes(PipelineInstance instance) {
        Object[] named = Objects.requireNonNull(instance.requireFlow().packed);
        return (byte[]) named[named.length - 1];
    }

    private static WorkflowCodec.Reader reader(PipelineInstance instance) {
        Object[] named = Objects.requireNonNull(instance.requireFlow().packed);
        byte[] bytes = bytes(instance);
        ByteReader in = new ByteReader(ByteBuffer.wrap(bytes).position(1 + bytes[0]));
        Supplier<Object> next =
                () -> {
                    int number = in.readInt();
                    return switch (number) {
                        case NO_TEXT -> "";
                        case OWN_TEXT -> in.readText();
                        default -> named[number - NAMED];
                    };
                };
        return new WorkflowCodec.Reader(
                in,
                () -> (String) next.get(),
                () ->
                        new PayloadRef(
                                (PayloadRefCounts.Span) next.get(), in.readInt(), in.readInt()),
                true);
    }
}
