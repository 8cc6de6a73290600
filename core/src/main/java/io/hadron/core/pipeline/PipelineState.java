package io.hadron.core.pipeline;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.PipelineEntry.Begun;
import io.hadron.core.pipeline.PipelineEntry.Completed;
import io.hadron.core.pipeline.PipelineEntry.Defined;
import io.hadron.core.pipeline.PipelineEntry.Failed;
import io.hadron.core.pipeline.PipelineEntry.Moved;
import io.hadron.core.pipeline.PipelineEntry.Ordered;
import io.hadron.core.pipeline.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.PipelineEntry.Placed;
import io.hadron.core.pipeline.PipelineEntry.Removed;
import io.hadron.core.pipeline.PipelineEntry.Started;
import io.hadron.core.pipeline.PipelineEntry.Taken;
import io.hadron.core.pipeline.PipelineEntry.Woken;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The stored state of all pipelines of a partition, built by applying the entries of the log. */
final class PipelineState {
    final SortedMap<ObjectId, Pipeline> pipelines = new TreeMap<>();
    final PayloadTable payloads = new PayloadTable();
    final OutputLanes outputs = new OutputLanes(payloads);

    /**
     * The term of the last leader that has written an entry; 0 = the partition never had a
     * pipeline.
     */
    long term;

    /** The latest time in any entry. */
    long lastMs;

    /** See {@link PipelineEntry.Upgraded}. */
    boolean upgraded;

    void apply(PipelineEntry entry) {
        switch (entry) {
            case Begun e -> {
                Invariant.check(e.term() >= term, "term went back: %d is below %d", e.term(), term);
                term = e.term();
                lastMs = Math.max(lastMs, e.atMs());
                outputs.begin(e.term(), e.batchBytes());
            }
            case Defined e -> {
                pipelines.computeIfAbsent(
                        e.pipeline(),
                        id -> new Pipeline(id, e.name(), e.start(), payloads, outputs));
                change(
                        e.pipeline(),
                        e.atMs(),
                        pipeline -> {
                            pipeline.define(new Graph(e.revision(), e.spec()));
                            pipeline.deadLetter = e.deadLetter();
                            pipeline.dropUnusedGraphs();
                        });
            }
            case Removed e -> {
                require(e.pipeline()).releaseAll();
                pipelines.remove(e.pipeline());
            }
            case Started e ->
                    change(e.pipeline(), e.atMs(), pipeline -> pipeline.started(e, upgraded));
            case Woken e -> change(e.pipeline(), e.atMs(), pipeline -> pipeline.woken(e));
            case Taken e -> change(e.ref().pipeline(), e.atMs(), pipeline -> pipeline.taken(e));
            case Completed e ->
                    change(e.ref().pipeline(), e.atMs(), pipeline -> pipeline.completed(e));
            case Failed e -> change(e.ref().pipeline(), e.atMs(), pipeline -> pipeline.failed(e));
            case Ordered e -> change(e.ref().pipeline(), e.atMs(), pipeline -> pipeline.ordered(e));
            case Placed e -> placed(e);
            case PauseChanged e -> require(e.pipeline()).paused = e.paused();
            case Moved e -> require(e.pipeline()).moved(e.offset());
            case PipelineEntry.Forgotten e -> require(e.pipeline()).shortenHistory(e.kept());
            case PipelineEntry.Upgraded e -> {
                upgraded = true;
                for (ObjectId id : pipelines.keySet()) {
                    change(id, e.atMs(), pipeline -> pipeline.instances.freeKeys(e.dueMs()));
                }
            }
            case PipelineEntry.Unmatched e -> require(e.pipeline()).unmatched += e.count();
        }
    }

    /** Closes the record that holds the entries since the last call. */
    void seal(long logOffset, int recordBytes) {
        payloads.seal(logOffset, recordBytes);
        outputs.seal(logOffset);
    }

    private void change(ObjectId id, long atMs, Consumer<Pipeline> change) {
        lastMs = Math.max(lastMs, atMs);
        Pipeline pipeline = require(id);
        change.accept(pipeline);
        pipeline.settle(atMs);
    }

    private void placed(Placed entry) {
        long offset = entry.baseOffset();
        for (Output output : outputs.placed(entry.target()).outputs) {
            Pipeline pipeline = pipelines.get(output.ref().pipeline());
            if (pipeline != null) {
                pipeline.placed(output, offset);
            }
            offset += offset < 0 ? 0 : 1;
        }
    }

    Pipeline require(ObjectId id) {
        Pipeline pipeline = pipelines.get(id);
        if (pipeline == null) {
            throw new InvariantViolation("an entry names the unknown pipeline " + id);
        }
        return pipeline;
    }
}
