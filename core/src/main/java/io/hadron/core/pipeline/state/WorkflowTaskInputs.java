package io.hadron.core.pipeline.state;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Collects the inputs for the tasks of workflows. */
public final class WorkflowTaskInputs {
    /**
     * The parts of a task that only workflows have.
     *
     * @param counts the records of each dependency; -1 = absent
     * @param item see {@link PipelineEntry.Ref}
     * @param cause null unless the stage has {@code onFailure}
     * @param cancelling the instance was cancelled, and waits for the outcome of this task
     */
    public record Detail(
            List<Integer> counts, int item, @Nullable Cause cause, boolean cancelling) {}

    /** The stage that was given up, and why. Without a stage, the instance was cancelled. */
    public record Cause(String stage, String reason, @Nullable Doubt doubt) {}

    /** A failed or stopped task that may have had its effect. */
    public record Doubt(String stage, int item, int run) {}

    private WorkflowTaskInputs() {}

    /** Adds the event, the dependencies and the item of a task to a list, and describes them. */
    public static Detail collect(StageRun task, List<PayloadRef> inputs) {
        PipelineInstance instance = task.instance;
        WorkflowGraph.Node node = instance.graph.flow.node(task.stage);
        List<Integer> counts = new ArrayList<>();
        inputs.add(instance.root);
        for (WorkflowGraph.Source source : node.inputs()) {
            if (!instance.gives(source)) {
                counts.add(-1);
            } else {
                List<PayloadRef> records = records(instance, source);
                inputs.addAll(records);
                counts.add(records.size());
            }
        }
        if (task.item >= 0) {
            inputs.add(records(instance, node.needs().getLast()).get(task.item));
        }
        return new Detail(
                counts,
                task.item,
                node.named().isEmpty() ? null : cause(task, node),
                instance.cancels(task.stage));
    }

    /** Returns the event with which a task starts its child. */
    static PayloadRef eventOfChild(StageRun task) {
        StageSpec stage = task.spec();
        if (stage.each() == null && Objects.requireNonNull(stage.call()).with() == null) {
            return task.instance.root;
        }
        return records(task.instance, task.instance.graph.flow.node(task.stage).needs().getLast())
                .get(Math.max(0, task.item));
    }

    /** Returns the records of an output that is present. */
    public static List<PayloadRef> records(PipelineInstance instance, WorkflowGraph.Source source) {
        PayloadRef again = instance.again(source);
        if (again != null) {
            return List.of(again);
        }
        int wait = instance.graph.flow.bit(source.stage());
        if (wait != 0 && source.output() > 0) {
            return List.of(PayloadRef.TIMEOUT);
        }
        return wait != 0
                ? instance.requireFlow().mail().stream()
                        .filter(mail -> mail.takenBy == wait)
                        .map(mail -> mail.blob)
                        .toList()
                : Objects.requireNonNull(instance.runs[source.stage()])
                        .records(source.output())
                        .stream()
                        .map(result -> Objects.requireNonNull(result.kept))
                        .toList();
    }

    private static Cause cause(StageRun task, WorkflowGraph.Node node) {
        PipelineInstance instance = task.instance;
        for (int named : node.named()) {
            if (instance.is(named, StageRun.State.FAILED)) {
                return new Cause(
                        instance.graph.stage(named).name(),
                        instance.reason(named, OptionalInt.empty()),
                        doubt(task, named));
            }
        }
        boolean late =
                instance.timeline().stream()
                        .anyMatch(note ->
                                note.kind() == TimelineNote.Kind.COMPENSATING
                                        && note.who().equals(TimelineNote.TIMEOUT));
        return new Cause(
                "",
                late ? "the instance has reached its timeout" : "the instance was cancelled",
                doubt(task, -1));
    }

    /**
     * Returns a task before a compensation that may have had its effect, if possible of the failed
     * stage.
     */
    private static @Nullable Doubt doubt(StageRun handler, int failed) {
        PipelineInstance instance = handler.instance;
        return instance.tasks().stream()
                .filter(task ->
                        task.state.isBroken()
                                && task.isUncertain()
                                && instance.graph.from(task.stage).get(handler.stage))
                .min(Comparator.comparing(task -> task.stage != failed))
                .map(task -> new Doubt(task.spec().name(), task.item, task.number))
                .orElse(null);
    }

    /** Large outputs are bounded by their streams, and by the size of the task that gets them. */
    private static int counted(int size) {
        return size > PipelineLimits.SMALL_BYTES ? 0 : size;
    }

    /** Returns the limit that the outputs of a task would exceed, or null. */
    public static @Nullable String excess(StageRun task, List<PipelineEntry.Piece> pieces) {
        PipelineInstance instance = task.instance;
        int[] records = new int[task.spec().outputs().size()];
        long bytes = 0;
        for (PipelineEntry.Piece piece : pieces) {
            records[piece.output()]++;
            bytes += instance.graph.keeps(task.stage, piece.output()) ? counted(piece.size()) : 0;
        }
        boolean keepsMore = bytes > 0;
        for (StageRun other : pieces.isEmpty() ? List.<StageRun>of() : instance.tasks()) {
            for (StageRun.Result result : other.results()) {
                bytes +=
                        result.kept == null || !instance.graph.keeps(other.stage, result.output)
                                ? 0
                                : counted(result.kept.size());
                if (other.stage == task.stage) {
                    records[result.output]++;
                }
            }
        }
        for (int i = 0; i < records.length; i++) {
            if (records[i] > PipelineLimits.LIST_RECORDS) {
                return "the output "
                        + task.spec().outputs().get(i).name()
                        + " has "
                        + records[i]
                        + (task.item < 0 ? " records" : " records over all items")
                        + ", but a list has at most 1,000";
            }
        }
        long returned = instance.caller() == null ? 0 : returnedBytes(task, pieces);
        if (returned > PipelineLimits.RETURNED_BYTES) {
            return "the results for the caller would have "
                    + returned
                    + " bytes, 512 KiB are allowed; pass the address of large data";
        }
        return keepsMore && bytes > PipelineLimits.KEPT_BYTES
                ? "the instance would keep "
                        + bytes
                        + " bytes of outputs for later stages, 16 MiB are allowed; pass the address of large data"
                : null;
    }

    /** Returns the size of the results with these outputs, or 0 if they add nothing. */
    private static long returnedBytes(StageRun task, List<PipelineEntry.Piece> pieces) {
        PipelineInstance instance = task.instance;
        List<WorkflowGraph.Source> returns = instance.graph.flow.returns;
        long added =
                pieces.stream()
                        .filter(piece ->
                                returns.contains(
                                        new WorkflowGraph.Source(task.stage, piece.output())))
                        .mapToLong(PipelineEntry.Piece::size)
                        .sum();
        return added == 0
                ? 0
                : added
                        + returns.stream()
                                .filter(source ->
                                        instance.gives(source) && instance.again(source) == null)
                                .flatMap(source -> records(instance, source).stream())
                                .mapToLong(PayloadRef::size)
                                .sum();
    }
}
