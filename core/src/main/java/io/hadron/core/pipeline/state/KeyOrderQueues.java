package io.hadron.core.pipeline.state;

import io.hadron.core.rows.RowKey;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The lines in which the open instances of a key wait for each other. An instance knows only the
 * one before it, so instances can be copied or become rows in any order.
 *
 * <p>Each member adds its own offset and that of its predecessor to its key, by exclusive or. All
 * offsets but the last one of the line then cancel out.
 */
final class KeyOrderQueues {
    private final InstanceRows rows;

    // Of the resident instances.
    private final Map<Long, Long> tails = new TreeMap<>();
    private final TreeSet<RowKey> links = new TreeSet<>();

    KeyOrderQueues(InstanceRows rows) {
        this.rows = rows;
    }

    static long share(PipelineInstance instance) {
        return (instance.offset + 1) ^ (instance.before + 1);
    }

    static RowKey link(PipelineInstance instance) {
        return new RowKey(instance.before, 0, instance.offset);
    }

    /** Returns the offset of the last instance in the line of a key, or -1. */
    long last(long keyHash) {
        return (tails.getOrDefault(keyHash, 0L) ^ rows.tail(keyHash)) - 1;
    }

    /** Returns the offset of the next instance in the line, or -1. */
    long behind(PipelineInstance instance) {
        RowKey link = links.ceiling(new RowKey(instance.offset, 0, 0));
        return link != null && link.first() == instance.offset
                ? link.offset()
                : rows.behind(instance.offset);
    }

    void add(PipelineInstance instance) {
        if (instance.inKeyQueue) {
            toggle(instance);
            if (instance.before >= 0) {
                links.add(link(instance));
            }
        }
    }

    void remove(PipelineInstance instance) {
        if (instance.inKeyQueue) {
            toggle(instance);
            if (instance.before >= 0) {
                links.remove(link(instance));
            }
        }
    }

    private void toggle(PipelineInstance instance) {
        tails.merge(instance.keyHash, share(instance), (a, b) -> a.equals(b) ? null : a ^ b);
    }
}
