package io.hadron.control.pipeline;

import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Says whether the pipelines of a partition can do without a leader, and has their figures then.
 * Shard thread only.
 */
public record DormantPipelines(PipelineDriver driver, ReadablePartition partition) {
    /** Returns the wall time at which a leader has work again; 0 if it has some now. */
    public long idleUntilMs() {
        PipelineTerm term = driver.term();
        if (term == null) {
            return DormantMark.NEVER;
        }
        if (term.view().hasOutputs()) {
            return 0;
        }
        long dueMs = term.idleUntilMs();
        dueMs = dueMs == DormantMark.NEVER ? dueMs : dueMs + driver.clock().wallAheadMs();
        for (SchemaObject.PipelineInfo info : PipelineTerm.defined(partition)) {
            PipelineView view = term.view().pipeline(info.id());
            if (view == null || view.isFollowing() || view.counts().running() > 0) {
                return 0;
            }
            if (!view.isPaused()) {
                dueMs =
                        PipelineBacklog.lag(view, partition) > 0
                                ? 0
                                : Math.min(dueMs, view.waits().nextEndMs());
            }
        }
        return dueMs;
    }

    /** Returns the figures of all pipelines by name. */
    public Map<String, PipelineFigures> sample() {
        Map<String, PipelineFigures> all = new TreeMap<>();
        for (ObjectId id : driver.view().ids()) {
            PipelineView view = Objects.requireNonNull(driver.view().pipeline(id));
            all.put(view.name(), figures(view));
        }
        return all;
    }

    /** Returns null if this replica lacks the pipeline, or its revision. */
    public @Nullable PipelineFigures figures(PipelineAt at) {
        PipelineView view =
                at.getPipeline() < 1
                        ? null
                        : driver.view().pipeline(new ObjectId(at.getPipeline()));
        return view == null || view.graph().revision() < at.getRevision()
                ? null
                : StrayFigures.withRecent(figures(view), partition.clock().wallMs());
    }

    private PipelineFigures figures(PipelineView view) {
        return PipelineWire.figures(view, partition.clock().wallMs())
                .setPartition(partition.place().index())
                .setLagIsBound(PipelineBacklog.isBound(view, partition))
                .setLag(PipelineBacklog.lag(view, partition))
                .build();
    }
}
