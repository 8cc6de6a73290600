package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.pipeline.model.EntryEnums;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.PipelineSpecCodec;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Reads the format of {@link PipelineSnapshotWriter}. */
public final class PipelineSnapshotReader {

    private static final int INSTANCES_PER_REPORT = 1_024;

    private final ByteReader in;
    private final LongConsumer onGrowth;
    private final PipelineState state;

    private final Map<Long, PayloadRefCounts.Span> spans = new TreeMap<>();
    private final List<String> texts = new ArrayList<>();

    /** The version has the parts that workflows need. */
    private boolean flowParts;

    private PipelineSnapshotReader(ByteBuffer bytes, Rows rows, LongConsumer onGrowth) {
        this.state = new PipelineState(rows);

        this.onGrowth = onGrowth;
        this.in = new ByteReader(bytes);
    }

    /** Reads a snapshot, or throws {@link MalformedConsumerDataException}. */
    public static PipelineState decode(ByteBuffer bytes, Rows rows, LongConsumer onGrowth) {
        try {
            return new PipelineSnapshotReader(bytes, rows, onGrowth).read();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new MalformedConsumerDataException("the snapshot of pipelines is invalid: " + e);
        }
    }

    private static PipelineRules rulesOf(int version) {
        return switch (version) {
            case PipelineSnapshotWriter.VERSION -> PipelineRules.FIRST;
            case PipelineSnapshotWriter.UPGRADED,
                    PipelineSnapshotWriter.RESTORED,
                    PipelineSnapshotWriter.WORKFLOWS ->
                    PipelineRules.DELAYS;
            case PipelineSnapshotWriter.SAFEGUARDED, PipelineSnapshotWriter.IDENTIFIED ->
                    PipelineRules.OUTCOMES;
            case PipelineSnapshotWriter.ROWS -> PipelineRules.ROWS;
            case PipelineSnapshotWriter.HANDLERS -> PipelineRules.HANDLERS;
            case PipelineSnapshotWriter.SAFE_DEFAULTS -> PipelineRules.SAFE_DEFAULTS;
            default ->
                    throw new MalformedConsumerDataException(
                            "a snapshot of pipelines of a newer version");
        };
    }

    private PipelineState read() {
        int version = in.readInt();
        state.rules = rulesOf(version);
        state.identified = version >= PipelineSnapshotWriter.IDENTIFIED;
        flowParts = version >= PipelineSnapshotWriter.WORKFLOWS;
        state.term = in.readNumber();
        state.lastMs = in.readNumber();
        state.payloads.passed(in.readNumber());
        state.outputs.epoch = in.readInt();
        state.outputs.batchBytes = in.readInt();
        state.workflows = state.rules.isAtLeast(PipelineRules.OUTCOMES) ? in.readFlag() : flowParts;
        ListCodec.each(
                in,
                () -> {
                    PayloadRefCounts.Span span =
                            PayloadRefCounts.Span.sealed(in.readNumber(), in.readNumber());
                    spans.put(span.logOffset, span);
                });
        ListCodec.each(in, this::lane);
        ListCodec.each(in, this::pipeline);
        if (state.rules.isAtLeast(PipelineRules.DELAYS)) {
            state.pipelines.values().forEach(pipeline -> pipeline.unmatched = in.readNumber());
        }
        if (version >= PipelineSnapshotWriter.RESTORED) {
            state.pipelines.values().forEach(pipeline -> pipeline.keyIds = ListCodec.readPairs(in));
        }
        if (state.rules.isAtLeast(PipelineRules.OUTCOMES)) {
            state.pipelines.values().forEach(pipeline -> pipeline.strays.read(in));
            for (PartitionPipeline pipeline : state.pipelines.values()) {
                if (state.rules.spillsInstances()) {
                    pipeline.triggerIds.readWithRows(in);
                } else {
                    pipeline.triggerIds.read(in);
                }
            }
            state.pipelines.values().forEach(pipeline -> pipeline.waits.lacksIds = in.readFlag());
        }
        if (state.rules.spillsInstances()) {
            state.identified = in.readFlag();
            state.pipelines.values().forEach(pipeline -> pipeline.spiller.read(in));
            state.spillPolicy.mark();
        }
        if (state.rules.sparesHealthyWork()) {
            for (PartitionPipeline pipeline : state.pipelines.values()) {
                pipeline.notices.read(in, this::blob);
                pipeline.calls.read(in);
                pipeline.instances.turns.used = in.readFlag();
                pipeline.instances.turns.last = in.readNumber();
            }
        }
        if (state.rules.hasSafeDefaults()) {
            state.pipelines.values().forEach(pipeline -> pipeline.clock.read(in));
        }
        if (state.identified && !in.atEnd()) {
            ListCodec.each(in, () -> state.formerHeads.put(text(), in.readNumber()));
        }
        if (!in.atEnd()) {
            throw new MalformedConsumerDataException("bytes follow the snapshot of pipelines");
        }
        return state;
    }

