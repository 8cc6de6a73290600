package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.OutputTarget;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the headers with which tasks go to a worker. */
record TaskPushes(ConnectedWorker worker, PipelineWriter writer) {
    TaskPush header(List<AssignedTask> tasks) {
        TaskPush.Builder push = TaskPush.newBuilder().setWaiting(worker.waiting());
        List<RevisionGraph> graphs = new ArrayList<>(1);
        PipelineView view = writer.view.pipeline(worker.pipeline());
        boolean limited = view != null && view.hasLimit(worker.stage());

        for (AssignedTask task : tasks) {
            if (!graphs.contains(task.graph())) {
                graphs.add(task.graph());
                push.addShapes(shape(task.graph(), task.stage(), writer.metadata()));
            }
            push.addTasks(
                    head(task)
                            .setToken(task.token())
                            .setOffset(task.offset())
                            .setRun(task.run())
                            .setKeyId(task.key().id())
                            .setRound(task.round())
                            .setAttempt(task.attempt())
                            .setConfirm(task.confirm() || worker.isPaused())
                            .setSuspect(task.suspect())
                            .setLimited(limited)
                            .setTakeId(worker.takeId(task.token()))
                            .setShape(graphs.indexOf(task.graph())));
        }
        return push.build();
    }

    static TaskShape.Builder shape(RevisionGraph graph, int position, MetadataView metadata) {
        StageSpec stage = graph.stage(position);
        boolean workflow = graph.spec().isWorkflow();
        TaskShape.Builder shape =
                TaskShape.newBuilder()
                        .setRevision(graph.revision())
                        .setDropsOutputs(graph.rules().sparesHealthyWork())
                        .setTimeoutMs(stage.timeout().toMillis());
        for (StageSpec.Dependency needed : stage.inputs()) {
            shape.addInputs(needed.toString()).addInputStreams(stream(graph, needed));
            if (workflow) {
                shape.addInputLists(isList(graph, needed));
            }
        }
        StageSpec.Dependency each = stage.each();
        if (each != null) {
            shape.setEach(each.toString()).setEachStream(stream(graph, each));
        }
        for (StageSpec.Output output : stage.outputs()) {
            OutputTarget.Builder target =
                    OutputTarget.newBuilder().setOptional(output.optional()).setMany(output.many());
            QualifiedName stream = output.stream();
            if (stream != null) {
                var info = metadata.stream(stream);
                // Below level 20 no key is inherited, so Spring must go on setting it.
                boolean inherits = graph.rules().hasSafeDefaults();
                target.setStream(stream.toString())
                        .setCompacted(inherits && info != null && info.spec().retention().compact())
                        .setRetentionMs(OutputTimes.retentionMs(info))
                        .setHasHolders(RecordHolders.exist(metadata, info));
            }
            shape.addOutputs(output.name()).addTargets(target);
        }
        return shape;
    }

    private TaskHead.Builder head(AssignedTask task) {
        WorkflowTaskInputs.Detail detail = task.detail();
        int item = detail == null ? PipelineEntry.Ref.NO_ITEM : detail.item();
        TaskHead.Builder head =
                TaskHead.newBuilder()
                        .setKey(text(task.key(), task.run(), item))
                        .setLoopRound(task.key().round() > 1 ? task.key().round() : 0);
        if (detail != null) {
            head.addAllInputCounts(detail.counts())
                    .setIndex(Math.max(0, detail.item()))
                    .setCancelling(detail.cancelling());
            WorkflowTaskInputs.Cause cause = detail.cause();
            if (cause != null) {
                head.getCauseBuilder().setStage(cause.stage()).setReason(cause.reason());
                WorkflowTaskInputs.Doubt doubt = cause.doubt();
                if (doubt != null) {
                    head.getCauseBuilder()
                            .setUncertainStage(doubt.stage())
                            .setUncertainRun(doubt.run())
                            .setUncertainKey(text(task.doubtKey(), doubt.run(), doubt.item()));
                }
                if (doubt != null && doubt.item() >= 0) {
                    head.getCauseBuilder().setUncertainItem(doubt.item());
                }
            }
        }
        return head;
    }

    private String text(@Nullable StageKeyBuilder key, int run, int item) {
        return key == null || !key.lasting()
                ? ""
                : key.text(writer.partition.place().index(), run, item);
    }

    private static String stream(RevisionGraph graph, StageSpec.Dependency needed) {
        StageSpec from = graph.stage(graph.spec().stageIndex(needed.stage()));
        return Objects.toString(from.outputs().get(from.outputIndex(needed.output())).stream(), "");
    }

    private static boolean isList(RevisionGraph graph, StageSpec.Dependency needed) {
        StageSpec from = graph.stage(graph.spec().stageIndex(needed.stage()));
        return from.givesList(from.outputIndex(needed.output()));
    }

    /**
     * Tells whether a client from before workflows would misread the tasks of a stage, or could not
     * complete them.
     */
    static boolean needsLists(RevisionGraph graph, StageSpec stage) {
        return stage.each() != null
                || !stage.uses().isEmpty()
                || (!stage.onFailure().isEmpty() && stage.dependencies().size() > 1)
                || stage.outputs().stream().anyMatch(StageSpec.Output::many)
                || stage.dependencies().stream().anyMatch(needed -> isList(graph, needed));
    }

    static Failure tooOld(StageSpec stage) {
        return Failures.builder(
                        ErrorCode.INVALID_REQUEST,
                        "the stage "
                                + stage.name()
                                + " has lists or absent inputs, which this client does not know")
                .setAdvice("Update the worker's client.")
                .build();
    }
}
