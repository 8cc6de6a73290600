package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.TenantSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.rows.RowKey;
import java.util.Objects;

/**
 * Decides how far a pipeline reads ahead, and which queued instance runs next. Part of the stored
 * format.
 */
public record InstanceAdmission(PartitionPipeline pipeline) {
    /**
     * Awaited events, duplicates, other tenants, answers and cancelled calls must not stay behind
     * the limit of running instances.
     */
    private boolean readsAhead() {
        return pipeline.keys.isKept() || pipeline.instances.turns.used || takesCallRecords();
    }

    /** Tells whether the input may bring answers, or the cancellations of children. */
    public boolean takesCallRecords() {
        for (RevisionGraph graph : pipeline.graphs.values()) {
            if (graph.flow.hasCalls) {
                return true;
            }
        }
        return pipeline.instances.hasChildren();
    }

    /** Returns how many more events may start instances now. */
    public int room() {
        int free =
                readsAhead()
                        ? Integer.MAX_VALUE
                        : pipeline.graph().spec().maxParallel()
                                - pipeline.instances.running
                                - pipeline.instances.queued();
        int left =
                pipeline.rules.spillsInstances()
                        ? Math.min(
                                PipelineLimits.OPEN_INSTANCES - pipeline.instances.inLine(),
                                PipelineLimits.OPEN_WITH_ROWS - pipeline.instances.open())
                        : PipelineLimits.OPEN_INSTANCES - pipeline.instances.open();
        return pipeline.paused ? 0 : Math.max(0, Math.min(free, left));
    }

    /**
     * Tells whether a queued instance has a free place. Between entries, it needs {@link
     * PipelineEntry.Admitted}.
     */
    public boolean canAdmit() {
        return pipeline.following == null
                && pipeline.instances.queued() > 0
                && (pipeline.mostRunning == 0 || pipeline.instances.running < pipeline.mostRunning)
                && pipeline.instances.running < pipeline.graph().spec().maxParallel()
                && (!pipeline.instances.turns.used
                        || pipeline.instances.turns.next(mostOfTenant()) != null);
    }

    private int mostOfTenant() {
        TenantSpec tenants = pipeline.graph().spec().tenants();
        return tenants == null ? Integer.MAX_VALUE : tenants.maxParallel();
    }

    /** Tells whether a queued instance waits because its tenant has all its places. */
    public boolean isTenantFull(PipelineInstance instance) {
        return pipeline.instances.turns.running(instance.tenant()) >= mostOfTenant();
    }

    private PipelineInstance fetchNext() {
        if (!pipeline.instances.turns.used) {
            return pipeline.instances.fetchQueued();
        }
        RowKey next = Objects.requireNonNull(pipeline.instances.turns.next(mostOfTenant()));
        pipeline.instances.turns.last = next.first();
        return pipeline.instances.fetch(next.offset());
    }

    /**
     * Lets queued instances run. Those of workflows may wait or end at once, so one free place can
     * pass the whole queue.
     */
    void admit(long atMs) {
        long left =
                pipeline.rules.spillsInstances() ? PipelineLimits.FETCHED : PipelineLimits.ADMITTED;
        while (left > 0 && canAdmit()) {
            PipelineInstance next = fetchNext();
            Invariant.check(
                    next.before < 0, "instance %d overtakes an instance of its key", next.offset);
            pipeline.packing.open(next);
            if (pipeline.rules.spillsInstances()) {
                left -= 1 + InstancePacking.listRecords(next) / PipelineLimits.RECORDS_PER_FETCH;
            } else if (next.flow != null) {
                left--;
            }
            pipeline.instances.move(next, InstancePhase.RUNNING);
            pipeline.advance(next, atMs);
            pipeline.packing.close(next);
        }
    }
}