    private void lane() {
        OutputLane lane = new OutputLane(PipelineLogCodec.target(in), QualifiedName.parse(text()));
        lane.nextSequence = in.readNumber();
        state.outputs.lanes.put(lane.target, lane);
        ListCodec.each(
                in,
                () -> {
                    OutputLane.Batch batch = new OutputLane.Batch(in.readInt(), in.readNumber());
                    batch.logOffset = in.readNumber();
                    lane.batches.add(batch);
                    ListCodec.each(in, () -> state.outputs.put(lane, batch, output()));
                });
    }

    private PendingOutput output() {
        return new PendingOutput(
                blob(),
                text(),
                new PipelineEntry.Ref(
                        in.readObject(),
                        in.readNumber(),
                        in.readInt(),
                        flowParts ? in.readInt() - 1 : PipelineEntry.Ref.NO_ITEM),
                in.readInt(),
                in.readInt() - 1,
                in.readInt(),
                in.readFlag() ? new PendingOutput.Letter(text(), in.readInt(), text()) : null,
                state.identified ? EventIdentity.readWork(in) : null);
    }

    private void pipeline() {
        PartitionPipeline pipeline =
                new PartitionPipeline(
                        in.readObject(),
                        text(),
                        in.readNumber(),
                        state.payloads,
                        state.outputs,
                        state.rows);
        pipeline.rules = state.rules;
        state.pipelines.put(pipeline.id, pipeline);

        pipeline.paused = in.readFlag();
        pipeline.deadLetter = in.readTarget();
        Arrays.setAll(
                pipeline.counts,
                i -> flowParts || i < SnapshotEnums.PLAIN_COUNTS ? in.readNumber() : 0);
        ListCodec.each(in, () -> pipeline.input.undecided.put(in.readNumber(), in.readNumber()));
        ListCodec.each(
                in,
                () ->
                        pipeline.define(
                                state.identified
                                        ? new RevisionGraph(
                                                in.readSigned(),
                                                in.readNumber(),
                                                PipelineSpecCodec.read(in))
                                        : new RevisionGraph(
                                                in.readNumber(), PipelineSpecCodec.read(in))));
        for (StageQueue queue : pipeline.stages.values()) {
            queue.done = in.readNumber();
            queue.failed = in.readNumber();
        }
        if (flowParts) {
            pipeline.stages.values().forEach(queue -> queue.skipped = in.readNumber());
            pipeline.waits.wallAheadMs = in.readSigned();
            pipeline.input.rereadFrom = in.readNumber() - 1;
            pipeline.input.receivedTo = in.readNumber();
            pipeline.input.duplicates.putAll(ListCodec.readPairs(in));
        }
        if (state.identified) {
            pipeline.keyForms.read(in);
        }
        if (state.identified && in.readFlag()) {
            pipeline.following = new PipelineMirrorState(pipeline);
            pipeline.following.read(in, this::blob);
        }
        ListCodec.each(in, () -> instance(pipeline)); // the history
        ListCodec.each(in, () -> instance(pipeline));
    }

