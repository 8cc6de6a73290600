package io.hadron.core.pipeline.state;

import static io.hadron.core.pipeline.model.PipelineLogCodec.numbers;

import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.PipelineSpecCodec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the stored state, without payloads. Equal states have equal bytes. {@link
 * PipelineSnapshotReader} reads them.
 */
public final class PipelineSnapshotWriter {
    static final int VERSION = 1;

    /** The version after {@code PipelineEntry.Upgraded}, with the count of unmatched events. */
    static final int UPGRADED = 2;

    /** The version with a restored pipeline, and so with the ids of idempotency keys. */
    static final int RESTORED = 3;

    /** The version of a partition that has had a workflow. It includes all earlier parts. */
    static final int WORKFLOWS = 4;

    /** The version after {@code PipelineEntry.Safeguarded}. It includes all earlier parts. */
    public static final int SAFEGUARDED = 5;

    /** The version with the identities of events, and with copies from another cluster. */
    static final int IDENTIFIED = 6;

    /** The version after {@code PipelineEntry.RowsBegun}. It is valid only with its rows. */
    static final int ROWS = 7;

    /** The version after {@code PipelineEntry.HandlerRulesBegun}. */
    static final int HANDLERS = 8;

    /** The version after {@code PipelineEntry.SafeDefaultsBegun}. */
    static final int SAFE_DEFAULTS = 9;

    /** A text is written once and then named by its number. This many texts are remembered. */
    static final int TEXTS = 10_000;

    private final ByteWriter out;
    private final Map<String, Integer> texts = new TreeMap<>();

    private final WorkflowCodec.Writer flows;
    private final boolean workflows;
    private final boolean withOutcomes;
    private final boolean identified;

    private PipelineSnapshotWriter(PipelineState state, Runnable onChunk) {
        this.out = new ByteWriter(onChunk);
        this.withOutcomes = state.rules.isAtLeast(PipelineRules.OUTCOMES);
        this.flows = new WorkflowCodec.Writer(out, this::text, this::write, withOutcomes);
        this.identified = state.identified || state.rules.spillsInstances();
        this.workflows = state.workflows || withOutcomes;
    }

    static List<byte[]> encode(PipelineState state, Runnable onChunk) {
        Invariant.check(state.payloads.openBytes() == 0, "a snapshot within a record");
        PipelineSnapshotWriter writer = new PipelineSnapshotWriter(state, onChunk);
        writer.write(state);
        return writer.out.toChunks();
    }

    private int version(PipelineRules rules, boolean restored) {
        return switch (rules) {
            case FIRST -> workflows ? WORKFLOWS : restored ? RESTORED : VERSION;
            case DELAYS -> workflows ? WORKFLOWS : restored ? RESTORED : UPGRADED;
            case OUTCOMES -> identified ? IDENTIFIED : SAFEGUARDED;
            case ROWS -> ROWS;
            case HANDLERS -> HANDLERS;
            case SAFE_DEFAULTS -> SAFE_DEFAULTS;
        };
    }

    private void write(PipelineState state) {
        boolean restored =
                state.pipelines.values().stream().anyMatch(pipeline -> !pipeline.keyIds.isEmpty());
        numbers(
                out,
                version(state.rules, restored),
                state.term,
                state.lastMs,
                state.payloads.position(),
                state.outputs.epoch,
                state.outputs.batchBytes);
        if (withOutcomes) {
            out.writeFlag(state.workflows);
        }
        ListCodec.write(
                out, state.payloads.spans(), span -> numbers(out, span.logOffset, span.position));
        ListCodec.write(out, state.outputs.lanes.values(), this::write);
        ListCodec.write(out, state.pipelines.values(), this::write);
        if (state.rules.isAtLeast(PipelineRules.DELAYS)) {
            state.pipelines.values().forEach(pipeline -> out.writeNumber(pipeline.unmatched));
        }
        if (restored || workflows) {
            state.pipelines
                    .values()
                    .forEach(pipeline -> ListCodec.writePairs(out, pipeline.keyIds));
        }
        if (withOutcomes) {
            state.pipelines.values().forEach(pipeline -> pipeline.strays.write(out));
            for (PartitionPipeline pipeline : state.pipelines.values()) {
                if (state.rules.spillsInstances()) {
                    pipeline.triggerIds.writeWithRows(out);
                } else {
                    pipeline.triggerIds.write(out);
                }
            }
            state.pipelines.values().forEach(pipeline -> out.writeFlag(pipeline.waits.lacksIds));
        }
        if (state.rules.spillsInstances()) {
            out.writeFlag(state.identified);
            state.pipelines.values().forEach(pipeline -> pipeline.spiller.write(out));
        }
        if (state.rules.sparesHealthyWork()) {
            for (PartitionPipeline pipeline : state.pipelines.values()) {
                pipeline.notices.write(out, this::write);
                pipeline.calls.write(out);
                out.writeFlag(pipeline.instances.turns.used);
                out.writeNumber(pipeline.instances.turns.last);
            }
        }
        if (state.rules.hasSafeDefaults()) {
            state.pipelines.values().forEach(pipeline -> pipeline.clock.write(out));
        }
        if (!state.formerHeads.isEmpty()) {
            ListCodec.write(
                    out,
                    state.formerHeads.entrySet(),
                    former -> {
                        text(former.getKey());
                        out.writeNumber(former.getValue());
                    });
        }
    }

