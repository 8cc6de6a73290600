package io.hadron.core.pipeline;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Packs the runs and the timeline of an instance that has no task, which halves its heap. The
 * packed form is an array of the texts and log records that the instance names, followed by its
 * bytes.
 */
final class PackedInstance {
    private static final @Nullable StageRun[] NO_RUNS = {};
    private static final int ARRAY_BYTES = 14;

    private final ByteWriter out = new ByteWriter();
    private final List<Object> named = new ArrayList<>(4);

    private PackedInstance() {}

    /** Packs an instance, and returns an estimate of the heap for the packed form. */
    static int pack(Instance instance) {
        PackedInstance packer = new PackedInstance();
        new FlowCodec.Writer(packer.out, packer::name, packer::blob).progress(instance);
        packer.named.add(packer.out.toBytes());
        int bytes = 2 * ARRAY_BYTES + packer.out.size() + 4 * packer.named.size();
        for (Note note : instance.notes) {
            boolean shared =
                    note.text().isEmpty()
                            || note.text().equals(Note.NOT_KEPT)
                            || (note.stage() >= 0 && note.attempt() == 0);
            bytes += shared ? 0 : 32 + note.text().length();
        }
        instance.flow().packed = packer.named.toArray();
        instance.runs = NO_RUNS;
        instance.notes = Instance.NO_NOTES;
        return bytes;
    }

    private void name(Object object) {
        int number = named.lastIndexOf(object) + 1;
        if (number == 0 && !"".equals(object)) {
            named.add(object);
            number = named.size();
        }
        out.writeNumber(number);
    }

    private void blob(Blob blob) {
        name(blob.span);
        PipelineRecords.numbers(out, blob.at(), blob.size());
    }

    static void unpack(Instance instance) {
        if (instance.runs.length == 0) {
            read(instance);
            instance.flow().packed = null;
        }
    }

    /** Returns the instance, or a copy with its runs and its timeline if it is packed. */
    static Instance readable(Instance instance) {
        if (instance.runs.length > 0) {
            return instance;
        }
        Instance copy =
                new Instance(instance.offset, instance.graph, instance.keyHash, instance.root);
        copy.flow = instance.flow;
        copy.phase = instance.phase;
        copy.startedMs = instance.startedMs;
        copy.truncated = instance.truncated;
        read(copy);
        return copy;
    }

    private static void read(Instance instance) {
        Object[] named = Objects.requireNonNull(instance.flow().packed);
        ByteReader in = new ByteReader(ByteBuffer.wrap((byte[]) named[named.length - 1]));
        Supplier<Object> next =
                () -> {
                    int number = in.readInt();
                    return number == 0 ? "" : named[number - 1];
                };
        new FlowCodec.Reader(
                        in,
                        () -> (String) next.get(),
                        () -> new Blob((PayloadTable.Span) next.get(), in.readInt(), in.readInt()))
                .progress(instance);
    }
}
