package io.hadron.kafka.share;

import io.hadron.control.session.Payload;
import io.hadron.proto.batch.BatchView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A delivery that no fetch has taken yet. Its attempts do not count until one does. */
final class Offer {
    final ShareChannel channel;
    final List<Payload> batches;
    final Deque<Run> runs;
    final long arrivedNanos = System.nanoTime();

    /** Whether the records may have been delivered before. */
    final boolean again;

    /** The part of an offer that one fetch takes. Holds a reference of each batch. */
    record Part(Offer offer, List<Run> runs, List<Payload> batches) {}

    Offer(ShareChannel channel, List<Run> runs, List<Payload> batches, boolean again) {
        this.channel = channel;
        this.runs = new ArrayDeque<>(runs);
        this.batches = batches;
        this.again = again;
    }

    /** Removes the first records that fit into the room. Returns null if none does. */
    @Nullable Part cut(Room room) {
        List<Run> cut = new ArrayList<>();
        List<Payload> needed = new ArrayList<>();
        for (Payload batch : batches) {
            long end = BatchView.of(batch.bytes(), 0).lastOffset() + 1;
            if (!startsBelow(end)) {
                continue;
            }
            if (!room.takeBatch(batch.size())) {
                break;
            }
            needed.add(batch.retain());
            while (startsBelow(end) && room.records > 0) {
                Run run = runs.removeFirst();
                Run head = run.within(0, Math.min(end, run.from() + room.records));
                if (head.to() < run.to()) {
                    runs.addFirst(run.within(head.to(), Long.MAX_VALUE));
                }
                room.records -= head.count();
                append(cut, head);
            }
        }
        return cut.isEmpty() ? null : new Part(this, cut, needed);
    }

    private boolean startsBelow(long offset) {
        return !runs.isEmpty() && runs.getFirst().from() < offset;
    }

    private static void append(List<Run> runs, Run next) {
        boolean joins =
                !runs.isEmpty()
                        && runs.getLast().to() == next.from()
                        && runs.getLast().attempt() == next.attempt();
        runs.add(
                joins
                        ? new Run(runs.removeLast().from(), next.to(), next.attempt(), next.token())
                        : next);
    }

    /** The records and bytes that an answer can still hold. Its first batch always fits. */
    static final class Room {
        private long records;
        private long bytes;
        private boolean empty = true;

        Room(long records, long bytes) {
            this.records = records;
            this.bytes = bytes;
        }

        private boolean takeBatch(int size) {
            if (records <= 0 || (size > bytes && !empty)) {
                return false;
            }
            empty = false;
            bytes -= size;
            return true;
        }
    }
}
