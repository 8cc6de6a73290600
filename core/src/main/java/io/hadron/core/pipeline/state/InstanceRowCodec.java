package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.EntryEnums;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The bytes of an unpacked instance in its row. Part of the stored format. */
final class InstanceRowCodec {
    private InstanceRowCodec() {}

    static byte[] encode(PipelineInstance instance) {
        ByteWriter out = new ByteWriter();
        WorkflowCodec.Writer writer =
                new WorkflowCodec.Writer(out, out::writeText, RowPayloads.writer(out), true);
        out.writeSigned(instance.graph.key);
        out.writeSigned(instance.keyHash);
        writer.blobs().accept(instance.root);
        writeHeader(out, instance);
        if (instance.flow != null) {
            writer.flow(instance.flow);
            PipelineLogCodec.numbers(out, instance.flow.wants, instance.flow.wakeMs);
        }
        writer.progress(instance);
        for (StageRun run : timedRuns(instance)) {
            out.writeSigned(run.sinceMs - instance.startedMs);
            out.writeNumber(run.dueMs);
        }
        return out.toBytes();
    }

    static PipelineInstance decode(long offset, byte[] bytes, Map<Long, RevisionGraph> graphs) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
        WorkflowCodec.Reader reader =
                new WorkflowCodec.Reader(in, () -> text(in), RowPayloads.reader(in), true);
        RevisionGraph graph = graphs.get(in.readSigned());
        if (graph == null) {
            throw new IllegalArgumentException("its revision is unknown");
        }
        PipelineInstance instance =
                new PipelineInstance(offset, graph, in.readSigned(), reader.blobs().get());
        readHeader(in, instance);
        if (in.readFlag()) {
            instance.flow = reader.flow();
            instance.flow.wants = (char) in.readInt();
            instance.flow.wakeMs = in.readNumber();
        }
        reader.progress(instance);
        for (StageRun run : timedRuns(instance)) {
            run.sinceMs = instance.startedMs + in.readSigned();
            run.dueMs = in.readNumber();
        }
        if (instance.flow != null) {
            instance.flow.listBytes = InstancePacking.listBytes(instance);
        }
        return instance;
    }

    /**
     * Writes the fields that rows and copies share. The last flag tells whether a workflow follows.
     */
    static void writeHeader(ByteWriter out, PipelineInstance instance) {
        PipelineLogCodec.numbers(
                out,
                SnapshotEnums.PHASES.indexOf(instance.phase),
                instance.run,
                instance.hops,
                instance.startedMs,
                instance.timeMs,
                instance.before + 1);
        EventIdentity.write(out, instance.identity);
        out.writeFlag(instance.inKeyQueue);
        out.writeFlag(instance.truncated);
        out.writeFlag(instance.flow != null);
    }

    /** Reads those fields, without the last flag. */
    static void readHeader(ByteReader in, PipelineInstance instance) {
        instance.phase = EntryEnums.read(in, SnapshotEnums.PHASES);
        instance.run = in.readInt();
        instance.hops = (short) in.readInt();
        instance.startedMs = in.readNumber();
        instance.timeMs = in.readNumber();
        instance.before = in.readNumber() - 1;
        instance.identity = EventIdentity.read(in);
        instance.inKeyQueue = in.readFlag();
        instance.truncated = in.readFlag();
    }

    private static String text(ByteReader in) {
        String text = in.readText();
        return text.isEmpty() ? "" : text.intern();
    }

    /** Outside workflows, a snapshot keeps the times of done stages too. */
    private static List<StageRun> timedRuns(PipelineInstance instance) {
        return instance.flow != null
                ? List.of()
                : instance.tasks().stream()
                        .filter(run -> run.state == StageRun.State.DONE)
                        .toList();
    }
}
