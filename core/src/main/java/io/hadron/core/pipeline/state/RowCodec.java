package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.EntryEnums;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.PipelineRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The bytes of an unpacked instance in its row. Part of the stored format. */
final class RowCodec {
    private RowCodec() {}

    static byte[] encode(Instance instance) {
        ByteWriter out = new ByteWriter();
        FlowCodec.Writer writer =
                new FlowCodec.Writer(out, out::writeText, RowPayloads.writer(out), true);
        out.writeSigned(instance.graph.key);
        out.writeSigned(instance.keyHash);
        writer.blobs().accept(instance.root);
        PipelineRecords.numbers(
                out,
                Stored.PHASES.indexOf(instance.phase),
                instance.run,
                instance.hops,
                instance.startedMs,
                instance.timeMs,
                instance.before + 1);
        EventIdentity.write(out, instance.identity);
        out.writeFlag(instance.inLane);
        out.writeFlag(instance.truncated);
        out.writeFlag(instance.flow != null);
        if (instance.flow != null) {
            writer.flow(instance.flow);
            PipelineRecords.numbers(out, instance.flow.wants, instance.flow.wakeMs);
        }
        writer.progress(instance);
        for (StageRun run : timedRuns(instance)) {
            out.writeSigned(run.sinceMs - instance.startedMs);
            out.writeNumber(run.dueMs);
        }
        return out.toBytes();
    }

    static Instance decode(long offset, byte[] bytes, Map<Long, Graph> graphs) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(bytes));
        FlowCodec.Reader reader =
                new FlowCodec.Reader(in, () -> text(in), RowPayloads.reader(in), true);
        Graph graph = graphs.get(in.readSigned());
        if (graph == null) {
            throw new IllegalArgumentException("its revision is unknown");
        }
        Instance instance = new Instance(offset, graph, in.readSigned(), reader.blobs().get());
        instance.phase = EntryEnums.read(in, Stored.PHASES);
        instance.run = in.readInt();
        instance.hops = (short) in.readInt();
        instance.startedMs = in.readNumber();
        instance.timeMs = in.readNumber();
        instance.before = in.readNumber() - 1;
        instance.identity = EventIdentity.read(in);
        instance.inLane = in.readFlag();
        instance.truncated = in.readFlag();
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
            instance.flow.listBytes = Resting.listBytes(instance);
        }
        return instance;
    }

    private static String text(ByteReader in) {
        String text = in.readText();
        return text.isEmpty() ? "" : text.intern();
    }

    /** Outside workflows, a snapshot keeps the times of done stages too. */
    private static List<StageRun> timedRuns(Instance instance) {
        return instance.flow != null
                ? List.of()
                : instance.tasks().stream()
                        .filter(run -> run.state == StageRun.State.DONE)
                        .toList();
    }
}
