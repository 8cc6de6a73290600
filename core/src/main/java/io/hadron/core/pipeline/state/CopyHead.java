package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.model.Lists;
import io.hadron.core.pipeline.model.PipelineRecords;
import io.hadron.core.rows.Rows;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of a pipeline apart from its instances, outputs and trigger ids, as a copy has it. Part
 * of the stored format.
 */
public final class CopyHead {
    private CopyHead() {}

    public static void write(ByteWriter out, Pipeline pipeline, Map<Long, Long> keyIds) {
        Lists.write(out, pipeline.graphs.values(), graph -> graph.write(out));
        InputPosition input = pipeline.input;
        PipelineRecords.numbers(
                out, input.head, input.rereadFrom + 1, input.receivedTo, pipeline.unmatched);
        Lists.writePairs(out, input.undecided);
        Lists.writePairs(out, input.duplicates);
        Lists.writePairs(out, new TreeMap<>(keyIds));
        PipelineRecords.numbers(out, pipeline.counts);
        Lists.write(
                out,
                pipeline.stages.entrySet(),
                stage -> {
                    out.writeText(stage.getKey());
                    StageQueue queue = stage.getValue();
                    PipelineRecords.numbers(out, queue.done, queue.failed, queue.skipped);
                });
        pipeline.strays.write(out);
        pipeline.keyForms.write(out);
        out.writeFlag(pipeline.waits.lacksIds);
        // The copy of an empty copy must not run its whole input either.
        out.writeFlag(
                pipeline.paused || (pipeline.following != null && !pipeline.following.complete));
    }

    /** Decodes that state without a change of the pipeline, and returns the head of its input. */
    public static long inputHead(ByteReader in, Pipeline pipeline) {
        PayloadTable none = new PayloadTable();
        Pipeline scratch =
                new Pipeline(
                        pipeline.id, pipeline.name, 0, none, new OutputLanes(none), Rows.none());
        boolean _ = read(in, scratch);
        return scratch.input.head;
    }

    /** Replaces that state, and returns whether the source is paused. */
    static boolean read(ByteReader in, Pipeline pipeline) {
        for (Graph graph : Lists.read(in, () -> Graph.readCopy(in))) {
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
        input.undecided.putAll(Lists.readPairs(in));
        input.duplicates.clear();
        input.duplicates.putAll(Lists.readPairs(in));
        pipeline.keyIds = Lists.readPairs(in);
        Arrays.setAll(pipeline.counts, _ -> in.readNumber());
        Lists.each(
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
        pipeline.strays = new Strays(pipeline, input);
        pipeline.strays.read(in);
        pipeline.keyForms.read(in);
        pipeline.waits.lacksIds = in.readFlag();
        return in.readFlag();
    }
}
