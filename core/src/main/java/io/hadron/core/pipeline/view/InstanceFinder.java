package io.hadron.core.pipeline.view;

import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.state.InstanceOffsets;
import io.hadron.core.pipeline.state.InstanceRowCounts;
import io.hadron.core.pipeline.state.InstanceTable;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.SnapshotEnums;
import io.hadron.core.pipeline.state.StageQueue;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Chooses the instances that a search must look at, so that it reads few rows. The caller still
 * tests each of them.
 *
 * @param phase empty = any
 * @param stage empty = any
 */
public record InstanceFinder(boolean parkedOnly, OptionalLong keyHash, String phase, String stage) {
    /** A key with more instances is found by a walk. */
    private static final int MOST_OF_KEY = 10_000;

    /** Returns offsets from this one on. The pipeline must not change meanwhile. */
    public Iterator<Long> offsets(PipelineView view, long from, boolean down) {
        InstanceTable table = view.pipeline.instances;
        if (!mayBeRow(view.pipeline)) {
            return parkedOnly
                    ? parked(table, from, down)
                    : onward(table.resident().navigableKeySet(), from, down);
        }
        if (keyHash.isPresent()) {
            List<Long> ofKey = view.offsetsOfKey(keyHash.getAsLong(), MOST_OF_KEY);
            if (ofKey.size() < MOST_OF_KEY) {
                NavigableSet<Long> found = new TreeSet<>(ofKey);
                InstanceOffsets parked = new InstanceOffsets(table, true);
                found.removeIf(offset -> parkedOnly && parked.ceiling(offset, offset + 1) < 0);
                return onward(found, from, down);
            }
        }
        InstanceOffsets all = new InstanceOffsets(table, parkedOnly);
        return (down ? all.down(from) : all.up(from, Long.MAX_VALUE)).iterator();
    }

    private boolean mayBeRow(PartitionPipeline pipeline) {
        InstanceRowCounts rows = pipeline.instances.rows.counts;
        StageQueue queue = pipeline.stages().get(stage);
        // A resting instance is at a stage only if that waits or is parked, or if the instance is
        // in line to run it again.
        boolean atStage =
                stage.isEmpty()
                        || (queue != null
                                && (queue.parked() > 0
                                        || (!parkedOnly
                                                && queue.awaiting()
                                                                + rows.in(InstancePhase.QUEUED)
                                                                + rows.in(InstancePhase.BEHIND_KEY)
                                                                + rows.in(InstancePhase.DELAYED)
                                                        > 0)));
        return atStage
                && SnapshotEnums.PHASES.stream()
                        .anyMatch(each ->
                                rows.in(each) > 0
                                        && (phase.isEmpty() || phase.equals(each.name())));
    }

    private static Iterator<Long> parked(InstanceTable table, long from, boolean down) {
        var first = down ? table.resident().floorEntry(from) : table.resident().ceilingEntry(from);
        Iterator<PipelineInstance> onward =
                first == null
                        ? List.<PipelineInstance>of().iterator()
                        : onward(table.parked(), first.getValue(), down);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return onward.hasNext();
            }

            @Override
            public Long next() {
                return onward.next().offset;
            }
        };
    }

    private static <T> Iterator<T> onward(NavigableSet<T> all, T from, boolean down) {
        return (down ? all.descendingSet() : all).tailSet(from).iterator();
    }
}
