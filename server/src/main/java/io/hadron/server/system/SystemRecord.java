package io.hadron.server.system;

import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A CloudEvent with JSON data, in the binary mode that all of Hadron uses. */
record SystemRecord(long timestampMs, List<RecordHeader> headers, String json) {
    /** A batch of about this size fits the smallest limit that a node can have. */
    static final int BATCH_BYTES = 48 << 10;

    private static final int COMPRESSED_FROM_BYTES = 4 << 10;

    static SystemRecord of(String type, String source, String id, long timestampMs, String json) {
        return new SystemRecord(timestampMs, List.of(), json)
                .with("ce_specversion", "1.0")
                .with(ReservedHeaders.TYPE, "io.hadron." + type)
                .with("ce_source", source)
                .with(ReservedHeaders.ID, id)
                .with("content-type", "application/json");
    }

    /** Adds the time of the event, unless it is 0 for unknown. */
    SystemRecord at(long timeMs) {
        return timeMs == 0 ? this : with("ce_time", Instant.ofEpochMilli(timeMs).toString());
    }

    /** Adds the subject. A refused request may name anything, but the attribute must be plain. */
    SystemRecord about(String subject) {
        return subject.isEmpty() || subject.chars().anyMatch(c -> c < ' ' || c > '~')
                ? this
                : with("ce_subject", subject);
    }

    SystemRecord with(String header, String value) {
        List<RecordHeader> all = new ArrayList<>(headers);
        all.add(new RecordHeader(header, value.getBytes(StandardCharsets.UTF_8)));
        return new SystemRecord(timestampMs, all, json);
    }

    /** An upper bound of the size in a batch. The JSON is ASCII. */
    int bytes() {
        return (int) BatchBuilder.singleRecordBound(0, json.length(), headers);
    }

    static ByteBuffer batch(List<SystemRecord> records, ProducerStamp stamp) {
        int bound = records.stream().mapToInt(SystemRecord::bytes).sum();
        try (BatchCodec codec = new BatchCodec()) {
            BatchBuilder builder = new BatchBuilder(codec).begin(ByteBuffer.allocate(bound));
            for (SystemRecord record : records) {
                byte[] value = record.json.getBytes(StandardCharsets.US_ASCII);
                if (!builder.tryAppend(record.timestampMs, null, value, record.headers)) {
                    throw new IllegalStateException("the bound of a record is too small");
                }
            }
            return builder.build(
                    stamp, bound < COMPRESSED_FROM_BYTES ? Compression.NONE : Compression.LZ4);
        }
    }
}
