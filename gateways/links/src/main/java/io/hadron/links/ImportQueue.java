package io.hadron.links;

import io.hadron.core.mirror.CopyPace;
import io.hadron.core.model.DataSize;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pushes of one link back to its rate, in the order of their arrival. Link thread only.
 */
final class ImportQueue {
    private record Entry(@Nullable PartitionCopy copy, int bytes, Runnable store) {}

    private final LinkThread thread;
    private final Deque<Entry> waiting = new ArrayDeque<>();
    final CopyPace pace;
    private boolean scheduled;

    ImportQueue(LinkThread thread, @Nullable DataSize rate) {
        this.thread = thread;
        this.pace = new CopyPace(rate == null ? Long.MAX_VALUE : rate.bytes());
    }

    void add(PartitionCopy copy, SourceBatches part) {
        add(new Entry(copy, part.bytes().remaining(), () -> copy.store(part)));
    }

    /** Counts other bytes of the link. The action runs in their turn. */
    void pass(int bytes, Runnable action) {
        add(new Entry(null, bytes, action));
    }

    private void add(Entry entry) {
        waiting.add(entry);
        if (!scheduled) {
            drain();
        }
    }

    void drop(PartitionCopy copy) {
        waiting.removeIf(entry -> copy.equals(entry.copy()));
    }

    private void drain() {
        scheduled = false;
        while (!waiting.isEmpty()) {
            long now = LinkThread.nowMs();
            if (pace.waitMs(now) > 0) {
                scheduled = true;
                thread.later(pace.waitMs(now), this::drain);
                return;
            }
            Entry next = waiting.remove();
            pace.spend(next.bytes(), now);
            next.store().run();
        }
    }
}
