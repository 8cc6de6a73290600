package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.rows.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of a pipeline apart from its instances, outputs and trigger ids, as a copy has it. Part
 * of the stored format.
 */
public final class CopyHeaderCodec {
    private CopyHeaderCodec() {}

    public static void write(ByteWriter out, PartitionPipeline pipeline, Map<Long, Long> keyIds) {
        ListCodec.write(out, pipeline.graphs.values(), graph -> graph.write(out));
        InputPosition input = pipeline.input;
        PipelineLogCodec.numbers(
                out, input.head, input.rereadFrom + 1, input.receivedTo, pipeline.unmatched);
        ListCodec.writePairs(out, input.undecided);
        ListCodec.writePairs(out, input.duplicates);
        ListCodec.writePairs(out, new TreeMap<>(keyIds));
        PipelineLogCodec.numbers(out, pipeline.counts);
        ListCodec.write(
                out,
                pipeline.stages.entrySet(),
                stage -> {
                    out.writeText(stage.getKey());
                    StageQueue queue = stage.getValue();
                    PipelineLogCodec.numbers(out, queue.done, queue.failed, queue.skipped);
                });
        pipeline.strays.write(out);
        pipeline.keyForms.write(out);
        out.writeFlag(pipeline.waits.lacksIds);
        SourcePause.of(pipeline).write(out);
    }

    /** Decodes that state without a change of the pipeline, and returns the head of its input. */
    public static long inputHead(ByteReader in, PartitionPipeline pipeline) {
        PayloadRefCounts none = new PayloadRefCounts();
        PartitionPipeline scratch =
                new PartitionPipeline(
                        pipeline.id, pipeline.name, 0, none, new OutputLanes(none), Rows.none());
        SourcePause _ = read(in, scratch);
        return scratch.input.head;
    }

    /** Reads the revisions, with which that state begins. */
    public static List<RevisionGraph> graphs(ByteReader in) {
        return ListCodec.read(in, () -> RevisionGraph.readCopy(in));
    }

    /** Replaces that state, and returns whether the source is paused. */
    static SourcePause read(ByteReader in, PartitionPipeline pipeline) {
        for (RevisionGraph graph : graphs(in)) {
            if (!pipeline.graphs.containsKey(graph.key)) {
                pipeline.define(graph);
            }
        }
        InputPosition input = pipeline.input;
        input.head = in.readNumber();
        input.rereadFrom = in.readNumber() - 1;
        input.receivedTo = in.readNumber();
        pipeline.unmatched = in.readNumber();
        input.undecided.clear();
        input.undecided.putAll(ListCodec.readPairs(in));
        input.duplicates.clear();
        input.duplicates.putAll(ListCodec.readPairs(in));
        pipeline.keyIds = ListCodec.readPairs(in);
        Arrays.setAll(pipeline.counts, _ -> in.readNumber());
        ListCodec.each(
                in,
                () -> {
                    StageQueue queue = pipeline.stages.get(in.readText());
                    if (queue == null) {
                        throw new MalformedConsumerDataException("no revision has a counted stage");
                    }
                    queue.done = in.readNumber();
                    queue.failed = in.readNumber();
                    queue.skipped = in.readNumber();
                });
        pipeline.strays = new StrayEventState(pipeline, input);
        pipeline.strays.read(in);
        pipeline.keyForms.read(in);
        pipeline.waits.lacksIds = in.readFlag();
        return SourcePause.read(in);
    }
}
