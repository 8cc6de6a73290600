package io.hadron.control.consumer;

import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.pipeline.view.PipelineView;

/**
 * Lists the unfinished offsets of a pipeline over several turns, since its rows are on disk. An
 * offset is left out only if it was finished during the walk or before. Shard thread only.
 */
final class UnfinishedWalk {
    private static final int ROWS_PER_TURN = 4_096;

    private final long head;
    private final OffsetRanges undecided;
    private final OffsetRanges.Builder found = OffsetRanges.builder();
    private long from;

    UnfinishedWalk(PipelineView view) {
        head = view.head();
        undecided = OffsetRanges.covering(view.undecided());
    }

    /** Does the work of one turn. Returns true if the list is complete. */
    boolean advance(PipelineView view) {
        int most = view.rows() <= ROWS_PER_TURN ? Integer.MAX_VALUE : ROWS_PER_TURN;
        long before = found.count();
        view.unfinishedInstances(from, most)
                .filter(offset -> offset < head)
                .forEachOrdered(this::add);
        return found.count() - before < most;
    }

    private void add(long offset) {
        found.add(offset);
        from = offset + 1;
    }

    GroupProgress instances() {
        return new GroupProgress(head, found.build());
    }

    /** Includes the offsets below the head that were still to be read. */
    GroupProgress all() {
        return new GroupProgress(head, found.build().plus(undecided));
    }
}
