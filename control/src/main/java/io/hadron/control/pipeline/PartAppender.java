package io.hadron.control.pipeline;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.proto.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Appends the parts of large payloads, and tells when they are written. Shard thread only. */
final class PartAppender {
    private record Waiter(long bytes, Runnable action) {}

    private final ReplicaLog log;
    private final LargePayloads large;
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private long appended;
    private long written;

    PartAppender(ReplicaLog log, LargePayloads large) {
        this.log = log;
        this.large = large;
    }

    /** Appends the parts of a record, if it has any. Returns their size. */
    long append(OpenLogRecord record, long nowMs) {
        long before = appended;
        record.parts(part -> append(part, nowMs));
        return appended - before;
    }

    private void append(ByteBuffer part, long nowMs) {
        int size = part.remaining();
        int bound = (int) BatchBuilder.singleRecordBound(0, size, List.of());
        Payload direct = large.allocate(bound);
        // The entries are applied already, so the parts cannot wait for direct memory.
        Payload room = direct != null ? direct : new HeapPayload(ByteBuffer.allocate(bound));
        appended += size;
        log.append(
                room.slice(0, Events.frame(part, nowMs, room.bytes())),
                1,
                () -> {
                    room.release();
                    written += size;
                    wake();
                });
    }

    void afterWritten(Runnable action) {
        waiters.add(new Waiter(appended, action));
        wake();
    }

    private void wake() {
        while (!waiters.isEmpty() && waiters.element().bytes <= written) {
            waiters.remove().action.run();
        }
    }
}
