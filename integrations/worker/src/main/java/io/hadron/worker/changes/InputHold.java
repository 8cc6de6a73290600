package io.hadron.worker.changes;

import io.hadron.client.StartAt;
import io.hadron.client.admin.SeekOptions;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SourceHold;
import io.hadron.worker.context.Scope;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Moves the connector's {@link SourceHold} behind its checkpoint, so that age may delete the
 * records that it has read. A late move only holds more. Thread-safe.
 */
final class InputHold {
    private static final int REPORTS_BETWEEN_MOVES = 5;

    private final Scope scope;
    private final Map<Integer, Long> moved = new ConcurrentHashMap<>();
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());

    InputHold(Scope scope) {
        this.scope = scope;
    }

    /** Takes the committed offsets of all partitions. Most calls do nothing. */
    void follow(List<Long> offsets) {
        if (!takeTurn() || scope.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return;
        }
        String group = scope.document().owned(Owned.INPUT);
        for (int partition = 0; partition < offsets.size(); partition++) {
            long offset = offsets.get(partition);
            if (offset != moved.getOrDefault(partition, 0L)) {
                // A reader has seen the delayed records at once.
                var options = SeekOptions.defaults().withPartition(partition).withDropDelayed(true);
                var _ = scope.client().admin().seek(group, StartAt.offset(offset), options);
                moved.put(partition, offset);
            }
        }
    }

    private boolean takeTurn() {
        long now = System.nanoTime();
        long due = dueNanos.get();
        long pause = scope.timing().report().toNanos() * REPORTS_BETWEEN_MOVES;
        return now - due >= 0 && dueNanos.compareAndSet(due, now + pause);
    }
}
