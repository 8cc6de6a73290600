package io.hadron.server.system;

import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.audit.AuditEvent;
import io.hadron.server.audit.AuditLine;
import io.hadron.server.audit.AuditQueue;
import java.util.List;

/** Moves the records of this node's audit queue to {@code _hadron/audit}, in order. */
final class AuditWriter implements WriterLoop.Round {
    /** Merged events become due without a wake. */
    private static final long REST_MS = 5_000;

    private final AuditQueue queue;
    private final NodeProducer producer;
    private final RecordSource source;
    private volatile List<AuditLine> unwritten = List.of();

    AuditWriter(AuditQueue queue, NodeProducer producer, RecordSource source) {
        this.queue = queue;
        this.producer = producer;
        this.source = source;
    }

    @Override
    public long run() throws RequestFailure, InterruptedException {
        if (!unwritten.isEmpty()) {
            write();
        }
        // Later records wait for the next round, so that each round ends.
        int due = queue.size();
        do {
            unwritten = queue.take(SystemRecord.BATCH_BYTES);
            if (unwritten.isEmpty()) {
                break;
            }
            due -=
                    (int)
                            unwritten.stream()
                                    .filter(line -> line.type() != AuditEvent.Type.GAP)
                                    .count();
            write();
        } while (due > 0);
        return queue.size() > 0 ? 0 : REST_MS;
    }

    int waiting() {
        return queue.size() + unwritten.size();
    }

    private void write() throws RequestFailure, InterruptedException {
        if (producer.send(unwritten.stream().map(this::record).toList())) {
            queue.written();
        } else {
            queue.putAside();
        }
        unwritten = List.of();
    }

    private SystemRecord record(AuditLine line) {
        return source.record("audit." + line.type().word(), line.id(), line.timeMs(), line.json())
                .about(line.subject());
    }
}
