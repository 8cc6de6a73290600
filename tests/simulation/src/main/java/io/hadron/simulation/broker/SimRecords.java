package io.hadron.simulation.broker;

import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Encodes and decodes record batches with text values. */
public final class SimRecords {

    /**
     * One record.
     *
     * @param term the low bits of the term in which it was written
     * @param headers the headers, as "key=value"
     */
    public record Fetched(long offset, long term, String value, List<String> headers) {}

    private static final int MOST_BYTES = 4_000;

    private final BatchCodec codec = new BatchCodec();
    private final BatchBuilder builder = new BatchBuilder(codec);
    private final BatchReader reader = new BatchReader(codec, MOST_BYTES);

    /** Encodes one batch with these values. */
    ByteBuffer encode(List<String> values, ProducerStamp producer, long timestampMs) {
        return copy(fill(values, timestampMs).build(producer, Compression.NONE));
    }

    ByteBuffer intent(List<String> values, long transaction, long timestampMs) {
        return copy(fill(values, timestampMs).buildIntent(transaction));
    }

    private BatchBuilder fill(List<String> values, long timestampMs) {
        builder.begin(ByteBuffer.allocate(MOST_BYTES));
        for (String value : values) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            SimRow row = SimRow.of(value);
            SimEvent event = SimEvent.of(value);
            String key = row != null ? row.key() : event != null ? event.key() : "";
            List<RecordHeader> headers =
                    row != null ? row.headers() : event != null ? event.headers() : List.of();
            SimUpdate update = SimUpdate.of(value);
            if (update != null
                    ? !update.appendTo(builder, timestampMs)
                    : !builder.tryAppend(
                            timestampMs,
                            key.isEmpty() ? null : key.getBytes(StandardCharsets.UTF_8),
                            bytes,
                            headers)) {
                throw new IllegalArgumentException("too many values for one batch");
            }
        }
        return builder;
    }

    private static ByteBuffer copy(ByteBuffer batch) {
        return ByteBuffer.allocate(batch.remaining()).put(batch).flip();
    }

    /** Decodes the records of a batch. Control batches yield none. */
    public List<Fetched> decode(ByteBuffer batch) {
        BatchView view = BatchView.of(batch, batch.position());
        List<Fetched> records = new ArrayList<>();
        if (!view.isControl()) {
            reader.open(view);
            while (reader.next()) {
                RecordView record = reader.record();
                byte[] value = record.copyValue();
                records.add(
                        new Fetched(
                                record.offset(),
                                view.leaderEpoch(),
                                value == null ? "" : text(value),
                                record.headers().stream().map(SimRecords::text).toList()));
            }
        }
        return records;
    }

    /** Returns the keys of a batch's records by offset. A missing key is empty. */
    public Map<Long, String> keys(ByteBuffer batch) {
        BatchView view = BatchView.of(batch, batch.position());
        Map<Long, String> keys = new TreeMap<>();
        if (!view.isControl()) {
            reader.open(view);
            while (reader.next()) {
                byte[] key = reader.record().copyKey();
                keys.put(reader.record().offset(), key == null ? "" : text(key));
            }
        }
        return keys;
    }

    private static String text(RecordHeader header) {
        byte[] value = header.value();
        return header.key() + "=" + text(Objects.requireNonNull(value));
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }
}
