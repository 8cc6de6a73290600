package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.rows.RowKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/**
 * The open instances of a pipeline by key. It is kept only while a revision finds instances by key.
 */
public final class InstanceKeyIndex {
    private final TreeSet<PipelineInstance> open =
            new TreeSet<>(
                    Comparator.<PipelineInstance>comparingLong(instance -> instance.keyHash)
                            .thenComparingInt(InstanceKeyIndex::wants)
                            .thenComparing(PipelineInstance.BY_OFFSET));
    private final InstanceRows rows;
    private boolean kept;

    InstanceKeyIndex(InstanceRows rows) {
        this.rows = rows;
    }

    static RowKey key(PipelineInstance instance) {
        return new RowKey(instance.keyHash, wants(instance), instance.offset);
    }

    public boolean isKept() {
        return kept;
    }

    void keep(boolean wanted, InstanceTable instances) {
        if (wanted != kept) {
            kept = wanted;
            open.clear();
            instances.resident.values().forEach(this::add);
        }
    }

    void add(PipelineInstance instance) {
        if (kept && instance.keyHash != InputEvent.NO_KEY && !instance.phase.isEnded()) {
            open.add(instance);
        }
    }

    void remove(PipelineInstance instance) {
        if (kept) {
            open.remove(instance);
        }
    }

    /** Changes {@link WorkflowState#wants}, which is part of the order. */
    void want(PipelineInstance instance, char wants) {
        if (wants != wants(instance)) {
            boolean listed = kept && open.remove(instance);
            instance.requireFlow().wants = wants;
            if (listed) {
                open.add(instance);
            }
        }
    }

    private static int wants(PipelineInstance instance) {
        return instance.flow == null ? 0 : instance.flow.wants;
    }

    /**
     * Returns the offsets of instances of a key that pass two tests. A key may have many instances,
     * so those that fail the test of {@link WorkflowState#wants} are not visited.
     */
    public List<Long> find(
            long keyHash, long keyCheck, IntPredicate wanting, int most, LongPredicate test) {
        List<Long> found = new ArrayList<>(1);
        RowKey from = new RowKey(keyHash, 0, 0);
        while (kept && found.size() < most && from.second() <= Character.MAX_VALUE) {
            PipelineInstance resident =
                    open.isEmpty()
                            ? null
                            : open.ceiling(probe(keyHash, (int) from.second(), from.offset()));
            RowKey next = rows.nextOfKey(from);
            long own;
            if (resident != null
                    && resident.keyHash == keyHash
                    && (next == null || key(resident).isBelow(next))) {
                next = key(resident);
                own = resident.flow == null ? 0 : resident.flow.keyCheck;
            } else if (next != null) {
                own = rows.keyCheck(next);
            } else {
                break;
            }
            boolean wanted = wanting.test((int) next.second());
            // An instance of an earlier revision may have only the hash.
            if (wanted
                    && (own == keyCheck || own == 0 || keyCheck == 0)
                    && test.test(next.offset())) {
                found.add(next.offset());
            }
            from = wanted ? next.next() : new RowKey(keyHash, next.second() + 1, 0);
        }
        Collections.sort(found);
        return found;
    }

    private PipelineInstance probe(long keyHash, int wants, long offset) {
        PipelineInstance any = open.first();
        PipelineInstance probe = new PipelineInstance(offset, any.graph, keyHash, any.root);
        probe.flow = new WorkflowState(0);
        probe.flow.wants = (char) wants;
        return probe;
    }

    public boolean isOpen(long keyHash, long keyCheck) {
        return !find(keyHash, keyCheck, _ -> true, 1, _ -> true).isEmpty();
    }
}
