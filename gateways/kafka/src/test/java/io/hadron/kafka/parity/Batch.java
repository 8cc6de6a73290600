package io.hadron.kafka.parity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.proto.batch.RecordBatchLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The recipe of a record batch. Each broker gets its own bytes, since producer ids differ.
 *
 * @param size the length of the first value
 * @param contents the seed of keys, values and headers
 */
record Batch(
        Sender sender, String codec, List<Long> timestamps, int size, long contents, Flaw flaw) {
    record Sender(long producerId, int producerEpoch, int sequence, boolean transactional) {
        static final Sender PLAIN = new Sender(-1, -1, -1, false);
    }

    enum Flaw {
        NONE,
        NO_KEY,
        WRONG_CRC,
        CUT,
        TWO_BATCHES,
        OLD_FORMAT,
        CONTROL,
        WRONG_COUNT,
        NO_MAX_TIMESTAMP,
        NO_BYTES
    }

    byte[] bytes() {
        Dice dice = new Dice(contents);
        SimpleRecord[] records = new SimpleRecord[timestamps.size()];
        Arrays.setAll(records, index -> record(dice, index));
        ByteBuffer batch =
                MemoryRecords.withRecords(
                                RecordBatch.MAGIC_VALUE_V2,
                                0,
                                Compression.of(codec).build(),
                                TimestampType.CREATE_TIME,
                                sender.producerId,
                                (short) sender.producerEpoch,
                                sender.sequence,
                                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                                sender.transactional,
                                records)
                        .buffer();
        ByteBuffer flawed = withFlaw(batch);
        byte[] bytes = new byte[flawed.remaining()];
        flawed.get(bytes);
        return bytes;
    }

    private SimpleRecord record(Dice dice, int index) {
        byte[] key =
                flaw == Flaw.NO_KEY && index == 0
                        ? null
                        : dice.pick("", "a", "b", "ü").getBytes(UTF_8);
        byte[] value = index == 0 ? dice.bytes(size) : dice.pick(null, dice.bytes(dice.below(40)));
        Header[] headers = new Header[dice.pick(0, 0, 1, 3)];
        Arrays.setAll(
                headers,
                _ ->
                        new RecordHeader(
                                dice.pick("", "h", "ü"),
                                dice.pick(null, dice.bytes(dice.below(4)))));
        return new SimpleRecord(timestamps.get(index), key, value, headers);
    }

    private ByteBuffer withFlaw(ByteBuffer batch) {
        int attributes = batch.getShort(RecordBatchLayout.ATTRIBUTES);
        return switch (flaw) {
            case NONE, NO_KEY -> batch;
            case WRONG_CRC ->
                    batch.putInt(RecordBatchLayout.CRC, ~batch.getInt(RecordBatchLayout.CRC));
            case CUT -> batch.limit(batch.limit() - 1);
            case NO_BYTES -> batch.limit(0);
            case TWO_BATCHES ->
                    ByteBuffer.allocate(2 * batch.limit()).put(batch.duplicate()).put(batch).flip();
            case OLD_FORMAT ->
                    MemoryRecords.withRecords(
                                    RecordBatch.MAGIC_VALUE_V1,
                                    Compression.NONE,
                                    new SimpleRecord(new byte[size]))
                            .buffer();
            case CONTROL ->
                    withCrc(
                            batch.putShort(
                                    RecordBatchLayout.ATTRIBUTES,
                                    (short) (attributes | RecordBatchLayout.CONTROL_FLAG)));
            case WRONG_COUNT ->
                    withCrc(batch.putInt(RecordBatchLayout.LAST_OFFSET_DELTA, timestamps.size()));
            // Sarama sends such batches.
            case NO_MAX_TIMESTAMP -> withCrc(batch.putLong(RecordBatchLayout.MAX_TIMESTAMP, -1));
        };
    }

    private static ByteBuffer withCrc(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(RecordBatchLayout.ATTRIBUTES));
        return batch.putInt(RecordBatchLayout.CRC, (int) crc.getValue());
    }
}
