package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads the answer to a Fetch of one partition as a consumer does. */
final class Delivery {
    private Delivery() {}

    /** Returns the partition's marks, the delivered records by offset, and the next position. */
    static ObjectNode of(Call fetch, FetchResponseData answer) {
        if (answer.errorCode() != 0) {
            return Call.object("errorCode: ?", answer.errorCode());
        }
        var partition = answer.responses().getFirst().partitions().getFirst();
        ObjectNode seen =
                Call.object(
                        "errorCode: ?, logStartOffset: ?, lastStableOffset: ?, highWatermark: ?",
                        partition.errorCode(),
                        partition.logStartOffset(),
                        partition.lastStableOffset(),
                        partition.highWatermark());
        seen.put("hasSession", answer.sessionId() != 0)
                .put("preferredReadReplica", partition.preferredReadReplica());
        ObjectNode records = seen.putObject("records");
        long position = fetch.body().findPath("fetchOffset").asLong();
        var aborted =
                new ArrayList<>(
                        Objects.requireNonNullElse(partition.abortedTransactions(), List.of()));
        for (RecordBatch batch : ((MemoryRecords) partition.records()).batches()) {
            batch.ensureValid();
            Predicate<FetchResponseData.AbortedTransaction> covers =
                    each ->
                            each.producerId() == batch.producerId()
                                    && each.firstOffset() <= batch.lastOffset();
            if (batch.isControlBatch()) {
                aborted.removeIf(covers);
            } else if (aborted.stream().noneMatch(covers)) {
                deliver(batch, position, records);
            }
            position = Math.max(position, batch.nextOffset());
        }
        return seen.put("position", position);
    }

    private static void deliver(RecordBatch batch, long from, ObjectNode records) {
        String time =
                batch.timestampType() == TimestampType.CREATE_TIME
                        ? "timestamp"
                        : "logAppendTimeMs";
        for (var record : batch) {
            if (record.offset() >= from) {
                records.putObject("[" + record.offset() + "]")
                        .put("offset", record.offset())
                        .put(time, record.timestamp())
                        .put("codec", batch.compressionType().toString())
                        .put("producerId", batch.producerId())
                        .put("sequence", record.sequence())
                        .put("key", digest(record.key()))
                        .put("value", digest(record.value()))
                        .put("headers", Arrays.toString(record.headers()));
            }
        }
    }

    private static String digest(ByteBuffer bytes) {
        return bytes == null ? null : bytes.remaining() + " bytes, hash " + bytes.hashCode();
    }
}