    private void write(OutputLane lane) {
        out.writeTarget(lane.target);
        text(lane.stream.toString());
        out.writeNumber(lane.nextSequence);
        ListCodec.write(
                out,
                lane.batches,
                batch -> {
                    numbers(out, batch.epoch, batch.sequence, batch.logOffset);
                    ListCodec.write(out, batch.outputs, this::write);
                });
    }

    private void write(PendingOutput output) {
        write(output.blob());
        text(output.name());
        numbers(out, output.ref().pipeline().value(), output.ref().offset(), output.ref().stage());
        if (workflows) {
            out.writeNumber(output.ref().item() + 1L);
        }
        numbers(out, output.run(), output.index() + 1L, output.hops());
        PendingOutput.Letter letter = output.letter();
        out.writeFlag(letter != null);
        if (letter != null) {
            text(letter.stage());
            out.writeNumber(letter.attempts());
            text(letter.reason());
        }
        if (identified) {
            EventIdentity.writeWork(out, output.work());
        }
    }

    private void write(PartitionPipeline pipeline) {
        out.writeNumber(pipeline.id.value());
        text(pipeline.name);
        out.writeNumber(pipeline.input.head);
        out.writeFlag(pipeline.paused);
        out.writeTarget(pipeline.deadLetter);
        numbers(
                out,
                workflows
                        ? pipeline.counts
                        : Arrays.copyOf(pipeline.counts, SnapshotEnums.PLAIN_COUNTS));
        ListCodec.writePairs(out, pipeline.input.undecided);
        ListCodec.write(
                out,
                pipeline.graphs.values(),
                graph -> {
                    if (identified) {
                        out.writeSigned(graph.key);
                    }
                    out.writeNumber(graph.revision());
                    PipelineSpecCodec.write(out, graph.spec());
                });
        pipeline.stages.values().forEach(queue -> numbers(out, queue.done, queue.failed));
        if (workflows) {
            pipeline.stages.values().forEach(queue -> out.writeNumber(queue.skipped));
            out.writeSigned(pipeline.waits.wallAheadMs);
            numbers(out, pipeline.input.rereadFrom + 1, pipeline.input.receivedTo);
            ListCodec.writePairs(out, pipeline.input.duplicates);
        }
        if (identified) {
            pipeline.keyForms.write(out);
            out.writeFlag(pipeline.following != null);
        }
        if (pipeline.following != null) {
            pipeline.following.write(out, this::write);
        }
        ListCodec.write(out, pipeline.instances.history, ended -> write(pipeline, ended));
        out.writeNumber(pipeline.instances.residentOpen());
        for (PipelineInstance instance : pipeline.instances.resident.values()) {
            if (!instance.phase.isEnded()) {
                write(pipeline, instance);
            }
        }
    }

    private void write(PartitionPipeline pipeline, PipelineInstance instance) {
        out.writeNumber(instance.offset);
        if (identified) {
            out.writeSigned(instance.graph.key);
        } else {
            out.writeNumber(instance.graph.key);
        }
        out.writeSigned(instance.keyHash);
        write(instance.root);
        numbers(
                out,
                SnapshotEnums.PHASES.indexOf(instance.phase),
                instance.run,
                instance.hops,
                instance.startedMs,
                instance.timeMs);
        out.writeFlag(instance.truncated);
        if (identified) {
            EventIdentity.write(out, instance.identity);
        }
        out.writeFlag(instance.inKeyQueue);
        if (instance.inKeyQueue) {
            out.writeSigned(instance.before);
            if (!pipeline.rules.spillsInstances()) {
                out.writeFlag(
                        pipeline.following != null
                                || pipeline.instances.keyQueues.behind(instance) < 0);
            }
        }
        if (workflows) {
            out.writeFlag(instance.flow != null);
        }
        if (instance.flow != null) {
            PipelineInstance unpacked = PackedInstance.readable(instance);
            flows.flow(unpacked.requireFlow());
            flows.progress(unpacked);
        } else {
            writeProgress(instance);
        }
    }

    private void writeProgress(PipelineInstance instance) {
        for (StageRun run : instance.runs) {
            out.writeFlag(run != null);
            if (run != null) {
                write(run);
            }
        }
        flows.timeline(instance, false);
    }

    private void write(StageRun run) {
        out.writeSigned(run.sinceMs - run.instance.startedMs);
        numbers(out, SnapshotEnums.STATES.indexOf(run.state), run.attempts, run.number, run.dueMs);
        text(run.worker);
        if (withOutcomes) {
            WorkflowCodec.writeMarks(out, run);
        }
        for (StageRun.Result result : run.results()) {
            out.writeNumber(result.partition);
            out.writeSigned(result.offset);
            if (result.kept != null) {
                write(result.kept);
            }
        }
    }

    private void write(PayloadRef blob) {
        out.writeNumber(blob.logOffset());
        out.writeNumber(blob.at());
        out.writeNumber(blob.size());
    }

    private void text(String text) {
        Integer known = texts.get(text);
        out.writeNumber(known == null ? 0 : known);
        if (known == null) {
            out.writeText(text);
            if (texts.size() < TEXTS) {
                texts.put(text, texts.size() + 1);
            }
        }
    }
}
