package io.hadron.simulation.sabotage;

import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskShape;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Plants the bugs of workflows. A wrong rule has no place at a port, so the machine gets a revision
 * on which its right rules have the same effect. The model keeps the true revision.
 */
public final class WorkflowSabotage {
    private static final QualifiedName STRAY_STREAM = QualifiedName.parse("simulated/results");

    private WorkflowSabotage() {}

    /** Returns the revision that the machine gets. */
    public static PipelineSpec spec(PlantedBug bug, PipelineSpec spec) {
        return new PipelineSpec(
                spec.input(),
                spec.triggers(),
                bug == PlantedBug.WAITS_LIFT_MAX_PARALLEL && spec.findsByKey()
                        ? PipelineSpec.MAX_PARALLEL
                        : spec.maxParallel(),
                bug == PlantedBug.WAITS_IGNORE_KEY_ORDER && spec.findsByKey()
                        ? Ordering.NONE
                        : spec.ordering(),
                spec.start(),
                spec.history(),
                bug == PlantedBug.WORKFLOW_PARKS_DEAD_LETTERS && spec.isWorkflow()
                        ? null
                        : spec.deadLetter(),
                spec.stages().stream().map(stage -> stage(bug, spec, stage)).toList(),
                spec.unique() && bug != PlantedBug.UNIQUE_IGNORED,
                EventRules.NONE);
    }

    private static StageSpec stage(PlantedBug bug, PipelineSpec spec, StageSpec stage) {
        List<String> after = new ArrayList<>(stage.after());
        List<StageSpec.Dependency> dependencies = stage.dependencies();
        List<StageSpec.Output> outputs = new ArrayList<>(stage.outputs());
        List<String> onFailure = stage.onFailure();
        StageSpec.Await await = stage.await();
        switch (bug) {
            case SKIP_NOT_PASSED_ON -> {
                // A wait shows its inputs to no worker, so only the skip differs.
                if (await != null && after.isEmpty()) {
                    dependencies.stream()
                            .map(StageSpec.Dependency::stage)
                            .distinct()
                            .forEach(after::add);
                    dependencies = List.of();
                }
            }
            case STREAMLESS_OUTPUT_PUBLISHED ->
                    outputs.replaceAll(output ->
                            output.stream() != null || stage.await() != null
                                    ? output
                                    : new StageSpec.Output(
                                            output.name(),
                                            STRAY_STREAM,
                                            output.optional(),
                                            output.many()));
            case JOIN_BEFORE_ITEMS ->
                    after.removeIf(name -> spec.stages().get(spec.stageIndex(name)).each() != null);
            case ONLY_FIRST_FAILURE_CALLS -> onFailure = onFailure.stream().limit(1).toList();
            case SLEEP_CUT_SHORT -> {
                if (await != null && await.types().isEmpty()) {
                    await = new StageSpec.Await(List.of(), StageSpec.MIN_TIMEOUT, false);
                }
            }
            case ONLY_FIRST_TYPE_AWAITED -> {
                if (await != null) {
                    await =
                            new StageSpec.Await(
                                    await.types().stream().limit(1).toList(),
                                    await.timeout(),
                                    false);
                }
            }
            default -> {}
        }
        return new StageSpec(
                stage.name(),
                after,
                dependencies,
                outputs,
                stage.timeout(),
                stage.maxAttempts(),
                stage.backoff(),
                await,
                stage.each(),
                onFailure,
                List.of(),
                false);
    }

    /** Returns an input as the worker gets it. */
    public static List<String> input(PlantedBug bug, List<String> values) {
        // The values of a stage are numbered as they are written.
        return bug == PlantedBug.RESULTS_IN_ORDER_OF_COMPLETION
                ? values.stream()
                        .sorted(
                                Comparator.comparingInt(String::length)
                                        .thenComparing(Comparator.naturalOrder()))
                        .toList()
                : values;
    }

    /** Returns a completion as the leader gets it. */
    public static TaskReport.Builder report(
            PlantedBug bug, TaskReport.Builder report, TaskShape shape) {
        for (int i = 0;
                bug == PlantedBug.ABSENT_LIST_IS_EMPTY && i < shape.getOutputsCount();
                i++) {
            if (shape.getTargets(i).getMany()
                    && !report.getListsList().contains(shape.getOutputs(i))) {
                report.addLists(shape.getOutputs(i));
            }
        }
        return report;
    }

    /** Returns an order as the leader gets it. */
    public static PipelineOrderRequest order(PlantedBug bug, PipelineOrderRequest request) {
        PipelineOrder order = request.getOrder();
        if (bug == PlantedBug.LEDGER_DEFAULT_CANCEL_ABANDONS
                && order == PipelineOrder.ORDER_CANCEL) {
            return request.toBuilder().setAbandon(true).build();
        }
        if (bug == PlantedBug.CANCEL_WITHOUT_COMPENSATION
                && order == PipelineOrder.ORDER_COMPENSATE) {
            order = PipelineOrder.ORDER_CANCEL;
        } else if (bug == PlantedBug.RETRY_KEEPS_REVISION
                && order == PipelineOrder.ORDER_RETRY_LATEST) {
            order = PipelineOrder.ORDER_RETRY;
        } else if (bug == PlantedBug.RERUN_KEEPS_REVISION
                && order == PipelineOrder.ORDER_RERUN_LATEST) {
            order = PipelineOrder.ORDER_RERUN;
        } else if (bug == PlantedBug.RESUME_IGNORED && order == PipelineOrder.ORDER_RESUME) {
            order = PipelineOrder.ORDER_PAUSE;
        }
        return request.toBuilder().setOrder(order).build();
    }

    /** Tells whether a machine that comes from a snapshot gets the record. */
    public static boolean isReplayed(PlantedBug bug, ByteBuffer record) {
        return bug != PlantedBug.SNAPSHOT_MISSES_PAUSE
                || !PipelineLogCodec.entries(record).stream()
                        .allMatch(PipelineEntry.PauseChanged.class::isInstance);
    }

    /** Makes decisions in the leader's machine that no driver makes. */
    public static void meddle(PlantedBug bug, PipelineTerm term, ObjectId id, long nowMs) {
        PipelineView view = term.view().pipeline(id);
        if (view == null) {
            return;
        }
        switch (bug) {
            case LIMIT_BEFORE_INPUT_IS_READ ->
                    term.machine()
                            .step(
                                    new PipelineInput.EndWaits(id, nowMs, Long.MAX_VALUE, 100),
                                    nowMs);
            case WAITS_END_EARLY ->
                    term.machine()
                            .step(
                                    new PipelineInput.EndWaits(id, nowMs + 50, Long.MAX_VALUE, 100),
                                    nowMs);
            default -> {
                return;
            }
        }
        term.queueFlush();
    }
}