    private void instance(PartitionPipeline pipeline) {
        PipelineInstance instance =
                new PipelineInstance(
                        in.readNumber(),
                        known(
                                pipeline.graphs,
                                state.identified ? in.readSigned() : in.readNumber()),
                        in.readSigned(),
                        state.payloads.hold(blob()));
        instance.phase = EntryEnums.read(in, SnapshotEnums.PHASES);
        instance.run = in.readInt();
        instance.hops = (short) in.readInt();
        instance.startedMs = in.readNumber();
        instance.timeMs = in.readNumber();
        instance.truncated = in.readFlag();
        instance.identity = state.identified ? EventIdentity.read(in) : null;
        if (in.readFlag()) {
            instance.inKeyQueue = true;
            instance.before = in.readSigned();
            if (!state.rules.spillsInstances()) {
                boolean _ = in.readFlag(); // tells older versions the end of the line
            }
        }
        WorkflowCodec.Reader reader =
                new WorkflowCodec.Reader(
                        in,
                        this::text,
                        () -> state.payloads.hold(blob()),
                        state.rules.isAtLeast(PipelineRules.OUTCOMES));
        if (flowParts && in.readFlag()) {
            instance.flow = reader.flow();
            reader.progress(instance);
        } else {
            runs(instance);
            reader.timeline(instance, false);
        }
        pipeline.adopt(instance);
        pipeline.instances.rows.decoded += instance.phase.isResting() ? 1 : 0;
        if (pipeline.instances.size() % INSTANCES_PER_REPORT == 0) {
            onGrowth.accept(
                    state.pipelines.values().stream()
                            .mapToLong(each ->
                                    new PipelineHeap(each, state.outputs).heldBytes()
                                            + each.instances.historyHeapBytes)
                            .sum());
        }
    }

    private void runs(PipelineInstance instance) {
        for (int stage = 0; stage < instance.runs.length; stage++) {
            if (in.readFlag()) {
                instance.runs[stage] = run(instance, stage);
            }
        }
    }

    private StageRun run(PipelineInstance instance, int stage) {
        StageRun run = new StageRun(instance, stage, instance.startedMs + in.readSigned());
        run.state = EntryEnums.read(in, SnapshotEnums.STATES);
        run.attempts = in.readInt();
        run.number = in.readInt();
        run.dueMs = in.readNumber();
        run.worker = text();
        if (state.rules.isAtLeast(PipelineRules.OUTCOMES)) {
            WorkflowCodec.readMarks(in, run);
        }
        if (run.state == StageRun.State.DONE && !run.spec().outputs().isEmpty()) {
            StageRun.Result[] results = new StageRun.Result[run.spec().outputs().size()];
            for (int i = 0; i < results.length; i++) {
                results[i] = new StageRun.Result();
                results[i].output = i;
                results[i].partition = in.readInt();
                results[i].offset = in.readSigned();
                results[i].kept =
                        instance.graph.keeps(stage, i) ? state.payloads.hold(blob()) : null;
            }
            run.results = results;
        }
        return run;
    }

    private PayloadRef blob() {
        return new PayloadRef(known(spans, in.readNumber()), in.readInt(), in.readInt());
    }

    private String text() {
        int number = in.readInt();
        if (number > 0) {
            return texts.get(number - 1);
        }
        String text = in.readText();
        if (texts.size() < PipelineSnapshotWriter.TEXTS) {
            texts.add(text);
        }
        return text;
    }

    static <T> T known(Map<Long, T> map, long key) {
        T found = map.get(key);
        if (found == null) {
            throw new MalformedConsumerDataException(
                    "the snapshot of pipelines names the unknown number " + key);
        }
        return found;
    }
}
