package io.hadron.control.log;

import io.hadron.control.shard.StoredBatch;
import io.hadron.core.replication.ReplicationEffect.ReadEntries;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one log from disk for one lagging replica, in the order of the log. Such a replica will ask
 * for the following entries too, so several parts are read ahead in parallel to hide the latency of
 * a busy disk.
 *
 * <p>The end of a part is estimated from the number of offsets in the previous one. Parts join
 * without gaps at any estimate: a read starts with the batch that holds its first offset, and omits
 * a batch that extends beyond its end. If a part still does not follow its predecessor, it is
 * dropped and read again. Shard thread only.
 */
final class ReadLane {
    /** The maximum number of parts, being read or waiting for a request. */
    static final int PARTS = 4;

    /** With fewer batches in a part, the size of the next part cannot be estimated well. */
    private static final int LEAST_BATCHES = 4;

    /**
     * Parts are planned smaller than a message: a part cut short by the size limit makes all later
     * parts useless.
     */
    private static final double FILL = 0.85;

    private final ReplicaLog log;
    private final LogServices services;
    private final DiskReads reads;
    private final int messageBytes;
    private final BiConsumer<ReadEntries, Consumer<LogRead>> again;
    private final Deque<Part> parts = new ArrayDeque<>();

    /** Offsets per part; 0 if no estimate is possible. */
    private long step;

    /** First offset of the next part. */
    private long next;

    private @Nullable Request waiting;
    private boolean used;

    /**
     * @param again receives requests that this lane cannot serve
     */
    ReadLane(
            ReplicaLog log,
            LogServices services,
            DiskReads reads,
            BiConsumer<ReadEntries, Consumer<LogRead>> again) {
        this.log = log;
        this.services = services;
        this.messageBytes = services.host().sizes().messageBytes();
        this.reads = reads;
        this.again = again;
    }

    private record Request(ReadEntries read, Consumer<LogRead> then) {}

    /** One read. A read that the replica requested is answered with its result, good or bad. */
    static final class Part implements Consumer<LogRead> {
        private final long from;
        private final @Nullable Consumer<LogRead> asked;

        /** Null until the read goes to disk. */
        private @Nullable ReadLane lane;

        private @Nullable LogRead result;
        private boolean dropped;

        /** The passes of compaction before the result. */
        private int passes;

        /**
         * @param asked receives a result from memory; null for a part that is read ahead
         */
        Part(long from, @Nullable Consumer<LogRead> asked) {
            this.from = from;
            this.asked = asked;
        }

        @Override
        public void accept(LogRead found) {
            if (dropped) {
                release(found);
            } else if (lane != null) {
                result = found;
                passes = lane.log.passes();
                lane.serve();
            } else if (asked != null) {
                asked.accept(found);
            }
        }

        private void release(LogRead found) {
            if (found instanceof ReadResult.Batches(List<StoredBatch> batches)) {
                batches.forEach(batch -> batch.payload().release());
            }
            left();
        }

        private void drop() {
            dropped = true;
            if (result != null) {
                release(result);
            }
        }

        /** Returns the memory reserved for reading ahead. */
        private void left() {
            if (asked == null && lane != null) {
                lane.services.ahead().give(lane.messageBytes);
            }
        }
    }

    /** Takes over a requested read that goes to disk. */
    void begin(Part part, ReadEntries read, Consumer<LogRead> then) {
        part.lane = this;
        parts.add(part);
        waiting = new Request(read, then);
        used = true;
    }

    /**
     * Accepts a request if this lane has read, or is reading, the entries. Otherwise drops all
     * parts and returns false.
     */
    boolean serves(ReadEntries read, Consumer<LogRead> then) {
        Part head = parts.peek();
        if (head == null || read.from() < log.lowMark() || !mayServe(head, read)) {
            drop();
            return false;
        }
        waiting = new Request(read, then);
        used = true;
        serve();
        return true;
    }

    /** Whether the part matches the request, or may match it once it is read. */
    private boolean mayServe(Part part, ReadEntries read) {
        if (part.asked != null) {
            return part.from == read.from();
        }
        if (part.result == null) {
            return read.from() <= part.from && part.from - read.from() < step;
        }
        return part.result instanceof ReadResult.Batches(List<StoredBatch> found)
                && !found.isEmpty()
                && part.passes == log.passes()
                && found.getFirst().baseOffset() == read.from()
                && found.getLast().lastOffset() < read.limit();
    }

    /** Answers the pending request if its part is read. */
    private void serve() {
        Request request = waiting;
        Part head = parts.peek();
        if (request == null || head == null || head.result == null) {
            return;
        }
        LogRead result = head.result;
        waiting = null;
        if (!mayServe(head, request.read)) {
            again.accept(request.read, request.then);
            return;
        }
        parts.remove();
        head.left();
        if (result instanceof ReadResult.Batches(List<StoredBatch> found) && !found.isEmpty()) {
            learn(found);
            fill(request.read.limit());
        }
        request.then.accept(result);
    }

    private void learn(List<StoredBatch> found) {
        long end = found.getLast().lastOffset() + 1;
        long offsets = end - found.getFirst().baseOffset();
        long bytes = found.stream().mapToLong(batch -> batch.payload().size()).sum();
        boolean even = found.size() >= LEAST_BATCHES;
        step = even ? (long) (offsets * (FILL * messageBytes / bytes)) : 0;
        if (parts.isEmpty()) {
            next = end;
        }
    }

    /** Reads further parts ahead, up to the first offset that is in memory. */
    private void fill(long limit) {
        long end = Math.min(limit, log.tail().firstOffset());
        while (step > 0
                && parts.size() < PARTS
                && next < end
                && services.ahead().take(messageBytes)) {
            Part part = new Part(next, null);
            part.lane = this;
            parts.add(part);
            next = Math.min(next + step, limit);
            services.reader().read(log, part.from, next, messageBytes, reads, part);
        }
    }

    /** Drops all parts and the pending request. */
    void drop() {
        waiting = null;
        parts.forEach(Part::drop);
        parts.clear();
        step = 0;
    }

    /** Whether there was a request since the last call. If not, drops all parts. */
    boolean isUsed() {
        boolean still = used || waiting != null;
        used = false;
        if (!still) {
            drop();
        }
        return still;
    }
}
