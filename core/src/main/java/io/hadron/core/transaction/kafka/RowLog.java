package io.hadron.core.transaction.kafka;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gathers changed rows into batches, and holds actions back until their commit. A row that nothing
 * waits for joins a batch at the next tick, so a short transaction logs only its outcome.
 */
final class RowLog {
    private static final int BATCH_BYTES = 1 << 20;

    private final Consumer<KafkaEffect> effects;
    private final Set<Slot> lazy = new LinkedHashSet<>();
    private final SequencedSet<Slot> due = new LinkedHashSet<>();
    private final List<Long> forgotten = new ArrayList<>();
    private final List<KafkaEffect.SendMarker> markers = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();

    /** The actions of each uncommitted batch. */
    private final Deque<List<Runnable>> written = new ArrayDeque<>();

    private boolean requested;

    RowLog(Consumer<KafkaEffect> effects) {
        this.effects = effects;
    }

    void changed(Slot slot) {
        lazy.add(slot);
    }

    void forget(Slot slot) {
        lazy.remove(slot);
        due.remove(slot);
        forgotten.add(slot.row.key());
        request();
    }

    void announce(KafkaEffect.SendMarker marker) {
        markers.add(marker);
    }

    /**
     * Runs the action after the commit of the slot's row. No later leader existed at this call
     * then.
     */
    void afterCommit(@Nullable Slot slot, Runnable action) {
        if (slot != null && lazy.remove(slot)) {
            due.add(slot);
        }
        waiting.add(action);
        request();
    }

    void tick() {
        if (!lazy.isEmpty()) {
            due.addAll(lazy);
            lazy.clear();
            request();
        }
    }

    boolean isIdle() {
        return lazy.isEmpty();
    }

    private void request() {
        if (!requested) {
            requested = true;
            effects.accept(new KafkaEffect.WriteDue());
        }
    }

    RowWrite take() {
        List<ProducerRow> rows = new ArrayList<>();
        for (long bytes = 0; !due.isEmpty() && bytes < BATCH_BYTES; ) {
            rows.add(due.removeFirst().row);
            bytes += rows.getLast().heapBytes();
        }
        RowChanges changes = new RowChanges(rows, drain(forgotten));
        requested = false;
        if (!due.isEmpty()) {
            written.add(List.of());
            request();
            return new RowWrite(changes, List.of());
        }
        written.add(drain(waiting));
        return new RowWrite(changes, drain(markers));
    }

    void committed() {
        written.remove().forEach(Runnable::run);
    }

    private static <T> List<T> drain(List<T> items) {
        List<T> taken = List.copyOf(items);
        items.clear();
        return taken;
    }
}
