package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectName;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.pipeline.decide.PipelineOutcome.Unfit;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.UndoneStages;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.CallApplier;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.StageRun;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Refuses to repeat a call whose next child would have no safe idempotency keys.
 *
 * <p>From feature level 20 on, a child tells its caller so. An older answer may rest on a guess at
 * what a compensation has undone, and only the documents can still show that.
 */
public final class CallRepetition {
    /** Finds the newest revision of a pipeline. */
    @FunctionalInterface
    public interface Documents {
        @Nullable PipelineInfo find(QualifiedName name);
    }

    private CallRepetition() {}

    /** Returns the refusal of an order that would rely on an older answer, or null. */
    public static @Nullable Unfit ofOlderAnswers(
            PartitionPipeline pipeline, PipelineInput.OrderGiven order, Documents documents) {
        boolean redrives = order.order() == Order.REDRIVE;
        boolean retries = order.order() == Order.RETRY || order.order() == Order.RETRY_LATEST;
        PipelineInstance found =
                redrives || retries ? pipeline.instances.get(order.offset()) : null;
        if (found == null
                || !found.graph().flow.hasCalls
                || (redrives
                        ? found.phase() != InstancePhase.DEAD_LETTERED
                        : found.phase().isEnded())) {
            return null;
        }
        for (StageRun task : PackedInstance.readable(found).tasks()) {
            boolean repeated =
                    redrives
                            ? !task.state().isEnded()
                            : task.state() == StageRun.State.PARKED
                                    && (order.stage().isEmpty()
                                            || order.stage().equals(task.spec().name()));
            long calledMs = task.sinceMs() + pipeline.waits.wallAheadMs();
            if (repeated
                    && hasOlderAnswer(task)
                    && mayHaveGuessed(
                            callee(pipeline, task), calledMs, documents, new TreeSet<>())) {
                return redrives ? ofRedrive(task) : ofRetry(pipeline, task);
            }
        }
        return null;
    }

    private static boolean hasOlderAnswer(StageRun task) {
        StageRun.ChildCall child = task.child();
        return child != null
                && child.offset() >= 0
                && (child.verdict() == CallVerdict.FAILED
                        || child.verdict() == CallVerdict.UNCERTAIN)
                && !child.renewals().isUnknown()
                && !task.is(StageRunFlag.NO_GUESS);
    }

    /** A document that has changed since the call may have got its {@code undoes} only then. */
    private static boolean mayHaveGuessed(
            QualifiedName name, long calledMs, Documents documents, Set<QualifiedName> seen) {
        PipelineInfo child = documents.find(name);
        if (child == null || !seen.add(name)) {
            return false;
        }
        WorkflowGraph graph = graphOf(child.spec());
        UndoneStages undone = new UndoneStages(child.spec(), graph);
        boolean changed = child.meta().revision() > 1 && child.meta().changedMs() > calledMs;
        if (graph.recovering.stream().anyMatch(stage -> changed || undone.isUndeclared(stage))) {
            return true;
        }
        for (ObjectName further : child.spec().callees()) {
            if (mayHaveGuessed(name.sibling(further), calledMs, documents, seen)) {
                return true;
            }
        }
        return false;
    }

    private static WorkflowGraph graphOf(PipelineSpec spec) {
        return new WorkflowGraph(
                spec,
                spec.stages().stream()
                        .map(stage ->
                                spec.predecessors(stage).stream()
                                        .mapToInt(spec::stageIndex)
                                        .toArray())
                        .toArray(int[][]::new));
    }

    /** Returns the refusal of a retry, with the command that goes on from the task's child. */
    static Unfit ofRetry(PartitionPipeline pipeline, StageRun task) {
        StageRun.ChildCall child = task.child();
        if (child == null || child.offset() < 0) {
            return new Unfit(CallApplier.NO_SAFE_KEYS);
        }
        return new Unfit(
                CallApplier.NO_SAFE_KEYS
                        + ". For the rerun, a compensation of the child needs 'undoes' if it has none. Name the first stage whose work was undone, or else the one that has failed, in: hadron pipeline rerun "
                        + callee(pipeline, task)
                        + " "
                        + child.partition()
                        + "/"
                        + child.offset()
                        + " --from STAGE");
    }

    private static Unfit ofRedrive(StageRun task) {
        return new Unfit(
                "the child of %1$s may have undone a part of its work, so another child could repeat that work or skip it. See that all its work is undone, and rerun this instance from %1$s, which does it again with new idempotency keys"
                        .formatted(task.spec().name()));
    }

    private static QualifiedName callee(PartitionPipeline pipeline, StageRun task) {
        return QualifiedName.parse(pipeline.name)
                .sibling(Objects.requireNonNull(task.spec().call()).pipeline());
    }
}
